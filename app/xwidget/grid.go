package xwidget

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
)

var _ fyne.Widget = (*Grid)(nil)

// Grid is a virtualised table: it asks for and draws only the visible rows. The arrow keys, Page Up and Down, Home and
// End move; Enter and a click open.
type Grid struct {
	composite
	// OnActivated is called when a row is clicked, or Enter pressed on it.
	OnActivated func(row int)
	// OnMoved is called when another row becomes the current one.
	OnMoved func(row int)
	// OnTyped is called with a character that is typed while the rows have the focus.
	OnTyped func(r rune)
	// OnSort is called when a column's title is clicked. The owner sorts and
	// calls Reload; the grid shows the arrow.
	OnSort func(key string, descending bool)
	// Sort is the key of the column that the rows are sorted by, if any.
	Sort           string
	SortDescending bool
	// Empty is shown instead of rows when there are none.
	Empty fyne.CanvasObject

	columns     []gridColumn
	count       func() int
	fill        func(row int, cells []Cell) (loaded bool)
	twoLines    bool
	header      *gridHeader
	list        *listView
	cachedSpans []columnSpan
	cachedWidth float32
	body        *fyne.Container
	cells       []Cell
	ticks       *gridTicks        // nil without boxes
	sheet       *gridSheet        // nil unless it has a current column
	reorder     func(order []int) // nil unless the grid sorts its rows itself
}

// NewGrid returns a grid whose cells have one text or tag.
func NewGrid[T any](columns []Column[T], rows Rows[T]) *Grid { return newGrid(columns, rows, false) }

// NewTwoLineGrid returns a grid whose cells may also have a second line.
func NewTwoLineGrid[T any](columns []Column[T], rows Rows[T]) *Grid {
	return newGrid(columns, rows, true)
}

func newGrid[T any](columns []Column[T], rows Rows[T], twoLines bool) *Grid {
	g := &Grid{count: rows.Len, twoLines: twoLines, cells: make([]Cell, len(columns))}
	for _, c := range columns {
		column := gridColumn{title: c.Title, sort: c.Sort, width: c.Width, flex: cmp.Or(c.Flex, 1), growth: c.Flex, hideBelow: c.HideBelow}
		if c.Right {
			column.align = fyne.TextAlignTrailing
		}
		g.columns = append(g.columns, column)
	}
	g.fill = func(i int, cells []Cell) bool {
		row, loaded := rows.At(i)
		if !loaded {
			return false
		}
		for j, c := range columns {
			if c.Cell != nil {
				cells[j] = c.Cell(row)
			} else {
				cells[j] = Cell{Text: c.Text(row), Bold: c.Bold}
			}
		}
		return true
	}
	if inMemory, ok := rows.(sliceRows[T]); ok {
		sortInMemory(g, inMemory.rows)
	}
	g.header = newGridHeader(g)
	g.list = newListView(g.Len, func(l *listView) listRow { return newGridRow(g, l) })
	g.list.activate = g.activate
	g.list.moved = func(i int) {
		if g.OnMoved != nil {
			g.OnMoved(i)
		}
	}
	g.list.typed = func(r rune) {
		if g.OnTyped != nil {
			g.OnTyped(r)
		}
	}
	g.body = Stack(g.list.flush())
	g.sync = func() { showRowsOr(g.body, g.Len() > 0, g.Empty) }
	note := NewText(Caption, "")
	note.MaxLines, note.Hidden = 1, true
	g.compose(g, Frame(Edges{Top: g.header, Bottom: container.New(droppedNote{g}, note)}, g.body))
	return g
}

// Whole returns the grid at the height of all its rows, for a short table on a scrolling page. It keeps its order.
func (g *Grid) Whole() fyne.CanvasObject {
	g.KeepOrder()
	room := NewSurface("")
	room.Least = fyne.NewSize(1, gridHead+float32(g.Len())*rowPlain)
	return Stack(VBox(0, room, container.New(droppedNote{g})), g)
}

// Tall returns the grid with room for its rows, but for no fewer than least and no more than most. It keeps its order.
func (g *Grid) Tall(least, most int) fyne.CanvasObject {
	g.KeepOrder()
	space := NewSurface("")
	space.Least = fyne.NewSize(1, float32(min(most, max(least, g.Len()))+1)*rowPlain+look.Space8)
	return Stack(space, g)
}

// Len returns the number of rows.
func (g *Grid) Len() int { return g.count() }

// Cells returns what a row shows, or nil while it is not loaded. The slice is valid until the next call or redraw.
func (g *Grid) Cells(row int) []Cell {
	clear(g.cells)
	if row < 0 || row >= g.Len() || !g.fill(row, g.cells) {
		return nil
	}
	return g.cells
}

// Reload redraws the rows after they have changed.
func (g *Grid) Reload() {
	g.sortRows()
	if g.list.current >= g.Len() {
		g.list.current = g.Len() - 1
	}
	g.Refresh()
}

// Current returns the index of the current row, -1 for none.
func (g *Grid) Current() int { return g.list.current }

// Select makes a row current and scrolls to it; -1 clears the selection.
func (g *Grid) Select(row int) {
	if row < 0 {
		g.list.current = -1
		g.list.Refresh()
		return
	}
	g.list.setCurrent(row)
}

// ScrollToTop shows the first row.
func (g *Grid) ScrollToTop() { g.list.ScrollToOffset(0) }

// FocusTarget returns the child that takes the focus.
func (g *Grid) FocusTarget() fyne.Focusable { return g.list }

// sortColumn returns the index of the sorted column, or -1.
func (g *Grid) sortColumn() int {
	return slices.IndexFunc(g.columns, func(c gridColumn) bool { return c.sort != "" && c.sort == g.Sort })
}

// spans returns where the columns are at a width; rows and header share it.
func (g *Grid) spans(width float32) []columnSpan {
	if g.cachedWidth != width || len(g.cachedSpans) != len(g.columns) {
		var indent float32
		if g.ticks != nil {
			indent = tickWidth
		}
		if g.sheet == nil {
			g.cachedSpans = spans(g.columns, width-indent, g.cachedSpans)
		} else {
			g.cachedSpans = sheetSpans(g.columns, g.sheet.skipped, width-indent)
		}
		for i := range g.cachedSpans {
			g.cachedSpans[i].x += indent
		}
		g.cachedWidth = width
	}
	return g.cachedSpans
}

func (g *Grid) sortBy(column int) {
	if column < 0 || column >= len(g.columns) || g.columns[column].sort == "" {
		return
	}
	if g.sortColumn() == column {
		g.SortDescending = !g.SortDescending
	} else {
		g.Sort, g.SortDescending = g.columns[column].sort, false
	}
	g.header.Refresh()
	if g.reorder != nil {
		g.list.current = -1
		g.ScrollToTop()
		g.Reload()
	}
	if g.OnSort != nil {
		g.OnSort(g.Sort, g.SortDescending)
	}
}

// Fonts of a grid's cells.
var (
	cellFont      = font{look.TextBody, false}
	cellBoldFont  = font{look.TextBody, true}
	cellMutedFont = font{look.TextCaption, false}
	cellTagFont   = font{look.TextCaption, true}
)

// showRowsOr shows the first object of body, or empty in its place.
func showRowsOr(body *fyne.Container, rows bool, empty fyne.CanvasObject) {
	list := body.Objects[0]
	body.Objects = body.Objects[:1]
	if !rows && empty != nil {
		list.Hide()
		body.Objects = append(body.Objects, Middle(empty))
		return
	}
	list.Show()
}
