package room_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/internal/test/expect"
)

func TestAfterSendingARequestEnterOpensTheBooking(t *testing.T) {
	q := newQuietRoom(t)
	w := q.sendRequest()
	w.Window().Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	expect.Len(t, w.Dialogs, 1)
	expect.Equal(t, w.Routes, []ui.Route{ui.ToID(ui.PageBooking, q.request().Booking)})
}
