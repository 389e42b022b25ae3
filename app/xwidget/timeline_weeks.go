package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/widget"

	"settle.example/settle/app/look"
)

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
			r.text(label, cellMutedFont, ink, x+look.Space4, 0, size.Height)
			free = x + cellMutedFont.advance(label) + look.Space8
		}
	}
	if t.showsToday() {
		r.disc(fyne.NewPos(t.xOf(t.today, size.Width)+1, size.Height-4), 4, look.Colour(th, look.ColorMark), nil, 0)
	}
}

// timelineWeeks rules the weeks and today behind the rows. Lines in each row would slow scrolling.
type timelineWeeks struct {
	widget.BaseWidget
	of *Timeline
}

func newTimelineWeeks(of *Timeline) *timelineWeeks {
	w := &timelineWeeks{of: of}
	w.ExtendBaseWidget(w)
	return w
}

// CreateRenderer is called by Fyne.
func (w *timelineWeeks) CreateRenderer() fyne.WidgetRenderer { return &timelineWeeksRenderer{w: w} }

type timelineWeeksRenderer struct {
	sketch
	w *timelineWeeks
}

func (r *timelineWeeksRenderer) MinSize() fyne.Size { return fyne.Size{} }

func (r *timelineWeeksRenderer) Refresh() {
	r.Layout(r.w.Size())
	canvas.Refresh(r.w)
}

func (r *timelineWeeksRenderer) Layout(size fyne.Size) {
	t, th := r.w.of, r.w.Theme()
	height := min(size.Height, float32(len(t.rows))*timelineRowHeight)
	r.clear()
	for week := range t.weeks + 1 {
		r.rect(t.xOf(7*week, size.Width), 0, 1, height, look.Colour(th, look.ColorGridLine))
	}
	if t.showsToday() {
		r.rect(t.xOf(t.today, size.Width), 0, 2, height, look.Colour(th, look.ColorMark))
	}
}
