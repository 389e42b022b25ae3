package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

// Fyne cannot locate the parts of a page until it has painted them.
func TestWhatWasNeverPaintedIsScrolledIntoView(t *testing.T) {
	summary, field, space := xwidget.NewErrorSummary(), xwidget.NewField("Furnished", "", xwidget.NewCheckBox("Yes", nil)), xwidget.NewSurface("")
	space.Least = fyne.NewSize(1, 2000)
	scroll := xwidget.NewScroll(xwidget.NewForm(nil, xwidget.VBox(16, summary, space, xwidget.NewCard(field))))
	show(t, scroll, 600, 400)
	field.Focus()
	expect.AtLeast(t, scroll.Offset(), 1600)
	summary.Update("Select the type of help you would like to offer")
	expect.Equal(t, scroll.Offset(), 0)
}

func TestDetailsAreFoldedUntilWanted(t *testing.T) {
	text := xwidget.NewText(xwidget.Body, "Tell your insurer.")
	details := xwidget.NewDetails("What the law says", text)
	folded := details.HeightFor(400)
	expect.Equal(t, details.AccessibilityLabel(), "What the law says, collapsed")
	details.SetOpen(true)
	expect.AtLeast(t, details.HeightFor(400), folded+text.HeightFor(400))
}

func TestAnErrorOpensOnlyTheFoldsAroundIt(t *testing.T) {
	field := xwidget.NewField("Email", "", xwidget.NewTextField(""))
	inner := xwidget.NewDetails("Manager", field)
	outer := xwidget.NewDetails("Work", inner)
	other := xwidget.NewDetails("Flight", xwidget.NewField("Terminal", "", xwidget.NewTextField("")))
	show(t, xwidget.VBox(0, other, outer), 600, 400)
	field.SetError("Enter an email address")
	expect.Equal(t, [3]bool{inner.IsOpen(), outer.IsOpen(), other.IsOpen()}, [3]bool{true, true, false})
}

func TestClickingAPartlyHiddenFieldDoesNotMoveIt(t *testing.T) {
	input, space := xwidget.NewTextField(""), xwidget.NewSurface("")
	space.Least = fyne.NewSize(1, 2000)
	scroll := xwidget.NewScroll(xwidget.VBox(0, xwidget.NewField("Phone", "", input), space))
	w := show(t, scroll, 600, 400)
	scroll.ScrollToOffset(30)
	input.FocusTarget().(desktop.Mouseable).MouseDown(&desktop.MouseEvent{Button: desktop.MouseButtonPrimary})
	expect.Equal(t, w.Canvas().Focused() == input.FocusTarget(), true)
	expect.Equal(t, scroll.Offset(), 30)
}

func TestErrorSummaryGoesToTheField(t *testing.T) {
	a := xwidget.NewField("Title", "", xwidget.NewTextField(""))
	b := xwidget.NewField("Rent", "", xwidget.NewMoneyField(""))
	s := xwidget.NewErrorSummary(a, b)
	box := xwidget.VBox(8, s, a, b)
	w := show(t, box, 500, 500)
	if !s.Update() || s.Visible() {
		t.Error("a summary of no errors is shown")
	}
	b.SetError("Enter a rent.")
	if s.Update("The room is retired.") || !s.Visible() {
		t.Fatal("the summary is not shown")
	}
	box.Refresh()
	if focused(w) != b.Control.FocusTarget() {
		t.Error("the keyboard is not on the first field with an error")
	}
	if got := s.AccessibilityLabel(); got != "There is a problem. Enter a rent. The room is retired." {
		t.Errorf("label %q", got)
	}
	w.Canvas().Unfocus()
	link, ok := find[*xwidget.Link](s)
	if !ok || link.Text != "Enter a rent." {
		t.Fatal("the summary has no link to the error")
	}
	test.Tap(link)
	if focused(w) != b.Control.FocusTarget() {
		t.Error("the link does not go to its field")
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
