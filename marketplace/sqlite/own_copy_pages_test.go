package sqlite_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// Pages that must read the same on a partial copy as on a full computer.

// sameOnBoth returns what a full store and its partial copy both say.
func sameOnBoth(t *testing.T, s *sqlite.Store, read func(*sqlite.Store) string) string {
	t.Helper()
	own := partialOf(t, s)
	full := read(s)
	expect.Equal(t, read(own), full)
	return full
}

func tasksOnBoth(t *testing.T, s *sqlite.Store) string {
	t.Helper()
	return sameOnBoth(t, s, func(s *sqlite.Store) (text string) {
		for _, task := range storetest.Must(s.Agenda(t.Context(), today.Query{Every: true, Limit: 50})).Tasks {
			text += task.Title + ". " + task.Detail + "\n"
		}
		return text
	})
}

// recordedRentOnBoth is who pays for a stay if no landing is late.
func recordedRentOnBoth(t *testing.T, s *sqlite.Store, booking core.ID) string {
	t.Helper()
	return sameOnBoth(t, s, func(s *sqlite.Store) string {
		return strings.Join(storetest.Must(s.WhoPays(t.Context(), booking)).AsRecorded().ForReader(true), " ")
	})
}

func driverOnBoth(t *testing.T, s *sqlite.Store, booking core.ID) string {
	t.Helper()
	return sameOnBoth(t, s, func(s *sqlite.Store) string {
		pickup := storetest.Must(s.Plan(t.Context(), booking)).Guests[0].Pickup
		if pickup.InDoubt {
			return pickup.Driver + ", in doubt"
		}
		return pickup.Driver
	})
}

func trustPays(k *storetest.KeptAway, nights int) {
	k.Do(k.Lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: nights}})
}

func aMinuteLater(k *storetest.KeptAway) { k.Clock.Time = k.Clock.Time.Add(time.Minute) }

// landsIn replaces the guest with one who lands after some days. It leaves the dates as they are.
func landsIn(k *storetest.KeptAway, days int) {
	k.Guest = k.Do(k.Lead, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Group: "nurse", At: core.InstantOf(k.Clock.Time.AddDate(0, 0, days)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Bea", Family: "Later"},
	})
}

// bookToShare confirms a new room of Hana's for several guests.
func bookToShare(k *storetest.KeptAway, guests ...core.ID) core.ID {
	room := storetest.AddRoom(k.T, k.Hana, k.Clock, 0)
	facts := storetest.Must(k.Hana.RoomDetail(k.T.Context(), room)).Room.Facts
	facts.Guests = 2
	k.Do(k.Hana, rooms.ChangeRoom{Room: room, Facts: facts})
	id := k.Do(k.Lead, bookings.RequestBooking{Room: room, Arrivals: guests, Dates: k.Dates})
	k.Do(k.Hana, bookings.AcceptBooking{Booking: id})
	k.Do(k.Lead, bookings.ConfirmBooking{Booking: id})
	return id
}

func TestASharerWhoIsNotComingUsesNoPaidNights(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	trustPays(k, 14)
	first := k.Guest
	landsIn(k, 4)
	k.Do(k.Lead, bookings.RemoveGuest{Booking: bookToShare(k, first, k.Guest), Arrival: first})
	k.Guest = first
	expect.Contains(t, recordedRentOnBoth(t, k.NewHost, k.Book(k.NewHost, k.NewRoom)), "for 14 nights")
}

func TestTheNextHostIsToldTheDefaultThatALateGuestWasBookedUnder(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	trustPays(k, 14)
	k.Do(k.Lead, payment.SetDefault{Org: "RXX", From: k.Dates.From + 1, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 20}})
	landsIn(k, 3)
	k.Dates.To = k.Dates.From + 5
	k.BookWithHana()
	k.Dates = core.Range{From: k.Dates.To, To: k.Dates.To + 23}
	expect.Contains(t, recordedRentOnBoth(t, k.NewHost, k.Book(k.NewHost, k.NewRoom)), "for 9 nights")
}

func TestAStoppedHostIsNotPromisedNightsThatAnotherStayHasUsed(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	trustPays(k, 14)
	k.Dates.From += 3
	k.BookWithHana()
	k.StopHana()
	k.Dates = core.Range{From: k.Dates.From - 3, To: k.Dates.From}
	k.Book(k.NewHost, k.NewRoom)
	expect.Contains(t, recordedRentOnBoth(t, k.Hana, k.WithHana), "for 11 nights")
	for _, e := range storetest.Must(sqlite.OwnEntries(t.Context(), k.Hana)) {
		if stated, ok := e.Fact.(*core.RentStated); ok && len(stated.Guests) > 0 {
			expect.Equal(t, stated.Guests[0], core.EarlierNights{Guest: k.Guest, Nights: 3}, "no date of the other stay")
		}
	}
}

func TestAHostHearsThatAnotherStayHasChangedHerPaidNights(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	trustPays(k, 14)
	k.Dates.From += 3
	stay := k.Do(k.Lead, bookings.RequestBooking{Room: k.NewRoom, Arrivals: []core.ID{k.Guest}, Dates: k.Dates})
	k.Do(k.NewHost, bookings.AcceptBooking{Booking: stay})
	storetest.Do(t, k.Lead, bookings.ConfirmBooking{Booking: stay})
	k.Clock.SetDay(core.DateOf(k.Clock.Time) + 1) // her computer has not had it, so the lead phones
	k.Do(k.Lead, storetest.Must(k.Lead.Notices(t.Context(), stay))[0].Told(core.InstantOf(k.Clock.Time)))
	aMinuteLater(k)
	k.Dates = core.Range{From: k.Dates.From - 3, To: k.Dates.From}
	k.BookWithHana()
	expect.Contains(t, tasksOnBoth(t, k.NewHost), "for 11 nights")
}

func TestAHostsNewsDoesNotDependOnHerGuestsOtherBookings(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.BookWithHana()
	k.Clock.SetDay(k.Dates.From)
	storetest.Do(t, k.Hana, bookings.CancelBooking{Booking: k.WithHana, Side: core.SideHost, Reason: core.ReasonOther})
	aMinuteLater(k)
	k.Do(k.Lead, bookings.MarkArrived{Booking: k.WithHana, On: k.Dates.From})
	before := tasksOnBoth(t, k.Hana)
	aMinuteLater(k)
	k.Book(k.NewHost, k.NewRoom)
	expect.Equal(t, tasksOnBoth(t, k.Hana), before)
}

func TestNewTermsForAStayThatWasNeverConfirmedReadTheSame(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.Dates.To = k.Dates.From + 8
	trustPays(k, 14)
	stay := k.Do(k.Lead, bookings.RequestBooking{Room: k.NewRoom, Arrivals: []core.ID{k.Guest}, Dates: k.Dates})
	k.Do(k.NewHost, bookings.AcceptBooking{Booking: stay})
	k.Clock.SetDay(k.Dates.From + 8)
	k.Do(k.Lead, bookings.MarkArrived{Booking: stay, On: k.Dates.From})
	k.Do(k.Lead, bookings.MarkLeft{Booking: stay, On: k.Dates.To})
	k.Clock.SetDay(k.Dates.From + 25)
	k.Do(k.Lead, payment.Set{Booking: stay, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 4}})
	tasksOnBoth(t, k.NewHost)
}

func TestNewTermsForADisputedStayReadTheSame(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	trustPays(k, 14)
	k.BookWithHana()
	k.Clock.SetDay(k.Dates.From + 1)
	storetest.Do(t, k.Lead, bookings.MarkArrived{Booking: k.WithHana, On: k.Dates.From, AsPlanned: true})
	aMinuteLater(k)
	k.Do(k.Hana, bookings.MarkNoShow{Booking: k.WithHana})
	k.Clock.SetDay(k.Dates.From + 60)
	k.Do(k.Lead, payment.Set{Booking: k.WithHana, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 4}})
	tasksOnBoth(t, k.Hana)
}

func TestAStopLeavesAHostsFirstNightAsItWas(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	landsIn(k, 3)
	k.BookWithHana()
	firstNight := func(s *sqlite.Store) string {
		return storetest.Must(s.Plan(t.Context(), k.WithHana)).FirstNight.ForHost()
	}
	before := firstNight(k.Hana)
	k.StopHana()
	k.Do(k.Lead, bookings.RequestBooking{Room: k.NewRoom, Arrivals: []core.ID{k.Guest}, Dates: k.Dates})
	expect.Equal(t, before != "", true)
	after := sameOnBoth(t, k.Hana, firstNight)
	expect.Equal(t, after, before)
}

func TestAStopLeavesAHostsDriverAsItWas(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.BookWithHana()
	driver := k.Join("Vic Wheel", core.RoleVolunteer)
	k.Do(driver, volunteers.AcceptPairing{Pairing: askDriver(k, driver)})
	k.StopHana()
	k.Do(k.Lead, bookings.RequestBooking{Room: k.NewRoom, Arrivals: []core.ID{k.Guest}, Dates: k.Dates})
	expect.Contains(t, driverOnBoth(t, k.Hana, k.WithHana), "Vic Wheel")
}

// askDriver asks a volunteer to meet the guest, and returns the match.
func askDriver(k *storetest.KeptAway, driver *sqlite.Store) core.ID {
	offer := k.Do(driver, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 1}})
	return k.Do(k.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: k.Guest})
}

func TestAHostIsToldTheOtherDriverIfOneIsStopped(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleVolunteer)
	other := k.Join("Vic Wheel", core.RoleVolunteer)
	first := askDriver(k, other)
	aMinuteLater(k)
	second := askDriver(k, k.Hana)
	storetest.Do(t, other, volunteers.AcceptPairing{Pairing: first})
	k.Do(k.Hana, volunteers.AcceptPairing{Pairing: second})
	stay := k.Book(k.NewHost, k.NewRoom)
	expect.Contains(t, driverOnBoth(t, k.NewHost, stay), "Hana Host")
	k.StopHana()
	expect.Contains(t, driverOnBoth(t, k.NewHost, stay), "Vic Wheel")
}

func TestADriverWhoIsAskedAgainIsNotShownAfterTheDeadline(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleVolunteer)
	landsIn(k, 12)
	k.Dates = core.Range{From: k.Dates.From + 11, To: k.Dates.To + 11}
	stay := k.Book(k.NewHost, k.NewRoom)
	k.MatchWithHana(core.OfferPickup)
	k.Do(k.Lead, volunteers.TakeBackPairing{Pairing: k.WithHana})
	askDriver(k, k.Hana)
	expect.Equal(t, driverOnBoth(t, k.NewHost, stay), "Hana Host, in doubt")
	k.Clock.SetDay(k.Dates.From - 1)
	expect.Equal(t, driverOnBoth(t, k.NewHost, stay), "")
}

func TestAHostIsToldThatTheDriverAgreedToAnotherLanding(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleVolunteer)
	k.MatchWithHana(core.OfferPickup)
	aMinuteLater(k)
	k.ChangeEverything()
	expect.Equal(t, driverOnBoth(t, k.NewHost, k.NewBooking), "Hana Host, in doubt")
}

func TestAHostIsNotToldWhoElseWasAskedToDrive(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleVolunteer)
	k.MatchWithHana(core.OfferPickup)
	k.Do(k.Lead, volunteers.TakeBackPairing{Pairing: k.WithHana})
	other := k.Join("Vic Wheel", core.RoleVolunteer)
	askDriver(k, other)
	k.Book(k.NewHost, k.NewRoom)
	for _, e := range storetest.Must(sqlite.OwnEntries(t.Context(), k.NewHost)) {
		for _, person := range []core.ID{k.Person(k.Hana), k.Person(other)} {
			expect.Equal(t, strings.Contains(string(e.Body), string(person[:])), false, e.Kind)
		}
	}
}

func TestAVolunteersNotesAreRefusedOnceTheGuestIsErased(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleVolunteer)
	k.MatchWithHana(core.OfferBuddy)
	k.Do(k.Lead, amend.EraseSubject{Subject: k.Guest})
	for _, s := range []*sqlite.Store{partialOf(t, k.Hana), k.Hana} {
		k.WantRefused(s, volunteers.NoteWishToMove{Pairing: k.WithHana}, "details have been erased")
		k.WantRefused(s, volunteers.GivePhone{Pairing: k.WithHana, Phone: "07700 900120"}, "details have been erased")
	}
}

func TestADisputedStayIsAHostsProblemOnlyForItsOwnNights(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.Dates.To = k.Dates.From + 3
	k.BookWithHana()
	k.Clock.SetDay(k.Dates.From + 1)
	storetest.Do(t, k.Lead, bookings.MarkArrived{Booking: k.WithHana, On: k.Dates.From, AsPlanned: true})
	aMinuteLater(k)
	k.Do(k.Hana, bookings.MarkNoShow{Booking: k.WithHana})
	gap := storetest.Must(partialOf(t, k.Hana).BookingDetail(t.Context(), k.WithHana)).Gap
	expect.Equal(t, gap.Kind, core.GapBed)
	expect.Equal(t, gap.Shows.Until, core.StartOf(k.Dates.To))
}

func TestAHostIsToldTheLandingOnceAnEarlierBedHasLapsed(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	landsIn(k, 20)
	first := core.Range{From: core.DateOf(k.Clock.Time) + 20, To: core.DateOf(k.Clock.Time) + 21}
	k.Dates = core.Range{From: first.To, To: first.To + 20}
	k.BookWithHana()
	hold := k.Do(k.Lead, bookings.RequestBooking{Room: k.NewRoom, Arrivals: []core.ID{k.Guest}, Dates: first})
	k.Do(k.NewHost, bookings.AcceptBooking{Booking: hold})
	lands := func(s *sqlite.Store) string {
		return storetest.Must(s.Plan(t.Context(), k.WithHana)).Guests[0].Lands.String()
	}
	held := sameOnBoth(t, k.Hana, lands)
	stay := storetest.Must(k.Lead.BookingDetail(t.Context(), hold))
	expect.Equal(t, stay.State, core.StateAccepted)
	k.Clock.Time = (stay.Deadline + 60).Time()
	expect.NotEqual(t, sameOnBoth(t, k.Hana, lands), held)
}

func TestACancelledPickupIsNewsUntilTheLandingThatTheDriverKnew(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleVolunteer)
	k.MatchWithHana(core.OfferPickup)
	k.Do(k.Lead, volunteers.TakeBackPairing{Pairing: k.WithHana, Reason: core.ReasonPlansChanged})
	aMinuteLater(k)
	facts := core.ArrivalFacts{Org: "RXX", Group: "nurse", At: core.InstantOf(k.Clock.Time.AddDate(0, 0, 6)), Airport: "LHR", Nights: 28}
	k.Do(k.Lead, arrivals.ChangeArrival{Arrival: k.Guest, Facts: facts})
	expect.Contains(t, tasksOnBoth(t, k.Hana), "has been cancelled")
	k.Clock.SetDay(facts.At.Date() - 1)
	expect.Lacks(t, tasksOnBoth(t, k.Hana), "has been cancelled")
}

func TestAHostIsNotToldThatALeadRefusedAChangeThatSheRefusedHerself(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.BookWithHana()
	aMinuteLater(k)
	k.Do(k.Hana, bookings.ProposeChange{Booking: k.WithHana, Dates: core.Range{From: k.Dates.From, To: k.Dates.To - 1}})
	k.Do(k.Lead, bookings.AnswerChange{Booking: k.WithHana, ForHost: true})
	expect.Lacks(t, tasksOnBoth(t, k.Hana), "not going ahead")
}
