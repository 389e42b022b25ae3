package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
)

var (
	_ fyne.Widget     = (*Chip)(nil)
	_ fyne.Focusable  = (*Chip)(nil)
	_ fyne.Accessible = (*Chip)(nil)
)

// Chip is a pill that filters a list, ticked and tinted when on. It has a field's height, so the two align. For a view
// use [Tabs], for an action a [Button] and for an answer a [CheckBox].
type Chip struct {
	control
	Text string
	// Icon is shown before the text while the chip is off.
	Icon look.Icon
	On   bool
	// OnChanged is called after a change by the user.
	OnChanged func(on bool)
}

// NewChip returns a chip that is off.
func NewChip(icon look.Icon, text string, changed func(on bool)) *Chip {
	c := &Chip{Text: text, Icon: icon, OnChanged: changed}
	c.extend(c)
	return c
}

// SetOn turns the chip on or off, without calling OnChanged.
func (c *Chip) SetOn(v bool) {
	if c.On == v {
		return
	}
	c.On = v
	c.Refresh()
}

// Tapped toggles the chip.
func (c *Chip) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if SecondClick(ev) || c.disabled {
		return
	}
	commitFocused(canvasOf(c))
	c.On = !c.On
	c.Refresh()
	if c.OnChanged != nil {
		c.OnChanged(c.On)
	}
}

// TypedKey toggles the chip on Space and Enter.
func (c *Chip) TypedKey(ev *fyne.KeyEvent) {
	defer fault.Recover()
	if activates(ev) {
		c.Tapped(nil)
		return
	}
	forwardKey(c, ev)
}

// Cursor returns a hand.
func (c *Chip) Cursor() desktop.Cursor {
	if c.disabled {
		return desktop.DefaultCursor
	}
	return desktop.PointerCursor
}

// AccessibilityLabel returns the text and whether the chip is on.
func (c *Chip) AccessibilityLabel() string {
	if c.On {
		return c.Text + ", on"
	}
	return c.Text + ", off"
}

// AccessibilityRole says that this is a button.
func (c *Chip) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

// CreateRenderer is called by Fyne.
func (c *Chip) CreateRenderer() fyne.WidgetRenderer {
	r := &chipRenderer{c: c, ring: canvas.NewRectangle(noColour), face: canvas.NewRectangle(noColour), icon: newIconImage(), text: newText(look.TextBody, false)}
	r.ring.CornerRadius = chipHeight/2 + ringWidth
	r.objects = objects{r.ring, r.face, r.icon, r.text}
	r.Refresh()
	return r
}

const (
	chipHeight = look.InputHeight
	chipIcon   = float32(16)
	chipGap    = float32(7)
	chipSide   = float32(14)
)

type chipRenderer struct {
	objects
	c          *Chip
	ring, face *canvas.Rectangle
	icon       *canvas.Image
	text       *canvas.Text
}

// MinSize keeps space for the tick, so that turning the chip on moves nothing.
func (r *chipRenderer) MinSize() fyne.Size {
	w := ceil(font{look.TextBody, false}.advance(r.c.Text))
	return fyne.NewSize(w+2*chipSide+chipIcon+chipGap, chipHeight)
}

func (r *chipRenderer) Layout(size fyne.Size) {
	y := (size.Height - chipHeight) / 2
	setBounds(r.ring, -ringWidth, y-ringWidth, size.Width+2*ringWidth, chipHeight+2*ringWidth)
	setStrokedBounds(r.face, 0, y, size.Width, chipHeight)
	words := ceil(r.text.MinSize().Width)
	x := chipSide
	if r.icon.Hidden {
		x = (size.Width - words) / 2
	} else {
		setBounds(r.icon, x, y+(chipHeight-chipIcon)/2, chipIcon, chipIcon)
		x += chipIcon + chipGap
	}
	setTextBounds(r.text, x, y, words, chipHeight)
}

func (r *chipRenderer) Refresh() {
	c := r.c
	ring, face, border, width := noColour, c.themeColour(look.ColorInput), c.themeColour(look.ColorInputBorder), float32(1)
	words, icon, glyph := c.themeColour(look.ColorText), c.Icon, c.themeColour(look.ColorSecondary)
	if c.On {
		face, border, width = c.themeColour(look.ColorSelected), c.themeColour(look.ColorMark), look.InputBorder
		icon, glyph = look.IconCheck, c.themeColour(look.ColorMark)
	}
	switch {
	case c.disabled:
		face, border, words = c.themeColour(look.ColorDisabledFace), c.themeColour(look.ColorBorder), c.themeColour(look.ColorDisabledText)
		glyph = words
	case c.marked():
		ring, border, width = c.themeColour(look.ColorFocus), c.themeColour(look.ColorInputFocus), look.ButtonEdge
	case c.hovered:
		border, width = c.themeColour(look.ColorMark), look.InputBorder
	}
	paint(r.ring, ring, nil, 0)
	r.face.CornerRadius = chipHeight/2 - look.InputBorder // a little less than half, which Fyne draws cleanly
	paint(r.face, face, border, width)
	drawIcon(r.icon, icon, glyph)
	write(r.text, c.Text, words)
	r.Layout(c.Size())
	canvas.Refresh(c)
}
