package progress

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

// orgsAcross is how many organisations fit beside each other on a page.
const orgsAcross = 5

// tableOf returns an empty table. Every column but the first is aligned as given.
func tableOf(align report.Align, first string, others ...string) *report.Table {
	t := &report.Table{Columns: []report.Column{{Title: first}}, Shares: []float64{1.5}}
	for _, title := range others {
		t.Columns, t.Shares = append(t.Columns, report.Column{Title: title, Align: align}), append(t.Shares, 1)
	}
	return t
}

func textCells(texts ...string) []report.Cell {
	cells := make([]report.Cell, len(texts))
	for i, text := range texts {
		cells[i] = report.Text(text)
	}
	return cells
}

// comparison is a row with a cell for each organisation.
type comparison struct {
	label string
	cell  func(org string) report.Cell
}

// sideBySide adds a table with a column for each organisation to a section, and continues it in further sections.
func (p *Progress) sideBySide(first report.Section, corner string, orgs []string, rows []comparison) (all []report.Section) {
	section := first
	for some := range slices.Chunk(orgs, orgsAcross) {
		t := tableOf(report.AlignLeft, corner)
		for _, org := range some {
			t.Columns, t.Shares = append(t.Columns, report.Column{Title: p.Name(org)}), append(t.Shares, 1)
		}
		for _, row := range rows {
			cells := textCells(row.label)
			for _, org := range some {
				cells = append(cells, row.cell(org))
			}
			t.Rows = append(t.Rows, cells)
		}
		section.Table = t
		all, section = append(all, section), report.Section{Heading: first.Heading + " (continued)", Paragraphs: first.Paragraphs[:min(1, len(first.Paragraphs))]}
	}
	return all
}

// widenLabels gives long labels all the width that the organisations' names can spare.
func widenLabels(t *report.Table) {
	t.Shares[0] = 3.4
	if len(t.Columns) > orgsAcross {
		t.Shares[0] = 2.2
	}
}

// withoutRowsOf removes the rows that have only one cell, such as "Not answered", after their label.
func withoutRowsOf(blank report.Cell, sections []report.Section) []report.Section {
	for _, s := range sections {
		s.Table.Rows = slices.DeleteFunc(s.Table.Rows, func(row []report.Cell) bool {
			return !slices.ContainsFunc(row[1:], func(c report.Cell) bool { return c != blank })
		})
	}
	return sections
}

// nameList joins names with commas, because many contain "and".
func (p *Progress) nameList(orgs []string) string {
	var all []string
	for _, org := range orgs {
		all = append(all, p.Name(org))
	}
	return strings.Join(all, ", ")
}

func proseSection(heading string, paragraphs ...string) []report.Section {
	return []report.Section{{Heading: heading, Paragraphs: paragraphs}}
}

// monthsBefore returns the period of some months that ends just before a day.
func monthsBefore(end core.Date, months int) core.Range {
	return core.Range{From: core.NewDate(end.Time().AddDate(0, -months, 0).Date()), To: end}
}

const maxMonths = 36

func checkMonths(months int) error {
	if months < 1 || months > maxMonths {
		return invalid("months", "Choose a period of 1 to %d months.", maxMonths)
	}
	return nil
}
