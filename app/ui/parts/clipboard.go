package parts

import (
	"fmt"
	"html"
	"strings"

	"settle.example/settle/internal/written"
)

// ClipboardCell is one value of a copied table. A spreadsheet may only read it as a date or number if it is a Figure.
type ClipboardCell struct {
	Text   string
	Figure bool
}

// CopyTable puts rows on the clipboard, for a spreadsheet or an email.
// It gives them to setText, separated by tabs. On Windows it adds them as HTML, which Outlook pastes as a table.
func CopyTable(rows [][]ClipboardCell, setText func(string)) {
	setText(tableAsText(rows))
	addHTML(tableAsHTML(rows))
}

// line keeps a cell from spilling into the next.
func (c ClipboardCell) line() string { return strings.Join(strings.Fields(c.Text), " ") }

// guarded keeps a formula from running, a quotation mark from hiding one, and a phone number from losing its 0.
func (c ClipboardCell) guarded() string {
	text := c.line()
	switch {
	case c.Figure:
		return text
	case strings.HasPrefix(text, `"`), strings.HasPrefix(text, "0") && strings.Trim(text, "0123456789") == "":
		return "'" + text
	}
	return written.AsText(text)
}

func tableAsText(rows [][]ClipboardCell) string {
	var out strings.Builder
	for _, row := range rows {
		texts := make([]string, len(row))
		for i, cell := range row {
			texts[i] = cell.guarded()
		}
		out.WriteString(strings.Join(texts, "\t") + "\r\n")
	}
	return out.String()
}

func (c ClipboardCell) html() string {
	if c.Figure {
		return "<td>" + html.EscapeString(c.line()) + "</td>"
	}
	text := c.guarded()
	if strings.Trim(c.line(), "+0123456789 ()-") == "" { // Excel's text format is enough for a phone number
		text = c.line()
	}
	return `<td style='mso-number-format:"\@"'>` + html.EscapeString(text) + "</td>"
}

// tableAsHTML returns Windows' "HTML Format", whose header gives offsets in bytes.
func tableAsHTML(rows [][]ClipboardCell) string {
	const (
		header = "Version:0.9\r\nStartHTML:%010d\r\nEndHTML:%010d\r\nStartFragment:%010d\r\nEndFragment:%010d\r\n"
		before = `<html><head><meta charset="utf-8"></head><body><!--StartFragment-->`
		after  = "<!--EndFragment--></body></html>"
	)
	var table strings.Builder
	table.WriteString(`<table border="1" cellspacing="0" cellpadding="4">`)
	for _, row := range rows {
		table.WriteString("<tr>")
		for _, cell := range row {
			table.WriteString(cell.html())
		}
		table.WriteString("</tr>")
	}
	table.WriteString("</table>")
	start := len(fmt.Sprintf(header, 0, 0, 0, 0))
	from := start + len(before)
	to := from + table.Len()
	return fmt.Sprintf(header, start, to+len(after), from, to) + before + table.String() + after
}
