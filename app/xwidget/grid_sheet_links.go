package xwidget

import (
	"strconv"

	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/look"
)

// columnLink is a place in a sheet's header that shows the columns on one side. It is for the mouse, because the arrow
// keys scroll as they move.
type columnLink struct {
	columnSpan
	text   string
	column int // whose title it shares a place with
	by     int // -1 or 1
}

// columnLinks returns the link to earlier columns, at the end of the first title, and the link to later ones.
func (h *gridHeader) columnLinks(width float32) (links [2]columnLink) {
	before, after := h.g.hiddenColumns(width)
	link := func(text string, end float32, column, by int) columnLink {
		w := ceil(cellTagFont.advance(text))
		return columnLink{columnSpan{x: end - w, width: w, shown: true}, text, column, by}
	}
	if before > 0 {
		first := h.g.spans(width)[0]
		links[0] = link("‹ "+strconv.Itoa(before)+" more", first.x+first.width, 0, -1)
	}
	if after > 0 {
		links[1] = link(strconv.Itoa(after)+" more ›", width-look.Space8, h.g.lastInView(width), 1)
	}
	return links
}

// linkAt returns the way in which the link under a point scrolls, or 0.
func (h *gridHeader) linkAt(x float32) int {
	for _, link := range h.columnLinks(h.Size().Width) {
		if link.shown && x >= link.x-look.Space4 && x < link.x+link.width+look.Space8 {
			return link.by
		}
	}
	return 0
}

// roomBesideLinks returns how much of a column's width is left for its title.
func roomBesideLinks(links [2]columnLink, column int, s columnSpan) float32 {
	for _, link := range links {
		if link.shown && link.column == column {
			return max(0, min(s.width, link.x-look.Space4-s.x))
		}
	}
	return s.width
}

func (r *gridHeaderRenderer) drawLinks(links [2]columnLink, height float32) {
	for i, link := range links {
		t := r.links[i]
		t.Hidden = !link.shown
		t.Text = link.text
		t.Color = r.h.themeColour(look.ColorLink)
		setTextBounds(t, link.x, 0, link.width, height)
		canvas.Refresh(t)
	}
}
