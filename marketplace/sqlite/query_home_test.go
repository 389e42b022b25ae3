package sqlite_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// checkHomeCounts compares each of a coordinator's counts with its list, and the lists with what their rows say.
func checkHomeCounts(t *testing.T, s *sqlite.Store) roster.Home {
	t.Helper()
	listed := func(group roster.Group, org string) []*roster.Person {
		return sure(s.Roster(t.Context(), roster.Filter{Group: group, Org: org})).People
	}
	h := sure(s.Home(t.Context(), today.Query{Summary: true, Brief: true}))
	expect.Len(t, listed(roster.Staying, ""), h.Staying, "staying")
	expect.Len(t, listed(roster.NoBed, ""), h.NoBed, "no bed")
	for _, trust := range h.ByTrust {
		for group, count := range map[roster.Group]int{
			roster.Staying: trust.Staying, roster.Arriving: trust.Arriving, roster.NoBed: trust.NoBed,
		} {
			expect.Len(t, listed(group, trust.Org), count, group, trust.Org)
		}
		expect.Len(t, sure(s.WaitingForHelp(t.Context(), waiting.Filter{Org: trust.Org})).People, trust.Waiting, "waiting", trust.Org)
	}
	due, unhelped := listed(roster.Due, ""), sure(s.WaitingForHelp(t.Context(), waiting.Filter{})).People
	for _, p := range slices.Concat(due, listed(roster.Landing, "")) {
		bed := p.Ready[arrivals.WantBed]
		if bed.State != arrivals.ProvisionToCheck { // which may be about the dates of a missing bed, or about one that they have
			expect.Equal(t, bed.State == arrivals.ProvisionMissing, !p.BedFrom.IsZero(), "the Bed column", bed)
		}
		lacksHelp := slices.ContainsFunc(p.Missing(), func(w arrivals.Want) bool {
			return w == arrivals.WantPickup || w == arrivals.WantBuddy || w == arrivals.WantHelp
		})
		i := slices.IndexFunc(unhelped, func(x waiting.Person) bool { return x.Arrival == p.Arrival })
		emailed := i >= 0 && len(unhelped[i].Messages) > 0
		expect.Equal(t, i >= 0, lacksHelp || emailed, "waiting", p.Summary())
	}
	for _, p := range listed(roster.NoBed, "") {
		expect.Equal(t, slices.Contains(roster.IDs(due), p.Arrival), true, "Arrivals starts with everyone who has no bed")
	}
	for i, p := range due {
		expect.Equal(t, slices.Index(roster.IDs(due), p.Arrival), i, "nobody is listed twice")
	}
	checkWithoutBed(t, s, listed(roster.NoBed, ""))
	return h
}

// checkWithoutBed checks that settlectl lists everyone whom Home counts.
func checkWithoutBed(t *testing.T, s *sqlite.Store, counted []*roster.Person) {
	t.Helper()
	rows := sure(s.Arrivals(t.Context(), guests.ArrivalFilter{WithoutBed: true, Closed: true}))
	for _, p := range counted {
		isListed := slices.ContainsFunc(rows, func(r guests.ArrivalRow) bool { return r.Arrival == p.Arrival })
		expect.Equal(t, isListed, true, "without a bed from", p.BedFrom)
	}
}

func TestSomeoneWhoIsPartlyBookedHasNoBed(t *testing.T) {
	for name, c := range map[string]struct{ booked, missing core.Range }{
		"the booking starts late":     {core.Range{From: 4, To: 14}, core.Range{To: 4}},
		"the booking ends in 4 weeks": {core.Range{To: 18}, core.Range{From: 18, To: 28}},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPlan(t)
			lands := p.dates.From
			p.guest = theArrival(t, p.lead, p.c, "RXX")
			p.dates = core.Range{From: lands + c.booked.From, To: lands + c.booked.To}
			room := live(t, p.host, p.c, 1)
			p.meet()
			p.book(p.host, room)
			p.c.set(lands - 10)
			expect.Equal(t, checkHomeCounts(t, p.founder).NoBed, 1)
			guest := sure(p.lead.Roster(t.Context(), roster.Filter{Group: roster.NoBed, First: 1})).People[0]
			expect.Equal(t, guest.NightsToBook(lands-10), core.Range{From: lands + c.missing.From, To: lands + c.missing.To})
		})
	}
}

func TestSomeoneWhoseRequestedRoomIsGivenAwayHasNoBed(t *testing.T) {
	p := newPlan(t)
	first, room := theArrival(t, p.lead, p.c, "RXX"), live(t, p.host, p.c, 1)
	p.guest = theArrival(t, p.lead, p.c, "RXX")
	p.c.set(p.dates.From - 10)
	p.meet()
	p.do(p.lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{first}, Dates: p.dates})
	p.book(p.host, room)
	expect.Equal(t, checkHomeCounts(t, p.founder).NoBed, 1)
}

func TestHomeCountsGuestsAtEveryTrust(t *testing.T) {
	p := newPlan(t)
	counts := func(want ...int) {
		t.Helper()
		p.meet()
		h := checkHomeCounts(t, p.founder)
		trust := h.ByTrust[slices.IndexFunc(h.ByTrust, func(t roster.Trust) bool { return t.Org == "RXX" })]
		expect.Equal(t, []int{h.Staying, trust.Arriving, h.NoBed, trust.Waiting}, want)
		expect.Equal(t, sure(p.lead.Home(t.Context(), today.Query{Summary: true})).Staying, h.Staying)
	}
	counts(0, 1, 0, 0)
	sharers := []core.ID{theArrival(t, p.lead, p.c, "RXX"), theArrival(t, p.lead, p.c, "RXX")}
	p.c.set(p.dates.From - 10)
	twin := live(t, p.host, p.c, 1)
	facts := sure(p.host.RoomDetail(t.Context(), twin)).Facts
	facts.Guests = 2
	p.do(p.host, rooms.ChangeRoom{Room: twin, Facts: facts})
	counts(0, 3, 2, 2)
	booking := p.do(p.lead, bookings.RequestBooking{Room: twin, Arrivals: sharers, Dates: p.dates})
	counts(0, 3, 0, 2)
	p.do(p.host, bookings.AcceptBooking{Booking: booking})
	p.do(p.lead, bookings.ConfirmBooking{Booking: booking})
	p.c.set(p.dates.From + 1)
	p.do(p.lead, bookings.MarkArrived{Booking: booking, On: p.dates.From})
	counts(2, 0, 0, 0)

	for _, nights := range []int{28, 120} { // only the second still needs a bed
		p.do(p.lead, arrivals.RecordArrival{
			Facts:    core.ArrivalFacts{Org: "RXX", Group: "nurse", At: core.InstantOf(p.c.now.AddDate(0, 0, -100)), Airport: "LHR", Nights: nights},
			Personal: core.Personal{Given: "Kofi", Family: "Ansah"},
		})
	}
	p.do(p.lead, arrivals.RecordAnswers{Arrival: sharers[0], Buddy: core.WishYes})
	counts(2, 0, 1, 1)

	for late, want := range []int{0, 2} {
		p.c.set(p.dates.To + core.Date(late))
		expect.Equal(t, checkHomeCounts(t, p.founder).MayHaveLeft, want)
	}
	p.c.set(p.dates.To + 15)
	expect.Equal(t, checkHomeCounts(t, p.founder).Staying, 0)
}

func TestRentIsInDoubtUntilAnArrivalAndAPayerAreRecorded(t *testing.T) {
	p := newPlan(t)
	p.c.set(p.dates.From + 32)
	anyTrust := func(is func(roster.Trust) bool) bool {
		return slices.ContainsFunc(checkHomeCounts(t, p.founder).ByTrust, is)
	}
	expect.Equal(t, anyTrust(func(t roster.Trust) bool { return t.Unchecked }), true)
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
	expect.Equal(t, anyTrust(func(t roster.Trust) bool { return t.NoPayer && !t.Unchecked }), true)
}
