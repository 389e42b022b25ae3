package xwidget

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/internal/plural"
)

// TimelineBar is a run of nights in a row of a [Timeline].
type TimelineBar struct {
	// From and To count nights from the timeline's first day. To is not included. Either may be out of view.
	From, To int
	Text     string // on the bar
	Detail   string // said in full when the bar is current or under the pointer
	Tone     look.Tone
	Key      string // passed to OnOpened
	// Dashed is for nights that are wanted, but not booked. The keyboard starts on it. A row has at most one.
	Dashed bool
}

// TimelineRow is one room or person, with bars that do not overlap, in order.
type TimelineRow struct {
	Title, Note string
	Bars        []TimelineBar
	// Closed is nights that cannot be booked. Only From, To and Text are used.
	Closed []TimelineBar
	// Remark follows the note, which is shortened to make room for it.
	Remark string
	// Key, if any, is passed to OnOpened for the title. The keyboard follows it when the rows change.
	Key string
	// Selected marks the row that the others are about.
	Selected bool
	// Heading makes the row a band above a group, without bars. Its Link, if any, opens the Key.
	Heading bool
	Link    string
}

// onTitle is the index of a row's title among its bars.
const onTitle = -1

// opensAsOne reports whether the title and the only bar do the same.
func (r TimelineRow) opensAsOne() bool {
	return r.Key != "" && len(r.Bars) == 1 && r.Bars[0].Key == r.Key
}

func (r TimelineRow) firstBar() int {
	return max(0, slices.IndexFunc(r.Bars, func(b TimelineBar) bool { return b.Dashed }))
}

var (
	_ fyne.Widget     = (*Timeline)(nil)
	_ fyne.Accessible = (*Timeline)(nil)
)

// Timeline shows rows of bars against weeks, and draws only the visible rows. Up and Down change the row, Left and
// Right the bar. Enter and a click open a bar or title.
type Timeline struct {
	composite
	// OnOpened is called with the key of a bar or row.
	OnOpened func(key string)

	first        time.Time
	weeks, today int
	rows         []TimelineRow
	bar          int // the current one in the current row, or onTitle
	list         *listView
	header       *timelineHeader
}

// NewTimeline returns an empty timeline. heading is the title of its first column.
func NewTimeline(heading string) *Timeline {
	t := &Timeline{weeks: 1}
	t.header = &timelineHeader{of: t, heading: heading}
	t.header.ExtendBaseWidget(t.header)
	t.list = newListView(func() int { return len(t.rows) }, func(l *listView) listRow { return newTimelineRow(t, l) })
	t.list.activate = t.open
	t.list.moved = func(i int) { t.setBar(t.row(i).firstBar()) }
	t.list.ring = func() { t.setBar(t.bar) }
	t.list.sideways = func(by int) { t.setBar(t.bar + by) }
	t.compose(t, Frame(Edges{Top: t.header}, Stack(newTimelineWeeks(t), t.list.flush())))
	return t
}

// Set shows rows for some weeks from a first day. The scroll position stays.
func (t *Timeline) Set(first time.Time, weeks int, today time.Time, rows []TimelineRow) {
	was := t.row(t.list.current)
	t.first, t.weeks, t.today, t.rows = first, max(weeks, 1), int(today.Sub(first).Hours()/24), rows
	t.list.current = min(t.list.current, len(rows)-1)
	if i := slices.IndexFunc(rows, func(r TimelineRow) bool { return r.Key == was.Key }); i >= 0 && was.Key != "" {
		t.list.current = i
	}
	t.setBar(t.bar)
	t.Refresh()
}

// row returns an empty row for an index that is out of range.
func (t *Timeline) row(i int) TimelineRow {
	if i < 0 || i >= len(t.rows) {
		return TimelineRow{}
	}
	return t.rows[i]
}

func (t *Timeline) open(row int) {
	bar, onBar := t.Current()
	switch key := t.row(row).Key; {
	case t.OnOpened == nil:
	case onBar:
		t.OnOpened(bar.Key)
	case key != "":
		t.OnOpened(key)
	}
}

// Rows returns the rows that were set.
func (t *Timeline) Rows() []TimelineRow { return slices.Clone(t.rows) }

// Current returns the bar that Enter opens.
func (t *Timeline) Current() (TimelineBar, bool) {
	if bars := t.row(t.list.current).Bars; t.bar != onTitle && t.bar < len(bars) {
		return bars[t.bar], true
	}
	return TimelineBar{}, false
}

func (t *Timeline) setBar(bar int) {
	row, least := t.row(t.list.current), 0
	if row.Key != "" && !row.opensAsOne() {
		least = onTitle
	}
	t.bar = max(least, min(bar, len(row.Bars)-1))
	t.list.refill()
}

// FocusTarget returns the child that takes the focus.
func (t *Timeline) FocusTarget() fyne.Focusable { return t.list }

// AccessibilityLabel says what the timeline covers.
func (t *Timeline) AccessibilityLabel() string {
	return "Timeline of " + plural.Count(t.weeks, "week", "weeks") + " from " + FormatDay(t.first) + ", " + plural.Count(len(t.rows), "row", "rows")
}

// AccessibilityRole says that this is a container.
func (t *Timeline) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleContainer }

// xOf returns where a night begins in a row of a width. Nights out of view are at the edge.
func (t *Timeline) xOf(night int, width float32) float32 {
	left, nights := min(320, width*0.35), 7*t.weeks
	return left + (width-left-gridSide)*float32(max(0, min(night, nights)))/float32(nights)
}

func (t *Timeline) showsToday() bool { return t.today >= 0 && t.today < 7*t.weeks }
