package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/widget"

	"settle.example/settle/app/look"
)

// NewTimelinePicture draws rows as a [Timeline] does, for decoration. The pointer, the keyboard and screen readers
// pass over it.
func NewTimelinePicture(weeks int, rows []TimelineRow) fyne.CanvasObject {
	t := NewTimeline("")
	t.weeks, t.today, t.rows = weeks, -1, rows
	drawn := VBox(0)
	for i := range rows {
		picture := &rowPicture{row: newTimelineRow(t, t.list)}
		picture.row.index = i
		picture.ExtendBaseWidget(picture)
		drawn.Add(picture)
	}
	// The margin keeps the square rows inside the card's corners.
	return NewPlainCard(Inset(look.Space4, 0, look.Space4, 0, Stack(newTimelineWeeks(t), drawn)))
}

// rowPicture has the look of a timeline's row, and none of its behaviour.
type rowPicture struct {
	widget.BaseWidget
	row *timelineRow
}

// CreateRenderer is called by Fyne.
func (p *rowPicture) CreateRenderer() fyne.WidgetRenderer { return p.row.CreateRenderer() }

// Resize resizes the row too, because its renderer measures that.
func (p *rowPicture) Resize(size fyne.Size) {
	p.row.Resize(size)
	p.BaseWidget.Resize(size)
}

// Refresh repaints the picture, because the row is on no canvas.
func (p *rowPicture) Refresh() {
	p.BaseWidget.Refresh()
	canvas.Refresh(p)
}
