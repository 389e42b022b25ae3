package booking_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/expect"
	"settle.example/settle/marketplace"
)

func TestMistakesCanBeUndone(t *testing.T) {
	for _, c := range []struct {
		action marketplace.BookingAction
		button string
		want   marketplace.Command
	}{
		{marketplace.ActUndoArrived, "Undo arrival", marketplace.UndoArrival{Booking: id(9)}},
		{marketplace.ActUndoLeft, "Undo departure", marketplace.UndoDeparture{Booking: id(9)}},
		{marketplace.ActUndoNoShow, "Undo no-show", marketplace.UndoDeparture{Booking: id(9)}},
	} {
		f := staying(marketplace.SideGuest)
		f.detail.Actions = []marketplace.BookingAction{c.action}
		d, _ := open(t, f)
		uitest.Press(t, d, c.button)
		say(t, d, c.button)
		expect.Equal[any](t, last(t, d), c.want)
	}
}
