package ui_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestNewDatesAreShownBeforeTheyAreSent(t *testing.T) {
	desk, first := uitest.New(t), core.NewDate(2027, 1, 4)
	change := bookings.ProposeChange{Booking: core.ID{1}, Dates: core.Range{From: first + 3, To: first + 31}}
	ui.WayButtons(desk, []command.Way{{Do: change}})[0].(*xwidget.Button).Tapped(nil)
	expect.Len(t, desk.Done, 0)
	expect.Equal(t, desk.Routes[0], ui.ToID(ui.PageBooking, core.ID{1}).Set("do", "change").Set("arrive", "2027-01-07").Set("leave", "2027-02-04"))
}
