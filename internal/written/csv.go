package written

import (
	"encoding/csv"
	"io"
)

// CSV writes rows that a spreadsheet opens as they are.
type CSV struct {
	out *csv.Writer
	err error
}

// CSVForm is how a table is written.
type CSVForm struct {
	Separator rune // a comma when left out
	Mark      bool // a byte-order mark, by which a spreadsheet on Windows reads UTF-8, with its £ and accents
	CRLF      bool // lines end as RFC 4180 says
}

// NewCSV begins a table.
func NewCSV(w io.Writer, form CSVForm) *CSV {
	c := &CSV{out: csv.NewWriter(w)}
	c.out.UseCRLF = form.CRLF
	if form.Separator != 0 {
		c.out.Comma = form.Separator
	}
	if form.Mark {
		_, c.err = io.WriteString(w, "\ufeff")
	}
	return c
}

// Text writes a row of texts, each of which stays text: see [AsText]. It leaves the cells as they are.
func (c *CSV) Text(cells []string) {
	row := make([]string, len(cells))
	for i, cell := range cells {
		row[i] = AsText(cell)
	}
	c.Row(row)
}

// Row writes a row whose texts have been through [AsText] and whose numbers are numbers.
func (c *CSV) Row(cells []string) {
	if c.err == nil {
		c.err = c.out.Write(cells)
	}
}

// Close ends the table and returns what went wrong first.
func (c *CSV) Close() error {
	c.out.Flush()
	if c.err != nil {
		return c.err
	}
	return c.out.Error()
}
