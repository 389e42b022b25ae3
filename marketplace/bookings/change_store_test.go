package bookings_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestADelayedGuestDoesNotKeepAnEmptyRoom(t *testing.T) {
	for _, nightsNeeded := range []core.Date{0, 2} {
		p := storetest.NewPlan(t)
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.At = core.LandingOn(p.Dates.From + 14) })
		room, rest := storetest.AddRoom(t, p.Founder, p.Clock, 1), core.Range{From: p.Dates.From + 14 + nightsNeeded, To: p.Dates.To + 14}
		p.Share()
		next := p.Do(p.Lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{p.Guest}, Dates: rest, Instead: p.Booking})
		p.Do(p.Founder, bookings.AcceptBooking{Booking: next})
		way := p.WantTask(p.Lead, "is moving from")[0].Do
		if nightsNeeded > 0 {
			p.Equal(way, bookings.ProposeChange{Booking: p.Booking, Side: core.SideGuest, Dates: core.Range{From: rest.From - nightsNeeded, To: rest.From}})
			continue
		}
		p.Equal(way, bookings.CancelBooking{Booking: p.Booking, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
		p.WantTask(p.Lead, "so cancel that booking")
		p.Do(p.Lead, way)
		p.Do(p.Lead, bookings.ConfirmBooking{Booking: next})
	}
}

func TestTheNextChangeKeepsOneThatWaitsForTheCalendar(t *testing.T) {
	for _, second := range []string{"dates", "rent", "corrected dates"} {
		p := storetest.NewPlan(t)
		longer := core.Range{From: p.Dates.From, To: p.Dates.To + 7}
		rent, dates := bookings.ProposeChange{Booking: p.Booking, Week: 7000}, bookings.ProposeChange{Booking: p.Booking, Dates: longer}
		changes := map[string][2]command.Command{
			"dates": {rent, dates}, "rent": {dates, rent}, "corrected dates": {rent, bookings.CorrectBooking{Booking: p.Booking, Dates: longer}},
		}[second]
		agree := bookings.AnswerChange{Booking: p.Booking, Agree: true}
		p.Do(p.Host, changes[0])
		storetest.Do(t, p.Lead, agree)
		p.Do(p.Lead, changes[1])
		p.Do(p.Host, agree)
		expect.Equal(t, p.Stay(p.Lead).Dates, longer, second)
		expect.Equal(t, p.Stay(p.Lead).Week, rent.Week, second)
	}
}

func TestNobodyWaitsForNightsThatSomeoneElseHas(t *testing.T) {
	p := storetest.NewPlan(t)
	ask := func() core.ID {
		nights := core.Range{From: p.Dates.To + 7, To: p.Dates.To + 35}
		return p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{storetest.AddArrival(t, p.Lead, p.Clock, "RXX")}, Dates: nights})
	}
	first, second := ask(), ask()
	p.WantTask(p.Host, "clash with another request")
	longer := bookings.ProposeChange{Booking: p.Booking, Dates: core.Range{From: p.Dates.From, To: p.Dates.To + 8}}
	expect.Contains(t, storetest.CautionsFor(t, p.Lead, longer), "clash with another guest’s request")
	p.Do(p.Host, bookings.AcceptBooking{Booking: first})
	p.WantTask(p.Lead, "cannot be accepted")
	p.WantTask(p.Host, "cannot be accepted")
	p.Do(p.Lead, bookings.ConfirmBooking{Booking: first})
	expect.Equal(t, p.WantTask(p.Lead, "cannot be accepted")[0].Label, "Find another room")
	expect.Equal(t, p.WantTask(p.Host, "cannot be accepted")[0].Label, "Decline")
	expect.Contains(t, storetest.Must(p.Lead.BookingDetail(t.Context(), second)).Turn.Sentence(0), "someone else has booked")
	asksHost := func() bool {
		return slices.ContainsFunc(storetest.Must(p.Lead.Notices(t.Context(), core.ID{})), func(n notice.Notice) bool { return n.ID == second })
	}
	expect.Equal(t, asksHost(), false)

	p.Do(p.Lead, bookings.CancelBooking{Booking: first, Reason: core.ReasonOther})
	p.WantTask(p.Host, "would like to stay")
	expect.Equal(t, asksHost(), true)
}
