package report

import "strings"

// front returns the sections of the front page.
func (r Report) front() []Section { return r.Sections[:r.Front] }

// rest returns the sections after the front page.
func (r Report) rest() []Section { return r.Sections[r.Front:] }

// bullets writes paragraphs as a list.
func (p *pdf) bullets(items []string) {
	const indent = 5.0
	for _, item := range items {
		p.font("", bodySize, colourText)
		mark := "•"
		for _, l := range p.wrap(item, p.width()-indent) {
			p.room(lineHeight)
			p.SetX(pageMargin)
			p.CellFormat(indent, lineHeight, mark, "", 0, "L", false, 0, "")
			p.CellFormat(p.width()-indent, lineHeight, l, "", 1, "L", false, 0, "")
			mark = ""
		}
		p.Ln(0.8)
	}
}

// narrowed returns a table that is as wide as prose, in which long texts continue in further rows.
func narrowed(t *Table) *Table {
	if t.Shares == nil {
		return t
	}
	sum, room := 0.0, float64(proseWidth-2*(len(t.Columns)-1))
	for _, share := range t.Shares {
		sum += share
	}
	out := &Table{Caption: t.Caption, Columns: t.Columns, Total: t.Total}
	for _, row := range t.Rows {
		first := len(out.Rows)
		for i, c := range row {
			for n, l := range wrapText(c.String(), int(room*t.Shares[i]/sum)) {
				if first+n == len(out.Rows) {
					out.Rows = append(out.Rows, make([]Cell, len(row)))
				}
				out.Rows[first+n][i] = Text(l)
			}
		}
	}
	return out
}

// wrapText splits a text into lines, and indents all but the first.
func wrapText(s string, width int) (all []string) {
	for word := range strings.FieldsSeq(s) {
		switch last := len(all) - 1; {
		case last < 0:
			all = append(all, word)
		case columns(all[last])+1+columns(word) > width:
			all = append(all, "  "+word)
		default:
			all[last] += " " + word
		}
	}
	return all
}
