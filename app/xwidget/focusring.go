package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/look"
)

// focusRing marks a focused widget that is too large to fill yellow: a yellow frame with a dark bar below.
type focusRing struct {
	frame, bar *canvas.Rectangle
}

const focusRingGap float32 = 6

func newFocusRing() focusRing {
	f := focusRing{canvas.NewRectangle(noColour), canvas.NewRectangle(noColour)}
	f.frame.CornerRadius = look.ControlRadius
	return f
}

func (f focusRing) objects() []fyne.CanvasObject { return []fyne.CanvasObject{f.frame, f.bar} }

func (f focusRing) paint(c *control) {
	frame, bar := noColour, noColour
	if c.marked() {
		frame, bar = c.themeColour(look.ColorFocus), c.themeColour(look.ColorInputFocus)
	}
	paint(f.frame, noColour, frame, ringWidth)
	paint(f.bar, bar, nil, 0)
}

// layout fits the ring around a rectangle at the origin.
func (f focusRing) layout(size fyne.Size) {
	g := focusRingGap
	setStrokedBounds(f.frame, -g, -g, size.Width+2*g, size.Height+2*g)
	setBounds(f.bar, -g, size.Height+g-look.ButtonEdge, size.Width+2*g, look.ButtonEdge)
}
