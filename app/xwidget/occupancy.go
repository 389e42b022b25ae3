package xwidget

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"settle.example/settle/app/look"
	"settle.example/settle/internal/plural"
)

// NightState is a night's availability.
type NightState int

// The states of a night.
const (
	NightFree      NightState = iota
	NightHeld                 // accepted, not yet confirmed
	NightBooked               // taken
	NightBlocked              // blocked by the host
	NightRequested            // asked for, not yet answered
)

var nightWords = [...]string{"", "held", "booked", "blocked", "requested"}

// String returns the state as it is read out.
func (s NightState) String() string {
	if s <= NightFree || int(s) >= len(nightWords) {
		return "available"
	}
	return nightWords[s]
}

var (
	_ fyne.Widget       = (*OccupancyCalendar)(nil)
	_ fyne.Focusable    = (*OccupancyCalendar)(nil)
	_ fyne.Draggable    = (*OccupancyCalendar)(nil)
	_ fyne.Accessible   = (*OccupancyCalendar)(nil)
	_ desktop.Keyable   = (*OccupancyCalendar)(nil)
	_ desktop.Mouseable = (*OccupancyCalendar)(nil)
	_ WidthAware        = (*OccupancyCalendar)(nil)
)

// OccupancyCalendar shows the nights of one or more months, Monday first, and
// takes a range of them. A cell is the night that begins on its date, so the
// range [from, to) colours the cell of from and not that of to.
//
// With the mouse, drag over nights, or click the first and then the last. With the keyboard, the arrows move, Shift
// with the arrows extends, Enter sets the range, Escape clears it, Page Up and Down change the month. Each cell names
// its state, so it never depends on colour alone.
type OccupancyCalendar struct {
	control
	// Month is any day of the first month shown.
	Month time.Time
	// Months is how many are shown, side by side where there is space.
	Months int
	// Today is marked, and nights before it are past.
	Today time.Time
	// State returns a night's state. If nil, all nights are free.
	State func(night time.Time) NightState
	// Note returns details of a night, such as its guest. It may be nil.
	Note func(night time.Time) string
	// AnyNight lets the range hold nights that are not free, for a host who
	// blocks and opens nights. Otherwise it stops before the first such night.
	AnyNight bool
	// From and To are the chosen range [From, To); zero is none.
	From, To time.Time
	// OnRange is called when a range was set, and with two zero times when it
	// was cleared.
	OnRange func(from, to time.Time)

	cursor, anchor, over time.Time
	dragging, shift      bool
}

// NewOccupancyCalendar returns a calendar of so many months from today's on.
func NewOccupancyCalendar(months int, today time.Time, state func(time.Time) NightState) *OccupancyCalendar {
	c := &OccupancyCalendar{Month: firstOfMonth(today), Months: max(1, months), Today: DayOf(today), State: state, cursor: DayOf(today)}
	c.extend(c)
	return c
}

// SetRange chooses [from, to) without calling OnRange, and shows its month.
func (c *OccupancyCalendar) SetRange(from, to time.Time) {
	c.From, c.To, c.anchor = from, to, time.Time{}
	if !from.IsZero() {
		c.cursor = from
		c.showMonthOf(from)
	}
	c.Refresh()
}

// ShowMonth shows the month of a day first.
func (c *OccupancyCalendar) ShowMonth(day time.Time) {
	first := firstOfMonth(day)
	if first.Equal(firstOfMonth(c.Month)) || day.Year() < minYear || day.Year() > maxYear {
		return
	}
	c.Month = first
	if c.cursor.Before(first) || !c.cursor.Before(c.end()) {
		c.cursor = first
	}
	c.Refresh()
}

// showMonthOf scrolls by as few months as it takes to show a day.
func (c *OccupancyCalendar) showMonthOf(day time.Time) {
	switch first := firstOfMonth(c.Month); {
	case day.Before(first):
		c.ShowMonth(day)
	case !day.Before(c.end()):
		c.ShowMonth(firstOfMonth(day).AddDate(0, 1-c.Months, 0))
	}
}

// end returns the day after the last one shown.
func (c *OccupancyCalendar) end() time.Time {
	return firstOfMonth(c.Month).AddDate(0, c.Months, 0)
}

func (c *OccupancyCalendar) state(night time.Time) NightState {
	if c.State == nil {
		return NightFree
	}
	return c.State(night)
}

func (c *OccupancyCalendar) past(night time.Time) bool { return night.Before(c.Today) }

// selectable reports whether a night may be in the range.
func (c *OccupancyCalendar) selectable(night time.Time) bool {
	return c.AnyNight || !c.past(night) && c.state(night) == NightFree
}

func (c *OccupancyCalendar) chosen(night time.Time) bool {
	return !c.From.IsZero() && !night.Before(c.From) && night.Before(c.To)
}

// span selects the nights between two, inclusive. It stops before the first that is not selectable.
func (c *OccupancyCalendar) span(a, b time.Time) {
	step := 1
	if b.Before(a) {
		step = -1
	}
	if !c.selectable(a) {
		return
	}
	last := a
	for last != b && c.selectable(last.AddDate(0, 0, step)) {
		last = last.AddDate(0, 0, step)
	}
	if step < 0 {
		a, last = last, a
	}
	c.From, c.To = a, last.AddDate(0, 0, 1)
	c.Refresh()
}

func (c *OccupancyCalendar) report() {
	if c.OnRange != nil {
		c.OnRange(c.From, c.To)
	}
}

func (c *OccupancyCalendar) clearRange() {
	c.From, c.To, c.anchor = time.Time{}, time.Time{}, time.Time{}
	c.Refresh()
	c.report()
}

// describe returns a night's state as text.
func (c *OccupancyCalendar) describe(night time.Time) string {
	s := FormatDayLong(night) + ": "
	switch {
	case c.chosen(night):
		s += "selected"
	case c.past(night) && c.state(night) == NightFree:
		s += "past"
	case c.past(night):
		s += "past, " + c.state(night).String()
	default:
		s += c.state(night).String()
	}
	if night.Equal(c.Today) {
		s += ", today"
	}
	if c.Note != nil {
		if note := c.Note(night); note != "" {
			s += ". " + note
		}
	}
	return s
}

// Summary describes the night under the pointer or cursor, or else the selection.
func (c *OccupancyCalendar) Summary() string {
	switch {
	case !c.From.IsZero():
		return "Selected: " + plural.Count(Nights(c.From, c.To), "night", "nights") + ", from " + FormatDay(c.From) + " to the morning of " + FormatDay(c.To)
	case !c.over.IsZero():
		return c.describe(c.over)
	case c.focused:
		return c.describe(c.cursor)
	}
	return "Select the first night and then the last, or drag across the nights."
}

// AccessibilityLabel describes the night under the cursor.
func (c *OccupancyCalendar) AccessibilityLabel() string { return c.describe(c.cursor) }

// AccessibilityRole says that this is a button.
func (c *OccupancyCalendar) AccessibilityRole() fyne.AccessibleRole {
	return fyne.AccessibleRoleButton
}

// nightLook is how a cell is drawn.
type nightLook struct {
	background, text fyne.ThemeColorName
	word             string
}

func (c *OccupancyCalendar) look(night time.Time) nightLook {
	state := c.state(night)
	word := ""
	if state != NightFree {
		word = state.String()
	}
	if state == NightRequested {
		word = "request" // "requested" is wider than a cell
	}
	switch {
	case c.chosen(night):
		word = ""
		if night.Equal(c.From) && !c.AnyNight {
			word = "arrive"
		}
		return nightLook{look.ColorChosen, look.ColorChosenText, word}
	case c.past(night):
		return nightLook{look.ColorPast, look.ColorPastText, word}
	case state == NightHeld: // the colour of a booking that waits for a lead to confirm it
		return nightLook{look.Purple.Ground(), look.Purple.Text(), word}
	case state == NightRequested:
		return nightLook{look.ColorHeld, look.ColorHeldText, word}
	case state == NightBooked:
		return nightLook{look.ColorBooked, look.ColorBookedText, word}
	case state == NightBlocked:
		return nightLook{look.ColorBlocked, look.ColorBlockedText, word}
	}
	if !c.To.IsZero() && night.Equal(c.To) && !c.AnyNight {
		word = "leave"
	}
	return nightLook{look.ColorFree, look.ColorFreeText, word}
}
