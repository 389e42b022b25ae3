package xwidget

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/internal/measure"
)

// KeyDown notes that Shift is held.
func (c *OccupancyCalendar) KeyDown(ev *fyne.KeyEvent) {
	c.control.KeyDown(ev)
	if ev.Name == desktop.KeyShiftLeft || ev.Name == desktop.KeyShiftRight {
		c.shift = true
	}
}

// KeyUp notes that Shift is held no longer.
func (c *OccupancyCalendar) KeyUp(ev *fyne.KeyEvent) {
	c.control.KeyUp(ev)
	if ev.Name == desktop.KeyShiftLeft || ev.Name == desktop.KeyShiftRight {
		c.shift = false
	}
}

// FocusLost resets the Shift state.
func (c *OccupancyCalendar) FocusLost() {
	c.shift = false
	c.control.FocusLost()
}

// TypedKey moves, extends, sets and clears.
func (c *OccupancyCalendar) TypedKey(ev *fyne.KeyEvent) {
	defer fault.Recover()
	if day, ok := dayAfterKey(c.cursor, ev.Name); ok {
		c.move(day)
		reveal(c)
		return
	}
	switch ev.Name {
	case fyne.KeyReturn, fyne.KeyEnter, fyne.KeySpace:
		c.enter()
	case fyne.KeyEscape:
		if c.From.IsZero() {
			forwardKey(c, ev)
			return
		}
		c.clearRange()
	default:
		forwardKey(c, ev)
	}
}

func (c *OccupancyCalendar) move(to time.Time) {
	if to.Year() < minYear || to.Year() > maxYear {
		return
	}
	from := c.cursor
	c.cursor, c.over = to, time.Time{}
	c.showMonthOf(to)
	if c.shift {
		if c.anchor.IsZero() {
			c.anchor = from
		}
		c.span(c.anchor, to)
		return
	}
	c.Refresh()
}

// enter sets what Shift has extended, or begins and then ends a range.
func (c *OccupancyCalendar) enter() {
	switch {
	case !c.anchor.IsZero() && !c.From.IsZero():
		if !c.chosen(c.cursor) {
			c.span(c.anchor, c.cursor)
		}
		c.anchor = time.Time{}
		c.report()
	default:
		c.begin(c.cursor)
	}
}

// begin makes a night the first of a new range.
func (c *OccupancyCalendar) begin(night time.Time) {
	if !c.selectable(night) {
		return
	}
	c.anchor = night
	c.span(night, night)
	c.report()
}

// MouseDown begins a drag.
func (c *OccupancyCalendar) MouseDown(ev *desktop.MouseEvent) {
	c.control.MouseDown(ev)
	if night, ok := c.nightAt(ev.Position); ok {
		c.cursor = night
	}
	c.dragging = false
}

// MouseUp does nothing: a drag ends with DragEnd, a click with Tapped.
func (c *OccupancyCalendar) MouseUp(*desktop.MouseEvent) {}

// Dragged extends the range from where the drag began.
func (c *OccupancyCalendar) Dragged(ev *fyne.DragEvent) {
	defer fault.Recover()
	if c.disabled {
		return
	}
	if !c.dragging {
		start, ok := c.nightAt(ev.Position.Subtract(ev.Dragged))
		if !ok {
			return
		}
		c.dragging, c.anchor = true, start
		focusOn(c)
	}
	if night, ok := c.nightAt(ev.Position); ok {
		c.cursor = night
		c.span(c.anchor, night)
	}
}

// DragEnd sets the range.
func (c *OccupancyCalendar) DragEnd() {
	defer fault.Recover()
	if !c.dragging {
		return
	}
	c.dragging, c.anchor = false, time.Time{}
	if !c.From.IsZero() {
		c.report()
	}
}

// Tapped turns the months at the arrows; on a night it begins a range, or ends
// the one that a click began.
func (c *OccupancyCalendar) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if SecondClick(ev) || c.disabled {
		return
	}
	focusClicked(c)
	if turn := c.arrowAt(ev.Position); turn != 0 {
		forgetClick()
		c.ShowMonth(measure.AddMonths(firstOfMonth(c.Month), turn))
		return
	}
	night, ok := c.nightAt(ev.Position)
	if !ok {
		return
	}
	c.cursor = night
	if !c.anchor.IsZero() && night.After(c.anchor) {
		c.span(c.anchor, night)
		c.anchor = time.Time{}
		c.report()
		return
	}
	c.begin(night)
}

// MouseMoved describes the night under the pointer.
func (c *OccupancyCalendar) MouseMoved(ev *desktop.MouseEvent) {
	night, _ := c.nightAt(ev.Position)
	if !night.Equal(c.over) {
		c.over = night
		c.Refresh()
	}
}

// MouseOut clears the hover state.
func (c *OccupancyCalendar) MouseOut() {
	c.over = time.Time{}
	c.control.MouseOut()
}

// Cursor returns a hand where a range can be chosen.
func (c *OccupancyCalendar) Cursor() desktop.Cursor {
	if c.disabled {
		return desktop.DefaultCursor
	}
	return desktop.PointerCursor
}
