package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
)

// lowWindow is the height below which headers scroll and dialogs use small margins, as on a laptop at 200%.
const lowWindow = 480

// NewPage returns the usual page: header and body in the page margins. The body scrolls under the header, or with it in
// a low window.
func NewPage(header, body fyne.CanvasObject) *fyne.Container {
	m := look.PageMargin
	return NewPageAround(header, NewScroll(Inset(0, m, m, m, CentreColumn(look.PageWidest, body))))
}

// NewPageAround is [NewPage] for a screen that needs to move the scroll.
func NewPageAround(header fyne.CanvasObject, s *Scroll) *fyne.Container {
	m := look.PageMargin
	l := &pageLayout{header: Inset(aboveTitle, m, look.Space16, m, CentreColumn(look.PageWidest, header)), scroll: s}
	l.fixed, l.moving = Stack(l.header), Stack()
	s.content = container.New(&underHeader{}, l.moving, s.content)
	s.scroll.Content = s.content
	guard := &headerGuard{header: l.fixed}
	guard.compose(guard, Stack())
	guard.Hidden = true
	s.scroll.OnScrolled = func(fyne.Position) { guard.Hidden = s.Offset() == 0 || !holdsScroller(s.content) }
	return container.New(l, l.fixed, s, guard)
}

// pageLayout keeps the header either above the scroll or inside it.
type pageLayout struct {
	underHeader
	header        fyne.CanvasObject
	fixed, moving *fyne.Container
	scroll        *Scroll
}

func (l *pageLayout) Layout(objs []fyne.CanvasObject, size fyne.Size) {
	from, to := l.moving, l.fixed
	if size.Height < lowWindow {
		from, to = to, from
	}
	moves := len(to.Objects) == 0 && size.Height > 0
	focused, seen := l.scroll.focused, l.scroll.showsFocus()
	if moves {
		from.Objects, to.Objects, l.scroll.focused = nil, objects{l.header}, nil
	}
	if l.underHeader.Layout(objs, size); moves {
		l.scroll.Refresh()
		if seen && focused != nil {
			l.scroll.Reveal(focused)
		}
	}
	objs[2].Resize(l.fixed.Size())
}

// headerGuard covers a header that a list has slid under. Fyne gives the pointer to the last object that it hits, which
// would be a hidden row. The header cannot come last itself, because Tab follows the same order.
type headerGuard struct {
	composite
	header fyne.CanvasObject
}

// Tapped passes the click to the header's control.
func (g *headerGuard) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	for _, stop := range tabStops(g.header) {
		o := stop.control.(fyne.CanvasObject)
		at, size := ev.AbsolutePosition.Subtract(absolute(o)), o.Size()
		if t, ok := o.(fyne.Tappable); ok && at.X >= 0 && at.Y >= 0 && at.X < size.Width && at.Y < size.Height {
			useKeyboard(false)
			t.Tapped(&fyne.PointEvent{AbsolutePosition: ev.AbsolutePosition, Position: at})
			return
		}
	}
}

// MouseIn keeps a hidden row from showing its full text.
func (*headerGuard) MouseIn(*desktop.MouseEvent) {}

// MouseMoved does nothing.
func (*headerGuard) MouseMoved(*desktop.MouseEvent) {}

// MouseOut does nothing.
func (*headerGuard) MouseOut() {}

func holdsScroller(o fyne.CanvasObject) (found bool) {
	eachShown(o, func(o fyne.CanvasObject) {
		switch o.(type) {
		case *listView, *Scroll:
			found = true
		}
	})
	return found
}

// underHeader gives its first object the height that it needs, and the second the rest.
type underHeader struct{}

func (underHeader) MinSize(objs []fyne.CanvasObject) fyne.Size {
	header, body := objs[0].MinSize(), objs[1].MinSize()
	return fyne.NewSize(max(header.Width, body.Width), header.Height+body.Height)
}

func (underHeader) heightFor(objs []fyne.CanvasObject, width float32) float32 {
	return HeightFor(objs[0], width) + HeightFor(objs[1], width)
}

func (underHeader) Layout(objs []fyne.CanvasObject, size fyne.Size) {
	top := HeightFor(objs[0], size.Width)
	setBounds(objs[0], 0, 0, size.Width, top)
	setBounds(objs[1], 0, top, size.Width, max(0, size.Height-top))
}
