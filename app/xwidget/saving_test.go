package xwidget_test

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/xwidget"
)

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

func TestTheFirstErrorIsInSightWithTheKeyboard(t *testing.T) {
	given := xwidget.NewField("Given name", "", xwidget.NewTextField(""))
	site := xwidget.NewField("Workplace", "", xwidget.NewTextField(""))
	note := xwidget.NewField("Note", "", xwidget.NewTextField(""))
	wrong := xwidget.NewErrorSummary(given, site)
	page := xwidget.NewScroll(xwidget.VBox(300, wrong, given, site, note))
	w := show(t, page, 400, 260)
	for _, tc := range []struct {
		name    string
		refuse  func()
		has     *xwidget.Field
		outside bool
	}{
		{"a field above", func() { site.SetError("Select where they will work") }, site, false},
		{"the first of two, told in any order", func() { given.SetError("Enter a name") }, given, false},
		{"what belongs to no field", func() {
			given.SetError("")
			site.SetError("")
			wrong.Update("The arrival has been closed.")
		}, nil, true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			w.Canvas().Focus(note.Control.FocusTarget())
			tc.refuse()
			var at fyne.CanvasObject = wrong
			if !tc.outside {
				at = tc.has
				if focused(w) != tc.has.Control.FocusTarget() {
					t.Errorf("the keyboard is not at %q", tc.has.Label)
				}
			}
			if y := fyne.CurrentApp().Driver().AbsolutePositionForObject(at).Y; y < 0 || y > 200 {
				t.Errorf("it stands at %v of a window 260 high", y)
			}
		})
	}
}

func TestAChoiceWithoutAMatchSaysSo(t *testing.T) {
	s := xwidget.NewSelect("Choose", xwidget.Options("Ash", "Birch", "Cedar", "Elm", "Fir", "Holly", "Juniper", "Larch", "Oak"), nil)
	w := show(t, xwidget.VBox(0, s), 400, 500)
	test.Tap(s)
	if strings.Contains(textOf(top(w)), "No results found") {
		t.Error("it says so at once")
	}
	typed(w, "palm")
	if !strings.Contains(textOf(top(w)), "No results found") {
		t.Errorf("the list says %q", textOf(top(w)))
	}
}
