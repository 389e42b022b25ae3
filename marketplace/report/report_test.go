package report_test

import (
	"bytes"
	"encoding/csv"
	"errors"
	"flag"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"

	"settle.example/settle/marketplace/report"
)

// formats is every writer.
var formats = map[string]func(io.Writer, report.Report) error{
	"table": report.WriteTable,
	"html":  report.WriteHTML,
	"csv":   func(w io.Writer, r report.Report) error { return report.WriteCSV(w, r, report.CSV{BOM: true}) },
	"xlsx":  report.WriteXLSX,
	"pdf":   report.WritePDF,
}

// single is a report of one table with one column and the given texts.
func single(texts ...string) report.Report {
	t := &report.Table{Columns: []report.Column{{Title: "What"}}}
	for _, s := range texts {
		t.Rows = append(t.Rows, []report.Cell{report.Text(s)})
	}
	return report.Report{Title: "Figures", Sections: []report.Section{{Table: t}}}
}

func TestReportsThatCannotBeWritten(t *testing.T) {
	crooked := nightsReport()
	crooked.Sections[0].Table.Rows[1] = crooked.Sections[0].Table.Rows[1][:3]
	crookedTotal := nightsReport()
	crookedTotal.Sections[0].Table.Total = []report.Cell{report.Text("Total")}
	noColumns := nightsReport()
	noColumns.Sections[0].Table.Columns = nil
	for _, c := range []struct {
		name string
		in   report.Report
		want string
	}{
		{"no title", report.Report{Title: " \n"}, "the report needs a title"},
		{"a short row", crooked, `row 2 of the table "Nights slept, rent agreed and saving, by month" has 3 cells, but the table has 6 columns. Each column needs one cell`},
		{"a short total", crookedTotal, `the total row of the table "Nights slept, rent agreed and saving, by month" has 1 cells, but the table has 6 columns. Each column needs one cell`},
		{"no columns", noColumns, `the table "Nights slept, rent agreed and saving, by month" needs at least one column`},
	} {
		for format, write := range formats {
			t.Run(c.name+" as "+format, func(t *testing.T) {
				err := write(io.Discard, c.in)
				if err == nil || err.Error() != c.want {
					t.Errorf("got %v, want %s", err, c.want)
				}
			})
		}
	}
}

// fullDisk takes so many bytes and then fails.
type fullDisk struct{ left int }

var errFull = errors.New("disk full")

func (d *fullDisk) Write(p []byte) (int, error) {
	if len(p) > d.left {
		n := d.left
		d.left = 0
		return n, errFull
	}
	d.left -= len(p)
	return len(p), nil
}

func TestAFullDiskIsReported(t *testing.T) {
	for format, write := range formats {
		for _, left := range []int{0, 10, 200} {
			if err := write(&fullDisk{left}, nightsReport()); !errors.Is(err, errFull) {
				t.Errorf("%s with %d bytes left: got %v, want %v", format, left, err, errFull)
			}
		}
	}
}

func TestWritersLeaveTheReportAlone(t *testing.T) {
	r := nightsReport()
	r.Title = "Nights\x00 provided 😀"
	r.Sections[0].Table.Rows[0][0] = report.Text("August\n2026 😀")
	for format, write := range formats {
		if err := write(io.Discard, r); err != nil {
			t.Fatal(err)
		}
		if r.Title != "Nights\x00 provided 😀" || r.Sections[0].Table.Rows[0][0].String() != "August\n2026 😀" {
			t.Errorf("%s changed the report that it was given", format)
		}
	}
}

func FuzzWriters(f *testing.F) {
	f.Add("Nights", "=1+1", int64(1))
	f.Add("{nb} \U0001F600 Tiếng Việt", "\x1b[0m\u202e<b>", int64(-1<<63))
	f.Add(strings.Repeat("w", 9000), strings.Repeat("a b ", 3000), int64(1<<62))
	f.Add("'History", "[]:*?/\\", int64(0))
	f.Fuzz(func(t *testing.T, title, words string, n int64) {
		r := nightsReport()
		r.Title, r.Sections[0].Heading, r.Sections[1].Heading = title, title, title
		r.Sections[0].Paragraphs = []string{words}
		r.Sections[0].Table.Rows = append(r.Sections[0].Table.Rows, []report.Cell{
			report.Text(words), report.Int(n), report.Int(-n), report.Pence(n), report.Pence(-n), report.Date(time.Unix(n%1e11, 0).UTC()),
		})
		r.Sections[1].Chart.Bars = append(r.Sections[1].Chart.Bars, report.Bar{Label: words, Value: report.Int(n)})
		for format, write := range formats {
			var b bytes.Buffer
			err := write(&b, r)
			if err != nil && !strings.Contains(err.Error(), "no title") {
				t.Fatalf("%s: %v", format, err)
			}
			if err != nil {
				continue
			}
			if format != "pdf" && format != "xlsx" && !utf8.Valid(b.Bytes()) {
				t.Fatalf("%s is not UTF-8", format)
			}
			if format == "csv" {
				if _, err := csv.NewReader(&b).ReadAll(); err != nil {
					t.Fatalf("the CSV cannot be read back: %v", err)
				}
			}
		}
	})
}

func day(y int, m time.Month, d int) time.Time { return time.Date(y, m, d, 0, 0, 0, 0, time.UTC) }

// nightsReport is a report with one of everything: prose, a table of every kind of
// cell, a total, a chart, stars, notes.
func nightsReport() report.Report {
	right := func(title, unit string) report.Column {
		return report.Column{Title: title, Unit: unit, Align: report.AlignRight}
	}
	row := func(month string, people, nights, rent, saving int64, last time.Time) []report.Cell {
		return []report.Cell{
			report.Text(month), report.Int(people), report.Int(nights), report.Pence(rent), report.Pence(saving), report.Date(last),
		}
	}
	star := report.Suppressed()
	withheld := func(month string) []report.Cell {
		return []report.Cell{report.Text(month), star, star, star, star, report.Date(time.Time{})}
	}
	return report.Report{
		Title:    "Nights provided",
		Subtitle: "1 August to 30 November 2026, by month",
		System:   "Surrey & Sussex <welcome>",
		Made:     time.Date(2026, time.December, 7, 9, 5, 0, 0, time.UTC),
		Notes: []string{
			report.SuppressionNote,
			"Estimated average rents: Local Housing Allowance 2026-27 (a 30th percentile) times median over 30th percentile of the list of rents 2020.",
		},
		Sections: []report.Section{
			{
				Heading:    "By month",
				Paragraphs: []string{"Staff of five organisations slept 1,412 nights in rooms of their colleagues. That is £26,100.00 less than the estimated average rent of the area."},
				Table: &report.Table{
					Caption: "Nights slept, rent agreed and saving, by month",
					Columns: []report.Column{
						{Title: "Month"}, right("People", ""), right("Nights", "slept"), right("Rent", ""), right("Saving", ""), right("Last stay", ""),
					},
					Rows: [][]report.Cell{
						row("August 2026", 20, 401, 679000, 130012, day(2026, 8, 31)),
						withheld("September 2026"),
						withheld("October 2026"),
						row("November 2026", 35, 1000, 1693333, 1179988, day(2026, 11, 30)),
					},
					Total: row("Total", 45, 1412, 2391733, 2610000, time.Time{}),
				},
			},
			{
				Heading: "Chart",
				Chart: &report.Chart{Title: "Nights slept by month", Unit: "nights", Bars: []report.Bar{
					{Label: "August 2026", Value: report.Int(401)},
					{Label: "September 2026", Value: star},
					{Label: "October 2026", Value: star},
					{Label: "November 2026", Value: report.Int(1000)},
					{Label: "December 2026", Value: report.Int(1)},
					{Label: "January 2027", Value: report.Int(0)},
				}},
			},
		},
	}
}

// long is a report whose table needs several pages and several lines a row.
func long() report.Report {
	r := nightsReport()
	r.Internal = true
	t := r.Sections[0].Table
	t.Columns = append([]report.Column{{Title: "Organisation"}, {Title: "Rental area"}}, t.Columns...)
	rows := t.Rows
	t.Rows, t.Total = nil, nil
	for i := range 60 {
		t.Rows = append(t.Rows, append([]report.Cell{
			report.Text("Surrey and Borders Partnership NHS Foundation Trust with a name that goes on for a long while"),
			report.Text("Outer South West London"),
		}, rows[i%len(rows)]...))
	}
	return r
}

var update = flag.Bool("update", false, "write the golden files anew")

// text is every format that is text.
var text = map[string]func(io.Writer, report.Report) error{
	"txt":  report.WriteTable,
	"html": report.WriteHTML,
	"csv":  func(w io.Writer, r report.Report) error { return report.WriteCSV(w, r, report.CSV{}) },
}

func TestGolden(t *testing.T) {
	internal := nightsReport()
	internal.Internal = true
	for name, r := range map[string]report.Report{"nights": nightsReport(), "internal": internal} {
		for ext, write := range text {
			file := name + "." + ext
			t.Run(file, func(t *testing.T) {
				var got bytes.Buffer
				if err := write(&got, r); err != nil {
					t.Fatal(err)
				}
				path := filepath.Join("testdata", file)
				if *update {
					if err := os.WriteFile(path, got.Bytes(), 0o644); err != nil {
						t.Fatal(err)
					}
				}
				want, err := os.ReadFile(path)
				if err != nil {
					t.Fatal(err)
				}
				if d := cmp.Diff(string(want), got.String()); d != "" {
					t.Errorf("differs from %s (go test -update writes it anew):\n%s", path, d)
				}
			})
		}
	}
}
