package rooms_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
)

func TestConfirmedUntil(t *testing.T) {
	for _, c := range []struct{ on, until core.Date }{
		{core.NewDate(2026, time.November, 2), core.NewDate(2027, time.May, 2)},
		{core.NewDate(2026, time.August, 31), core.NewDate(2027, time.February, 28)},
		{core.NewDate(2027, time.August, 30), core.NewDate(2028, time.February, 29)},
		{0, 0},
	} {
		if got := rooms.ConfirmedUntil((&core.Room{ConfirmedOn: c.on})); got != c.until {
			t.Errorf("said on %s it lasts until %s, want %s", c.on, got, c.until)
		}
	}
}

func TestAcceptingAGuestConfirmsTheListing(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, host := w.Join("Bea Moss", "RA2", core.RoleLead), w.Join("Nora Field", "RA2", core.RoleHost)
	room := host.Room()
	for _, by := range []*markettest.Device{host, lead} { // the host's computer confirms it for the lead
		w.AdvanceTo(w.Today() + 60)
		booking := lead.Request(room, lead.Arrival(), w.Stay(30, 14))
		expect.Equal(t, w.Room(room).ConfirmedOn, w.Today()-60)
		by.Do(bookings.AcceptBooking{Booking: booking})
		expect.Equal(t, w.Room(room).ConfirmedOn, w.Today())
	}
}
