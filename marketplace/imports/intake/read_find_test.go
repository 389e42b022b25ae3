package intake_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/markettest"
)

// book makes a workbook and lets the caller write into it.
func book(t testing.TB, write func(f *excelize.File)) []byte {
	t.Helper()
	f := excelize.NewFile()
	write(f)
	var b bytes.Buffer
	if err := f.Write(&b); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func fill(t testing.TB, f *excelize.File, sheet string, rows ...[]any) {
	t.Helper()
	if i, _ := f.GetSheetIndex(sheet); i < 0 {
		if _, err := f.NewSheet(sheet); err != nil {
			t.Fatal(err)
		}
	}
	for i, row := range rows {
		if err := f.SetSheetRow(sheet, fmt.Sprintf("A%d", i+1), &row); err != nil {
			t.Fatal(err)
		}
		for column, value := range row { // the library would only show the month of a date on the 1st
			if at, isDate := value.(time.Time); isDate && at.Day() == 1 {
				cell, _ := excelize.CoordinatesToCellName(column+1, i+1)
				look(t, f, sheet, cell, cell, "dd/mm/yyyy hh:mm")
			}
		}
	}
}

func look(t testing.TB, f *excelize.File, sheet, from, to, format string) {
	t.Helper()
	style, err := f.NewStyle(&excelize.Style{CustomNumFmt: &format})
	if err == nil {
		err = f.SetCellStyle(sheet, from, to, style)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func TestNumbersAreReadAsAWorkbookShowsThem(t *testing.T) {
	day := time.Date(2027, time.January, 14, 0, 0, 0, 0, time.UTC)
	data := book(t, func(f *excelize.File) {
		fill(t, f, "Sheet1", []any{"Ref", "Name", "Landing", "Time", "Stay", "Mobile"},
			[]any{123, "Ada One", day, 0.8576388888888888, 12, 919800000001}, []any{45, "Ada Two", day.AddDate(0, 0, 1), 0.25, 4, 919800000002})
		look(t, f, "Sheet1", "A2", "A3", "00000")
		look(t, f, "Sheet1", "C2", "C3", "dd/mm/yyyy")
		look(t, f, "Sheet1", "D2", "D3", "hh:mm")
		look(t, f, "Sheet1", "E2", "E3", `0" weeks"`)
	})
	table, err := intake.ReadList("cohort.xlsx", data, "", nil)
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range [][]string{
		{"00123", "Ada One", "2027-01-14", "20:35", "12 weeks", "919800000001"}, {"00045", "Ada Two", "2027-01-15", "06:00", "4 weeks", "919800000002"},
	} {
		if !slices.Equal(table.Rows[i].Cells, want) {
			t.Errorf("row %d is %q, want %q", i+1, table.Rows[i].Cells, want)
		}
	}
}

func TestTheSheetWithTheTableIsRead(t *testing.T) {
	data := book(t, func(f *excelize.File) {
		fill(t, f, "Sheet1", []any{"How to use this workbook"}, []any{"Fill in the next sheet. Dates as dd/mm/yyyy."})
		fill(t, f, "Rooms", []any{"Room", "Postcode", "Rent"}, []any{"A", "GU2 7XX", 100})
		fill(t, f, "Arrivals", []any{"Name", "Landing date", "Airport"}, []any{"Ada One", "14/01/2027", "LHR"})
		fill(t, f, "Old", []any{"Name", "Landing date", "Airport", "Flight", "Role"}, []any{"Ada Old", "14/01/2020", "LHR", "BA 1", "Nurse"})
		if err := f.SetSheetVisible("Old", false); err != nil {
			t.Fatal(err)
		}
	})
	for _, c := range []struct {
		columns []intake.Column
		want    string
	}{{intake.ArrivalColumns, "Arrivals"}, {intake.RoomColumns, "Rooms"}} {
		table, err := intake.ReadList("plan.xlsx", data, "", c.columns)
		if err != nil || table.Sheet != c.want || len(table.Others) != 1 {
			t.Errorf("it reads sheet %s beside %v, want %s (%v)", table.Sheet, table.Others, c.want, err)
		}
	}
}

func TestAMergedCellHoldsForAllItsRows(t *testing.T) {
	data := book(t, func(f *excelize.File) {
		fill(t, f, "Sheet1", []any{"January cohort"}, []any{"Name", "Arrival", nil, "Trust"}, []any{nil, "Date", "Time"},
			[]any{"Ada One", "14/01/2027", "20:35", "RA2"}, []any{"Ada Two", nil, nil, "RTP"})
		for _, m := range [][2]string{{"A1", "D1"}, {"A2", "A3"}, {"B2", "C2"}, {"D2", "D3"}, {"B4", "B5"}, {"C4", "C5"}} {
			if err := f.MergeCell("Sheet1", m[0], m[1]); err != nil {
				t.Fatal(err)
			}
		}
	})
	table, err := intake.ReadList("cohort.xlsx", data, "", nil)
	if err != nil {
		t.Fatal(err)
	}
	if want := []string{"Name", "Arrival Date", "Arrival Time", "Trust"}; !slices.Equal(table.Header, want) {
		t.Errorf("the header is %q, want %q", table.Header, want)
	}
	expect.Len(t, table.Rows, 2)
	expect.Equal(t, table.Rows[1].Cells, []string{"Ada Two", "14/01/2027", "20:35", "RTP"})
}

func TestTooManyRowsAreRefusedBeforeTheyAreParsed(t *testing.T) {
	const want = "This list has more than 100,000 rows. Split it, or delete any formulas below the last row."
	_, err := intake.ReadList("x.csv", []byte("Name,Landing\n"+strings.Repeat("Ada,2027-01-14\n", 180_000)), "", nil)
	if err == nil || err.Error() != want {
		t.Errorf("it says %v", err)
	}
}

// TestTheTableIsFoundWhereverItStands puts one table under titles, beside empty columns, above totals and notes, and with
// other separators, as a seed has it: it is always the same table.
func TestTheTableIsFoundWhereverItStands(t *testing.T) {
	header := []string{"Full name", "Job title", "Landing date", "Time of arrival", "Airport", "Mobile"}
	rows := [][]string{
		{"Adaeze Okafor", "Staff nurse", "14/01/2027", "20:35", "Heathrow", "+234 800 000 0002"},
		{"Anju Kurian", "Midwife", "15/01/2027", "06:05", "Gatwick", ""},
		{"Jomar Cruz", "Physiotherapist", "16/01/2027", "", "LHR", "+63 917 000 0003"},
	}
	for seed := range uint64(300) {
		r := rand.New(rand.NewPCG(seed, 1))
		text, first := around(r, header, rows)
		table, err := intake.ReadList("x.csv", []byte(text), "", intake.ArrivalColumns)
		if err != nil {
			t.Fatalf("seed %d: %v in\n%s", seed, err, text)
		}
		m := intake.Map(table, intake.ArrivalColumns)
		want := fmt.Sprint(intake.Mapping{"name": 0, "profession": 1, "arrival_local": 2, "arrival_local:time": 3, "arrival_airport": 4, "phone": 5})
		if table.HeaderLine != first || fmt.Sprint(m) != want || len(table.Rows) != len(rows) {
			t.Fatalf("seed %d: the header stands in line %d, not %d, the columns are %v, %d rows in\n%s", seed, table.HeaderLine, first, m, len(table.Rows), text)
		}
		for i := range rows {
			if !slices.Equal(table.Rows[i].Cells, rows[i]) {
				t.Fatalf("seed %d: row %d is %q in\n%s", seed, i+1, table.Rows[i].Cells, text)
			}
		}
	}
}

// around writes a table with what people put around it, and says in which line its header stands.
func around(r *rand.Rand, header []string, rows [][]string) (text string, first int) {
	separator := []string{",", ";", "\t"}[r.IntN(3)]
	indent := strings.Repeat(separator, r.IntN(3))
	var lines []string
	say := func(cells ...string) { lines = append(lines, indent+strings.Join(cells, separator)) }
	maybe := func(cells ...string) {
		if r.IntN(2) == 0 {
			say(cells...)
		}
	}
	if r.IntN(4) == 0 {
		lines = append(lines, "sep="+separator)
	}
	maybe("January cohort")
	maybe("Prepared by Ann Example on 20 December 2026")
	maybe()
	say(header...)
	first = len(lines)
	for i, row := range rows {
		if i == 1 && r.IntN(3) == 0 {
			say()
			say(header...) // a new page
		}
		say(row...)
	}
	maybe()
	maybe("Total", "3")
	maybe("All times are local")
	return strings.Join(lines, []string{"\n", "\r\n"}[r.IntN(2)]), first
}

// FuzzFind: whatever a list holds, its table has one width, its lines go up, and understanding it ends.
func FuzzFind(f *testing.F) {
	f.Add("Name;Landing\nAda;14/01/2027\n\nHotel;Price\nTest;5\n")
	f.Add("sep=|\n|a||b\n1|2|3|4\n\"\n")
	f.Add(",,Arrival,,\nName,Role,Date,Time,\nAda,Nurse,14/1/27,2035,x\nTotal,1")
	f.Fuzz(func(t *testing.T, text string) {
		table, err := intake.ReadList("x.csv", []byte(text), "", nil)
		if err != nil {
			return
		}
		last := table.HeaderLine
		for _, r := range table.Rows {
			if r.Line <= last && last > 0 || len(r.Cells) < len(table.Header) {
				t.Fatalf("line %d after %d has %d cells beneath %d headings", r.Line, last, len(r.Cells), len(table.Header))
			}
			last = r.Line
		}
		for _, columns := range [][]intake.Column{intake.ArrivalColumns, intake.RoomColumns, intake.OfferColumns, intake.UnavailableColumns} {
			for key, i := range intake.Understand(table, columns, intake.Answers{}).Mapping {
				if i < 0 || i >= len(table.Header) {
					t.Fatalf("%s stands in column %d of %d", key, i, len(table.Header))
				}
			}
		}
	})
}

// TestDatesNotFreeBeneathANote reads the dates below a note that contains commas, and as a workbook's serial dates.
func TestDatesNotFreeBeneathANote(t *testing.T) {
	w := markettest.NewWorld(t)
	for name, text := range map[string]string{
		"a note with commas":   "moved so that they start in November, to),# Dates on which the rooms of the list are not free: [from\nto,from,ref\n2026-12-09,2026-12-04,Q1\n",
		"days as bare numbers": "ref,from,to\nQ1,46360,46365\n",
	} {
		t.Run(name, func(t *testing.T) {
			dates, err := intake.ReadList("dates.csv", []byte(text), "", nil)
			if err != nil {
				t.Fatal(err)
			}
			p := planRooms(t, storeOf(w), "ref,host_org,outcode,lat,lon,rental_area,rent_week\nQ1,RA2,GU2,51,-1,Guildford,100\n", intake.RoomOptions{Unavailable: dates})
			want := []core.Range{{From: core.NewDate(2026, time.December, 4), To: core.NewDate(2026, time.December, 9)}}
			if got := p.Commands[0].(imports.ImportRoom).Unavailable; !slices.Equal(got, want) {
				t.Errorf("the room is not free on %v", got)
			}
		})
	}
}

func TestNumbersInEveryForm(t *testing.T) {
	for written, want := range map[string]string{
		"1,125": "1125", "1.125": "1125", "30.0": "30", "3.0E+01": "30", "28": "28", "12 weeks": "84", "n/a": "0", "#N/A": "0",
	} {
		w := markettest.NewWorld(t)
		p := planArrivals(t, storeOf(w), read(t, "ref;profession;trust_ods;arrival_local;nights_wanted\nP1;nurse;RA2;2027-01-14;"+written+"\n"))
		if len(p.Commands) != 1 {
			t.Errorf("%q: %+v", written, p.Rejected)
		} else if got := fmt.Sprint(p.Commands[0].(imports.ImportArrival).Facts.Nights); got != want {
			t.Errorf("%q is read as %s nights, want %s", written, got, want)
		}
	}
}
