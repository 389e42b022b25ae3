package xwidget

import (
	"time"

	"fyne.io/fyne/v2"
)

const (
	clickSlack       = 5                      // how far the pointer may slip during a double click
	leastDoubleClick = 400 * time.Millisecond // on Linux, Fyne assumes less than desktops allow
	// clickSteps divides the wait. A window that is busy with the first click reads the second late, and so that time
	// counts as one step.
	clickSteps = 5
)

// clicks belongs to the window, because a first click often replaces the widget under the pointer.
var clicks struct {
	after After            // nil unless MergeDoubleClicks is in force
	first *fyne.PointEvent // nil once it is too old to begin a double click
	focus fyne.Focusable   // where the first click put the focus
}

// MergeDoubleClicks makes a double click do what one click does, without delaying the first. RealTime is the usual
// clock. Without this call, as in most tests, every click counts.
func MergeDoubleClicks(after After) (stop func()) {
	clicks.after = after
	return func() {
		clicks.after = nil
		forgetClick()
	}
}

// SecondClick records a click, and reports whether it ends a double click and must be ignored. Every Tapped method
// starts with it. Keys and screen readers give no position, and always count.
func SecondClick(ev *fyne.PointEvent) bool {
	keyboard.presses++
	if clicks.after == nil || ev == nil || ev == clicks.first || ev.AbsolutePosition.IsZero() {
		return false
	}
	if followsClick(ev.AbsolutePosition) {
		restoreClickFocus()
		return true
	}
	clicks.first, clicks.focus = ev, nil
	expireClick(ev, clickSteps)
	return false
}

func followsClick(at fyne.Position) bool {
	if clicks.first == nil {
		return false
	}
	moved := at.Subtract(clicks.first.AbsolutePosition)
	return max(moved.X, -moved.X, moved.Y, -moved.Y) <= clickSlack
}

func expireClick(ev *fyne.PointEvent, steps int) {
	if steps == 0 {
		forgetClick()
		return
	}
	wait := max(leastDoubleClick, fyne.CurrentApp().Driver().DoubleTapDelay())
	clicks.after(wait/clickSteps, func() {
		if clicks.first == ev {
			restoreClickFocus()
			expireClick(ev, steps-1)
		}
	})
}

// forgetClick lets the next click count, however soon it comes.
func forgetClick() { clicks.first, clicks.focus = nil, nil }

// noteClickFocus records a control that gains the focus just after a click.
func noteClickFocus(o fyne.CanvasObject) {
	if _, isTitle := o.(*heading); clicks.first != nil && !isTitle {
		clicks.focus, _ = o.(fyne.Focusable)
	}
}

// restoreClickFocus is needed because Fyne removes the focus on a second click, even one that no widget hears of.
func restoreClickFocus() {
	o, ok := clicks.focus.(fyne.CanvasObject)
	if !ok {
		return
	}
	if c := canvasOf(o); onTop(c, o) && FocusIsFree(c) {
		focusInPlace(c, clicks.focus)
	}
}
