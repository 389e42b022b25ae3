package xwidget

import (
	"math"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"

	"settle.example/settle/app/look"
	"settle.example/settle/internal/written"
)

// wholeRow stands for the pointer's position when the keyboard is used.
const wholeRow float32 = -1

// shortener is a row that may have too little room for its text.
type shortener interface {
	// cutShort returns in full the texts that are cut short at x, or in the [wholeRow], and where the first begins.
	cutShort(x float32) (texts []string, left float32)
}

var _ = []shortener{(*gridRow)(nil), (*itemRow)(nil), (*timelineRow)(nil), (*optionRow)(nil)}

// fullText floats beside a row of a list, and shows the text that the row cuts short. It appears under the pointer, or
// for the current row after an arrow key. It takes neither clicks nor the focus. It is part of its list, and not an
// overlay, because an overlay would take all input.
type fullText struct {
	list  *listView
	layer *fyne.Container
	words *Text // nil until it is first needed

	row          int
	x            float32 // of the pointer, or wholeRow
	left, offset float32 // where the text begins, and how far the list was scrolled
}

func newFullText(l *listView) *fullText {
	t := &fullText{list: l}
	t.layer = container.New(t)
	t.layer.Hidden = true
	return t
}

func (t *fullText) show(drawn fyne.Widget, row int, x float32) {
	var texts []string
	var left float32
	if r, ok := drawn.(shortener); ok && row < t.list.length() {
		texts, left = r.cutShort(x)
	}
	text := strings.Join(texts, "\n")
	if text == "" {
		t.hide()
		return
	}
	if t.words == nil {
		t.words = NewText(Body, "")
		background := NewSurface(look.ColorText) // reversed, so that it is not read as part of the row that it covers
		background.Radius, t.words.Color = look.ControlRadius, look.ColorCard
		t.layer.Objects = []fyne.CanvasObject{Stack(background, Inset(look.Space4, look.Space8, look.Space4, look.Space8, t.words))}
	}
	same := !t.layer.Hidden && t.row == row && t.left == left && t.words.Content == text
	t.row, t.x, t.left, t.offset = row, x, left, t.list.GetScrollOffset()
	if !same {
		t.words.Content, t.layer.Hidden = text, false
		t.layer.Refresh()
		canvas.Refresh(t.list) // Fyne does not know the window of an object that it has never painted
	}
}

func (t *fullText) hide() {
	if !t.layer.Hidden {
		t.layer.Hide()
		canvas.Refresh(t.list)
	}
}

// filled follows a row's new content, and goes when the list scrolls.
func (t *fullText) filled(row int) {
	switch {
	case t.layer.Hidden:
	case t.offset != t.list.GetScrollOffset() || t.row >= t.list.length():
		t.hide()
	case row == t.row:
		t.show(t.list.filled[row], row, t.x)
	}
}

// MinSize leaves the size to the list.
func (*fullText) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.Size{} }

// Layout puts the text above its row, where it hides neither the pointer nor the next row, unless it only fits below.
func (t *fullText) Layout(objs []fyne.CanvasObject, size fyne.Size) {
	for _, panel := range objs {
		w := min(preferredWidth(panel), look.ReadableWidth, size.Width-2*look.Space4)
		h, row := HeightFor(panel, w), t.list.MinSize().Height
		top := float32(t.row)*row - t.offset
		y := top - h + look.Space4 // it overlaps its own row a little
		if y < 0 && top+row+h <= size.Height {
			y = top + row - look.Space4
		}
		setBounds(panel, max(0, min(t.left-look.Space8, size.Width-w-look.Space4)), y, w, h)
	}
}

// MouseIn shows that the pointer is over the row.
func (r *rowBase) MouseIn(ev *desktop.MouseEvent) {
	r.control.MouseIn(ev)
	r.MouseMoved(ev)
}

// MouseMoved shows in full the text under the pointer.
func (r *rowBase) MouseMoved(ev *desktop.MouseEvent) {
	if ev != nil {
		r.list.full.show(r.self, r.index, max(0, ev.Position.X))
	}
}

// MouseOut clears the hover state.
func (r *rowBase) MouseOut() {
	r.control.MouseOut()
	if r.list.full.x != wholeRow {
		r.list.full.hide()
	}
}

// appendCut appends whole if drawn shows less than that.
func appendCut(texts []string, whole string, drawn *canvas.Text) []string {
	if whole != "" && (drawn.Hidden || drawn.Text != written.AsDrawn(whole)) {
		return append(texts, whole)
	}
	return texts
}

func (r *gridRow) cutShort(x float32) (texts []string, left float32) {
	for i, s := range r.g.spans(r.Size().Width) {
		if !r.loaded || !s.shown || x != wholeRow && (x < s.x-gridGap/2 || x >= s.x+s.width+gridGap/2) {
			continue
		}
		if x == wholeRow && r.g.sheet != nil && i != r.g.sheet.column {
			continue
		}
		if len(texts) == 0 {
			left = s.x
		}
		c := &r.cells[i]
		if c.textCut {
			texts = append(texts, c.shows.Text)
		}
		texts = appendCut(texts, c.tagText(), c.tag)
		texts = appendCut(texts, c.shows.Secondary, c.second)
	}
	if width := r.Size().Width; x == wholeRow || x >= r.g.spans(width)[r.g.lastInView(width)].x {
		if words := r.droppedWords(); words != "" {
			texts = append(texts, words)
		}
	}
	return texts, left
}

func (r *itemRow) cutShort(x float32) (texts []string, left float32) {
	v, left := &r.shows, r.title.Position().X
	if !r.loaded || x != wholeRow && x < left {
		return nil, 0
	}
	texts = appendCut(texts, v.Title, r.title)
	for i, tag := range v.Tags {
		texts = appendCut(texts, tag.Text, r.tags[i].text)
	}
	texts = appendCut(appendCut(texts, v.Subtitle, r.subtitle), v.Detail, r.detail)
	return appendCut(appendCut(texts, v.Figure, r.figure), v.FigureNote, r.note), left
}

// cutShort always describes a bar, which has no room for its dates.
func (r *timelineRow) cutShort(x float32) (texts []string, left float32) {
	row, start := r.shows(), r.of.xOf(0, r.Size().Width)
	if row.Heading {
		start = r.linkLeft()
	}
	if room := start - gridSide - look.Space8; x < start {
		if left = gridSide; cellBoldFont.advance(row.Title) > room {
			texts = append(texts, row.Title)
		}
		if whole := row.under(math.MaxFloat32); cellMutedFont.advance(whole) > room {
			texts = append(texts, whole)
		}
	}
	bar := r.of.bar
	if x != wholeRow {
		bar = r.barAt(x)
	}
	if bar < 0 || bar >= len(row.Bars) {
		return texts, left
	}
	if len(texts) == 0 {
		left = r.of.xOf(row.Bars[bar].From, r.Size().Width)
	}
	return append(texts, row.Bars[bar].Detail), left
}

func (r *optionRow) cutShort(float32) (texts []string, left float32) {
	if r.index >= len(r.of.shown) {
		return nil, 0
	}
	o := r.of.options[r.of.shown[r.index]]
	return appendCut(appendCut(nil, o.Label, r.label), o.Note, r.note), 0
}
