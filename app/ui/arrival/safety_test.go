package arrival_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/arrival"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

// checkingIn is an arrival whose guest can be asked about their stay.
type checkingIn struct {
	*data
	safety.Source
}

func TestACheckInAsksTheGuestAndAStoppedBedIsFlagged(t *testing.T) {
	w, d, desk := markettest.NewWorld(t), someone(), uitest.New(t)
	lead, host := w.Founder, w.Join("Hana Host", "RA2", m.RoleHost)
	d.d.Arrival = lead.Arrival()
	d.d.Booking = lead.Booked(host, host.Room(), d.d.Arrival, w.Stay(35, 28))
	d.d.Bookings = []m.BookingRow{{Booking: d.d.Booking, RoomTitle: "Box room", State: m.StateArrived}}
	desk.Do = lead.Try
	screen := arrival.New(desk, checkingIn{d, lead}, ui.ToID(ui.PageArrival, d.d.Arrival))
	desk.Put(screen)
	uitest.Lacks(t, desk.Page(), "needs another room")

	uitest.Press(t, desk, "Record guest’s answers")
	uitest.All[*xwidget.RadioGroup](desk.Dialogs[0].Content)[0].SetValue("no")
	desk.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, desk.Done, []m.Command{safety.Answers{Booking: d.d.Booking, From: m.SideGuest, Guest: d.d.Arrival, Safe: m.WishNo}})
	screen.(ui.Reloader).Reload(m.Change{})
	uitest.Wants(t, desk.Page(), "needs another room", "“Box room” is not available", "Did not feel safe.")

	desk.SayYes = true
	uitest.Press(t, desk, "Mark as a mistake")
	screen.(ui.Reloader).Reload(m.Change{})
	uitest.Lacks(t, desk.Page(), "Did not feel safe.")
	uitest.Wants(t, desk.Page(), "needs another room")
}
