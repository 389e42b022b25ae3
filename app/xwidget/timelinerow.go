package xwidget

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/widget"

	"settle.example/settle/app/internal/fault"
	"settle.example/settle/app/look"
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

func (r *timelineRow) shows() TimelineRow {
	if r.index >= len(r.of.rows) {
		return TimelineRow{}
	}
	return r.of.rows[r.index]
}

// barAt returns the index of the bar at x, or -1.
func (r *timelineRow) barAt(x float32) int {
	width := r.Size().Width
	return slices.IndexFunc(r.shows().Bars, func(b TimelineBar) bool { return r.of.xOf(b.From, width) <= x && x < r.of.xOf(b.To, width) })
}

// Tapped makes the row current, and opens the bar under the pointer.
func (r *timelineRow) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if SecondClick(ev) {
		return
	}
	row, bar := r.index, r.barAt(ev.Position.X)
	focusClicked(r.list)
	r.list.setCurrent(row)
	if r.of.setBar(bar); bar >= 0 {
		r.list.activate(row)
	}
}

// AccessibilityLabel describes the row, bar by bar.
func (r *timelineRow) AccessibilityLabel() string {
	said := r.shows().Title
	for _, b := range r.shows().Bars {
		said += ". " + b.Detail
	}
	if len(r.shows().Bars) == 0 {
		said += ". " + r.shows().Note
	}
	if len(r.shows().Closed) > 0 {
		said += ". Has nights that are not available"
	}
	return said
}

// AccessibilityRole says that a row is a button.
func (r *timelineRow) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

// CreateRenderer is called by Fyne.
func (r *timelineRow) CreateRenderer() fyne.WidgetRenderer { return &timelineRowRenderer{r: r} }

type timelineRowRenderer struct {
	sketch
	r *timelineRow
}

func (rr *timelineRowRenderer) MinSize() fyne.Size { return fyne.NewSize(160, timelineRowHeight) }

func (rr *timelineRowRenderer) Refresh() {
	rr.Layout(rr.r.Size())
	canvas.Refresh(rr.r)
}

func (rr *timelineRowRenderer) Layout(size fyne.Size) {
	r, t, row := rr.r, rr.r.of, rr.r.shows()
	x := func(night int) float32 { return t.xOf(night, size.Width) }
	rr.clear()
	if r.state.current {
		rr.rect(0, 0, x(0), size.Height, r.themeColour(look.ColorSelected))
	}
	for _, b := range row.Closed {
		rr.rect(x(b.From), 0, x(b.To)-x(b.From), size.Height, r.themeColour(look.ColorBlocked))
	}
	for week := range t.weeks + 1 {
		rr.rect(x(7*week), 0, 1, size.Height, r.themeColour(look.ColorGridLine))
	}
	rr.rect(gridSide, size.Height-1, size.Width-2*gridSide, 1, r.themeColour(look.ColorBorder))
	if t.showsToday() {
		rr.rect(x(t.today), 0, 2, size.Height, r.themeColour(look.ColorMark))
	}
	room := x(0) - gridSide - look.Space8
	rr.text(cellFont.truncate(row.Title, room), cellFont, r.themeColour(look.ColorText), gridSide, 3, cellLine)
	rr.text(cellMutedFont.truncate(row.Note, room), cellMutedFont, r.themeColour(look.ColorSecondary), gridSide, 22, cellLine)
	for i, b := range row.Bars {
		fill, line, ink, edge := b.Tone.Ground(), b.Tone.Line(), b.Tone.Text(), float32(1)
		if r.state.current && r.state.focused && i == t.bar {
			fill, line, ink, edge = look.ColorFocus, look.ColorInputFocus, look.ColorFocusText, look.InputBorder
		}
		y, width := (size.Height-timelineBarHeight)/2, max(2, x(b.To)-x(b.From)-2)
		bar := rr.rect(x(b.From)+1, y, width, timelineBarHeight, r.themeColour(fill))
		bar.CornerRadius, bar.StrokeColor, bar.StrokeWidth = look.ControlRadius, r.themeColour(line), edge
		if width > 4*tagSide {
			rr.text(cellTagFont.truncate(b.Text, width-2*tagSide), cellTagFont, r.themeColour(ink), x(b.From)+tagSide, y, timelineBarHeight)
		}
	}
}

// timelineHeader names the first day of each week.
type timelineHeader struct {
	widget.BaseWidget
	of      *Timeline
	heading string
}

// CreateRenderer is called by Fyne.
func (h *timelineHeader) CreateRenderer() fyne.WidgetRenderer { return &timelineHeaderRenderer{h: h} }

type timelineHeaderRenderer struct {
	sketch
	h *timelineHeader
}

func (r *timelineHeaderRenderer) MinSize() fyne.Size { return fyne.NewSize(160, gridHead) }

func (r *timelineHeaderRenderer) Refresh() {
	r.Layout(r.h.Size())
	canvas.Refresh(r.h)
}

func (r *timelineHeaderRenderer) Layout(size fyne.Size) {
	t, th := r.h.of, r.h.Theme()
	ink, free := look.Colour(th, look.ColorSecondary), float32(0)
	r.clear()
	r.text(r.h.heading, cellTagFont, ink, gridSide, 0, size.Height)
	r.rect(0, size.Height-1, size.Width, 1, look.Colour(th, look.ColorBorder))
	for week := range t.weeks {
		x, label := t.xOf(7*week, size.Width), t.first.AddDate(0, 0, 7*week).Format("2 Jan")
		if x >= free { // a narrow window has room for only some
			r.text(label, cellTagFont, ink, x+look.Space4, 0, size.Height)
			free = x + cellTagFont.advance(label) + look.Space8
		}
	}
	if t.showsToday() {
		r.disc(fyne.NewPos(t.xOf(t.today, size.Width)+1, size.Height-4), 4, look.Colour(th, look.ColorMark), nil, 0)
	}
}
