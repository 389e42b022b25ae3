package xwidget

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/widget"

	"settle.example/settle/app/look"
)

// modal is the base of dialogs, sheets and the command palette. It covers the window and traps pointer and Tab. Closing
// restores the focus.
type modal struct {
	widget.BaseWidget
	// OnClosed is called when it was closed, in whatever way.
	OnClosed func()

	self   fyne.Widget
	canvas fyne.Canvas
}

func (m *modal) extend(self fyne.Widget) {
	m.self = self
	m.ExtendBaseWidget(self)
}

// put adds the modal as the canvas's top overlay.
func (m *modal) put(c fyne.Canvas) {
	if m.canvas != nil {
		return
	}
	m.canvas = c
	c.Overlays().Add(m.self)
	m.self.Resize(c.Size())
}

// IsOpen reports whether it is shown.
func (m *modal) IsOpen() bool { return m.canvas != nil }

// Close closes the modal and every overlay above it.
func (m *modal) Close() {
	c := m.canvas
	if c == nil {
		return
	}
	m.canvas = nil
	closeAbove(c, m.self)
	stopCaret(c)
	c.Overlays().Remove(m.self)
	if m.OnClosed != nil {
		m.OnClosed()
	}
}

// closeAlone closes the modal but keeps the overlays above it.
func (m *modal) closeAlone() {
	c := m.canvas
	if c == nil {
		return
	}
	all := c.Overlays().List()
	above := slices.Clone(all[slices.Index(all, fyne.CanvasObject(m.self))+1:])
	focused := c.Focused()
	if len(above) == 0 {
		stopCaret(c)
	}
	m.canvas = nil
	c.Overlays().Remove(m.self)
	for _, o := range above {
		c.Overlays().Add(o)
	}
	if len(above) > 0 && focused != nil {
		c.Focus(focused)
	}
	if m.OnClosed != nil {
		m.OnClosed()
	}
}

// stopCaret is for an overlay that is about to close. Fyne does not tell its focused field, whose caret would go on
// blinking and repainting the window. The field's owner is not told: closing must not commit its text.
func stopCaret(c fyne.Canvas) {
	if e, ok := c.Focused().(*entry); ok {
		e.Entry.FocusLost()
	}
}

// closer is an overlay that can be closed.
type closer interface{ Close() }

// closeAbove closes the overlays above one, topmost first, so that each is notified.
func closeAbove(c fyne.Canvas, o fyne.CanvasObject) {
	for top := c.Overlays().Top(); top != nil && top != o; top = c.Overlays().Top() {
		if k, ok := top.(closer); ok {
			k.Close()
		}
		if c.Overlays().Top() == top {
			c.Overlays().Remove(top)
		}
	}
}

// CloseOverlays closes every dialog, sheet and list that lies over a canvas.
func CloseOverlays(c fyne.Canvas) { closeAbove(c, nil) }

// KeyToOverlay forwards an unhandled key to the topmost overlay, and reports whether there is one. The window calls it,
// so that Escape works wherever the focus is.
func KeyToOverlay(c fyne.Canvas, ev *fyne.KeyEvent) bool {
	top := c.Overlays().Top()
	if k, ok := top.(keyHandler); ok {
		k.handleKey(ev)
	}
	return top != nil
}

// newScrim returns the translucent layer that dims the page behind a modal.
func newScrim() *canvas.Rectangle { return canvas.NewRectangle(noColour) }

// newPanel returns a modal's background.
func newPanel(radius float32) *Surface {
	s := NewSurface(look.ColorPopup)
	s.Stroke, s.Radius, s.Raised = look.ColorBorder, radius, true
	return s
}
