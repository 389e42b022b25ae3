package report_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/report"
)

func workbook(t *testing.T, r report.Report) *excelize.File {
	t.Helper()
	var b bytes.Buffer
	if err := report.WriteXLSX(&b, r); err != nil {
		t.Fatal(err)
	}
	f, err := excelize.OpenReader(&b)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = f.Close() })
	return f
}

func TestXLSXHoldsRealFigures(t *testing.T) {
	f := workbook(t, nightsReport())
	if got := strings.Join(f.GetSheetList(), "|"); got != "By month|Chart|About" {
		t.Errorf("sheets %s", got)
	}
	for at, want := range map[string]struct {
		raw, shown string
		kind       excelize.CellType
	}{
		"A5":  {"Month", "Month", excelize.CellTypeSharedString},
		"C6":  {"401", "401", excelize.CellTypeUnset},
		"C9":  {"1000", "1,000", excelize.CellTypeUnset},
		"D9":  {"16933.33", "£16,933.33", excelize.CellTypeUnset},
		"F9":  {"46356", "30 November 2026", excelize.CellTypeUnset},
		"C7":  {"*", "*", excelize.CellTypeSharedString},
		"F10": {"", "", excelize.CellTypeSharedString},
		"E10": {"26100.00", "£26,100.00", excelize.CellTypeUnset},
	} {
		raw, err := f.GetCellValue("By month", at, excelize.Options{RawCellValue: true})
		if err != nil {
			t.Fatal(err)
		}
		shown, err := f.GetCellValue("By month", at)
		if err != nil {
			t.Fatal(err)
		}
		kind, err := f.GetCellType("By month", at)
		if err != nil {
			t.Fatal(err)
		}
		expect.Equal(t, raw, want.raw, at)
		expect.Equal(t, shown, want.shown, at)
		expect.Equal(t, kind, want.kind, at)
	}
	panes, err := f.GetPanes("By month")
	expect.NoError(t, err) // the first five rows are frozen
	expect.Equal(t, panes.Freeze, true)
	expect.Equal(t, panes.YSplit, 5)
}

func TestXLSXMarksEverySheetOfAnInternalReport(t *testing.T) {
	r := nightsReport()
	r.Internal = true
	f := workbook(t, r)
	for _, sheet := range f.GetSheetList() {
		rows, err := f.GetRows(sheet)
		if err != nil {
			t.Fatal(err)
		}
		marked := false
		for _, row := range rows[:4] {
			marked = marked || len(row) > 0 && row[0] == report.InternalMark
		}
		header, err := f.GetHeaderFooter(sheet)
		if err != nil {
			t.Fatal(err)
		}
		if !marked || !strings.Contains(header.OddHeader, report.InternalMark) {
			t.Errorf("sheet %s: mark on the sheet %v, in print %q", sheet, marked, header.OddHeader)
		}
	}
}

func TestXLSXHoldsNoFormula(t *testing.T) {
	f := workbook(t, single("=1+1", "+1", "@x", "-2"))
	for _, at := range []string{"A6", "A7", "A8", "A9"} {
		formula, err := f.GetCellFormula("Figures", at)
		if err != nil || formula != "" {
			t.Errorf("%s holds the formula %q (%v)", at, formula, err)
		}
	}
	if got, _ := f.GetCellValue("Figures", "A6"); got != "=1+1" {
		t.Errorf("the text is %q, want =1+1", got)
	}
}

func TestXLSXNamesItsSheetsApart(t *testing.T) {
	table := nightsReport().Sections[0].Table
	r := report.Report{Title: "Figures & more"}
	for _, heading := range []string{"", "By [month]: a/b?", "by  month   a b", strings.Repeat("long ", 20), strings.Repeat("long ", 20), "History", "Sheet1", "'", "About"} {
		r.Sections = append(r.Sections, report.Section{Heading: heading, Table: table})
	}
	f := workbook(t, r)
	want := "Figures & more|By  month   a b|by month a b|long long long long long long l|long long long long long long 2|Figures|Figures 2|Figures 3|About|About 2"
	if got := strings.Join(f.GetSheetList(), "|"); got != want {
		t.Errorf("sheets\n%s, want\n%s", got, want)
	}
}
