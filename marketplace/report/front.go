package report

import (
	"slices"
	"strings"

	"github.com/xuri/excelize/v2"
)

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

// Widths of the front sheet's columns, in characters.
const (
	frontFirstWidth = 56
	frontOtherWidth = 26
)

// frontSheet writes all the front sections on one sheet, which prints on one page.
func (b *workbook) frontSheet(styles xlsxStyles) {
	name := b.report.Sections[0].Heading
	if b.report.Sections[0].Lead { // its heading only introduces the list
		name = "Summary"
	}
	sheet, across := b.sheet(name), 1
	for _, s := range b.report.front() {
		if s.Table != nil {
			across = max(across, len(s.Table.Columns))
		}
	}
	last, err := excelize.ColumnNumberToName(across)
	b.do(err)
	b.do(b.file.SetColWidth(sheet, "A", last, frontOtherWidth))
	b.do(b.file.SetColWidth(sheet, "A", "A", frontFirstWidth))
	b.sheetHead(sheet, b.report.Title, "", styles)
	row := headingRow
	for _, s := range b.report.front() {
		if s.Beside && s.Chart != nil { // a later sheet has the whole chart
			continue
		}
		b.text(sheet, 1, row, s.Heading, styles.bold)
		row++
		for _, text := range s.Paragraphs {
			if s.Bullets {
				text = "• " + text
			}
			b.proseRow(sheet, row, across, text, styles)
			row++
		}
		if s.Table != nil {
			row = b.frontTable(sheet, row, s.Table, styles)
		}
		row++
	}
	b.page(sheet)
	portrait, one := "portrait", 1
	b.do(b.file.SetPageLayout(sheet, &excelize.PageLayoutOptions{Orientation: &portrait, FitToHeight: &one}))
}

// proseRow writes a paragraph across the columns of the front sheet.
func (b *workbook) proseRow(sheet string, row, across int, text string, styles xlsxStyles) {
	from, err := excelize.CoordinatesToCellName(1, row)
	b.do(err)
	to, err := excelize.CoordinatesToCellName(across, row)
	b.do(err)
	b.text(sheet, 1, row, text, styles.prose)
	if across > 1 {
		b.do(b.file.MergeCell(sheet, from, to))
	}
	b.height(sheet, row, columns(text), frontFirstWidth+(across-1)*frontOtherWidth)
}

// frontTable writes a table from a row on, and returns the row after it.
func (b *workbook) frontTable(sheet string, row int, t *Table, styles xlsxStyles) int {
	for i, c := range t.Columns {
		b.text(sheet, i+1, row, c.heading(), styles.heading(c.Align))
	}
	for j, cells := range t.all() {
		row++
		longest := []int{columns(cells[0].String())}
		for i, c := range cells {
			b.set(sheet, i+1, row, c, styles.ofCell(c, t.Columns[i].Align, j == len(t.Rows)))
			if i > 0 {
				longest = append(longest, columns(c.String())*frontFirstWidth/frontOtherWidth)
			}
		}
		b.height(sheet, row, slices.Max(longest), frontFirstWidth)
	}
	return row + 1
}
