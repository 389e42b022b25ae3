package xwidget

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/look"
)

// gridSheet is the state of a grid whose cells open one at a time.
type gridSheet struct {
	open    func(row, column int)
	column  int // the current one
	skipped int // how many columns after the first are scrolled away
}

// AsSheet gives the grid a current column, which Left and Right move. Call it before the grid is shown. Enter or a click
// calls open, except in the first column, which still calls OnActivated.
//
// Each column needs a Width, and those with a Flex share what is left. If they do not all fit, the first stays in view
// and the others scroll sideways.
func (g *Grid) AsSheet(open func(row, column int)) {
	g.sheet = &gridSheet{open: open}
	g.list.sideways = func(by int) { g.SelectColumn(g.sheet.column + by) }
}

// Column returns the index of the current column.
func (g *Grid) Column() int {
	if g.sheet == nil {
		return 0
	}
	return g.sheet.column
}

// SelectColumn makes a sheet's column current, and scrolls to it.
func (g *Grid) SelectColumn(column int) {
	g.sheet.column = max(0, min(column, len(g.columns)-1))
	g.revealColumn(g.sheet.column)
	g.list.refill()
}

// Open does what a click on a sheet's cell does.
func (g *Grid) Open(row, column int) {
	g.SelectColumn(column)
	g.list.tapped(row)
}

func (g *Grid) activate(row int) {
	switch {
	case g.Column() > 0:
		g.sheet.open(row, g.sheet.column)
	case g.OnActivated != nil:
		g.OnActivated(row)
	}
}

func (g *Grid) revealColumn(column int) {
	if g.sheet == nil || column == 0 || g.header.Size().Width <= 0 {
		return
	}
	width := g.header.Size().Width
	if column <= g.sheet.skipped {
		g.scrollColumns(column - 1)
	}
	for g.sheet.skipped < column-1 && !g.spans(width)[column].shown {
		g.scrollColumns(g.sheet.skipped + 1)
	}
}

func (g *Grid) scrollColumns(skipped int) {
	g.sheet.skipped = skipped
	g.cachedSpans = g.cachedSpans[:0]
	g.header.Refresh()
	g.list.refill()
}

// turnColumns shows the columns that are hidden on one side. by is -1 or 1.
func (g *Grid) turnColumns(by int) {
	width := g.header.Size().Width
	before, after := g.hiddenColumns(width)
	step := max(1, len(g.columns)-1-before-after)
	if by < 0 {
		g.scrollColumns(max(0, before-step))
	} else {
		g.revealColumn(g.lastInView(width) + min(step, after))
	}
	if !g.spans(width)[g.sheet.column].shown { // Enter must not open a cell that is out of sight
		g.SelectColumn(0)
	}
}

// hiddenColumns counts those that a sheet has scrolled past, and those that it has yet to reach.
func (g *Grid) hiddenColumns(width float32) (before, after int) {
	if g.sheet == nil || width <= 0 {
		return 0, 0
	}
	return g.sheet.skipped, len(g.columns) - 1 - g.lastInView(width)
}

// sheetSpans is spans for a sheet. One column after the first is always shown, even if it has to be narrower.
func sheetSpans(columns []gridColumn, skipped int, width float32) []columnSpan {
	all := make([]columnSpan, len(columns))
	left := width - 2*gridSide + gridGap
	var flex float32
	for i, c := range columns {
		if i > 0 && i <= skipped {
			continue
		}
		if i > skipped+1 && c.width+gridGap > left {
			break
		}
		all[i] = columnSpan{width: max(0, min(c.width, left-gridGap)), shown: true}
		left -= all[i].width + gridGap
		flex += c.growth
	}

	x := gridSide
	for i, c := range columns {
		if !all[i].shown {
			continue
		}
		if c.growth > 0 {
			all[i].width += max(0, left) * c.growth / flex
		}
		all[i].x = x
		x += all[i].width + gridGap
	}
	return all
}

// columnAt returns the column under a point, or -1.
func (g *Grid) columnAt(x, width float32) int {
	return slices.IndexFunc(g.spans(width), func(s columnSpan) bool {
		return s.shown && x >= s.x-gridGap/2 && x < s.x+s.width+gridGap/2
	})
}

// drawCursor outlines the cell that the keyboard acts on.
func (r *gridRow) drawCursor() {
	if r.cursor == nil {
		return
	}
	span := r.g.spans(r.Size().Width)[r.g.sheet.column]
	hidden := !r.state.current || !r.state.focused || !span.shown
	if hidden && r.cursor.Hidden {
		return
	}
	r.cursor.Hidden = hidden
	setStrokedBounds(r.cursor, span.x-gridGap/2, 0, span.width+gridGap, r.Size().Height)
	paint(r.cursor, noColour, r.themeColour(look.ColorFocusText), look.InputBorder)
	canvas.Refresh(r)
}

// cellWords describes the current cell and says whose it is. In the first column, the whole row is read instead.
func (r *gridRow) cellWords() (name, hint string) {
	column := r.g.Column()
	if column == 0 || !r.loaded {
		return r.AccessibilityLabel(), "Use the left and right arrow keys to choose a cell"
	}
	return r.g.columns[column].title + " " + cmp.Or(r.cells[column].shows.words(), "empty") + ", " + r.cells[0].shows.Text, ""
}
