package xwidget

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/widget"

	"settle.example/settle/app/look"
)

var _ fyne.Widget = (*Scroll)(nil)

// Scroll scrolls content vertically and keeps the focused widget in view. That widget stays still when content above it
// changes height, because the user may be typing.
type Scroll struct {
	widget.BaseWidget
	content fyne.CanvasObject
	scroll  *container.Scroll

	focused fyne.CanvasObject // the part that had the focus last
	at      float32           // how far below the top of the content it was
}

// NewScroll returns a vertical scroll around content.
func NewScroll(content fyne.CanvasObject) *Scroll {
	s := &Scroll{content: content, scroll: container.NewVScroll(content)}
	s.ExtendBaseWidget(s)
	return s
}

// NewPage returns the usual page: header and body in the page margins, the
// body scrolling under the header.
func NewPage(header, body fyne.CanvasObject) *fyne.Container {
	m := look.PageMargin
	page := Frame(Edges{Top: Inset(look.Space8, m, look.Space8, m, CentreColumn(look.PageWidest, header))},
		NewScroll(Inset(0, m, m, m, CentreColumn(look.PageWidest, body))))
	slices.Reverse(page.Objects) // Fyne sends a click to the last object hit, even a row scrolled under the header
	return page
}

// NewListPage returns a page whose body is a list that scrolls by itself. Where
// the window is low, the whole page scrolls first, so that the list has room.
func NewListPage(top, body fyne.CanvasObject) *Scroll {
	const least = 380
	room := NewSurface("")
	room.Least = fyne.NewSize(1, least)
	return NewScroll(Frame(Edges{Top: top}, Stack(room, body)))
}

// ScrollToTop shows the beginning of the content.
func (s *Scroll) ScrollToTop() { s.scroll.ScrollToTop() }

// ScrollToBottom shows the end of the content.
func (s *Scroll) ScrollToBottom() { s.scroll.ScrollToBottom() }

// ScrollToOffset scrolls to a distance from the top.
func (s *Scroll) ScrollToOffset(y float32) {
	s.scroll.ScrollToOffset(fyne.NewPos(0, y))
}

// Offset returns how far down the content is scrolled.
func (s *Scroll) Offset() float32 { return s.scroll.Offset.Y }

// SetContent replaces what is scrolled and shows its beginning.
func (s *Scroll) SetContent(o fyne.CanvasObject) {
	s.content, s.scroll.Content = o, o
	s.scroll.Offset = fyne.Position{}
	s.Refresh()
}

// CreateRenderer is called by Fyne.
func (s *Scroll) CreateRenderer() fyne.WidgetRenderer {
	scrolls[s] = struct{}{}
	return &scrollRenderer{objects{s.scroll}, s}
}

type scrollRenderer struct {
	objects
	s *Scroll
}

// Layout sets the content's width first, so that Fyne scrolls by the height for that width.
func (r *scrollRenderer) Layout(size fyne.Size) {
	content := r.s.content
	wide := content.Size().Width
	content.Resize(fyne.NewSize(size.Width, max(size.Height, HeightFor(content, size.Width))))
	r.s.scroll.Resize(size)
	if by := r.s.moved(); by != 0 && wide == size.Width {
		r.s.scroll.Offset.Y = max(0, min(content.Size().Height-size.Height, r.s.Offset()+by))
	}
	r.s.scroll.Refresh()
}

// moved returns how far down the focused widget has moved, if it is visible.
func (s *Scroll) moved() float32 {
	if s.focused == nil {
		return 0
	}
	if c := canvasOf(s); c == nil || any(c.Focused()) != any(s.focused) {
		s.focused = nil
		return 0
	}
	before := s.at
	s.recordFocus(s.focused)
	if seen := before - s.Offset(); seen < 0 || seen > s.Size().Height {
		return 0
	}
	return s.at - before
}

// recordFocus records the focused widget's position.
func (s *Scroll) recordFocus(o fyne.CanvasObject) {
	s.focused, s.at = o, absolute(o).Y-absolute(s.content).Y
}

func (r *scrollRenderer) MinSize() fyne.Size {
	return fyne.NewSize(r.s.content.MinSize().Width, 64)
}

func (r *scrollRenderer) Refresh() {
	r.s.content.Refresh()
	r.Layout(r.s.Size())
}

func (r *scrollRenderer) Destroy() { delete(scrolls, r.s) }

// scrolls registers the shown scrolls, because Fyne does not scroll to a focused widget. Only the UI goroutine uses it.
var scrolls = map[*Scroll]struct{}{}

// reveal scrolls o into view in every scroll that holds it.
func reveal(o fyne.CanvasObject) {
	for s := range scrolls {
		if s.Visible() && s.holds(o) {
			s.reveal(o)
			if _, ok := o.(fyne.Focusable); ok && within(o, s.content) {
				s.recordFocus(o)
			}
		}
	}
}

// relayoutAround lays out the scrolls around o again after its height changed.
func relayoutAround(o fyne.CanvasObject) {
	for s := range scrolls {
		if s.Visible() && s.holds(o) {
			s.Refresh()
		}
	}
}

// holds reports whether o is inside the scroll's content.
func (s *Scroll) holds(o fyne.CanvasObject) bool {
	_, found := depthIn(o, s.content)
	return found || within(o, s.content)
}

// depthIn returns how far below the top of outer o is. It searches containers and composites, because Fyne cannot
// locate an object that has never been painted, such as a new error summary.
func depthIn(o, outer fyne.CanvasObject) (y float32, found bool) {
	var parts []fyne.CanvasObject
	switch v := outer.(type) {
	case *fyne.Container:
		parts = v.Objects
	case interface{ composedOf() fyne.CanvasObject }:
		parts = []fyne.CanvasObject{v.composedOf()}
	}
	for _, part := range parts {
		if !part.Visible() {
			continue
		}
		if y, found := depthIn(o, part); found {
			return y + part.Position().Y, true
		}
	}
	return 0, o == outer
}

func (s *Scroll) reveal(o fyne.CanvasObject) {
	const around = look.Space24
	top, found := depthIn(o, s.content)
	if top -= s.Offset(); !found {
		top = absolute(o).Y - absolute(s).Y
	}
	bottom := top + o.Size().Height
	offset := s.scroll.Offset.Y
	switch {
	case top < 0 || o.Size().Height+2*around > s.Size().Height:
		offset += top - around
	case bottom > s.Size().Height:
		offset += bottom - s.Size().Height + around
	default:
		return
	}
	most := s.content.Size().Height - s.Size().Height
	s.scroll.ScrollToOffset(fyne.NewPos(0, max(0, min(most, offset))))
}

func absolute(o fyne.CanvasObject) fyne.Position {
	return fyne.CurrentApp().Driver().AbsolutePositionForObject(o)
}
