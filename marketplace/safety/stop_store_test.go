package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

func TestNobodyWhoIsStoppedIsGivenAGuest(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	k.NameHana(core.TeamPastoral)
	k.StopHana()
	k.WantAll("the lead's tasks", k.Pages(k.Lead), "Ada Guest needs another contact")
	k.Do(k.Lead, arrivals.NameTeam{Arrival: k.Guest, Role: core.TeamPastoral})
	k.WantNone("the lead's tasks", k.Pages(k.Lead), "needs another contact")
	for _, role := range []core.TeamRole{core.TeamLead, core.TeamPastoral, core.TeamManager} {
		k.WantRefused(k.Lead, arrivals.NameTeam{Arrival: k.Guest, Role: role, Person: k.Person(k.Hana)}, "not available")
	}
	k.WantRefused(k.Coordinator, leaver.Leave{Person: k.Person(k.Lead), Successor: k.Person(k.Hana)}, "not available")
}

func TestAStoppedHostCannotLengthenAStay(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.BookWithHana()
	k.MoveIn()
	k.Do(k.Lead, bookings.ProposeChange{Booking: k.WithHana, Dates: core.Range{From: k.Dates.From, To: k.Dates.To + 7}})
	before := k.Pages(k.Hana)
	k.StopHana()
	expect.Equal(t, k.Pages(k.Hana), before)
	k.WantRefused(k.Hana, bookings.AnswerChange{Booking: k.WithHana, Agree: true}, "lead needs to make this change")
	k.Do(k.Hana, bookings.MarkLeft{Booking: k.WithHana})
	k.WantRefused(k.Hana, bookings.UndoDeparture{Booking: k.WithHana}, "lead needs to make this change")
}

func TestAPackIsDueAgainAfterAStop(t *testing.T) {
	for _, tie := range []func(*storetest.KeptAway){(*storetest.KeptAway).BookWithHana, func(k *storetest.KeptAway) { k.MatchWithHana(core.OfferPickup) }} {
		k := storetest.NewKeptAway(t, core.RoleHost|core.RoleVolunteer)
		tie(k)
		journey := func() *arrivals.Journey { return new(storetest.Must(k.Lead.Journey(t.Context(), k.Guest))) }
		k.Do(k.Lead, journey().Tick(core.StepPack, core.StepDone, 0))
		k.StopHana()
		expect.Equal(t, journey().Step(core.StepPack).Status, arrivals.StatusOpen)
		k.Do(k.Lead, journey().Tick(core.StepPack, core.StepDone, 0))
		expect.Equal(t, journey().Step(core.StepPack).Status, arrivals.StatusDone)
	}
}

func TestAStoppedLeadSeesNoNamelessBookingOnACalendar(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	k.BookWithHana()
	k.StopHana()
	k.Do(k.NewHost, bookings.AcceptBooking{Booking: k.Do(k.Lead, bookings.RequestBooking{Room: k.NewRoom, Arrivals: []core.ID{k.Guest}, Dates: k.Dates})})
	expect.Len(t, storetest.Must(k.Lead.RoomDetail(t.Context(), k.NewRoom)).Busy, 1)
	expect.Len(t, storetest.Must(k.Hana.RoomDetail(t.Context(), k.NewRoom)).Busy, 0)
}

func TestALeadIsWarnedOfComputersThatMayPassDetailsOn(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleVolunteer)
	k.MatchWithHana(core.OfferPickup)
	idle := storetest.Invite(t, k.Coordinator, k.Clock, t.TempDir(), "Olga Old", "RXX", core.RoleHost)
	storetest.Exchange(t, k.Coordinator, idle)
	// Her computer has not heard of this, so it has not announced itself.
	k.Do(k.Coordinator, members.ChangeRoles{Person: k.Person(idle), Org: "RXX", Roles: core.RoleLead})
	k.StopHana()
	k.WantAll("the lead's tasks", k.Pages(k.Lead), "cannot confirm that the stop has reached Olga Old")
	storetest.Exchange(t, k.Lead, idle)
	k.WantNone("the lead's tasks", k.Pages(k.Lead), "reached Olga Old")
}

func TestAHostCannotTellThatHerGuestHasArrivedElsewhere(t *testing.T) {
	for _, roles := range []core.Roles{core.RoleHost, core.RoleHost | core.RoleLead} {
		k := storetest.NewKeptAway(t, roles)
		k.BookWithHana()
		k.MoveIn()
		k.StopHana()
		next := k.Do(k.Lead, bookings.RequestBooking{Room: k.NewRoom, Arrivals: []core.ID{k.Guest}, Dates: core.Range{From: k.Dates.From + 3, To: k.Dates.To}})
		k.Do(k.NewHost, bookings.AcceptBooking{Booking: next})
		k.Do(k.Lead, bookings.ConfirmBooking{Booking: next})
		k.Do(k.Lead, bookings.MarkArrived{Booking: next})
		k.Clock.SetDay(k.Dates.From + 5)
		expect.Equal(t, storetest.Must(k.Lead.BookingDetail(t.Context(), k.WithHana)).Gap.Kind, core.GapCountedTwice)
		expect.Equal(t, storetest.Must(k.Hana.BookingDetail(t.Context(), k.WithHana)).Gap, command.Gap{})
	}
}

// agreedBefore gives the guest a bed and a driver, then stops her named lead.
func agreedBefore(t *testing.T) (k *storetest.KeptAway, pickup core.ID) {
	k = storetest.NewKeptAway(t, core.RoleLead)
	k.NameHana(core.TeamLead)
	dan := k.Join("Dan Driver", core.RoleVolunteer)
	pickup = k.Do(k.Lead, volunteers.AskVolunteer{Offer: k.Do(dan, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 1}}), Arrival: k.Guest})
	k.Do(dan, volunteers.AcceptPairing{Pairing: pickup})
	k.NewBooking = k.Book(k.NewHost, k.NewRoom)
	k.StopHana()
	return k, pickup
}

func changeFlight(k *storetest.KeptAway, airport, flight string) command.Command {
	return arrivals.ChangeArrival{
		Arrival: k.Guest, Personal: &core.Personal{Given: "Ada", Family: "Guest", Phone: "07700 900201", Flight: flight},
		Facts: core.ArrivalFacts{Org: "RXX", Group: "nurse", At: core.InstantOf(k.Clock.Time.AddDate(0, 0, 1)), Airport: airport, Nights: 28},
	}
}

func TestAStoppedLeadSeesEarlierAgreementsAsTheyWere(t *testing.T) {
	k, pickup := agreedBefore(t)
	was := storetest.Must(k.Hana.ArrivalDetail(t.Context(), k.Guest))
	expect.Equal(t, len(was.Bookings)+len(was.Pairings), 2)
	for _, change := range []command.Command{
		changeFlight(k, "LGW", storetest.ChangedFlight),
		bookings.ProposeChange{Booking: k.NewBooking, Dates: core.Range{From: k.Dates.From, To: k.Dates.To + 7}},
		volunteers.TakeBackPairing{Pairing: pickup, Reason: core.ReasonPlansChanged},
		bookings.CancelBooking{Booking: k.NewBooking, Reason: core.ReasonOther},
	} {
		k.Do(k.Lead, change)
		is := storetest.Must(k.Hana.ArrivalDetail(t.Context(), k.Guest))
		expect.Equal(t, is.Bookings, was.Bookings)
		expect.Equal(t, is.Pairings, was.Pairings)
		expect.Equal(t, storetest.Must(k.Hana.BookingDetail(t.Context(), k.NewBooking)).Fold.State, core.StateConfirmed)
		k.WantNone("her pages", k.Pages(k.Hana), storetest.ChangedFlight, "LGW", "cancelled")
	}
}

func TestAStoppedLeadsListLosesOnlyTheRowThatChangesTheGuest(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleLead)
	row := func(ref, airport string) command.Command {
		return imports.ImportArrival{Personal: core.Personal{Given: ref, Family: "Listed"}, Facts: core.ArrivalFacts{
			Org: "RXX", Group: "nurse", At: core.InstantOf(k.Clock.Time.AddDate(0, 0, 1)), Airport: airport, Nights: 28,
			Import: core.ImportKey(core.AggregateArrival, "RXX", ref),
		}}
	}
	k.Guest = k.Do(k.Hana, row("Ada", "LHR"))
	k.NameHana(core.TeamLead)
	k.StopHana()
	k.Do(k.Lead, row("Ada", "LGW"))
	var refused []int
	k.Do(k.Hana, command.Batch{Commands: []command.Command{row("Ada", "LHR"), row("Ada", "LGW"), row("Bea", "LHR")}, Each: func(i int, _ []core.Draft, err error) {
		if err != nil {
			refused = append(refused, i)
		}
	}})
	expect.Equal(t, refused, []int{1})
	expect.Len(t, storetest.Must(k.Lead.Arrivals(t.Context(), guests.ArrivalFilter{Text: "Listed"})), 2)
}

func TestAHostDoesNotExpectAStoppedDriver(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleVolunteer)
	k.MatchWithHana(core.OfferPickup)
	booking := k.Book(k.NewHost, k.NewRoom)
	driver := func() string { return storetest.Must(k.NewHost.Plan(t.Context(), booking)).Guests[0].Pickup.Driver }
	k.StopHana()
	expect.Equal(t, driver(), "")
	k.Do(k.Coordinator, safety.ResumePlacements{Subject: k.Person(k.Hana), Note: "It was a mistake."})
	expect.Equal(t, driver(), "Hana Host")
}

func TestALeadLeavesTheCallToAStoppedHostToACoordinator(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.BookWithHana()
	k.Do(k.Lead, bookings.CancelBooking{Booking: k.WithHana, Reason: core.ReasonSafety})
	k.WantAll("the lead's tasks", k.Pages(k.Lead), "Ask a coordinator to contact Hana Host")
	k.WantNone("the lead's tasks", k.Pages(k.Lead), "Please phone Hana")
}

func TestAStoppedLeadIsNotShownAnotherStoppedPersonsMatch(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	k.BookWithHana()
	k.StopHana()
	buddy := k.Join("Bo Buddy", core.RoleVolunteer)
	offer := k.Do(buddy, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
	k.Do(k.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: k.Guest})
	k.Do(k.Lead, safety.StopPlacements{Subject: k.Person(buddy)})
	expect.Len(t, storetest.Must(safety.ReadAll(t.Context(), k.Hana, safety.DisplacedGuests)), 0)
}
