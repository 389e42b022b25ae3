package xwidget

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop/fault"
)

var (
	_ listRow         = (*timelineRow)(nil)
	_ fyne.Accessible = (*timelineRow)(nil)
)

const timelineRowHeight, timelineBarHeight float32 = rowPlain, 28

// timelineRow draws one row of a timeline.
type timelineRow struct {
	rowBase
	of *Timeline
}

func newTimelineRow(of *Timeline, l *listView) *timelineRow {
	r := &timelineRow{of: of}
	r.list = l
	r.extend(r)
	return r
}

func (r *timelineRow) fill(i int, state rowState) {
	r.index, r.state = i, state
	r.Refresh()
}

func (r *timelineRow) shows() TimelineRow { return r.of.row(r.index) }

// barAt returns the index of the bar at x, or else onTitle.
func (r *timelineRow) barAt(x float32) int {
	width := r.Size().Width
	return slices.IndexFunc(r.shows().Bars, func(b TimelineBar) bool { return r.of.xOf(b.From, width) <= x && x < r.of.xOf(b.To, width) })
}

// linkLeft returns where a heading's link begins.
func (r *timelineRow) linkLeft() float32 {
	return r.Size().Width - gridSide - ceil(linkFont.advance(r.shows().Link))
}

// opensAt reports whether a click at x opens anything.
func (r *timelineRow) opensAt(x float32) bool {
	row := r.shows()
	if row.Heading {
		return x >= r.linkLeft()
	}
	overTitle := row.Key != "" && x < r.of.xOf(0, r.Size().Width)
	return overTitle || row.opensAsOne() || r.barAt(x) >= 0
}

// Tapped makes the row current, and opens what is under the pointer.
func (r *timelineRow) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if SecondClick(ev) {
		return
	}
	row, bar, opens := r.index, r.barAt(ev.Position.X), r.opensAt(ev.Position.X)
	focusClicked(r.list)
	r.list.setCurrent(row)
	if opens {
		r.of.setBar(bar)
		r.list.activate(row)
	}
}

// AccessibilityLabel describes the row in one sentence.
func (r *timelineRow) AccessibilityLabel() string {
	row := r.shows()
	parts := []string{row.Title, row.Note, row.Remark, row.Link}
	for _, b := range row.Bars {
		parts = append(parts, b.Detail)
	}
	if len(row.Closed) > 0 {
		parts = append(parts, "has nights that are not available")
	}
	if row.Selected {
		parts = append(parts, "selected")
	}
	parts = slices.DeleteFunc(parts, func(part string) bool { return part == "" })
	return strings.ReplaceAll(strings.Join(parts, ", "), " · ", ", ")
}

// hint says what Enter opens, unless the row leaves no doubt.
func (r *timelineRow) hint() string {
	row := r.shows()
	switch bar, onBar := r.of.Current(); {
	case !r.state.current, len(row.Bars) == 0:
	case !onBar:
		return "Selected: " + row.Title
	case len(row.Bars) > 1:
		return "Selected: " + bar.Detail
	}
	return ""
}

// under returns the line under a row's title, in a width.
func (r TimelineRow) under(width float32) string {
	if r.Remark == "" {
		return cellMutedFont.truncate(r.Note, width)
	}
	const leastNote = 40
	remark := " · " + r.Remark
	left := width - cellMutedFont.advance(remark)
	if r.Note == "" || left < leastNote {
		return cellMutedFont.truncate(r.Remark, width)
	}
	return cellMutedFont.truncate(r.Note, left) + remark
}

// AccessibilityRole says that a row is a button.
func (r *timelineRow) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }
