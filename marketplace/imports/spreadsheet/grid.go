package spreadsheet

import (
	"errors"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
)

const (
	// MaxTable bounds the memory of a table: its text, and CellBytes for each cell.
	MaxTable = 80 << 20
	// CellBytes is the memory that a cell takes, empty or not.
	CellBytes = 16
	// maxLines allows for titles, totals and repeated headings around MaxRows rows.
	maxLines = MaxRows + MaxRows/10
)

// Contents holds what a text file or one sheet of a workbook has.
type Contents struct {
	Lines     []Line
	Separator rune   // a comma for a workbook
	Hidden    []bool // by column
	Warnings  []string
}

// A grid collects the lines of a file and checks the limits as they arrive.
type grid struct {
	name        string // of the file, for messages
	lines       []Line
	width, text int
}

// add keeps a tidied copy of a line, unless it is empty. It cuts a huge cell, which stays long enough to refuse its row.
func (g *grid) add(l Line) error {
	last := 0
	for i, c := range l.Cells {
		if l.Cells[i] = Narrow(strings.TrimSpace(c[:min(len(c), 8*MaxCell)])); l.Cells[i] != "" {
			last = i + 1
		}
	}
	if last == 0 {
		return nil
	}
	if len(g.lines) == maxLines {
		return TooManyRows()
	}
	l.Cells = slices.Clone(l.Cells[:last])
	g.lines, g.width = append(g.lines, l), max(g.width, last)
	return g.spend(0)
}

// spend counts bytes of text towards the limit.
func (g *grid) spend(bytes int) error {
	if g.text += bytes; g.text+len(g.lines)*g.width*CellBytes > MaxTable {
		return TooMuchData(g.name)
	}
	return nil
}

var errTooMuchData = errors.New("the file contains too much data")

// TooMuchData refuses a file that would take too much memory.
func TooMuchData(name string) error {
	return invalid("%s is too large to import. Copy only the rows and columns you need into a new file, or split it.", name)
}

// TooManyRows refuses a list that is longer than MaxRows.
func TooManyRows() error {
	return invalid("This list has more than %s rows. Split it, or delete any formulas below the last row.", plural.Number(MaxRows))
}

func tooManyColumns(name string, line int) error {
	return invalid("Line %d of %s has more than %d columns. Remove the columns you do not need.", line, name, MaxColumns)
}

// Line is one line of a file, or one row of a sheet, as it was read.
type Line struct {
	Number int
	Cells  []string // without spaces around them and without empty ones at the end
	Wide   int      // how many cells it had with those, in a text file
	Markup
}

func (l *Line) set(column int, text string, c CellMarkup) {
	l.Cells = Padded(l.Cells, column+1)
	l.Cells[column] = text
	l.Markup.Set(column, c)
}

// lineAt returns the index of the line with a number, or else of the next.
func (g *grid) lineAt(number int) (int, bool) {
	return slices.BinarySearchFunc(g.lines, number, func(l Line, number int) int { return l.Number - number })
}

// Padded extends a slice to at least n elements.
func Padded[T any](s []T, n int) []T { return append(s, make([]T, max(0, n-len(s)))...) }

// Cell returns the line's value in a column.
func (l *Line) Cell(i int) string {
	if i < len(l.Cells) {
		return l.Cells[i]
	}
	return ""
}

// Filled returns the number of non-empty cells and the first of them.
func (l *Line) Filled() (n int, first string) {
	for _, c := range l.Cells {
		if c == "" {
			continue
		}
		if n == 0 {
			first = c
		}
		n++
	}
	return n, first
}

// IsComment reports whether a line starts with # and a text. A single # is the heading of a column of numbers.
func IsComment(l *Line) bool { return len(l.Cell(0)) > 1 && l.Cells[0][0] == '#' }

// Narrow converts full-width characters, from East Asian keyboards, to ASCII.
func Narrow(cell string) string {
	return strings.Map(func(r rune) rune {
		if r >= '！' && r <= '～' {
			return r - '！' + '!'
		}
		return r
	}, cell)
}
