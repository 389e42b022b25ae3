package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
)

var (
	_ fyne.Widget     = (*gridHeader)(nil)
	_ fyne.Focusable  = (*gridHeader)(nil)
	_ fyne.Accessible = (*gridHeader)(nil)
)

// gridHeader is the line of titles above a grid. Left and Right go to the next
// column that can be sorted by, Enter and Space sort by it.
type gridHeader struct {
	control
	g      *Grid
	cursor int
	over   int
	onLink bool
}

func newGridHeader(g *Grid) *gridHeader {
	h := &gridHeader{g: g, cursor: -1, over: -1}
	h.extend(h)
	h.step(1)
	return h
}

// Disabled takes the header out of the tab order if no column is sortable.
func (h *gridHeader) Disabled() bool {
	for _, c := range h.g.columns {
		if c.sort != "" {
			return false
		}
	}
	return true
}

// step moves to the next column that can be sorted by.
func (h *gridHeader) step(by int) {
	columns := h.g.columns
	for i := h.cursor + by; i >= 0 && i < len(columns); i += by {
		if columns[i].sort != "" {
			h.cursor = i
			h.g.revealColumn(i)
			h.Refresh()
			return
		}
	}
}

// TypedKey moves and sorts.
func (h *gridHeader) TypedKey(ev *fyne.KeyEvent) {
	defer fault.Recover()
	switch {
	case ev.Name == fyne.KeyLeft:
		h.step(-1)
	case ev.Name == fyne.KeyRight:
		h.step(1)
	case ev.Name == fyne.KeyDown:
		focusOn(h.g.list)
	case activates(ev):
		h.g.sortBy(h.cursor)
	default:
		forwardKey(h, ev)
	}
}

func (h *gridHeader) at(x float32) int {
	if h.linkAt(x) != 0 {
		return -1
	}
	return h.g.columnAt(x, h.Size().Width)
}

// Tapped sorts by the column under the pointer, or scrolls a sheet.
func (h *gridHeader) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if by := h.linkAt(ev.Position.X); by != 0 {
		h.g.turnColumns(by)
		return
	}
	if SecondClick(ev) {
		return
	}
	if i := h.at(ev.Position.X); i >= 0 && h.g.columns[i].sort != "" {
		commitFocused(canvasOf(h))
		h.cursor = i
		h.g.sortBy(i)
	}
}

// MouseMoved shows which column is under the pointer.
func (h *gridHeader) MouseMoved(ev *desktop.MouseEvent) {
	h.onLink = h.linkAt(ev.Position.X) != 0
	if over := h.at(ev.Position.X); over != h.over {
		h.over = over
		h.Refresh()
	}
}

// MouseOut clears the hover state.
func (h *gridHeader) MouseOut() {
	h.over = -1
	h.control.MouseOut()
}

// Cursor returns a hand over a link, or a title that sorts.
func (h *gridHeader) Cursor() desktop.Cursor {
	sorts := h.over >= 0 && h.over < len(h.g.columns) && h.g.columns[h.over].sort != ""
	if sorts || h.onLink {
		return desktop.PointerCursor
	}
	return desktop.DefaultCursor
}

// AccessibilityLabel describes what the rows are sorted by.
func (h *gridHeader) AccessibilityLabel() string {
	g := h.g
	if g.sortColumn() < 0 {
		return "Not sorted"
	}
	if g.SortDescending {
		return "Sorted by " + g.columns[g.sortColumn()].title + ", descending"
	}
	return "Sorted by " + g.columns[g.sortColumn()].title + ", ascending"
}

// AccessibilityRole says that this is a button.
func (h *gridHeader) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

// CreateRenderer is called by Fyne.
func (h *gridHeader) CreateRenderer() fyne.WidgetRenderer {
	r := &gridHeaderRenderer{h: h, line: canvas.NewRectangle(noColour), mark: canvas.NewRectangle(noColour), bar: canvas.NewRectangle(noColour), arrow: newIconImage()}
	r.objects = objects{r.mark, r.bar, r.line, r.arrow}
	for range h.g.columns {
		t := newText(look.TextCaption, true)
		r.titles = append(r.titles, t)
		r.objects = append(r.objects, t)
	}
	for i := range r.links {
		r.links[i] = newText(look.TextCaption, true)
		r.objects = append(r.objects, r.links[i])
	}
	r.Refresh()
	return r
}

type gridHeaderRenderer struct {
	objects
	h               *gridHeader
	line, mark, bar *canvas.Rectangle
	arrow           *canvas.Image
	titles          []*canvas.Text
	links           [2]*canvas.Text
}

func (r *gridHeaderRenderer) MinSize() fyne.Size { return fyne.NewSize(160, gridHead) }

const arrowSide float32 = 14

func (r *gridHeaderRenderer) Layout(size fyne.Size) {
	h, g := r.h, r.h.g
	setBounds(r.line, 0, size.Height-1, size.Width, 1)
	r.mark.Hidden, r.bar.Hidden = true, true
	links := h.columnLinks(size.Width)
	r.drawLinks(links, size.Height)
	for i, s := range h.titleSpans(size.Width) {
		t, c := r.titles[i], g.columns[i]
		t.Hidden = !s.shown
		if i == g.sortColumn() && !s.shown {
			r.arrow.Resize(fyne.Size{})
		}
		if !s.shown {
			continue
		}
		if h.marked() && i == h.cursor {
			r.mark.Hidden, r.bar.Hidden = false, false
			setBounds(r.mark, s.x-gridGap/2, 0, s.width+gridGap, size.Height)
			setBounds(r.bar, s.x-gridGap/2, size.Height-look.ButtonEdge, s.width+gridGap, look.ButtonEdge)
		}
		room, x := roomBesideLinks(links, i, s), s.x
		if i == g.sortColumn() {
			room -= arrowSide + 4
			words := min(room, ceil(cellTagFont.advance(c.title)))
			if c.align == fyne.TextAlignTrailing {
				setBounds(r.arrow, s.x+s.width-words-arrowSide-4, (size.Height-arrowSide)/2, arrowSide, arrowSide)
				x += arrowSide + 4
			} else {
				setBounds(r.arrow, s.x+words+4, (size.Height-arrowSide)/2, arrowSide, arrowSide)
			}
		}
		t.Alignment = c.align
		t.Text = cellTagFont.display(c.title, room)
		setTextBounds(t, x, 0, room, size.Height)
	}
}

func (r *gridHeaderRenderer) Refresh() {
	h, g := r.h, r.h.g
	paint(r.line, h.themeColour(look.ColorBorder), nil, 0)
	paint(r.mark, h.themeColour(look.ColorFocus), nil, 0)
	paint(r.bar, h.themeColour(look.ColorFocusText), nil, 0)
	for i, t := range r.titles {
		t.Color = h.themeColour(look.ColorSecondary)
		switch {
		case h.marked() && i == h.cursor:
			t.Color = h.themeColour(look.ColorFocusText)
		case i == h.over && g.columns[i].sort != "":
			t.Color = h.themeColour(look.ColorLink)
		case i == g.sortColumn():
			t.Color = h.themeColour(look.ColorText)
		}
	}
	arrow, c := look.Icon{}, h.themeColour(look.ColorText)
	if g.sortColumn() >= 0 {
		arrow = look.IconChevronUp
		if g.SortDescending {
			arrow = look.IconChevronDown
		}
		if h.marked() && g.sortColumn() == h.cursor {
			c = h.themeColour(look.ColorFocusText)
		}
	}
	drawIcon(r.arrow, arrow, c)
	r.Layout(h.Size())
	for _, t := range r.titles {
		t.Refresh()
	}
	canvas.Refresh(h)
}
