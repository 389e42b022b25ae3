package intake

import (
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// repeatAbove gives a cell with a ditto mark the value of the row above.
func (r *Row) repeatAbove(above *Row, column int) {
	r.Cells[column] = above.Cells[column]
	r.markup.Set(column, spreadsheet.CellMarkup{Strike: r.markup.StrikeOf(column), StoredNumber: above.markup.Of(column).StoredNumber})
}

// markup returns the markup of the cell that this row takes a key's value from.
func (r *reader) markup(key string) spreadsheet.CellMarkup {
	if i, ok := r.column(key); ok && r.read.all[key] == "" {
		return r.row.markup.Of(i)
	}
	return spreadsheet.CellMarkup{}
}

// amount returns the text of a cell that may hold an amount.
func (r *Row) amount(column int) string { return r.markup.Of(column).AsAmount(r.Cells[column]) }

// count returns the row's value for a field that counts people, things or time.
func (r *reader) count(key string) string { return r.markup(key).AsCount(r.text(key)) }

// phoneWasRounded reports whether a spreadsheet has lost the last digits of a phone number. A CSV file then has
// 4.47701E+11, and a workbook that was made from it has 447701000000.
func (r *reader) phoneWasRounded(text string) bool {
	return written.SpoiltNumber(text) || r.markup("phone").IsNumber && len(text) >= 12 && strings.HasSuffix(text, strings.Repeat("0", len(text)-6))
}
