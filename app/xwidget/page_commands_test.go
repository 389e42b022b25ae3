package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestThePaletteGoesToAButtonWithoutPressingIt(t *testing.T) {
	button := xwidget.NewButton(xwidget.Primary, "Record an incident", func() { t.Error("pressed") })
	w := show(t, xwidget.VBox(0, button), 600, 400)
	xwidget.NewCommandPalette("Search", xwidget.ButtonCommands(w.Content())).ShowIn(w.Canvas())
	typed(w, "incident")
	press(w, fyne.KeyReturn)
	expect.Equal(t, w.Canvas().Focused() == button, true)
}
