package report_test

import (
	"bytes"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/report"
)

func TestPDFOfAVeryWideTable(t *testing.T) {
	table := &report.Table{}
	var row []report.Cell
	for i := range 30 {
		table.Columns = append(table.Columns, report.Column{Title: "Column " + strconv.Itoa(i)})
		row = append(row, report.Text(strings.Repeat("unbroken", 20)))
	}
	table.Rows = [][]report.Cell{row, row}
	_, drawn := pages(t, report.Report{Title: "Wide", Sections: []report.Section{{Table: table}}})
	all := bytes.Join(drawn, nil)
	expect.Equal(t, bytes.Count(all, drawnText("C")), 30*len(drawn), "every page has each heading, however it is wrapped")
	expect.Equal(t, bytes.Count(all, drawnText("…")), 2*30, "every cell is drawn, and shows that it is cut short")
	for _, at := range regexp.MustCompile(`BT (-?[\d.]+) (-?[\d.]+) Td`).FindAllSubmatch(all, -1) {
		x, err := strconv.ParseFloat(string(at[1]), 64)
		expect.NoError(t, err)
		expect.Equal(t, x > 0 && x < 842, true, "text starts on the page, which is A4 on its side")
	}
}

func TestPDFTablesKeepWordsWhole(t *testing.T) {
	for name, c := range map[string]struct {
		dates  int
		shares []float64
	}{"crowded": {dates: 9}, "smaller type": {dates: 15}, "narrow share": {1, []float64{30, 1}}} {
		table := &report.Table{Columns: make([]report.Column, 1+c.dates), Shares: c.shares}
		row := []report.Cell{report.Text(strings.Repeat("A long note. ", 9))}
		for range c.dates {
			row = append(row, report.Text("31 December 2026"))
		}
		table.Rows = [][]report.Cell{row}
		_, drawn := pages(t, report.Report{Title: "Rent", Sections: []report.Section{{Table: table}}})
		expect.Equal(t, bytes.Count(drawn[0], drawnText("December")), c.dates, name)
	}
}
