package ui

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

// opensWhenRemoved reports whether a page is about the computer itself, and so holds no records.
func opensWhenRemoved(p Page) bool { return p == PageSettings || p == PageSharing }

// forgetPages drops what the window has already read, because the user may no longer see it. A page with unsaved work
// stays, unless the computer has been removed.
func (s *Shell) forgetPages() {
	if s.unsaved() == "" || s.o.Me.Removed {
		s.open(s.current)
	}
	s.dropKept("your access has changed")
	s.history, s.over.recent = nil, nil
}

// removedPage takes the place of every other page on a computer that has been removed.
type removedPage struct{ desk Desk }

// Content says what has happened and how to join again.
func (p removedPage) Content() fyne.CanvasObject {
	return xwidget.Middle(xwidget.NewEmptyState(look.IconLock, "This computer has been removed",
		"Settle cannot show or change any records on this computer. Your work has not been deleted. "+
			"If you think this is a mistake, ask your Settle registrar (who manages access) for a new invitation.",
		xwidget.NewButton(xwidget.Primary, "Find out how to join again", func() { p.desk.Go(To(PageSharing)) })))
}
