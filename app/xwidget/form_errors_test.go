package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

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
