package report_test

import (
	"bytes"
	"encoding/csv"
	"strings"
	"testing"

	"settle.example/settle/marketplace/report"
)

func TestCSVCannotCarryAFormula(t *testing.T) {
	texts := []string{
		`=HYPERLINK("http://example.invalid","x")`, "+44 20 7946 0000", "-1+1", "@SUM(A1)", "\t=1", " =1", "\r\n=1", "＝1", "＠x",
		"a=b", "plain", "", "-", "–",
	}
	want := []string{
		`'=HYPERLINK("http://example.invalid","x")`, "'+44 20 7946 0000", "'-1+1", "'@SUM(A1)", "'=1", "'=1", "'=1", "'＝1", "'＠x",
		"a=b", "plain", "", "'-", "–",
	}
	var b bytes.Buffer
	if err := report.WriteCSV(&b, single(texts...), report.CSV{}); err != nil {
		t.Fatal(err)
	}
	// A lone empty field is an empty line, which a reader leaves out.
	want = append(want[:11], want[12:]...)
	got, err := csv.NewReader(&b).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for i, record := range got[1:] {
		if record[0] != want[i] {
			t.Errorf("%q, want %q", record[0], want[i])
		}
	}
	if len(got)-1 != len(want) {
		t.Errorf("%d records, want %d", len(got)-1, len(want))
	}
}

func TestCSVKeepsNegativeFiguresAsFigures(t *testing.T) {
	r := single()
	r.Sections[0].Table = &report.Table{
		Columns: []report.Column{{Title: "Change"}, {Title: "Saving"}, {Title: "=Day"}},
		Rows:    [][]report.Cell{{report.Int(-1200), report.Pence(-123456), report.Date(day(2026, 12, 7))}},
	}
	var b bytes.Buffer
	if err := report.WriteCSV(&b, r, report.CSV{BOM: true}); err != nil {
		t.Fatal(err)
	}
	if want := "\ufeffChange,Saving (£),'=Day\r\n-1200,-1234.56,2026-12-07\r\n"; b.String() != want {
		t.Errorf("%q, want %q", b.String(), want)
	}
}

func TestCSVOfSeveralTablesHasRecordsOfOneLength(t *testing.T) {
	r := nightsReport()
	r.Sections = append(r.Sections, report.Section{Heading: "=More", Table: &report.Table{
		Columns: []report.Column{{Title: "Area"}}, Rows: [][]report.Cell{{report.Text("Walton")}},
	}})
	r.Internal = true
	var b bytes.Buffer
	if err := report.WriteCSV(&b, r, report.CSV{}); err != nil {
		t.Fatal(err)
	}
	records, err := csv.NewReader(&b).ReadAll() // refuses records of different length
	if err != nil {
		t.Fatal(err)
	}
	if records[0][0] != "By month" || records[7][0] != "'=More" || len(records) != 10 {
		t.Errorf("records %q", records)
	}
	for i, record := range records {
		if record[len(record)-1] != report.InternalMark {
			t.Errorf("record %d does not carry the mark: %q", i, record)
		}
	}
}

func TestCSVOfAChartAlone(t *testing.T) {
	r := nightsReport()
	r.Sections = r.Sections[1:]
	var b bytes.Buffer
	if err := report.WriteCSV(&b, r, report.CSV{}); err != nil {
		t.Fatal(err)
	}
	if want := "Nights slept by month,nights\r\nAugust 2026,401\r\nSeptember 2026,*\r\n"; !strings.HasPrefix(b.String(), want) {
		t.Errorf("%q, want it to begin %q", b.String(), want)
	}
}
