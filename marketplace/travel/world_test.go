package travel_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/travel"
)

const day = 24 * 60 * 60

// world is a practice system in which Anju lands in 6 weeks, and everything but her bed and pack is arranged.
type world struct {
	t                           testing.TB
	store                       *sqlite.Store
	now                         time.Time
	facts                       m.ArrivalFacts
	anju, room, booking, driver m.ID
	pickup                      m.ID
	supply                      m.Supply
}

func sure[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func newWorld(t testing.TB) *world {
	w := &world{t: t, supply: m.SupplyTrust, now: time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)}
	founding := setup.Founding{System: "Trial", Person: "Ada Price", Org: "RA2", Roles: m.RoleLead | m.RoleCoordinator | m.RoleRegistrar, Rehearsal: true}
	w.store = sure(setup.Found(t.Context(), t.TempDir(), sure(assets.Builtin()), founding, sqlite.Options{Now: func() time.Time { return w.now }}))
	t.Cleanup(func() { expect.NoError(t, w.store.Close()) })
	w.facts = m.ArrivalFacts{Org: "RA2", Site: "RA201", Group: "nurse", At: m.InstantOf(w.now) + 44*day, Airport: "LHR", Nights: 28}
	w.anju = w.arrival("Anju", w.facts)
	w.driver = m.PersonOf(w.do(m.InvitePerson{Name: "Dario Vale", Org: "RA2", Roles: m.RoleVolunteer}).Refs[0])
	car := w.do(m.MakeOffer{Facts: m.OfferFacts{Kind: m.OfferPickup, Volunteer: w.driver, Capacity: 1, Airports: []string{"LHR"}}}).Began[0]
	w.pickup = w.do(m.AskVolunteer{Offer: car, Arrival: w.anju}).Began[0]
	w.do(m.AcceptPairing{Pairing: w.pickup, Phone: "07700 900123"})
	w.do(m.TickStep{Arrival: w.anju, Step: m.DayStart, State: m.StepPlanned, On: w.facts.At.Date() + 11})
	w.do(m.SetWords{Org: "RA2", Topic: "out_of_hours", Text: "+44 1632 960150"})
	w.do(payment.SetDefault{Org: "RA2", Terms: m.PaymentTerms{Payer: m.PayerTrust}})
	expect.NoError(t, w.store.SetSetting(t.Context(), pack.SettingPhone, "+44 7700 900555"))
	w.makeCalls()
	return w
}

func (w *world) do(c m.Command) m.Receipt {
	w.now = w.now.Add(time.Minute)
	return sure(w.store.Do(w.t.Context(), c))
}

func (w *world) arrival(name string, facts m.ArrivalFacts) m.ID {
	return w.do(m.RecordArrival{Facts: facts, Personal: m.Personal{Given: name, Family: "Kurian", Flight: "AI 161"}}).Began[0]
}

// book confirms an imported room, which has no address.
func (w *world) book(guests ...m.ID) *world {
	on := m.DateOf(w.now)
	checks := m.RoomSafety{NoGas: true, SmokeAlarm: on, Electrical: on}
	w.room = w.do(m.ListRoom{Safety: checks, Words: m.RoomWords{Title: "Attic"}, Week: 9000, Live: true, Facts: m.RoomFacts{
		HostOrg: "RA2", Supply: w.supply, Outcode: "GU2", Area: "Guildford", Cell: m.Cell{Lat: 5124, Lon: -60}, Guests: len(guests),
		Pending: true, Import: [16]byte{1}, Household: m.Household{Adults: 1},
	}}).Began[0]
	w.booking = w.do(m.RequestBooking{Room: w.room, Arrivals: guests, Dates: w.facts.Wanted()}).Began[0]
	w.do(m.AcceptBooking{Booking: w.booking})
	w.do(m.ConfirmBooking{Booking: w.booking})
	w.makeCalls()
	return w
}

func (w *world) makeCalls() {
	for _, n := range notice.CallSheet(sure(w.store.Notices(w.t.Context(), m.ID{}))) {
		w.do(n.Told(m.InstantOf(w.now)))
	}
}

func (w *world) giveAddress() {
	w.do(m.GiveAddress{Rooms: []m.ID{w.room}, Address: "14 Elm Road, Guildford, GU2 7XX"})
}

func (w *world) sendPack() { w.do(sure(pack.Read(w.t.Context(), w.store, w.anju, w.now)).MarkSent()) }

func readyWorld(t testing.TB) *world {
	w := newWorld(t)
	w.book(w.anju).giveAddress()
	w.sendPack()
	return w
}

func (w *world) change(edit func(*m.ArrivalFacts)) {
	edit(&w.facts)
	w.do(m.ChangeArrival{Arrival: w.anju, Facts: w.facts})
}

func (w *world) check() travel.Check { return sure(travel.Read(w.t.Context(), w.store, w.anju, w.now)) }

func (w *world) overview(within int) []today.Person {
	return sure(w.store.Overview(w.t.Context(), today.OverviewFilter{GapFilter: m.GapFilter{Within: within}}))
}

// isAllGreen reports whether Gaps would show Anju's bed, pickup and pack as done.
func (w *world) isAllGreen() bool {
	p := w.check().Correct(w.overview(90)[0])
	return !slices.ContainsFunc([]m.Want{m.WantBed, m.WantPickup, m.WantPack}, func(want m.Want) bool { return p.Ready[want].State != m.ProvisionDone })
}
