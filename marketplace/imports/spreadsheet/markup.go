package spreadsheet

import "slices"

// Markup is what a workbook knows about a row besides its texts.
type Markup struct {
	Hidden bool
	Struck []Strike       // by column; may be shorter than the row
	stored []StoredNumber // likewise
	extras []CellExtra    // for the few cells that have any
}

// A StoredNumber says how a cell shows the number whose exact value is in its text. The zero value is a typed text.
type StoredNumber struct {
	IsNumber   bool
	places     uint8 // decimal places that are shown
	HiddenTime bool  // the date has a time of day that is not shown
}

// A CellExtra holds a cell's texts that are not shown.
type CellExtra struct {
	column int
	Link   string // the address that the cell leads to
	Former string // how earlier versions read its number, unless FormerSpellings gives that
}

// CellMarkup is the markup of one cell.
type CellMarkup struct {
	Strike Strike
	StoredNumber
	CellExtra
}

// StrikeOf returns how much of a cell is crossed out.
func (m *Markup) StrikeOf(column int) Strike {
	if column < len(m.Struck) {
		return m.Struck[column]
	}
	return NotStruck
}

// Of returns the markup of one cell.
func (m *Markup) Of(column int) (c CellMarkup) {
	c.Strike = m.StrikeOf(column)
	if column < len(m.stored) {
		c.StoredNumber = m.stored[column]
	}
	if i := slices.IndexFunc(m.extras, func(e CellExtra) bool { return e.column == column }); i >= 0 {
		c.CellExtra = m.extras[i]
	}
	return c
}

// Set replaces the markup of one cell.
func (m *Markup) Set(column int, c CellMarkup) {
	if c.Strike != NotStruck || column < len(m.Struck) {
		m.Struck = Padded(m.Struck, column+1)
		m.Struck[column] = c.Strike
	}
	if c.IsNumber || column < len(m.stored) {
		m.stored = Padded(m.stored, column+1)
		m.stored[column] = c.StoredNumber
	}
	m.extras = slices.DeleteFunc(m.extras, func(e CellExtra) bool { return e.column == column })
	if c.Link != "" || c.Former != "" {
		m.extras = append(m.extras, CellExtra{column, c.Link, c.Former})
	}
}

// extraBytes is the memory that the cell's extra texts take.
func (c CellMarkup) extraBytes() int {
	if c.Link == "" && c.Former == "" {
		return 0
	}
	return 3*CellBytes + len(c.Link) + len(c.Former)
}

// KeepColumns removes the markup of the other columns.
func (m *Markup) KeepColumns(keep []int, width int) {
	if m.Struck != nil {
		m.Struck = KeepColumns(Padded(m.Struck, width), keep, width)
	}
	if m.stored != nil {
		m.stored = KeepColumns(Padded(m.stored, width), keep, width)
	}
	for i := range m.extras {
		m.extras[i].column = slices.Index(keep, m.extras[i].column)
	}
}

// KeepColumns removes the other columns of a table's row, in place. Cells beyond the table's width stay.
func KeepColumns[T any](row []T, keep []int, width int) []T {
	for to, from := range keep {
		row[to] = row[from]
	}
	return append(row[:len(keep)], row[width:]...)
}
