package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/widget"
)

var _ fyne.Widget = (*Scroll)(nil)

// Scroll scrolls content vertically and keeps the focused widget in view. That widget stays still when content above it
// changes height, because the user may be typing.
type Scroll struct {
	widget.BaseWidget
	content fyne.CanvasObject
	scroll  *scroller

	focused fyne.CanvasObject // the part that had the focus last
	at      float32           // how far below the top of the content it was
}

// NewScroll returns a vertical scroll around content.
func NewScroll(content fyne.CanvasObject) *Scroll {
	s := &Scroll{content: content, scroll: newScroller(content)}
	s.ExtendBaseWidget(s)
	return s
}

// newListPage returns a page whose body is a list that scrolls by itself. Where
// the window is low, the whole page scrolls first, so that the list has room.
func newListPage(top, body fyne.CanvasObject) *Scroll {
	const least = 380
	room := NewSurface("")
	room.Least = fyne.NewSize(1, least)
	return NewScroll(Frame(Edges{Top: top}, Stack(room, body)))
}

// ScrollToTop shows the beginning of the content.
func (s *Scroll) ScrollToTop() { s.scroll.ScrollToTop() }

// ScrollToOffset scrolls to a distance from the top.
func (s *Scroll) ScrollToOffset(y float32) {
	s.scroll.ScrollToOffset(fyne.NewPos(0, y))
	if s.scroll.OnScrolled != nil {
		s.scroll.OnScrolled(s.scroll.Offset)
	}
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
	return &scrollRenderer{objects{s.scroll}, s}
}

type scrollRenderer struct {
	objects
	s *Scroll
}

// Layout sets the content's width first, so that Fyne scrolls by the height for that width.
func (r *scrollRenderer) Layout(size fyne.Size) {
	content := r.s.content
	wide, resized := content.Size().Width, size != r.s.scroll.Size()
	seen := r.s.showsFocus()
	content.Resize(fyne.NewSize(size.Width, max(size.Height, HeightFor(content, size.Width))))
	r.s.scroll.Resize(size)
	if by := r.s.moved(); by != 0 && seen && wide == size.Width {
		r.s.scroll.Offset.Y = max(0, min(content.Size().Height-size.Height, r.s.Offset()+by))
	}
	r.s.scroll.Refresh()
	if resized && seen && r.s.focused != nil {
		r.s.Reveal(r.s.focused)
	}
}

// showsFocus reports whether the focused widget was in view at the last layout, if there was one.
func (s *Scroll) showsFocus() bool {
	room := s.scroll.Size().Height
	return room <= 0 || s.at >= s.Offset() && s.at <= s.Offset()+room
}

// moved returns how far down the focused widget has moved.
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
	return s.at - before
}

// recordFocus records the focused widget's position.
func (s *Scroll) recordFocus(o fyne.CanvasObject) {
	path := pathTo(o, s.content)
	if path == nil {
		s.focused = nil
		return
	}
	s.focused, s.at = o, 0
	for _, part := range path[:len(path)-1] {
		s.at += part.Position().Y
	}
}

func (r *scrollRenderer) MinSize() fyne.Size {
	return fyne.NewSize(r.s.content.MinSize().Width, 64)
}

func (r *scrollRenderer) Refresh() {
	r.s.content.Refresh()
	r.Layout(r.s.Size())
}

func (s *Scroll) scrollTo(y float32) {
	s.ScrollToOffset(max(0, min(s.content.Size().Height-s.Size().Height, y)))
}

func absolute(o fyne.CanvasObject) fyne.Position {
	return fyne.CurrentApp().Driver().AbsolutePositionForObject(o)
}
