package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/xwidget"
)

func TestPageHeaderMovesItsActionsBelowWhenNarrow(t *testing.T) {
	b := xwidget.NewButton(xwidget.Primary, "Offer a room", nil)
	h := xwidget.NewPageHeader("Good morning, Siân", "Two arrivals within 21 days have no bed.", b)
	w := show(t, xwidget.VBox(0, h), 900, 300)
	if y := position(b).Y; y > 40 {
		t.Errorf("in a wide window the action is at %v", y)
	}
	wide := h.HeightFor(900)
	w.Resize(fyne.NewSize(360, 400))
	if y := position(b).Y; y < 70 {
		t.Errorf("in a narrow window the action is at %v, beside the title", y)
	}
	if h.HeightFor(360) <= wide {
		t.Error("a narrow header is no higher")
	}
	h.SetTitle("Rooms", "")
	if h.HeightFor(900) >= wide {
		t.Error("the subtitle of a wide header is not under its title")
	}
	h.SetActions()
	if h.HeightFor(360) >= 80 {
		t.Error("actions that were taken away still take room")
	}
}

func TestPageHeaderPutsActionsOnLinesWhereOneIsTooShort(t *testing.T) {
	all := []fyne.CanvasObject{xwidget.NewButton(xwidget.Secondary, "See the organisations", nil), xwidget.NewButton(xwidget.Primary, "Record an organisation", nil)}
	h := xwidget.NewPageHeader("Organisations", "20 organisations in this system", all...)
	w := show(t, xwidget.VBox(0, h), 900, 300)
	if position(all[0]).Y != position(all[1]).Y {
		t.Error("in a wide window the actions do not stand side by side")
	}
	w.Resize(fyne.NewSize(300, 400))
	for i, a := range all {
		if right := position(a).X + a.Size().Width; right > 300 {
			t.Errorf("action %d ends at %v, outside of the window", i, right)
		}
	}
	if position(all[0]).Y >= position(all[1]).Y {
		t.Error("the second action does not stand on a line of its own")
	}
}
