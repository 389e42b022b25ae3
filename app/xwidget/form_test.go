package xwidget_test

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/xwidget"
)

func focused(w fyne.Window) fyne.Focusable { return w.Canvas().Focused() }

func typed(w fyne.Window, s string) {
	for _, r := range s {
		focused(w).TypedRune(r)
	}
}

func press(w fyne.Window, names ...fyne.KeyName) {
	for _, n := range names {
		focused(w).TypedKey(key(n))
	}
}

func TestWhatWasTypedCountsAsSoonAsAButtonIsPressed(t *testing.T) {
	var told, held []string
	d := xwidget.NewDateField(func(day time.Time) { told = append(told, xwidget.FormatDay(day)) })
	d.Now = clock
	press := xwidget.NewButton(xwidget.Primary, "Export", func() { held = append(held, strings.Join(told, ",")) })
	w := show(t, xwidget.VBox(0, d, press), 500, 500)
	w.Canvas().Focus(d.FocusTarget())
	typed(w, "30/9/26")
	if len(told) != 0 {
		t.Fatalf("told %q while the year may go on", told)
	}
	test.Tap(press)
	if len(held) != 1 || held[0] != "30 September 2026" {
		t.Errorf("the button had %q", held)
	}
}

func TestAFormIsSaved(t *testing.T) {
	enter := func(w fyne.Window) { focused(w).TypedKey(key(fyne.KeyReturn)) }
	ctrlS := func(w fyne.Window) { xwidget.Save(w.Canvas()) }
	for name, press := range map[string]func(fyne.Window){"Enter": enter, "Ctrl+S": ctrlS} {
		for _, dialog := range []bool{false, true} {
			t.Run(name, func(t *testing.T) {
				saved := ""
				on := xwidget.NewDateField(nil)
				on.Now = clock
				save := func() { saved += on.Text() }
				field := xwidget.NewField("Landing date", "", on)
				var page fyne.CanvasObject = xwidget.NewForm(save, xwidget.VBox(0, field))
				if dialog {
					page = xwidget.NewForm(func() { t.Error("the form behind the dialog was saved") }, xwidget.NewText(xwidget.Body, "The page"))
				}
				w := show(t, page, 800, 600)
				if dialog {
					xwidget.NewDialog("When?", field, xwidget.Verb{Text: "Save", Kind: xwidget.Primary, Do: func() bool { save(); return true }}).ShowIn(w.Canvas())
				}
				w.Canvas().Focus(on.FocusTarget())
				typed(w, "7/12")
				press(w)
				if saved != "7 December 2026" {
					t.Errorf("saved %q, in a dialog: %v", saved, dialog)
				}
			})
		}
	}
}
