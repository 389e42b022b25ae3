package xwidget

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
)

// A band is a range of heights.
type band struct{ top, height float32 }

// tall is a control that may be higher than the window. cursorBand returns the part that the keyboard acts on.
type tall interface{ cursorBand() band }

// holdStill stops a change of focus from scrolling. Only the UI goroutine uses it.
var holdStill bool

func focusInPlace(c fyne.Canvas, f fyne.Focusable) {
	holdStill = true
	defer func() { holdStill = false }()
	c.Focus(f)
}

// focusClicked does not scroll, or the next click would land on another control.
func focusClicked(f fyne.Focusable) {
	holdStill = true
	defer func() { holdStill = false }()
	focusOn(f)
}

// reveal scrolls o into view, with its question if there is room. Fyne does not scroll to a focused widget.
func reveal(o fyne.CanvasObject) { revealAlong(pathInWindow(o)) }

// Reveal scrolls a part of the content into view.
func (s *Scroll) Reveal(o fyne.CanvasObject) { revealAlong(pathTo(o, s)) }

func revealAlong(path []fyne.CanvasObject) {
	if len(path) == 0 {
		return
	}
	o := path[0]
	needed := band{0, o.Size().Height}
	wanted := needed
	if t, ok := o.(tall); ok {
		needed = t.cursorBand()
	}
	for i, part := range path[:len(path)-1] {
		if _, ok := part.(*Field); ok {
			wanted = band{0, part.Size().Height}
		}
		y := part.Position().Y
		if s, ok := path[i+1].(*Scroll); ok {
			if !holdStill {
				s.show(needed, wanted)
			}
			if _, ok := o.(fyne.Focusable); ok {
				s.recordFocus(o)
			}
			y = -s.Offset()
		}
		needed.top += y
		wanted.top += y
	}
}

// show scrolls as little as it can to show the wanted band, or the needed one if that does not fit.
func (s *Scroll) show(needed, wanted band) {
	room := s.Size().Height
	if wanted.height > room {
		wanted = needed
	}
	around := max(0, min(look.Space24, (room-wanted.height)/2))
	switch bottom := wanted.top + wanted.height; {
	case room <= 0, wanted.top >= s.Offset() && bottom <= s.Offset()+room:
	case bottom <= room:
		s.scrollTo(0)
	case wanted.top < s.Offset() || wanted.height > room:
		s.scrollTo(wanted.top - around)
	default:
		s.scrollTo(bottom + around - room)
	}
}

// scrollsAround returns the scrolls on a path, innermost first.
func scrollsAround(path []fyne.CanvasObject) (all []*Scroll) {
	for _, o := range path {
		if s, ok := o.(*Scroll); ok {
			all = append(all, s)
		}
	}
	return all
}

// relayoutAround lays out the scrolls around o again after its height changed.
func relayoutAround(o fyne.CanvasObject) {
	for _, s := range scrollsAround(pathInWindow(o)) {
		s.Refresh()
	}
}

// ScrollByKey scrolls a page or overlay with Up, Down, Page Up, Page Down, Home and End, so that the keyboard reaches text
// that has no control. It moves the first scroll that can move, starting with those around the focus.
func ScrollByKey(page fyne.CanvasObject, ev *fyne.KeyEvent) {
	var all []*Scroll
	if c := canvasOf(page); c != nil {
		all = scrollsAround(pathTo(c.Focused(), page))
	}
	eachShown(page, func(o fyne.CanvasObject) {
		if s, ok := o.(*Scroll); ok {
			all = append(all, s)
		}
	})
	for _, s := range all {
		const line = 44
		before, screen, whole := s.Offset(), max(line, s.Size().Height-line), s.content.Size().Height
		by, ok := map[fyne.KeyName]float32{
			fyne.KeyDown: line, fyne.KeyUp: -line, fyne.KeyPageDown: screen, fyne.KeyPageUp: -screen,
			fyne.KeyEnd: whole, fyne.KeyHome: -whole,
		}[ev.Name]
		if !ok {
			return
		}
		if s.scrollTo(before + by); s.Offset() != before {
			return
		}
	}
}
