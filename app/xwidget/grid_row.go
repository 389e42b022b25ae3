package xwidget

import (
	"cmp"
	"image/color"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/look"
)

var (
	_ listRow         = (*gridRow)(nil)
	_ fyne.Accessible = (*gridRow)(nil)
)

// gridRow draws one row. It updates only canvas objects whose content or colour changed, because a list refills its
// rows at every scroll step.
type gridRow struct {
	rowBase
	g          *Grid
	background *plain
	bar, line  *canvas.Rectangle
	cells      []gridCell
	tick       *rowTick          // nil in a grid without boxes
	cursor     *canvas.Rectangle // nil unless the grid is a sheet
	loaded     bool
	width      float32
}

// gridCell is the canvas objects of one cell, and what they were last given.
type gridCell struct {
	text, second, tag       *canvas.Text
	tagBackground, skeleton *canvas.Rectangle
	shows                   Cell
	span                    columnSpan
	textCut                 bool // shows.Text does not fit
}

// undrawn is the span of a cell that must be drawn again.
var undrawn = columnSpan{width: -1}

func (c *gridCell) tagText() string { return cmp.Or(c.shows.Warning, c.shows.Tag) }

func newGridRow(g *Grid, l *listView) *gridRow {
	r := &gridRow{g: g, background: newPlain(), bar: canvas.NewRectangle(noColour), line: canvas.NewRectangle(noColour)}
	for range g.columns {
		c := gridCell{
			text: newText(look.TextBody, false), second: newText(look.TextCaption, false), tag: newText(look.TextCaption, true),
			tagBackground: canvas.NewRectangle(noColour), skeleton: canvas.NewRectangle(noColour), span: undrawn,
		}
		c.tagBackground.CornerRadius, c.skeleton.CornerRadius = look.ControlRadius, look.ControlRadius
		c.tag.Alignment = fyne.TextAlignCenter
		r.cells = append(r.cells, c)
	}
	if g.ticks != nil {
		r.tick = newRowTick()
	}
	if g.sheet != nil {
		r.cursor = canvas.NewRectangle(noColour)
		r.cursor.Hidden = true
	}
	r.list = l
	r.extend(r)
	return r
}

// fill shows the row with an index.
func (r *gridRow) fill(i int, state rowState) {
	g := r.g
	loaded := g.Cells(i) != nil
	if !g.twoLines {
		clearSecond(g.cells)
	}
	repaint := r.state != state || r.loaded != loaded
	r.index, r.state, r.loaded = i, state, loaded
	if repaint {
		r.paintBackground()
	}
	if r.tick != nil && (repaint || r.tick.on != g.ticks.ticked(i)) {
		r.tick.on = g.ticks.ticked(i)
		r.drawTick()
	}
	r.fillCells()
	r.drawCursor()
}

// clearSecond drops second lines, which a plain grid does not show.
func clearSecond(cells []Cell) {
	for i := range cells {
		cells[i].Secondary, cells[i].Warning = "", ""
	}
}

// fillCells writes g.cells into those cells of the row that differ.
func (r *gridRow) fillCells() {
	width := r.Size().Width
	spans := r.g.spans(width)
	for i := range r.cells {
		c := &r.cells[i]
		if c.shows == r.g.cells[i] && c.span == spans[i] && r.width == width {
			continue
		}
		c.shows, c.span = r.g.cells[i], spans[i]
		r.drawCell(i, spans[i])
	}
	r.width = width
}

// leastBesideTag is the width below which a text that is cut short says nothing, such as "P…".
const leastBesideTag float32 = 48

// drawCell lays out and colours one cell from what it shows.
func (r *gridRow) drawCell(i int, s columnSpan) {
	c, h := &r.cells[i], r.Size().Height
	v := c.shows
	c.skeleton.Hidden = r.loaded || !s.shown
	c.text.Hidden = !s.shown || !r.loaded || v.Tag != ""
	c.second.Hidden = !s.shown || !r.loaded || v.Secondary == ""
	c.tag.Hidden = !s.shown || !r.loaded || v.Tag == "" && v.Warning == ""
	c.tagBackground.Hidden, c.textCut = c.tag.Hidden, false
	if !s.shown {
		return
	}
	words, quiet := r.colours()
	if !c.skeleton.Hidden {
		setBounds(c.skeleton, s.x, (h-12)/2, s.width*0.7, 12)
		paint(c.skeleton, r.themeColour(look.ColorSkeleton), nil, 0)
		return
	}
	align := r.g.columns[i].align
	if v.Tag != "" {
		r.drawTag(c, s, h, align)
	} else {
		c.drawText(s, h, align, words)
	}
	if v.Warning != "" {
		r.drawTag(c, s, h, align)
		taken := c.tagBackground.Size().Width + look.Space8
		s.x, s.width = s.x+taken, max(0, s.width-taken)
	}
	if v.Secondary != "" {
		c.second.Alignment, c.second.TextSize, c.second.TextStyle.Bold = align, cellMutedFont.size, false
		c.second.Text, c.second.Color = cellMutedFont.display(v.Secondary, s.width), quiet
		if v.Warning != "" && s.width < min(leastBesideTag, cellMutedFont.advance(v.Secondary)) {
			c.second.Text = ""
		}
		setTextBounds(c.second, s.x, h/2, s.width, cellLine)
		c.second.Refresh()
	}
}

// drawText draws the main text, on both lines if it needs them and the second is free.
func (c *gridCell) drawText(s columnSpan, h float32, align fyne.TextAlign, ink color.Color) {
	v, p := c.shows, cellFont
	if v.Bold {
		p = cellBoldFont
	}
	first, rest, taken := v.Text, "", v.Secondary != "" || v.Warning != ""
	if c.textCut = p.advance(first) > s.width; c.textCut && !taken {
		first, rest = p.splitLine(v.Text, s.width)
		c.textCut = rest == "" || p.advance(rest) > s.width
	}
	draw := func(t *canvas.Text, text string, y float32) {
		t.Hidden, t.TextSize, t.TextStyle.Bold, t.Alignment = false, p.size, p.bold, align
		t.Text, t.Color = p.display(text, s.width), ink
		setTextBounds(t, s.x, y, s.width, cellLine)
		t.Refresh()
	}
	if !taken && rest == "" {
		draw(c.text, first, (h-cellLine)/2)
		return
	}
	if draw(c.text, first, h/2-cellLine+1); rest != "" {
		draw(c.second, rest, h/2)
	}
}

func (r *gridRow) drawTag(c *gridCell, s columnSpan, h float32, align fyne.TextAlign) {
	text, tone, y, height := c.tagText(), c.shows.Tone, (h-tagHeight)/2, tagHeight
	switch {
	case c.shows.Warning != "": // as high as the second line
		tone, y, height = look.Warning, h/2+1, cellLine-2
	case c.shows.Secondary != "":
		y, height = h/2-cellLine+1, cellLine
	}
	c.tag.Text = cellTagFont.display(text, s.width-2*tagSide)
	w := ceil(cellTagFont.advance(c.tag.Text)) + 2*tagSide
	x := s.x
	if align == fyne.TextAlignTrailing {
		x += s.width - w
	}
	setBounds(c.tagBackground, x, y, w, height)
	setTextBounds(c.tag, x, y, w, height)
	c.tag.Color = r.themeColour(tone.Text())
	paint(c.tagBackground, r.themeColour(tone.Ground()), nil, 0)
	c.tag.Refresh()
}

// colours returns the colours of normal and muted text.
func (r *gridRow) colours() (words, quiet color.Color) {
	if r.state.current && r.state.focused {
		return r.themeColour(look.ColorFocusText), r.themeColour(look.ColorFocusText)
	}
	return r.themeColour(look.ColorText), r.themeColour(look.ColorSecondary)
}

// paintBackground colours the row's background, and the cells to match.
func (r *gridRow) paintBackground() {
	background, bar := noColour, noColour
	switch {
	case r.state.current && r.state.focused:
		background, bar = r.themeColour(look.ColorFocus), r.themeColour(look.ColorFocusText)
	case r.state.current:
		background = r.themeColour(look.ColorSelected)
	case r.hovered && r.list.activate != nil:
		background = r.themeColour(look.ColorCardHover)
	}
	r.background.paint(background)
	paint(r.bar, bar, nil, 0)
	line := r.themeColour(look.ColorBorder)
	if r.state.last {
		line = noColour
	}
	paint(r.line, line, nil, 0)
	for i := range r.cells {
		r.cells[i].span = undrawn
	}
}

// AccessibilityLabel describes the row, column by column.
func (r *gridRow) AccessibilityLabel() string {
	if !r.loaded {
		return "Loading"
	}
	var said []string
	if r.tick != nil && r.tick.on {
		said = append(said, "Selected")
	}
	for i, c := range r.cells {
		if s := c.shows.words(); s != "" {
			said = append(said, r.g.columns[i].title+" "+s)
		}
	}
	return strings.Join(said, ", ")
}

// AccessibilityRole says that a row is a button.
func (r *gridRow) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

// CreateRenderer is called by Fyne.
func (r *gridRow) CreateRenderer() fyne.WidgetRenderer {
	all := objects{r.background.Raster, r.bar, r.line}
	for _, c := range r.cells {
		all = append(all, c.skeleton, c.tagBackground, c.text, c.second, c.tag)
	}
	if r.tick != nil {
		all = append(all, r.tick.box, r.tick.mark)
	}
	if r.cursor != nil {
		all = append(all, r.cursor)
	}
	r.paintBackground()
	return &gridRowRenderer{all, r}
}

type gridRowRenderer struct {
	objects
	r *gridRow
}

func (rr *gridRowRenderer) MinSize() fyne.Size { return fyne.NewSize(160, rowPlain) }

func (rr *gridRowRenderer) Layout(size fyne.Size) {
	r := rr.r
	r.background.Resize(size)
	setBounds(r.bar, 0, 0, look.ButtonEdge, size.Height)
	setBounds(r.line, gridSide, size.Height-1, size.Width-2*gridSide, 1)
	rr.redraw()
}

func (rr *gridRowRenderer) Refresh() {
	rr.r.paintBackground()
	rr.redraw()
	canvas.Refresh(rr.r)
}

// redraw draws what the row already shows at its current size.
func (rr *gridRowRenderer) redraw() {
	r := rr.r
	r.drawTick()
	r.drawCursor()
	for i, s := range r.g.spans(r.Size().Width) {
		r.cells[i].span = s
		r.drawCell(i, s)
	}
	r.width = r.Size().Width
}
