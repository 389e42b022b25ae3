package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

func TestEmptyStateOffersItsAction(t *testing.T) {
	n := 0
	e := xwidget.NewEmptyState(look.IconRooms, "No rooms yet", "List a spare room.", xwidget.NewButton(xwidget.Primary, "List a room", func() { n++ }))
	w := show(t, e, 600, 400)
	w.Canvas().FocusNext()
	w.Canvas().Focused().TypedKey(key(fyne.KeyReturn))
	if n != 1 {
		t.Errorf("the action ran %d times, want 1", n)
	}
}
