package booking

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

func (s *screen) undoArrival() {
	s.askToUndo("arrival", "The booking will go back to confirmed, and its nights will still be held. "+
		"No nights will be counted until you record the arrival again.", marketplace.UndoArrival{Booking: s.b.Booking})
}

func (s *screen) undoDeparture() {
	s.askToUndo("departure", "Only do this if "+s.guest()+" has not left. "+s.reopens(), marketplace.UndoDeparture{Booking: s.b.Booking})
}

func (s *screen) undoNoShow() {
	s.askToUndo("no-show", "Only do this if "+s.guest()+" has arrived or is still coming. "+s.reopens(),
		marketplace.UndoDeparture{Booking: s.b.Booking})
}

func (s *screen) reopens() string {
	return "The booking will continue until " + s.b.Dates.To.Long() + ", as long as its nights are still available."
}

func (s *screen) askToUndo(what, body string, c marketplace.Command) {
	s.ask(question{
		title: "Undo the " + what + " for " + s.guest() + "?", verb: "Undo " + what, kind: xwidget.Primary, keep: "Go back",
		toast: "Your correction has been saved.", body: []fyne.CanvasObject{paragraph(body)},
		command: func() (marketplace.Command, bool) { return c, true },
	})
}
