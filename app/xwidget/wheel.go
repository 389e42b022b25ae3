package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/widget"
)

var _ fyne.Scrollable = (*wheel)(nil)

// wheel covers a text field and forwards scroll events to the page. Fyne's entry consumes them, so the page would stop
// whenever a field came under the pointer. Other events reach the field.
//
// Over a list it scrolls the page to its end first, then the rows.
type wheel struct {
	widget.BaseWidget
	rows *listView
}

func newWheel() *wheel {
	w := &wheel{}
	w.ExtendBaseWidget(w)
	return w
}

// Scrolled is called by Fyne.
func (w *wheel) Scrolled(ev *fyne.ScrollEvent) {
	back := w.rows != nil && ev.Scrolled.DY > 0 && w.rows.GetScrollOffset() > 0
	for _, s := range scrollsAround(pathInWindow(w)) {
		if back {
			break
		}
		before := s.Offset()
		if s.scroll.Scrolled(ev); s.Offset() != before {
			return
		}
	}
	if w.rows != nil {
		w.rows.full.hide()
		w.rows.ScrollToOffset(w.rows.GetScrollOffset() - ev.Scrolled.DY)
	}
}

// CreateRenderer is called by Fyne.
func (w *wheel) CreateRenderer() fyne.WidgetRenderer {
	return widget.NewSimpleRenderer(NewSurface(""))
}
