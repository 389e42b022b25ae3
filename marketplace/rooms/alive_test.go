package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
)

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
