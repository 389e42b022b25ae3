package xwidget

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/widget"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
)

// control is the base of every focusable widget. It tracks focused, hovered, pressed and disabled, and refreshes on a
// change.
type control struct {
	widget.BaseWidget
	self                                fyne.Widget
	focused, hovered, pressed, disabled bool
	// question is what the control asks, for screen readers. It may be nil.
	question func() string
}

func (c *control) extend(self fyne.Widget) {
	c.self = self
	c.ExtendBaseWidget(self)
}

// FocusGained shows the focus and scrolls the widget into view.
func (c *control) FocusGained() {
	c.focused = true
	c.Refresh()
	focusArrived(c.self)
}

// FocusLost removes the focus mark.
func (c *control) FocusLost() {
	c.focused, c.pressed = false, false
	c.Refresh()
}

// TypedRune ignores typed text.
func (c *control) TypedRune(rune) {}

// TypedKey forwards every key. Widgets that handle keys override it.
func (c *control) TypedKey(ev *fyne.KeyEvent) {
	defer fault.Recover()
	forwardKey(c.self, ev)
}

// MouseIn shows that the pointer is over the widget.
func (c *control) MouseIn(*desktop.MouseEvent) {
	c.hovered = true
	c.Refresh()
}

// MouseMoved does nothing.
func (c *control) MouseMoved(*desktop.MouseEvent) {}

// MouseOut clears the hover state.
func (c *control) MouseOut() {
	c.hovered, c.pressed = false, false
	c.Refresh()
}

// Disable makes the widget ignore mouse and keyboard.
func (c *control) Disable() { c.setDisabled(true) }

// Enable makes the widget accept input again.
func (c *control) Enable() { c.setDisabled(false) }

// Disabled reports whether the widget ignores mouse and keyboard.
func (c *control) Disabled() bool { return c.disabled }

func (c *control) setDisabled(v bool) {
	if c.disabled == v {
		return
	}
	c.disabled = v
	c.Refresh()
}

func (c *control) themeColour(name fyne.ThemeColorName) color.Color {
	return look.Colour(c.Theme(), name)
}

// pressable is a control with one action, triggered by click, Space or Enter.
type pressable struct {
	control
	// OnTapped is the action.
	OnTapped func()
	// Repeats makes both clicks of a double click count, as for an arrow or zoom.
	Repeats bool
}

// Tapped runs the action.
func (p *pressable) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if SecondClick(ev) || p.self.(fyne.Disableable).Disabled() || p.OnTapped == nil {
		return
	}
	if p.Repeats {
		forgetClick()
	}
	commitFocused(canvasOf(p.self))
	p.OnTapped()
}

// TypedKey runs the action on Space and Enter.
func (p *pressable) TypedKey(ev *fyne.KeyEvent) {
	defer fault.Recover()
	if !activates(ev) {
		forwardKey(p.self, ev)
	} else if !p.hasGone() {
		p.Tapped(nil)
	}
}

// hasGone reports whether the widget was removed or hidden while it had the focus. Fyne still sends it keys, so Enter
// would repeat an action that is no longer offered.
func (p *pressable) hasGone() bool {
	c := canvasOf(p.self)
	return c != nil && any(c.Focused()) == any(p.self) && !onTop(c, p.self)
}

// MouseDown shows the press.
func (p *pressable) MouseDown(*desktop.MouseEvent) {
	useKeyboard(false)
	p.pressed = true
	p.Refresh()
}

// MouseUp ends the press.
func (p *pressable) MouseUp(*desktop.MouseEvent) {
	p.pressed = false
	p.Refresh()
}

// Cursor returns a hand over what can be clicked.
func (p *pressable) Cursor() desktop.Cursor {
	if p.self.(fyne.Disableable).Disabled() || p.OnTapped == nil {
		return desktop.DefaultCursor
	}
	return desktop.PointerCursor
}

func activates(ev *fyne.KeyEvent) bool {
	return ev.Name == fyne.KeySpace || isEnter(ev)
}

func isEnter(ev *fyne.KeyEvent) bool {
	return ev.Name == fyne.KeyReturn || ev.Name == fyne.KeyEnter
}

// keyHandler is an overlay that handles keys its children ignore: Escape, and Enter for the default button.
type keyHandler interface {
	handleKey(*fyne.KeyEvent)
}

// forwardKey forwards an unhandled key to the enclosing overlay or form, or else to the canvas, where the shell listens.
func forwardKey(o fyne.CanvasObject, ev *fyne.KeyEvent) {
	c := canvasOf(o)
	if c == nil || KeyToOverlay(c, ev) || isEnter(ev) && saveForm(o) {
		return
	}
	if f := c.OnTypedKey(); f != nil {
		f(ev)
	}
}

// canvasOf returns o's canvas. Fyne knows it only after the first paint, so the fallback is the app's only window.
func canvasOf(o fyne.CanvasObject) fyne.Canvas {
	d := fyne.CurrentApp().Driver()
	if c := d.CanvasForObject(o); c != nil {
		return c
	}
	if windows := d.AllWindows(); len(windows) == 1 {
		return windows[0].Canvas()
	}
	return nil
}

// focusOn focuses f on its canvas.
func focusOn(f fyne.Focusable) {
	if f == nil {
		return
	}
	if o, ok := f.(fyne.CanvasObject); ok {
		if c := canvasOf(o); c != nil {
			c.Focus(f)
		}
	}
}
