package xwidget

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
)

// Input is a control that a [Field] can hold.
type Input interface {
	fyne.CanvasObject
	// FocusTarget returns the object that takes the focus.
	FocusTarget() fyne.Focusable
	// SetInvalid gives the control a red border, or removes it.
	SetInvalid(bool)
}

// narrow is an input that is only as wide as its content needs.
type narrow interface {
	fixedWidth() float32
}

// inputFrame is an input's border: grey at rest, red when invalid, and dark, 4 px wide and ringed in yellow when
// focused.
//
// The border is a rectangle behind the background. The stroke on top only hides the border that Fyne's entry draws.
type inputFrame struct {
	ring, plate, background, border *rounded
	width                           float32
}

func newInputFrame() *inputFrame {
	f := &inputFrame{
		ring: newRounded(look.ControlRadius + ringWidth), plate: newRounded(look.ControlRadius), background: newRounded(look.ControlRadius - 1),
		border: newRounded(look.ControlRadius), width: look.InputBorder,
	}
	return f
}

// below returns the objects drawn behind the content.
func (f *inputFrame) below() []fyne.CanvasObject {
	return []fyne.CanvasObject{f.ring.Raster, f.plate.Raster, f.background.Raster}
}

const ringWidth float32 = 3

type inputState struct {
	focused, hovered, invalid, disabled bool
}

func (f *inputFrame) paint(th fyne.Theme, s inputState) {
	ring, background, border, width := noColour, look.Colour(th, look.ColorInput), look.Colour(th, look.ColorInputBorder), look.InputBorder
	switch {
	case s.disabled:
		background, border = look.Colour(th, look.ColorDisabledFace), look.Colour(th, look.ColorBorder)
	case s.focused:
		border, width = look.Colour(th, look.ColorInputFocus), look.ButtonEdge
		if !keyboard.unused {
			ring = look.Colour(th, look.ColorFocus)
		}
	case s.invalid:
		border = look.Colour(th, look.Danger.Line())
	case s.hovered:
		border = look.Colour(th, look.ColorMark)
	}
	f.ring.paint(ring, noColour, 0)
	f.width = width
	f.plate.paint(border, noColour, 0)
	f.background.paint(background, noColour, 0)
	f.border.paint(noColour, border, width)
}

func (f *inputFrame) layout(x, y, w, h float32) {
	setBounds(f.ring, x-ringWidth, y-ringWidth, w+2*ringWidth, h+2*ringWidth)
	setBounds(f.plate, x, y, w, h)
	setBounds(f.background, x+f.width, y+f.width, w-2*f.width, h-2*f.width)
	setBounds(f.border, x, y, w, h)
}
