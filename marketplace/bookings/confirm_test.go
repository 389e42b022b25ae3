package bookings_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
)

func TestALeadHasThreeWorkingDaysToConfirm(t *testing.T) {
	at := func(day, hour, minute, second int) time.Time {
		return time.Date(2026, time.December, day, hour, minute, second, 0, core.London)
	}
	for name, c := range map[string]struct{ yes, by time.Time }{
		"early on Friday":  {at(4, 6, 27, 0), at(9, 12, 0, 0)},
		"on Saturday":      {at(5, 9, 0, 0), at(9, 23, 59, 59)},
		"before Christmas": {at(23, 12, 0, 0), at(30, 12, 0, 0)},
	} {
		t.Run(name, func(t *testing.T) {
			m, from := fixture.NewMarket(t), core.NewDate(2027, time.January, 11)
			m.SetNow(c.yes)
			id := m.Lead.Request(m.RoomID, m.ArrivalID, core.Range{From: from, To: from + 20})
			m.Host.Do(bookings.AcceptBooking{Booking: id})
			expect.Equal(t, m.Booking(id).ConfirmBy, core.InstantOf(c.by))
		})
	}
}
