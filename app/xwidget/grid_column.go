package xwidget

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
)

// Column defines one column of a [Grid] whose rows have type T.
type Column[T any] struct {
	Title string
	// Width is fixed when above 0. Otherwise the column shares the remaining width by its Flex (1 when 0).
	Width, Flex float32
	// HideBelow hides the column while the grid is narrower than this.
	HideBelow float32
	// Right aligns title and cells to the trailing edge, for figures.
	Right bool
	// Sort is the key that [Grid.OnSort] receives. If no column has one, a grid of [RowsOf] sorts that slice itself.
	Sort string
	// Text returns the content of a plain cell, and Bold sets its weight. Other cells need Cell instead.
	Text func(T) string
	Bold bool
	Cell func(T) Cell
}

// gridColumn is the part of a Column that does not depend on the row type.
type gridColumn struct {
	title, sort            string
	width, flex, hideBelow float32
	growth                 float32 // the flex of a sheet's column, which may be 0
	align                  fyne.TextAlign
}

// Cell is what one column of a row shows: a text with perhaps a second line,
// or a tag.
type Cell struct {
	// Text continues on the second line if it is too long and that line is free.
	Text string
	// Secondary is a smaller, muted line below the text.
	Secondary string
	Bold      bool
	// Tag, when set, is shown instead of Text in the tone's colours.
	Tag  string
	Tone look.Tone
	// Warning is an amber tag before Secondary, in a left-aligned cell without a Tag.
	Warning string
	// Order, when set, is sorted by instead of what the cell shows.
	Order string
}

func (c Cell) words() string {
	all := []string{c.Text, c.Tag, c.Warning, c.Secondary}
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), ", ")
}

// TagCell returns a cell that shows a tag.
func TagCell(tone look.Tone, text string) Cell { return Cell{Tag: text, Tone: tone} }

// Rows supplies a grid's rows. The grid asks while it draws, so both methods must answer from memory.
type Rows[T any] interface {
	Len() int
	// At returns false while the row is not loaded. The owner then fetches it and calls [Grid.Reload].
	At(i int) (row T, loaded bool)
}

// RowsOf returns the rows that a slice variable holds at the time of drawing.
func RowsOf[T any](rows *[]T) Rows[T] { return sliceRows[T]{rows} }

type sliceRows[T any] struct{ rows *[]T }

func (s sliceRows[T]) Len() int           { return len(*s.rows) }
func (s sliceRows[T]) At(i int) (T, bool) { return (*s.rows)[i], true }

// columnSpan is where a column is drawn.
type columnSpan struct {
	x, width float32
	shown    bool
}

const (
	gridSide     float32 = 16
	gridGap      float32 = 16
	gridHead     float32 = 28
	rowPlain     float32 = 44 // two lines fit, and a laptop shows 12 rows
	cellLine     float32 = 20
	flexMinWidth float32 = 80
)

// spans shares a width among the columns.
func spans(columns []gridColumn, width float32, into []columnSpan) []columnSpan {
	into = into[:0]
	left, flex := width-2*gridSide, float32(0)
	for _, c := range columns {
		s := columnSpan{shown: c.hideBelow <= 0 || width >= c.hideBelow}
		into = append(into, s)
		if !s.shown {
			continue
		}
		if c.width > 0 {
			left -= c.width
		} else {
			flex += c.flex
		}
		left -= gridGap
	}
	left += gridGap
	x := gridSide
	for i, c := range columns {
		if !into[i].shown {
			continue
		}
		w := c.width
		if w <= 0 {
			w = max(flexMinWidth, left*c.flex/flex)
		}
		if room := width - x; i > 0 && width > 0 && w > room { // it would run over the edge
			w, into[i].shown = max(0, room), room >= flexMinWidth
		}
		into[i].x, into[i].width = x, w
		x += w + gridGap
	}
	return into
}
