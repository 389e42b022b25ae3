package room_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestAfterSendingARequestEnterOpensTheBooking(t *testing.T) {
	m := quietRoom()
	m.bookings[id(80)] = sent()
	d, _, page := open(t, m, route.Set("arrival", id(101).String()))
	d.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{Began: []marketplace.ID{id(80)}}, nil
	}
	form(t, d, page, "Request this room").Verbs[1].Do()
	d.Window().Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	expect.Equal(t, len(d.Dialogs), 1)
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageBooking, id(80))})
}
