package xwidget

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
)

// TimelineBar is a run of nights in a row of a [Timeline].
type TimelineBar struct {
	// From and To count nights from the timeline's first day. To is not included. Either may be out of view.
	From, To int
	Text     string // on the bar
	Detail   string // said in full when the bar is current or under the pointer
	Tone     look.Tone
	Key      string // passed to OnOpened
}

// TimelineRow is one room, with bars that do not overlap, in order.
type TimelineRow struct {
	Title, Note string
	Bars        []TimelineBar
	// Closed is nights that cannot be booked. Only From and To are used.
	Closed []TimelineBar
}

var (
	_ fyne.Widget     = (*Timeline)(nil)
	_ fyne.Accessible = (*Timeline)(nil)
)

// Timeline shows rows of bars against weeks, and draws only the visible rows. Up and Down change the row, Left and
// Right the bar. Enter and a click open a bar.
type Timeline struct {
	composite
	// OnOpened is called with the key of a bar.
	OnOpened func(key string)

	first        time.Time
	weeks, today int
	rows         []TimelineRow
	bar          int // the current one in the current row
	list         *listView
	header       *timelineHeader
}

// NewTimeline returns an empty timeline. heading is the title of its first column.
func NewTimeline(heading string) *Timeline {
	t := &Timeline{weeks: 1}
	t.header = &timelineHeader{of: t, heading: heading}
	t.header.ExtendBaseWidget(t.header)
	t.list = newListView(func() int { return len(t.rows) }, func(l *listView) listRow { return newTimelineRow(t, l) })
	t.list.activate = func(int) {
		if b, ok := t.Current(); ok && t.OnOpened != nil {
			t.OnOpened(b.Key)
		}
	}
	t.list.moved = func(int) { t.setBar(t.bar) }
	t.list.ring = func() { t.setBar(t.bar) }
	t.list.sideways = func(by int) { t.setBar(t.bar + by) }
	t.compose(t, Frame(Edges{Top: t.header}, t.list.flush()))
	return t
}

// Set shows rows for some weeks from a first day. The scroll position stays.
func (t *Timeline) Set(first time.Time, weeks int, today time.Time, rows []TimelineRow) {
	t.first, t.weeks, t.today, t.rows = first, max(weeks, 1), int(today.Sub(first).Hours()/24), rows
	t.list.current = min(t.list.current, len(rows)-1)
	t.setBar(t.bar)
	t.Refresh()
}

// Rows returns the rows that were set.
func (t *Timeline) Rows() []TimelineRow { return slices.Clone(t.rows) }

// Current returns the bar that Enter opens.
func (t *Timeline) Current() (TimelineBar, bool) {
	if i := t.list.current; i >= 0 && i < len(t.rows) && t.bar < len(t.rows[i].Bars) {
		return t.rows[i].Bars[t.bar], true
	}
	return TimelineBar{}, false
}

func (t *Timeline) setBar(bar int) {
	if i := t.list.current; i >= 0 && i < len(t.rows) {
		t.bar = max(0, min(bar, len(t.rows[i].Bars)-1))
	}
	t.list.refill()
}

// FocusTarget returns the child that takes the focus.
func (t *Timeline) FocusTarget() fyne.Focusable { return t.list }

// AccessibilityLabel says what the timeline covers.
func (t *Timeline) AccessibilityLabel() string {
	return "Timeline of " + CountOf(t.weeks, "week", "weeks") + " from " + FormatDay(t.first) + ", " + CountOf(len(t.rows), "row", "rows")
}

// AccessibilityRole says that this is a container.
func (t *Timeline) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleContainer }

// xOf returns where a night begins in a row of a width. Nights out of view are at the edge.
func (t *Timeline) xOf(night int, width float32) float32 {
	left, nights := min(240, width*0.3), 7*t.weeks
	return left + (width-left-gridSide)*float32(max(0, min(night, nights)))/float32(nights)
}

func (t *Timeline) showsToday() bool { return t.today >= 0 && t.today < 7*t.weeks }
