package nights_test

import (
	"testing"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/nights"
)

func TestARentHoldsFromTheDayOnWhichItIsAgreed(t *testing.T) {
	type change struct {
		proposed, agreed core.Date // days after the first of five nights at £110
		week             core.Pence
	}
	for name, c := range map[string]struct {
		changes []change
		want    core.Pence
	}{
		"before the stay":         {[]change{{-3, -3, 7000}}, 5000},
		"on the first day":        {[]change{{0, 0, 7000}}, 5000},
		"after two nights":        {[]change{{2, 2, 7000}}, 3143 + 3000},
		"answered two days later": {[]change{{1, 3, 7000}}, 4714 + 2000},
		"twice on one day":        {[]change{{2, 2, 7000}, {2, 2, 3500}}, 3143 + 1500},
		"down and up again":       {[]change{{1, 1, 7000}, {4, 4, 11000}}, 1571 + 3000 + 1571},
	} {
		t.Run(name, func(t *testing.T) {
			l := fixture.NewLodging(t)
			for _, change := range c.changes {
				l.AdvanceTo(l.From + change.proposed)
				l.Host.Do(bookings.ProposeChange{Booking: l.BookingID, Week: change.week})
				l.AdvanceTo(l.From + change.agreed)
				b := l.Booking(l.BookingID)
				promised := nights.TotalRentIf(b, b.Dates, change.week, l.Today())
				l.Lead.Do(bookings.AnswerChange{Booking: l.BookingID, Agree: true})
				if got := nights.TotalRent(l.Booking(l.BookingID)); got != promised {
					t.Errorf("the proposal said %s, the booking says %s", promised, got)
				}
			}
			l.AdvanceTo(l.From + 5)
			l.Host.Do(bookings.MarkArrived{Booking: l.BookingID, On: l.From})
			var byNight core.Pence
			for d := l.From; d < l.From+5; d++ {
				byNight += nights.SelectStays(l.Stays(), nights.Filter{From: d, To: d + 1}, nil)[0].Rent()
			}
			_, slept := nights.SleptBy(l.Booking(l.BookingID), l.Today())
			for where, got := range map[string]core.Pence{
				"booking": nights.TotalRent(l.Booking(l.BookingID)), "slept": slept, "night by night": byNight,
				"report":   markettest.GroupNights(l.Stays(), nights.Filter{}, nil)[0].Rent,
				"tax year": fixture.HostYears(l.Stays(), 0, l.Today())[0].Earned,
			} {
				if got != c.want {
					t.Errorf("%s: %s, want %s", where, got, c.want)
				}
			}
			l.CheckRefold(1, 4)
		})
	}
}
