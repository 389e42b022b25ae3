package ui

import (
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// askIfMoved asks about an address that may be a correction or a move, and then saves it.
func (s *Shell) askIfMoved(a pendingAct, q *rooms.AddressQuestion) {
	answered := false
	answer := func(moved bool) func() bool {
		return func() bool {
			answered = true
			s.try(rooms.SayIfMoved{Command: a.command, Moved: moved}, a.toast, a.done, a.failed)
			return true
		}
	}
	body := q.Error() + "\n\nAnother home needs its own visit and safety checks, so a move pauses the listing. Bookings stay confirmed."
	d := xwidget.NewDialog("Is this a correction or a move?", xwidget.NewText(xwidget.Body, body),
		xwidget.Verb{Text: "Not now", Kind: xwidget.Secondary},
		xwidget.Verb{Text: "Correct the address", Kind: xwidget.Secondary, Do: answer(false)},
		xwidget.Verb{Text: "Record a move", Kind: xwidget.Primary, Do: answer(true)})
	d.OnClosed = func() {
		if !answered {
			a.failed(core.Errorf(core.Unavailable, "The address has not been changed."))
		}
	}
	d.ShowIn(s.over.canvas())
}
