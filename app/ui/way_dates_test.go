package ui_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestNewDatesAreShownBeforeTheyAreSent(t *testing.T) {
	desk, first := uitest.New(t), m.NewDate(2027, 1, 4)
	change := m.ProposeChange{Booking: m.ID{1}, Dates: m.Range{From: first + 3, To: first + 31}}
	ui.WayButtons(desk, []m.Way{{Do: change}})[0].(*xwidget.Button).Tapped(nil)
	expect.Len(t, desk.Done, 0)
	expect.Equal(t, desk.Routes[0], ui.ToID(ui.PageBooking, m.ID{1}).Set("do", "change").Set("arrive", "2027-01-07").Set("leave", "2027-02-04"))
}

func TestASavedFileCanBeOpenedButNotByUndo(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	ui.Saved(b.Shell, "The report is saved.", "report.csv")
	b.w.keys.handlers[(&fyne.ShortcutUndo{}).ShortcutName()](&fyne.ShortcutUndo{})
	uitest.Wants(t, b.w.Content(), "The report is saved.", "Open")
}
