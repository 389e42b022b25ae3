package xwidget

import (
	"math"
	"runtime"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/widget"
)

var _ fyne.Scrollable = (*wheel)(nil)

const (
	notch = 75 // how far one notch of a mouse wheel scrolls

	// On Windows and Linux, Fyne reports fyneNotch for each notch. It multiplies an event of 10 or more by fyneBoost.
	fyneNotch = 25
	fyneBoost = 125
)

// gliding is whether the last scroll event was a fraction of a notch, as a touchpad's are.
var gliding bool

// paced returns the event with the distance to scroll. Only whole notches go further, and not one that happens to fall
// within a touchpad's stroke. macOS sets its own pace.
func paced(ev fyne.ScrollEvent) *fyne.ScrollEvent {
	if runtime.GOOS == "darwin" || ev.Scrolled.DY == 0 {
		return &ev
	}
	if math.Abs(float64(ev.Scrolled.DY)) >= 10*fyneNotch*fyneBoost {
		ev.Scrolled.DY /= fyneBoost
	}
	whole := math.Mod(float64(ev.Scrolled.DY), fyneNotch) == 0
	if whole && !gliding {
		ev.Scrolled.DY *= notch / fyneNotch
	}
	gliding = !whole
	return &ev
}

// scroller is Fyne's vertical scroll, at that pace.
type scroller struct{ container.Scroll }

func newScroller(content fyne.CanvasObject) *scroller {
	s := &scroller{}
	s.Content, s.Direction = content, container.ScrollVerticalOnly
	s.ExtendBaseWidget(s)
	return s
}

// Scrolled is called by Fyne.
func (s *scroller) Scrolled(ev *fyne.ScrollEvent) { s.Scroll.Scrolled(paced(*ev)) }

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
	ev = paced(*ev)
	back := w.rows != nil && ev.Scrolled.DY > 0 && w.rows.GetScrollOffset() > 0
	for _, s := range scrollsAround(pathInWindow(w)) {
		if back {
			break
		}
		before := s.Offset()
		if s.scroll.Scroll.Scrolled(ev); s.Offset() != before {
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
