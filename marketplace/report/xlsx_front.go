package report

import (
	"slices"

	"github.com/xuri/excelize/v2"
)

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
