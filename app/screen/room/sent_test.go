package room_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
)

func TestAHostWithNoComputerOrEmailMustBePhoned(t *testing.T) {
	s := smallscheme.New(t)
	w := open(s, s.Founder, searched(s.Room(s.Member("Ruth Adams"))).SetID("arrival", s.Guest("Ngozi", 27)))
	w.press(t, "Book this room")
	uitest.Button(w.LastDialog().Content, bookcall.NoAnswer).Tapped(nil)
	expect.Len(t, w.Failed, 0)
	uitest.Wants(t, w.Page(), "The host has until 8 January 2027, 12:00 to answer. No email address is recorded for them. Phone the host and record their answer")
	uitest.Lacks(t, w.Page(), "Email the host")
}

func TestAfterSendingARequestEnterOpensTheBooking(t *testing.T) {
	q := newQuietRoom(t)
	w := q.sendRequest()
	w.Window().Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	expect.Len(t, w.Dialogs, 1)
	expect.Equal(t, w.Routes, []ui.Route{ui.ToID(ui.PageBooking, q.request().Booking)})
}
