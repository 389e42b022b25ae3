package savefile

import (
	"io"
	"slices"
	"strings"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
)

// Kind is what a list is of.
type Kind struct {
	Title string
	file  accesslog.File
}

// The kinds of list.
var (
	ArrivalList = Kind{"Arrivals", accesslog.ArrivalList}
	BookingList = Kind{"Bookings", accesslog.BookingList}
	PeopleList  = Kind{"People", accesslog.MemberList}
)

// List is rows under headings.
type List struct {
	Kind
	Filters  []string // that chose the rows, in words
	Headings []string
	Rows     [][]report.Cell
	Landings []Landing // of those arrivals who have yet to land
	Partial  bool      // a filter or selection may leave out some landings
	Starters []Starter // of those arrivals whose records are open

	// These follow the other columns in a spreadsheet. A PDF has no room for them.
	Extra        Columns
	PrivateExtra Columns // replaces Extra if the user asks for it
}

// Columns is more cells for each row of a list.
type Columns struct {
	Headings []string
	Rows     [][]report.Cell
}

// With returns the list with some more columns.
func (l List) With(more Columns) List {
	l.Headings = slices.Concat(l.Headings, more.Headings)
	l.Rows = slices.Clone(l.Rows)
	for i, cells := range more.Rows {
		l.Rows[i] = slices.Concat(l.Rows[i], cells)
	}
	return l
}

// TextCells returns a cell for each text. A spreadsheet never reads one as a formula or number.
func TextCells(texts ...string) (cells []report.Cell) {
	for _, text := range texts {
		cells = append(cells, report.Text(text))
	}
	return cells
}

// LandingTimeCell has its own column, so that a spreadsheet can sort by the date.
func LandingTimeCell(lands core.Instant) report.Cell {
	if core.MayLackTime(lands) {
		return report.Text(report.NotKnown)
	}
	return report.Text(lands.Time().In(core.London).Format("15:04"))
}

// DayCell returns a real date, or an empty cell for zero.
func DayCell(day core.Date) report.Cell {
	if day.IsZero() {
		return report.Cell{}
	}
	return report.Date(day.Time())
}

// StarterCells returns someone's lead, manager and first working day.
func StarterCells(s arrivals.Starter) []report.Cell {
	return append(TextCells(s.Lead.Name, s.Manager.Name), DayCell(s.FirstDay))
}

// Export returns the list's entry in the access log.
func (l List) Export() accesslog.Export {
	export := accesslog.Of(l.file, len(l.Rows))
	if l.Kind == BookingList { // its rows are not people
		export.People = 0
	}
	return export
}

// Writer returns what writes the list as "xlsx" or "pdf", or nil for any other format.
func (l List) Writer(format string, me command.Me, now time.Time) func(io.Writer) error {
	write := map[string]func(io.Writer, report.Report) error{"xlsx": report.WriteXLSX, "pdf": report.WritePDF}[format]
	if write == nil {
		return nil
	}
	table := &report.Table{Rows: l.Rows}
	for _, heading := range l.Headings {
		table.Columns = append(table.Columns, report.Column{Title: heading})
	}
	about := append([]string{plural.Of(len(l.Rows), "row")}, l.Filters...)
	r := report.Report{
		Title: l.Title, Subtitle: strings.Join(about, " · "), Made: now.In(core.London),
		Sections: []report.Section{{Paragraphs: []string{privacyWarning(me)}, Table: table}},
	}
	return func(w io.Writer) error { return write(w, r.MadeBy(me)) }
}

func privacyWarning(me command.Me) string {
	return "Saved by " + me.Name + ". This list contains personal details. Keep it private, and delete it when you have finished."
}
