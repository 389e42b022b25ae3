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
	way := m.Way{Do: m.ProposeChange{Dates: m.Range{From: first + 3, To: first + 31}}, Replaces: m.Range{From: first, To: first + 28}}
	ui.WayButtons(desk, []m.Way{way})[0].(*xwidget.Button).Tapped(nil)
	expect.Len(t, desk.Done, 0)
	form := desk.Dialogs[0]
	uitest.Wants(t, form.Content, "booked from 4 January 2027 to 1 February 2027", "Change it to 4 February 2027")
	uitest.All[*xwidget.RadioGroup](form.Content)[0].TypedKey(&fyne.KeyEvent{Name: fyne.KeyDown})
	form.Verbs[1].Do()
	expect.Equal(t, desk.Done[0].(m.ProposeChange).Dates, m.Range{From: first + 3, To: first + 28})
}

func TestASavedFileCanBeOpenedButNotByUndo(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	ui.Saved(b.Shell, "The report is saved.", "report.csv")
	b.w.keys.handlers[(&fyne.ShortcutUndo{}).ShortcutName()](&fyne.ShortcutUndo{})
	uitest.Wants(t, b.w.Content(), "The report is saved.", "Open")
}
