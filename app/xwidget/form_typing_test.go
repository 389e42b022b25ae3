package xwidget_test

import (
	"image"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestEveryWayOutAsksAboutEveryTypeOfField(t *testing.T) {
	inputs := map[string]func() xwidget.Input{
		"line":       func() xwidget.Input { return xwidget.NewTextField("") },
		"area":       func() xwidget.Input { return xwidget.NewTextArea(3, 100) },
		"number":     func() xwidget.Input { return xwidget.NewNumberField(1, 99) },
		"money":      func() xwidget.Input { return xwidget.NewMoneyField("") },
		"time":       func() xwidget.Input { return xwidget.NewClockField() },
		"date":       func() xwidget.Input { return xwidget.NewDateField(nil) },
		"dates":      func() xwidget.Input { return xwidget.NewDateRangeField(nil) },
		"passphrase": func() xwidget.Input { return xwidget.NewPasswordField() },
	}
	click := func(label string) func(fyne.Window) {
		return func(w fyne.Window) {
			for _, b := range findAll[*xwidget.Button](top(w)) {
				if b.AccessibilityLabel() == label {
					test.Tap(b)
				}
			}
		}
	}
	escape := func(w fyne.Window) { typeKey(w, fyne.KeyEscape) }
	w := show(t, xwidget.NewText(xwidget.Body, "The page"), 800, 600)
	for name, input := range inputs {
		for _, way := range []struct {
			name  string
			sheet bool
			leave func(fyne.Window)
		}{
			{"Escape", false, escape},
			{"the cross", false, click("Close")},
			{"Cancel", false, click("Cancel")},
			{"Escape on a sheet", true, escape},
			{"the cross of a sheet", true, click("Close")},
			{"a click beside a sheet", true, func(w fyne.Window) { test.TapAt(top(w).(fyne.Tappable), fyne.NewPos(5, 5)) }},
		} {
			in := input()
			if form := xwidget.NewCard(xwidget.NewField("Evidence", "", in)); way.sheet {
				xwidget.NewSheet("Form", form).ShowIn(w.Canvas())
			} else {
				xwidget.NewDialog("Form", form, xwidget.Verb{Text: "Cancel", Kind: xwidget.Secondary}).ShowIn(w.Canvas())
			}
			test.Type(in.FocusTarget(), "12")
			if way.leave(w); len(w.Canvas().Overlays().List()) != 2 {
				t.Fatalf("%s did not ask about a typed %s", way.name, name)
			}
			if click("Discard")(w); top(w) != nil {
				t.Fatalf("after %s, Discard left the form open", way.name)
			}
		}
	}
}

func TestNobodyIsAskedAboutASearchOrAnUnchangedField(t *testing.T) {
	w := show(t, xwidget.NewText(xwidget.Body, "The page"), 800, 600)
	search, name := xwidget.NewSearchField("Name"), xwidget.NewTextField("")
	name.SetText("Hana")
	xwidget.NewDialog("Form", xwidget.VBox(0, search, name)).ShowIn(w.Canvas())
	test.Type(search.FocusTarget(), "ha")
	test.Type(name.FocusTarget(), "h")
	expect.Equal(t, xwidget.HasTyping(w.Canvas()), true)
	name.FocusTarget().TypedKey(key(fyne.KeyBackspace))
	if typeKey(w, fyne.KeyEscape); top(w) != nil {
		t.Error("it asked although nothing would be lost")
	}
}

func TestEnterDoesNotPressAButtonThatHasGone(t *testing.T) {
	for name, remove := range map[string]func(*fyne.Container){
		"replaced": func(row *fyne.Container) {
			row.Objects = []fyne.CanvasObject{xwidget.NewTag(look.Warning, "Requested")}
		},
		"hidden":           func(row *fyne.Container) { row.Objects[0].Hide() },
		"in a hidden part": func(row *fyne.Container) { row.Hide() },
	} {
		t.Run(name, func(t *testing.T) {
			opened := 0
			button := xwidget.NewButton(xwidget.Primary, "Request", func() { opened++ })
			row := xwidget.VBox(0, button)
			w := show(t, xwidget.VBox(0, row), 400, 200)
			w.Canvas().Focus(button)
			typeKey(w, fyne.KeyReturn)
			remove(row)
			typeKey(w, fyne.KeyReturn)
			expect.Equal(t, opened, 1)
		})
	}
}

// The focus is shown around a choice and its label. The box or circle only says whether it is selected.
func TestTheFocusDoesNotChangeABoxOrCircle(t *testing.T) {
	for _, mode := range []look.Mode{look.Light, look.Dark} {
		for _, choice := range []func() xwidget.Input{
			func() xwidget.Input { return xwidget.NewCheckBox("Furnished", nil) },
			func() xwidget.Input { return xwidget.NewRadioGroup(xwidget.Options("Yes", "No"), nil) },
		} {
			newApp(t, mode)
			in := choice()
			w := showIn(t, mode, xwidget.Pad(16, xwidget.VBox(0, in)), 240, 120)
			before := w.Canvas().Capture()
			w.Canvas().Focus(in.FocusTarget())
			after, at := w.Canvas().Capture(), position(in)
			changed := func(r image.Rectangle) (n int) {
				r = r.Add(image.Pt(int(at.X), int(at.Y)))
				for y := r.Min.Y; y < r.Max.Y; y++ {
					for x := r.Min.X; x < r.Max.X; x++ {
						if !same(before.At(x, y), after.At(x, y)) {
							n++
						}
					}
				}
				return n
			}
			if mark, label := changed(image.Rect(2, 5, 34, 35)), changed(image.Rect(40, 0, 60, 40)); mark > 0 || label == 0 {
				t.Errorf("%T in mode %v: the focus changed %d pixels of the mark and %d around the label", in, mode, mark, label)
			}
		}
	}
}
