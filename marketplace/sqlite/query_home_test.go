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
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// checkHomeCounts compares each of a coordinator's counts with its list, and the lists with what their rows say.
func checkHomeCounts(t *testing.T, s *sqlite.Store) roster.Home {
	t.Helper()
	listed := func(group roster.Group, org string) []*roster.Person {
		return storetest.Must(s.Roster(t.Context(), roster.Filter{Group: group, Org: org})).People
	}
	h := storetest.Must(s.Home(t.Context(), today.Query{Summary: true, Brief: true}))
	expect.Len(t, listed(roster.Staying, ""), h.Staying, "staying")
	expect.Len(t, listed(roster.NoBed, ""), h.NoBed, "no bed")
	for _, trust := range h.ByTrust {
		for group, count := range map[roster.Group]int{
			roster.Staying: trust.Staying, roster.Arriving: trust.Arriving, roster.NoBed: trust.NoBed,
		} {
			expect.Len(t, listed(group, trust.Org), count, group, trust.Org)
		}
		expect.Len(t, storetest.Must(s.WaitingForHelp(t.Context(), waiting.Filter{Org: trust.Org})).People, trust.Waiting, "waiting", trust.Org)
	}
	due, unhelped := listed(roster.Due, ""), storetest.Must(s.WaitingForHelp(t.Context(), waiting.Filter{})).People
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
	rows := storetest.Must(s.Arrivals(t.Context(), guests.ArrivalFilter{WithoutBed: true, Closed: true}))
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
			p := storetest.NewPlan(t)
			lands := p.Dates.From
			p.Guest = storetest.AddArrival(t, p.Lead, p.Clock, "RXX")
			p.Dates = core.Range{From: lands + c.booked.From, To: lands + c.booked.To}
			room := storetest.AddRoom(t, p.Host, p.Clock, 1)
			p.Share()
			p.Book(p.Host, room)
			p.Clock.SetDay(lands - 10)
			expect.Equal(t, checkHomeCounts(t, p.Founder).NoBed, 1)
			guest := storetest.Must(p.Lead.Roster(t.Context(), roster.Filter{Group: roster.NoBed, First: 1})).People[0]
			expect.Equal(t, guest.NightsToBook(lands-10), core.Range{From: lands + c.missing.From, To: lands + c.missing.To})
		})
	}
}

func TestSomeoneWhoseRequestedRoomIsGivenAwayHasNoBed(t *testing.T) {
	p := storetest.NewPlan(t)
	first, room := storetest.AddArrival(t, p.Lead, p.Clock, "RXX"), storetest.AddRoom(t, p.Host, p.Clock, 1)
	p.Guest = storetest.AddArrival(t, p.Lead, p.Clock, "RXX")
	p.Clock.SetDay(p.Dates.From - 10)
	p.Share()
	p.Do(p.Lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{first}, Dates: p.Dates})
	p.Book(p.Host, room)
	expect.Equal(t, checkHomeCounts(t, p.Founder).NoBed, 1)
}

func TestHomeCountsGuestsAtEveryTrust(t *testing.T) {
	p := storetest.NewPlan(t)
	counts := func(want ...int) {
		t.Helper()
		p.Share()
		h := checkHomeCounts(t, p.Founder)
		trust := h.ByTrust[slices.IndexFunc(h.ByTrust, func(t roster.Trust) bool { return t.Org == "RXX" })]
		expect.Equal(t, []int{h.Staying, trust.Arriving, h.NoBed, trust.Waiting}, want)
		expect.Equal(t, storetest.Must(p.Lead.Home(t.Context(), today.Query{Summary: true})).Staying, h.Staying)
	}
	counts(0, 1, 0, 0)
	sharers := []core.ID{storetest.AddArrival(t, p.Lead, p.Clock, "RXX"), storetest.AddArrival(t, p.Lead, p.Clock, "RXX")}
	p.Clock.SetDay(p.Dates.From - 10)
	twin := storetest.AddRoom(t, p.Host, p.Clock, 1)
	facts := storetest.Must(p.Host.RoomDetail(t.Context(), twin)).Facts
	facts.Guests = 2
	p.Do(p.Host, rooms.ChangeRoom{Room: twin, Facts: facts})
	counts(0, 3, 2, 2)
	booking := p.Do(p.Lead, bookings.RequestBooking{Room: twin, Arrivals: sharers, Dates: p.Dates})
	counts(0, 3, 0, 2)
	p.Do(p.Host, bookings.AcceptBooking{Booking: booking})
	p.Do(p.Lead, bookings.ConfirmBooking{Booking: booking})
	p.Clock.SetDay(p.Dates.From + 1)
	p.Do(p.Lead, bookings.MarkArrived{Booking: booking, On: p.Dates.From})
	counts(2, 0, 0, 0)

	for _, nights := range []int{28, 120} { // only the second still needs a bed
		p.Do(p.Lead, arrivals.RecordArrival{
			Facts:    core.ArrivalFacts{Org: "RXX", Group: "nurse", At: core.InstantOf(p.Clock.Time.AddDate(0, 0, -100)), Airport: "LHR", Nights: nights},
			Personal: core.Personal{Given: "Kofi", Family: "Ansah"},
		})
	}
	p.Do(p.Lead, arrivals.RecordAnswers{Arrival: sharers[0], Buddy: core.WishYes})
	counts(2, 0, 1, 1)

	for late, want := range []int{0, 2} {
		p.Clock.SetDay(p.Dates.To + core.Date(late))
		expect.Equal(t, checkHomeCounts(t, p.Founder).MayHaveLeft, want)
	}
	p.Clock.SetDay(p.Dates.To + 15)
	expect.Equal(t, checkHomeCounts(t, p.Founder).Staying, 0)
}

func TestRentIsInDoubtUntilAnArrivalAndAPayerAreRecorded(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Clock.SetDay(p.Dates.From + 32)
	anyTrust := func(is func(roster.Trust) bool) bool {
		return slices.ContainsFunc(checkHomeCounts(t, p.Founder).ByTrust, is)
	}
	expect.Equal(t, anyTrust(func(t roster.Trust) bool { return t.Unchecked }), true)
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
	expect.Equal(t, anyTrust(func(t roster.Trust) bool { return t.NoPayer && !t.Unchecked }), true)
}

func TestSomeoneWhoHasLandedStillNeedsABed(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking})
	for _, c := range [][2]int{{-1, 1}, {3, 1}, {28, 0}} {
		day, listed := core.Date(c[0]), c[1]
		p.RunToDay(day)
		expect.Len(t, storetest.Must(p.Lead.Arrivals(t.Context(), guests.ArrivalFilter{NeedsBed: true})), listed, day)
		expect.Equal(t, checkHomeCounts(t, p.Founder).NoBed, listed, day)
	}
}

func TestSomeoneWhoHasNotSaidHowLongNeedsABedForTheUsualNights(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking})
	p.Change(p.Lead, func(seen *arrivals.ArrivalSeen) { seen.Facts.Nights = 0 })
	for _, c := range [][2]int{{12, 1}, {core.UsualNights + 1, 0}} {
		p.RunToDay(core.Date(c[0]))
		expect.Equal(t, checkHomeCounts(t, p.Founder).NoBed, c[1], c[0])
	}
}
