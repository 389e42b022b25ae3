package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

// TestTheHeaderTakesItsClicks presses a button in the header of a page whose rows have scrolled under it.
func TestTheHeaderTakesItsClicks(t *testing.T) {
	newApp(t, look.Light)
	pressed := 0
	button := xwidget.NewButton(xwidget.Primary, "Import 40", func() { pressed++ })
	page := xwidget.NewPage(button, xwidget.NewGrid(roomColumns, &rooms{n: 40}).Whole())
	w := test.NewWindow(page)
	defer w.Close()
	w.Resize(fyne.NewSize(600, 500))
	for _, o := range page.Objects {
		if s, ok := o.(*xwidget.Scroll); ok {
			s.ScrollToBottom()
		}
	}
	at := fyne.CurrentApp().Driver().AbsolutePositionForObject(button)
	test.TapCanvas(w.Canvas(), at.AddXY(button.Size().Width/2, button.Size().Height/2))
	if pressed != 1 {
		t.Errorf("the button was pressed %d times, want once", pressed)
	}
}
