package arrival_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/arrival"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestThePageStartsWithFlightBedAndPhone(t *testing.T) {
	desk, d := uitest.New(t), someone()
	d.d.Phone, d.d.Terminal, d.d.Booking, d.d.HasPickup, d.d.Pickup = "07700 900456", "5", m.ID{7}, true, m.PairingAccepted
	d.d.Bookings = []m.BookingRow{{Booking: m.ID{7}, RoomTitle: "Loft room", State: m.StateConfirmed}}
	d.d.BedState = m.StateConfirmed
	desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, m.ID{1})))
	first := uitest.All[*xwidget.Card](desk.Page())[0]
	uitest.Wants(t, first, "8 December 2026, 06:05", "BA 74", "London Heathrow, terminal 5", "Loft room", "Confirmed", "Tom Bright", "07700 900456")
	expect.Equal(t, desk.Window().Canvas().Focused().(*xwidget.Button).Kind, xwidget.Primary)
}

func TestARoomIsSoughtFromTodayForTheUsualStay(t *testing.T) {
	desk, d := uitest.New(t), someone()
	d.d.Nights, desk.Time = 0, d.d.At.Time().AddDate(0, 0, 5)
	desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, m.ID{1})))
	uitest.Press(t, desk, "Find a room")
	expect.Equal(t, desk.Routes[0].Get("arrive")+" "+desk.Routes[0].Get("leave"), "2026-12-13 2027-01-05")
}
