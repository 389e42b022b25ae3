package safety_test

import (
	"fmt"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// newBuddyHost has a guest who is booked with Hana, who is also a lead and offers to be a buddy.
func newBuddyHost(t *testing.T) (k *storetest.KeptAway, offer core.ID) {
	k = storetest.NewKeptAway(t, core.RoleHost|core.RoleLead|core.RoleVolunteer)
	k.BookWithHana()
	return k, k.Do(k.Hana, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 2}})
}

func buddiesFor(k *storetest.KeptAway, s *sqlite.Store, guest core.ID) match.Ranking {
	return storetest.Must(match.Read(k.T.Context(), s, match.Rank, match.Need{Arrival: guest, Kind: core.OfferBuddy}))
}

func proposedRoom(k *storetest.KeptAway, s *sqlite.Store, guest core.ID) core.ID {
	proposal := storetest.Must(s.Market(k.T.Context())).Propose(k.T.Context(), cohort.Choice{Arrivals: []core.ID{guest}}, nil)
	if len(proposal.Lines[0].Stays) == 0 {
		return core.ID{}
	}
	return proposal.Lines[0].Stays[0].Room.ID
}

func TestNobodyIsSuggestedToAGuestWhoReportedThem(t *testing.T) {
	for _, kind := range []safety.Kind{safety.KindSafety, safety.KindBehaviour} {
		k, offer := newBuddyHost(t)
		incident := k.Do(k.Lead, safety.Report{Booking: k.WithHana, Kind: kind, Text: "Reads her post"})
		k.Do(k.Lead, bookings.CancelBooking{Booking: k.WithHana, Reason: core.ReasonPlansChanged})
		k.Do(k.Coordinator, safety.CloseIncident{Incident: incident, Outcome: "Spoken to"})
		if kind == safety.KindSafety {
			k.Do(k.Coordinator, safety.ResumePlacements{Subject: k.Person(k.Hana), Note: "Spoken to"})
		}
		expect.Len(t, buddiesFor(k, k.Lead, k.Guest).Candidates, 0)
		expect.Len(t, buddiesFor(k, k.Lead, storetest.AddArrival(t, k.Lead, k.Clock, "RXX")).Candidates, 1)
		room := storetest.Must(k.Lead.BookingDetail(t.Context(), k.WithHana)).Room
		expect.Equal(t, storetest.Must(k.Lead.RoomDetail(t.Context(), room)).Avoided, []core.ID{k.Guest})
		unsafe := storetest.Must(safety.ReadAll(t.Context(), k.Lead, safety.AvoidedForSafety))
		expect.Equal(t, len(unsafe) > 0, kind == safety.KindSafety)

		ask := volunteers.AskVolunteer{Offer: offer, Arrival: k.Guest}
		expect.Contains(t, storetest.CautionsFor(t, k.Lead, ask), "until you have asked a coordinator")
		k.Do(k.Lead, ask)
	}
}

func TestAMisfiledReportOrOneAboutTheGuestRulesNobodyOut(t *testing.T) {
	k, _ := newBuddyHost(t)
	k.Do(k.Lead, safety.Report{Booking: k.WithHana, AboutGuest: true, Kind: safety.KindMoney, Text: "Late rent"})
	misfiled := k.Do(k.Lead, safety.Report{Booking: k.WithHana, Kind: safety.KindBehaviour, Text: "Reads her post"})
	k.Do(k.Coordinator, safety.CorrectIncident{Incident: misfiled, Text: "Another host"})
	expect.Len(t, buddiesFor(k, k.Lead, k.Guest).Candidates, 1)
}

func TestALeadLearnsNothingOfAReportFromProposals(t *testing.T) {
	k, offer := newBuddyHost(t)
	own := storetest.Must(k.Lead.BookingDetail(t.Context(), k.WithHana)).Room
	k.Do(k.Lead, bookings.CancelBooking{Booking: k.WithHana, Reason: core.ReasonPlansChanged})
	other := storetest.AddArrival(t, k.Lead, k.Clock, "RXX")
	k.Do(k.Hana, rooms.PriceRoom{Room: own, Week: 10000})
	seenByHana := func() []any {
		return []any{
			proposedRoom(k, k.Hana, k.Guest), proposedRoom(k, k.Hana, other), buddiesFor(k, k.Hana, k.Guest), buddiesFor(k, k.Hana, other),
			storetest.CautionsFor(t, k.Hana, volunteers.AskVolunteer{Offer: offer, Arrival: k.Guest}),
			storetest.CautionsFor(t, k.Hana, bookings.RequestBooking{Room: own, Arrivals: []core.ID{k.Guest}, Dates: k.Dates}),
			storetest.Must(k.Hana.RoomDetail(t.Context(), own)).Avoided, storetest.Must(k.Hana.Today(t.Context())).Tasks,
		}
	}
	before := seenByHana()
	expect.Equal(t, proposedRoom(k, k.Lead, other), own)

	k.Do(k.Lead, safety.Report{Booking: k.WithHana, Kind: safety.KindBehaviour, Text: "Reads her post"})
	expect.Equal(t, proposedRoom(k, k.Lead, other), k.NewRoom)
	expect.Equal(t, seenByHana(), before)
}

func TestNoComputerAsksAReportedLeadToReplaceABuddy(t *testing.T) {
	for _, reported := range []bool{true, false} {
		k, offer := newBuddyHost(t)
		bella := k.Join("Bella Friend", core.RoleVolunteer)
		hers := k.Do(bella, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
		buddy := k.Do(k.Lead, volunteers.AskVolunteer{Offer: hers, Arrival: k.Guest})
		k.Do(bella, volunteers.AcceptPairing{Pairing: buddy})
		if reported {
			k.Do(k.Lead, safety.Report{Booking: k.WithHana, Kind: safety.KindBehaviour, Text: "Reads her post"})
		}
		isAsked := func() bool {
			return slices.ContainsFunc(storetest.Must(k.Hana.Pairings(t.Context(), volunteers.PairingFilter{})), func(p volunteers.PairingRow) bool { return p.Offer == offer })
		}
		storetest.Do(t, k.Hana, volunteers.StopHelping{Pairing: buddy})
		expect.Equal(t, isAsked(), false, "her own computer acts in the same way either way")
		k.Share()
		k.Clock.RunOn(t, 5, k.Everyone...)
		k.Share()
		expect.Equal(t, isAsked(), !reported)
	}
}

func TestAGuestIsNotToldToCallSomeoneTheyReported(t *testing.T) {
	const replace, phone = "replace_contact", "07700 900456"
	k, offer := newBuddyHost(t)
	buddy := k.Do(k.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: k.Guest})
	k.Do(k.Hana, volunteers.AcceptPairing{Pairing: buddy, Phone: phone})
	k.Do(k.Lead, arrivals.NameTeam{Arrival: k.Guest, Role: core.TeamPastoral, Person: k.Person(k.Hana), Contact: phone})
	packBy := func(s *sqlite.Store) string {
		return fmt.Sprint(storetest.Must(pack.Read(t.Context(), s, k.Guest, k.Clock.Time)).Document().Sections)
	}
	hers, herPack := storetest.Must(k.Hana.Today(t.Context())).Tasks, packBy(k.Hana)

	k.Do(k.Lead, safety.Report{Booking: k.WithHana, Kind: safety.KindBehaviour, Text: "Reads her post"})
	expect.Equal(t, storetest.Must(k.Hana.Today(t.Context())).Tasks, hers)
	expect.Equal(t, packBy(k.Hana), herPack)
	expect.Equal(t, k.HasTask(k.Lead, "host_in_team"), false, "one task is enough")

	k.Do(k.Lead, bookings.CancelBooking{Booking: k.WithHana, Reason: core.ReasonPlansChanged})
	expect.Contains(t, packBy(k.Hana), phone)
	expect.Lacks(t, packBy(k.Lead), phone)
	expect.Lacks(t, packBy(k.Lead), "Then call your recruitment lead or pastoral")
	expect.Equal(t, k.HasTask(k.Lead, replace), true)
	k.Do(k.Lead, arrivals.NameTeam{Arrival: k.Guest, Role: core.TeamPastoral, Person: k.Person(k.Lead)})
	expect.Equal(t, k.HasTask(k.Lead, replace), false)
}
