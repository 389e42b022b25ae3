package travel_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/travel"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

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
