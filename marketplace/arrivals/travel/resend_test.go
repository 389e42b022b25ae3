package travel_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// step is something that happens to Anju's plans.
type step func(*world)

func driverPhone(phone string) step {
	return func(w *world) { w.do(volunteers.GivePhone{Pairing: w.pickup, Phone: phone}) }
}

func personal(edit func(*core.Personal)) step {
	return func(w *world) { w.do(arrivals.EditPersonal{Arrival: w.anju, Edit: edit}) }
}

func byTaxi(w *world) {
	w.do(volunteers.TakeBackPairing{Pairing: w.pickup})
	personal(func(p *core.Personal) { p.Taxi = "Wey Cars" })(w)
	w.do(arrivals.TickStep{Arrival: w.anju, Step: "pickup_arranged", State: core.StepDone})
}

func leadPhone(phone string) step {
	return func(w *world) {
		w.do(arrivals.NameTeam{Arrival: w.anju, Role: core.TeamLead, Person: sure(w.store.Me(w.t.Context())).Person, Contact: phone})
	}
}

func typedPhone(phone string) step {
	return func(w *world) {
		w.now = w.now.Add(time.Minute)
		expect.NoError(w.t, w.store.SetSetting(w.t.Context(), command.SettingLeadPhone, phone))
	}
}

func words(topic, text string) step {
	return func(w *world) { w.do(pack.SetWords{Org: "RA2", Topic: topic, Text: text}) }
}

func household(adults int) step {
	return func(w *world) {
		facts := sure(w.store.RoomDetail(w.t.Context(), w.room)).Facts
		facts.Household.Adults = adults
		w.do(rooms.ChangeRoom{Room: w.room, Facts: facts})
	}
}

func (w *world) pack() *pack.Pack { return sure(pack.Read(w.t.Context(), w.store, w.anju, w.now)) }

func (w *world) homeAsksToResend(reason string) bool {
	return slices.ContainsFunc(sure(w.store.Agenda(w.t.Context(), today.Query{Limit: 50})).Tasks, func(t command.Task) bool {
		return strings.Contains(t.Detail, "Send an update") && strings.Contains(t.Detail, reason)
	})
}

func TestADetailAddedOrChangedAfterSendingPutsThePackOutOfDate(t *testing.T) {
	const driver, help = "the driver’s phone number has changed", "the number to call for help has changed"
	const lead, outOfHours = "the recruitment lead’s phone number has changed", "the out-of-hours number has changed"
	for name, c := range map[string]struct {
		before, after step
		reason        string
		isTask        bool
	}{
		"driver’s number added":   {driverPhone(""), driverPhone("07700 900124"), driver, true},
		"driver’s number changed": {nil, driverPhone("07700 900124"), driver, true},
		"driver’s number in the same second": {nil, func(w *world) {
			sure(w.store.Do(w.t.Context(), volunteers.GivePhone{Pairing: w.pickup, Phone: "07700 900124"}))
		}, driver, true},
		"a colleague meets them": {byTaxi, personal(func(p *core.Personal) { p.SetPickup(core.Personal{MetBy: "Nora Field", MetByPhone: "01632 960100"}) }), "the details of who will meet them have changed", true},
		"taxi’s number added":    {byTaxi, personal(func(p *core.Personal) { p.TaxiPhone = "01632 960100" }), "the taxi details have changed", true},
		"name corrected":         {nil, personal(func(p *core.Personal) { p.Family = "Cruze" }), "their name has been corrected", true},
		"terminal changed":       {nil, personal(func(p *core.Personal) { p.Terminal = "2" }), "the flight number or terminal has changed", true},
		"lead’s number added":    {typedPhone(""), leadPhone("07700 900125"), lead, true},
		"lead’s number changed":  {leadPhone("07700 900125"), leadPhone("07700 900126"), lead, true},
		"lead’s contact details": {typedPhone(""), func(w *world) { w.do(amend.SetContact{Phone: new("07700 900127")}) }, help, false},
		"typed number added":     {typedPhone(""), typedPhone("07700 900128"), help, false},
		"typed number changed":   {nil, typedPhone("07700 900128"), help, false},
		"trust’s number added":   {typedPhone(""), words("phone", "Call 01632 960101."), help, false},
		"out of hours added":     {words("out_of_hours", ""), words("out_of_hours", "01632 960102"), outOfHours, false},
		"out of hours changed":   {nil, words("out_of_hours", "01632 960102"), outOfHours, false},
		"household added":        {household(0), household(1), "who lives in the home has changed", false},
		"workplace added": {
			func(w *world) { w.change(func(f *core.ArrivalFacts) { f.Site = "" }) },
			func(w *world) { w.change(func(f *core.ArrivalFacts) { f.Site = "RA201" }) }, "the workplace has changed", true,
		},
		"landing time added": {
			func(w *world) { byTaxi(w); w.change(func(f *core.ArrivalFacts) { f.At = core.LandingOn(f.At.Date()) }) },
			func(w *world) {
				personal(func(p *core.Personal) { p.TaxiPhone = "01632 960100" })(w)
				w.change(func(f *core.ArrivalFacts) { f.At += 3600 })
				w.do(arrivals.TickStep{Arrival: w.anju, Step: "pickup_arranged", State: core.StepDone})
			}, "the flight now lands at a different time", true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.supply = core.SupplyHome
			w.book(w.anju).giveAddress()
			if c.before != nil {
				c.before(w)
			}
			w.sendPack()
			c.after(w)
			w.makeCalls()
			_, changed := w.pack().Sent()
			expect.Contains(t, changed, c.reason)
			expect.Equal(t, w.check().Summary(), "Pack out of date")
			expect.Equal(t, w.check().Correct(w.overview(90)[0]).Ready[arrivals.WantPack].Label, "Resend")
			expect.Equal(t, w.homeAsksToResend(c.reason), c.isTask)
			w.sendPack()
			expect.Equal(t, w.check().Sentence(), "Ready to travel.")
			expect.Equal(t, w.homeAsksToResend(""), false)
		})
	}
}

func TestOtherChangesLeaveAPackUpToDate(t *testing.T) {
	w := readyWorld(t)
	saved := w.pack()
	personal(func(p *core.Personal) { p.Note, p.Email = "Prefers a window seat", "anju@example.org" })(w)
	w.change(func(f *core.ArrivalFacts) { f.Budget = 12000 })
	words("out_of_hours", "Call the site manager on +44 1632 960150.")(w)
	driverPhone("07700 900123")(w)
	typedPhone("+44 7700 900555")(w)
	w.makeCalls() // she has no phone, so her driver needs the email address
	expect.Equal(t, w.check().Sentence(), "Ready to travel.")
	expect.Equal(t, saved.SamePlans(w.pack()), true)
	driverPhone("07700 900124")(w)
	expect.Equal(t, saved.SamePlans(w.pack()), false, "the saved file cannot be marked as sent")
}

func TestCorrectingAnEmailWarnsOfASentPack(t *testing.T) {
	w := newWorld(t)
	save := func(email string) string {
		edit := arrivals.EditPersonal{Arrival: w.anju, Edit: func(p *core.Personal) { p.Email = email }}
		defer w.do(edit)
		return strings.Join(caution.Load(t.Context(), w.store, edit).Sentences(caution.Read), " ")
	}
	w.book(w.anju).giveAddress()
	save("first@example.org")
	expect.Equal(t, save(""), "", "nothing has been sent")
	w.sendPack()
	expect.Equal(t, save("Ajnu@example.org"), "", "a first address")
	expect.Equal(t, save("ajnu@example.org"), "", "the same address")
	expect.Contains(t, save("anju@example.org"), "If it went to ajnu@example.org")
}
