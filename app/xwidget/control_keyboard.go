package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"settle.example/settle/app/desktop/fault"
)

// keyboard belongs to the window, of which a process has one. Only the UI goroutine uses it.
var keyboard struct {
	canvas fyne.Canvas // nil unless FollowKeyboard is in force
	unused bool        // since the window opened, or since the last click
	// pressing is set while Space is held on a control. Its character follows, and must not reach a field that it opened.
	pressing bool
	onPage   bool    // a key has been pressed since the page opened
	tabbed   bool    // the last key only moved the focus
	presses  int     // counts keys and clicks
	toasts   *Toasts // the layer that last showed one
	// heir took the focus when its page was built again. Readers know it as ancestor, and so do not repeat it.
	heir, ancestor any
}

// FollowKeyboard makes a window mark the focus only while the keyboard is in use, and restore the focus when it is lost.
func FollowKeyboard(c fyne.Canvas) (stop func()) {
	keyboard.canvas, keyboard.unused = c, true
	if c, ok := c.(desktop.Canvas); ok { // which gets the keys while nothing has the focus
		c.SetOnKeyDown(keyDown)
		c.SetOnKeyUp(func(*fyne.KeyEvent) { keyUp() })
	}
	c.SetOnTypedKey(func(ev *fyne.KeyEvent) { // for pages outside the shell
		defer fault.Recover()
		if !KeyToOverlay(c, ev) {
			ScrollByKey(c.Content(), ev)
		}
	})
	return func() {
		keyboard.canvas, keyboard.unused, keyboard.pressing, keyboard.tabbed = nil, false, false, false
		keyboard.onPage, keyboard.heir, keyboard.ancestor = false, nil, nil
		reading, keyboard.toasts = nil, nil
		clear(lastStops)
	}
}

// keyDown ignores modifiers, which also go with a click or a change of window.
func keyDown(ev *fyne.KeyEvent) {
	keyboard.pressing = ev.Name == fyne.KeySpace
	switch ev.Name {
	case desktop.KeyShiftLeft, desktop.KeyShiftRight, desktop.KeyControlLeft, desktop.KeyControlRight,
		desktop.KeyAltLeft, desktop.KeyAltRight, desktop.KeySuperLeft, desktop.KeySuperRight:
	default:
		keyboard.onPage = keyboard.canvas != nil
		keyboard.presses++
		keyboard.tabbed = ev.Name == fyne.KeyTab
		useKeyboard(true)
		forgetClick()
	}
}

func keyUp() {
	keyboard.pressing = false
	keepFocus()
}

func useKeyboard(used bool) {
	defer fault.Recover()
	if keyboard.canvas == nil || keyboard.unused != used {
		return
	}
	keyboard.unused = !used
	switch o := keyboard.canvas.Focused().(type) {
	case *entry:
		o.onFocus(true)
	case *listView:
		o.refreshFocus()
	case fyne.CanvasObject:
		o.Refresh()
	}
}

// marked reports whether to draw the yellow focus mark.
func (c *control) marked() bool { return c.focused && !keyboard.unused }

// KeyDown shows the focus mark.
func (c *control) KeyDown(ev *fyne.KeyEvent) { keyDown(ev) }

// KeyUp restores the focus, if the key's action removed the widget.
func (c *control) KeyUp(*fyne.KeyEvent) { keyUp() }

// MouseDown hides the focus mark.
func (c *control) MouseDown(*desktop.MouseEvent) { useKeyboard(false) }

// MouseUp does nothing.
func (c *control) MouseUp(*desktop.MouseEvent) {}

// KeyDown shows the focus mark.
func (l *listView) KeyDown(ev *fyne.KeyEvent) { keyDown(ev) }

// KeyUp restores the focus, if the key's action removed the list.
func (l *listView) KeyUp(*fyne.KeyEvent) { keyUp() }

// KeyDown shows the focus mark.
func (e *entry) KeyDown(ev *fyne.KeyEvent) {
	keyDown(ev)
	keyboard.pressing = false
	e.Entry.KeyDown(ev)
}

// KeyUp restores the focus, if the key's action removed the field.
func (e *entry) KeyUp(ev *fyne.KeyEvent) {
	e.Entry.KeyUp(ev)
	keyUp()
}

// MouseDown hides the focus mark.
func (e *entry) MouseDown(ev *desktop.MouseEvent) {
	if followsClick(ev.AbsolutePosition) {
		return
	}
	useKeyboard(false)
	if !e.Disabled() {
		focusClicked(e) // if the page scrolled now, releasing the button would take the focus away
	}
	e.Entry.MouseDown(ev)
}
