package travel_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/travel"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

func TestSomeoneIsOnlyReadyWithAnAddressInAPackThatWasSent(t *testing.T) {
	w := newWorld(t)
	expect.Equal(t, w.check().Summary(), "No confirmed bed · Pack not sent · Pack incomplete")
	w.book(w.anju).sendPack()
	expect.Equal(t, w.check().Sentence(), "Not ready to travel: No address · Pack incomplete.")
	expect.Equal(t, w.overview(90)[0].Ready[arrivals.WantBed], arrivals.Provided{State: arrivals.ProvisionToCheck, Label: "Check", Note: "No address"})
	w.giveAddress()
	expect.Equal(t, w.check().Summary(), "Pack out of date", "her copy has no address")
	w.sendPack()
	expect.Equal(t, w.check().Sentence(), "Ready to travel.")
	expect.Equal(t, w.isAllGreen(), true)
}

func TestWhatGoesWrongLaterIsNeverGreen(t *testing.T) {
	for want, change := range map[string]func(*world){
		"Dates do not match":                    func(w *world) { w.change(func(f *core.ArrivalFacts) { f.At -= 2 * day }) },
		"Flight changed":                        func(w *world) { w.change(func(f *core.ArrivalFacts) { f.At += 5 * 3600 }) },
		"Room may not suit":                     func(w *world) { w.change(func(f *core.ArrivalFacts) { f.Needs = core.NeedStepFree }) },
		"No confirmed bed":                      func(w *world) { w.do(safety.StopPlacements{Subject: w.room}) },
		"No pickup":                             func(w *world) { w.do(safety.StopPlacements{Subject: w.driver}) },
		"Pack incomplete (out-of-hours number)": func(w *world) { w.do(pack.SetWords{Org: "RA2", Topic: "out_of_hours"}) },
		"Pack out of date": func(w *world) {
			w.do(payment.Set{Booking: w.booking, Terms: core.PaymentTerms{Payer: core.PayerGuest, When: core.MonthlyInArrears}})
		},
	} {
		t.Run(want, func(t *testing.T) {
			w := readyWorld(t)
			change(w)
			expect.Contains(t, w.check().Summary(), want)
			expect.Equal(t, w.isAllGreen(), false)
		})
	}
}

func TestAStoppedRoomIsNotShownAsBookedBeforeAPackIsSent(t *testing.T) {
	w := newWorld(t)
	w.book(w.anju).giveAddress()
	w.do(safety.StopPlacements{Subject: w.room})
	expect.Equal(t, w.overview(90)[0].Ready[arrivals.WantBed].Note, "Not available")
}

func TestListsMarkPlansThatNoLongerFit(t *testing.T) {
	w := readyWorld(t)
	w.change(func(f *core.ArrivalFacts) { f.Needs = core.NeedCouple })
	row := sure(w.store.Arrivals(t.Context(), guests.ArrivalFilter{}))[0]
	glance, isFinal := travel.Glance(&row, w.now)
	expect.Equal(t, glance.Summary(), "Room too small · Car may be too small")
	expect.Equal(t, isFinal, true)
	expect.Equal(t, sure(w.store.Bookings(t.Context(), bookings.BookingFilter{}))[0].Gap.Words(), "Room too small")
}

func TestASharedBookingIsMarkedWhicheverGuestsFlightMoves(t *testing.T) {
	for place := range 2 {
		w := newWorld(t)
		guests := []core.ID{w.anju, w.arrival("Bea", w.facts)}
		w.book(guests[place], guests[1-place])
		w.change(func(f *core.ArrivalFacts) { f.At -= 2 * day })
		expect.Equal(t, sure(w.store.Bookings(t.Context(), bookings.BookingFilter{}))[0].Gap.Words(), "Dates do not match", place)
	}
}

func TestAHostHearsOfAFlightChangeAlthoughTheOtherGuestLandsEarlier(t *testing.T) {
	w := newWorld(t)
	w.supply = core.SupplyHome
	early := w.facts
	early.At -= 7 * day
	bea := w.arrival("Bea", early)
	w.do(arrivals.Arrange{Arrival: bea, Gap: core.GapBed, Nights: core.Range{From: early.Wanted().From, To: w.facts.Wanted().From}})
	w.book(bea, w.anju)
	w.change(func(f *core.ArrivalFacts) { f.At += day })
	var kinds []core.TaskKind
	for _, n := range sure(w.store.Notices(t.Context(), w.booking)) {
		kinds = append(kinds, n.Key.Kind)
	}
	expect.Equal(t, slices.Contains(kinds, "landing_moved"), true, kinds)
}

func TestHomeSaysWhetherTodaysArrivalIsReadyUntilTheyLand(t *testing.T) {
	w := readyWorld(t)
	for hours, want := range map[core.Instant]string{-2: "Ready to travel.", 2: ""} {
		w.now = (w.facts.At + hours*3600).Time()
		tasks := []command.Task{{Kind: "arrives_today", About: w.anju}}
		expect.NoError(t, travel.AddTo(t.Context(), w.store, tasks, w.now))
		expect.Equal(t, tasks[0].Also, want)
		home := sure(w.store.Agenda(t.Context(), today.Query{Summary: true}))
		expect.Equal(t, []int{home.Arriving, home.ArrivingSoon, home.ArrivingIn7}, []int{1, 1, 1}, hours)
	}
}

func TestThoseStillToLandComeBeforeOldLooseEnds(t *testing.T) {
	w := readyWorld(t)
	w.now = (w.facts.At - 2*day).Time()
	for name, days := range map[string]core.Instant{"Settled": -20, "Stranded": -3, "Soon": 3, "Later": 15} {
		facts := w.facts
		facts.At += days * day
		w.arrival(name, facts)
	}
	var listed, lacking []string
	for _, p := range w.overview(0) {
		listed = append(listed, p.Name)
	}
	expect.Equal(t, listed, []string{"Stranded Kurian", "Anju Kurian", "Soon Kurian", "Later Kurian", "Settled Kurian"})
	for _, row := range sure(w.store.Gaps(t.Context(), arrivals.GapFilter{})).Rows {
		lacking = append(lacking, row.Name)
	}
	expect.Equal(t, lacking, listed)
}

func BenchmarkRead(b *testing.B) {
	w := readyWorld(b)
	for b.Loop() {
		w.check()
	}
}

func TestAfterANewFlightTheHostDriverAndGuestMustAllHear(t *testing.T) {
	w := newWorld(t)
	w.supply = core.SupplyHome
	w.book(w.anju).giveAddress()
	w.change(func(f *core.ArrivalFacts) { f.At += 5 * 3600 })
	w.do(arrivals.EditPersonal{Arrival: w.anju, Edit: func(p *core.Personal) { p.Flight = "AI 111" }})
	w.sendPack()
	w.do(volunteers.StillGo{Pairing: w.pickup, Lands: w.facts.At, Airport: "LHR"})
	expect.Equal(t, w.check().Summary(), "Host not told · Driver not told · Pack out of date")
	w.sendPack()
	expect.Equal(t, w.isAllGreen(), false)
	w.makeCalls()
	expect.Equal(t, w.check().Sentence(), "Ready to travel.")
}

func TestALateGapGivesItsDates(t *testing.T) {
	w := readyWorld(t)
	w.change(func(f *core.ArrivalFacts) { f.Nights = 35 })
	gap := core.Range{From: w.facts.At.Date() + 28, To: w.facts.At.Date() + 35}
	expect.Contains(t, w.check().Summary(), "No confirmed bed ("+gap.String()+")")
}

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

const day = 24 * 60 * 60

// world is a practice system in which Anju lands in 6 weeks, and everything but her bed and pack is arranged.
type world struct {
	t                           testing.TB
	store                       *sqlite.Store
	now                         time.Time
	facts                       core.ArrivalFacts
	anju, room, booking, driver core.ID
	pickup                      core.ID
	supply                      core.Supply
}

func sure[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func newWorld(t testing.TB) *world {
	w := &world{t: t, supply: core.SupplyTrust, now: time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)}
	founding := setup.Founding{System: "Trial", Person: "Ada Price", Org: "RA2", Roles: core.RoleLead | core.RoleCoordinator | core.RoleRegistrar, Rehearsal: true}
	w.store = sure(setup.Found(t.Context(), t.TempDir(), sure(assets.Builtin()), founding, sqlite.Options{Now: func() time.Time { return w.now }}))
	t.Cleanup(func() { expect.NoError(t, w.store.Close()) })
	w.facts = core.ArrivalFacts{Org: "RA2", Site: "RA201", Group: "nurse", At: core.InstantOf(w.now) + 44*day, Airport: "LHR", Nights: 28}
	w.anju = w.arrival("Anju", w.facts)
	w.driver = core.PersonOf(w.do(members.InvitePerson{Name: "Dario Vale", Org: "RA2", Roles: core.RoleVolunteer}).Refs[0])
	car := w.do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Volunteer: w.driver, Capacity: 1, Airports: []string{"LHR"}}}).Began[0]
	w.pickup = w.do(volunteers.AskVolunteer{Offer: car, Arrival: w.anju}).Began[0]
	w.do(volunteers.AcceptPairing{Pairing: w.pickup, Phone: "07700 900123"})
	w.do(arrivals.TickStep{Arrival: w.anju, Step: core.DayStart, State: core.StepPlanned, On: w.facts.At.Date() + 11})
	w.do(pack.SetWords{Org: "RA2", Topic: "out_of_hours", Text: "+44 1632 960150"})
	w.do(payment.SetDefault{Org: "RA2", Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	expect.NoError(t, w.store.SetSetting(t.Context(), command.SettingLeadPhone, "+44 7700 900555"))
	w.makeCalls()
	return w
}

func (w *world) do(c command.Command) command.Receipt {
	w.now = w.now.Add(time.Minute)
	return sure(w.store.Do(w.t.Context(), c))
}

func (w *world) arrival(name string, facts core.ArrivalFacts) core.ID {
	return w.do(arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: name, Family: "Kurian", Flight: "AI 161"}}).Began[0]
}

// book confirms an imported room, which has no address.
func (w *world) book(guests ...core.ID) *world {
	on := core.DateOf(w.now)
	checks := rooms.RoomSafety{NoGas: true, SmokeAlarm: on, Electrical: on}
	w.room = w.do(rooms.ListRoom{Safety: checks, Words: rooms.RoomWords{Title: "Attic"}, Week: 9000, Live: true, Facts: core.RoomFacts{
		HostOrg: "RA2", Supply: w.supply, Outcode: "GU2", Area: "Guildford", Cell: core.Cell{Lat: 5124, Lon: -60}, Guests: len(guests),
		Pending: true, Import: [16]byte{1}, Household: core.Household{Adults: 1},
	}}).Began[0]
	w.booking = w.do(bookings.RequestBooking{Room: w.room, Arrivals: guests, Dates: w.facts.Wanted()}).Began[0]
	w.do(bookings.AcceptBooking{Booking: w.booking})
	w.do(bookings.ConfirmBooking{Booking: w.booking})
	w.makeCalls()
	return w
}

func (w *world) makeCalls() {
	for _, n := range notice.CallSheet(sure(w.store.Notices(w.t.Context(), core.ID{}))) {
		w.do(n.Told(core.InstantOf(w.now)))
	}
}

func (w *world) giveAddress() {
	w.do(rooms.GiveAddress{Rooms: []core.ID{w.room}, Address: "14 Elm Road, Guildford, GU2 7XX"})
}

func (w *world) sendPack() { w.do(sure(pack.Read(w.t.Context(), w.store, w.anju, w.now)).MarkSent()) }

func readyWorld(t testing.TB) *world {
	w := newWorld(t)
	w.book(w.anju).giveAddress()
	w.sendPack()
	return w
}

func (w *world) change(edit func(*core.ArrivalFacts)) {
	edit(&w.facts)
	w.do(arrivals.ChangeArrival{Arrival: w.anju, Facts: w.facts})
}

func (w *world) check() travel.Check { return sure(travel.Read(w.t.Context(), w.store, w.anju, w.now)) }

func (w *world) overview(within int) []today.Person {
	return sure(w.store.Overview(w.t.Context(), today.OverviewFilter{GapFilter: arrivals.GapFilter{Within: within}}))
}

// isAllGreen reports whether Gaps would show Anju's bed, pickup and pack as done.
func (w *world) isAllGreen() bool {
	p := w.check().Correct(w.overview(90)[0])
	return !slices.ContainsFunc([]arrivals.Want{arrivals.WantBed, arrivals.WantPickup, arrivals.WantPack}, func(want arrivals.Want) bool { return p.Ready[want].State != arrivals.ProvisionDone })
}
