package payment

import (
	"io"
	"slices"
	"strings"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/report"
)

// Name returns the month as "January 2027".
func (m *Month) Name() string { return m.Days.From.Time().Format("January 2006") }

// Unchecked returns the stays that would add to the total if somebody recorded the guest's arrival.
func (m *Month) Unchecked() (all []Line) {
	for _, h := range m.Hosts {
		all = append(all, slices.DeleteFunc(slices.Clone(h.Lines), func(l Line) bool { return !l.ArrivalUnchecked })...)
	}
	return all
}

// Warnings says why the total may be too low.
func (m *Month) Warnings() (all []string) {
	if n := len(m.Unrecorded); n > 0 {
		all = append(all, plural.Count(n, "stay is", "stays are")+" not included because nobody has recorded who pays the rent.")
	}
	if n := len(m.Unchecked()); n > 0 {
		all = append(all, plural.Count(n, "stay is", "stays are")+" not counted yet because nobody has recorded that the "+
			"guest arrived.")
	}
	return all
}

// Rooms names the host's rooms, each once.
func (h Host) Rooms() string {
	var all []string
	for _, l := range h.Lines {
		if !slices.Contains(all, l.Room) {
			all = append(all, l.Room)
		}
	}
	return strings.Join(all, "; ")
}

// Writer returns what writes the month as xlsx, pdf, html or csv; nil for any other format. A CSV file has one table and
// no total, so that a finance system can import it: a row for each host, or else for each stay.
func (m *Month) Writer(format string, byStay bool, system string, made time.Time) func(io.Writer) error {
	r := report.Report{
		Title: "Rent owed to hosts", Subtitle: m.Trust + ", " + m.Name(), System: system, Made: made,
		Sections: []report.Section{{Heading: "By host", Table: m.hostTable()}, {Heading: "By stay", Table: m.stayTable()}},
		Notes: append(m.Warnings(),
			"“Owed” is the rent for nights that guests have already stayed. It includes any rent that guests pay through the trust.",
			"“Booked” is the rent for future nights, and for stays where the guest’s arrival has not been recorded. "+
				"It is not included in “Owed”.",
			"Settle does not make payments or track what you have already paid. "+
				"This file includes people’s names, so only share it with your finance team."),
	}
	write := map[string]func(io.Writer, report.Report) error{"xlsx": report.WriteXLSX, "pdf": report.WritePDF, "html": report.WriteHTML}[format]
	if format == "csv" {
		if byStay {
			r.Sections = r.Sections[1:]
		}
		r.Sections, r.Sections[0].Table.Total = r.Sections[:1], nil
		write = func(w io.Writer, r report.Report) error { return report.WriteCSV(w, r, report.CSV{BOM: true}) }
	}
	if write == nil {
		return nil
	}
	return func(w io.Writer) error { return write(w, r) }
}

func (m *Month) hostTable() *report.Table {
	t := m.newTable("Host", "Host’s organisation", "Rooms")
	for _, h := range m.Hosts {
		t.Rows = append(t.Rows, h.cells(report.Text(h.Name), report.Text(h.Org), report.Text(h.Rooms())))
	}
	return t
}

func (m *Month) stayTable() *report.Table {
	t := m.newTable("Host", "Room", "Guest", "Booking", "First night", "Last night", "Weekly rent")
	t.Shares = []float64{12, 16, 11, 10, 10, 10, 8, 6, 9, 9, 9}
	for _, h := range m.Hosts {
		for _, l := range h.Lines {
			var first, last report.Cell
			if l.Nights > 0 {
				first, last = report.Date(l.First.Time()), report.Date(l.Last.Time())
			}
			t.Rows = append(t.Rows, l.cells(report.Text(h.Name), report.Text(l.Room), report.Text(l.Guest), report.Text(l.Booking.String()[:10]),
				first, last, report.Pence(int64(l.Week))))
		}
	}
	return t
}

// newTable returns a table with these columns, then the amounts, and the month's total.
func (m *Month) newTable(titles ...string) *report.Table {
	t := &report.Table{Total: m.cells(make([]report.Cell, len(titles))...)}
	t.Total[0] = report.Text("Total")
	for _, title := range titles {
		t.Columns = append(t.Columns, report.Column{Title: title})
	}
	t.Columns = append(t.Columns, report.Column{Title: "Nights", Align: report.AlignRight})
	for _, title := range []string{"Owed", "To collect from guests", "Booked"} {
		t.Columns = append(t.Columns, report.Column{Title: title, Align: report.AlignRight, Unit: "£"})
	}
	return t
}

func (a Amounts) cells(first ...report.Cell) []report.Cell {
	return append(first, report.Int(int64(a.Nights)), report.Pence(int64(a.Owed)), report.Pence(int64(a.FromGuest)), report.Pence(int64(a.Booked)))
}

// ForAgreement returns what an agreement says about paying.
func (s Stay) ForAgreement() report.Payment {
	return report.Payment{Sentences: s.Sentences(), Deposit: s.Deposit, AskWhen: s.WhenIsOpen()}
}
