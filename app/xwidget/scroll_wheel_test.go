//go:build !darwin

package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestAWheelScrollsFurtherButATouchpadDoesNotJump(t *testing.T) {
	for name, over := range map[string]fyne.Position{"a field": {X: 40, Y: 12}, "the page": {X: 40, Y: 150}} {
		page := xwidget.NewScroll(xwidget.VBox(2000, xwidget.NewTextField(""), xwidget.NewText(xwidget.Body, "The end")))
		w := show(t, page, 300, 200)
		for _, event := range []struct{ reported, want float32 }{
			{3, 3},
			{10.5 * 25 * 125, 262.5}, // a flick
			{25, 25},                 // still the touchpad
			{25, 75},
			{50, 150},
		} {
			page.ScrollToTop()
			test.Scroll(w.Canvas(), over, 0, -event.reported)
			expect.Equal(t, page.Offset(), event.want, name)
		}
	}
}
