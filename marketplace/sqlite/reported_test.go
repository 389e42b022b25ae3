package sqlite_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// newBuddyHost has a guest who is booked with Hana, who is also a lead and offers to be a buddy.
func newBuddyHost(t *testing.T) (k *keeping, offer core.ID) {
	k = newKeeping(t, core.RoleHost|core.RoleLead|core.RoleVolunteer)
	k.hosts()
	return k, k.do(k.hana, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 2}})
}

func (k *keeping) buddiesFor(s *sqlite.Store, guest core.ID) match.Ranking {
	return sure(match.Read(k.t.Context(), s, match.Rank, match.Need{Arrival: guest, Kind: core.OfferBuddy}))
}

func (k *keeping) proposedRoom(s *sqlite.Store, guest core.ID) core.ID {
	proposal := sure(s.Market(k.t.Context())).Propose(k.t.Context(), cohort.Choice{Arrivals: []core.ID{guest}}, nil)
	if len(proposal.Lines[0].Stays) == 0 {
		return core.ID{}
	}
	return proposal.Lines[0].Stays[0].Room.ID
}

// cautionsFor returns the warnings about a command as one text.
func cautionsFor(t *testing.T, s *sqlite.Store, c command.Command) string {
	return strings.Join(caution.Load(t.Context(), s, c).Sentences(caution.Read), " ")
}

func TestNobodyIsSuggestedToAGuestWhoReportedThem(t *testing.T) {
	for _, kind := range []safety.Kind{safety.KindSafety, safety.KindBehaviour} {
		k, offer := newBuddyHost(t)
		incident := k.do(k.lead, safety.Report{Booking: k.own, Kind: kind, Text: "Reads her post"})
		k.do(k.lead, bookings.CancelBooking{Booking: k.own, Reason: core.ReasonPlansChanged})
		k.do(k.coordinator, safety.CloseIncident{Incident: incident, Outcome: "Spoken to"})
		if kind == safety.KindSafety {
			k.do(k.coordinator, safety.ResumePlacements{Subject: k.person(k.hana), Note: "Spoken to"})
		}
		expect.Len(t, k.buddiesFor(k.lead, k.guest).Candidates, 0)
		expect.Len(t, k.buddiesFor(k.lead, theArrival(t, k.lead, k.c, "RXX")).Candidates, 1)
		room := sure(k.lead.BookingDetail(t.Context(), k.own)).Room
		expect.Equal(t, sure(k.lead.RoomDetail(t.Context(), room)).Avoided, []core.ID{k.guest})
		unsafe := sure(safety.ReadAll(t.Context(), k.lead, safety.AvoidedForSafety))
		expect.Equal(t, len(unsafe) > 0, kind == safety.KindSafety)

		ask := volunteers.AskVolunteer{Offer: offer, Arrival: k.guest}
		expect.Contains(t, cautionsFor(t, k.lead, ask), "until you have asked a coordinator")
		k.do(k.lead, ask)
	}
}

func TestAMisfiledReportOrOneAboutTheGuestRulesNobodyOut(t *testing.T) {
	k, _ := newBuddyHost(t)
	k.do(k.lead, safety.Report{Booking: k.own, AboutGuest: true, Kind: safety.KindMoney, Text: "Late rent"})
	misfiled := k.do(k.lead, safety.Report{Booking: k.own, Kind: safety.KindBehaviour, Text: "Reads her post"})
	k.do(k.coordinator, safety.CorrectIncident{Incident: misfiled, Text: "Another host"})
	expect.Len(t, k.buddiesFor(k.lead, k.guest).Candidates, 1)
}

func TestALeadLearnsNothingOfAReportFromProposals(t *testing.T) {
	k, offer := newBuddyHost(t)
	own := sure(k.lead.BookingDetail(t.Context(), k.own)).Room
	k.do(k.lead, bookings.CancelBooking{Booking: k.own, Reason: core.ReasonPlansChanged})
	other := theArrival(t, k.lead, k.c, "RXX")
	k.do(k.hana, rooms.PriceRoom{Room: own, Week: 10000})
	seenByHana := func() []any {
		return []any{
			k.proposedRoom(k.hana, k.guest), k.proposedRoom(k.hana, other), k.buddiesFor(k.hana, k.guest), k.buddiesFor(k.hana, other),
			cautionsFor(t, k.hana, volunteers.AskVolunteer{Offer: offer, Arrival: k.guest}),
			cautionsFor(t, k.hana, bookings.RequestBooking{Room: own, Arrivals: []core.ID{k.guest}, Dates: k.dates}),
			sure(k.hana.RoomDetail(t.Context(), own)).Avoided, sure(k.hana.Today(t.Context())).Tasks,
		}
	}
	before := seenByHana()
	expect.Equal(t, k.proposedRoom(k.lead, other), own)

	k.do(k.lead, safety.Report{Booking: k.own, Kind: safety.KindBehaviour, Text: "Reads her post"})
	expect.Equal(t, k.proposedRoom(k.lead, other), k.newRoom)
	expect.Equal(t, seenByHana(), before)
}

func TestNoComputerAsksAReportedLeadToReplaceABuddy(t *testing.T) {
	for _, reported := range []bool{true, false} {
		k, offer := newBuddyHost(t)
		bella := k.join("Bella Friend", core.RoleVolunteer)
		hers := k.do(bella, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
		buddy := k.do(k.lead, volunteers.AskVolunteer{Offer: hers, Arrival: k.guest})
		k.do(bella, volunteers.AcceptPairing{Pairing: buddy})
		if reported {
			k.do(k.lead, safety.Report{Booking: k.own, Kind: safety.KindBehaviour, Text: "Reads her post"})
		}
		isAsked := func() bool {
			return slices.ContainsFunc(sure(k.hana.Pairings(t.Context(), volunteers.PairingFilter{})), func(p volunteers.PairingRow) bool { return p.Offer == offer })
		}
		do(t, k.hana, volunteers.StopHelping{Pairing: buddy})
		expect.Equal(t, isAsked(), false, "her own computer acts in the same way either way")
		k.share()
		k.c.runOn(t, 5, k.everyone...)
		k.share()
		expect.Equal(t, isAsked(), !reported)
	}
}

func TestAGuestIsNotToldToCallSomeoneTheyReported(t *testing.T) {
	const replace, phone = "replace_contact", "07700 900456"
	k, offer := newBuddyHost(t)
	buddy := k.do(k.lead, volunteers.AskVolunteer{Offer: offer, Arrival: k.guest})
	k.do(k.hana, volunteers.AcceptPairing{Pairing: buddy, Phone: phone})
	k.do(k.lead, arrivals.NameTeam{Arrival: k.guest, Role: core.TeamPastoral, Person: k.person(k.hana), Contact: phone})
	packBy := func(s *sqlite.Store) string {
		return fmt.Sprint(sure(pack.Read(t.Context(), s, k.guest, k.c.now)).Document().Sections)
	}
	hers, herPack := sure(k.hana.Today(t.Context())).Tasks, packBy(k.hana)

	k.do(k.lead, safety.Report{Booking: k.own, Kind: safety.KindBehaviour, Text: "Reads her post"})
	expect.Equal(t, sure(k.hana.Today(t.Context())).Tasks, hers)
	expect.Equal(t, packBy(k.hana), herPack)
	expect.Equal(t, k.hasTask(k.lead, "host_in_team"), false, "one task is enough")

	k.do(k.lead, bookings.CancelBooking{Booking: k.own, Reason: core.ReasonPlansChanged})
	expect.Contains(t, packBy(k.hana), phone)
	expect.Lacks(t, packBy(k.lead), phone)
	expect.Lacks(t, packBy(k.lead), "Then call your recruitment lead or pastoral")
	expect.Equal(t, k.hasTask(k.lead, replace), true)
	k.do(k.lead, arrivals.NameTeam{Arrival: k.guest, Role: core.TeamPastoral, Person: k.person(k.lead)})
	expect.Equal(t, k.hasTask(k.lead, replace), false)
}
