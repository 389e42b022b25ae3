package cli

import (
	"cmp"
	"errors"
	"strings"

	"settle.example/settle/app/savefile"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/report"
)

// ListFlag lets a command save its list.
type ListFlag struct {
	Out string `placeholder:"FILE" type:"path" help:"Also save the list to this file. The file name must end in .xlsx or .pdf."`
}

// saveList takes headings as [Table] does. It does nothing without the flag.
func (f ListFlag) saveList(e *Env, kind savefile.Kind, headings string, rows [][]report.Cell) error {
	if f.Out == "" {
		return nil
	}
	me, err := e.Store.Me(e.Ctx)
	if err != nil {
		return err
	}
	file := savefile.List{Kind: kind, Headings: strings.Split(headings, "|"), Rows: rows}
	write := file.Writer(report.FormatOf(f.Out), me, e.Time())
	if write == nil {
		return UsageError{Err: errors.New("the file name for --out must end in .xlsx or .pdf")}
	}
	return e.ExportFile(file.Export(), f.Out, write)
}

// SaveMembers writes the list to a file, with contact details, if a file was named.
func (f ListFlag) SaveMembers(e *Env, members []query.MemberRow) error {
	if f.Out == "" {
		return nil
	}
	contacts, err := e.Store.Contacts(e.Ctx)
	if err != nil {
		return err
	}
	var rows [][]report.Cell
	for _, m := range members {
		contact := contacts[m.Person.ID]
		rows = append(rows, savefile.TextCells(m.Name, m.Person.Org, contact.Email, contact.Phone, strings.Join(m.Person.Roles.Names(), ", ")))
	}
	return f.saveList(e, savefile.PeopleList, "NAME|ORGANISATION|EMAIL|PHONE|ROLES", rows)
}

// SaveBookings writes the list to a file, if a file was named.
func (f ListFlag) SaveBookings(e *Env, listed []bookings.BookingRow) error {
	if f.Out == "" {
		return nil
	}
	const status, firstNight, leaves, rent = 1, 2, 3, 7 // in BookingHeadings
	var rows [][]report.Cell
	for i, printed := range BookingCells(listed) {
		b, row := &listed[i], savefile.TextCells(printed...)
		row[status] = savedStatus(cmp.Or(b.Gap.Words(), b.Status()))
		row[firstNight] = savefile.DayCell(bookings.ShownDates(*b).From)
		row[leaves] = savefile.DayCell(bookings.ShownDates(*b).To)
		row[rent] = report.Pence(int64(b.Week))
		rows = append(rows, row)
	}
	return f.saveList(e, savefile.BookingList, BookingHeadings, rows)
}

// SaveArrivals adds columns that would not fit in a terminal.
func (f ListFlag) SaveArrivals(e *Env, listed []guests.ArrivalRow, printed [][]string) error {
	if f.Out == "" {
		return nil
	}
	people := make([]core.ID, len(listed))
	for i := range listed {
		people[i] = listed[i].Arrival
	}
	starters, err := e.Store.Starters(e.Ctx, people)
	if err != nil {
		return err
	}
	ref, err := e.Reference()
	if err != nil {
		return err
	}
	const lands, airport, nights, bed = 4, 5, 6, 7 // in ArrivalHeadings
	var rows [][]report.Cell
	for i := range listed {
		a, row := &listed[i], savefile.TextCells(printed[i]...)
		row[lands] = savefile.DayCell(a.At.Date())
		if !core.MayLackTime(a.At) { // so that a day's landings sort by time
			row[lands] = report.Date(a.At.Time().In(core.London))
		}
		row[bed] = savedStatus(printed[i][bed])
		row[nights] = report.Int(int64(a.Nights))
		clock := savefile.LandingTimeCell(a.At)
		if starters[a.Arrival].InUK {
			clock, row[airport] = report.Text(""), report.Text(arrivals.InUKLabel)
		}
		row = append(append(row, clock), savefile.StarterCells(starters[a.Arrival])...)
		rows = append(rows, append(row, report.Text(ref.StaffGroupLabel(core.PlainGroup(a.Group)))))
	}
	return f.saveList(e, savefile.ArrivalList, ArrivalHeadings+"|LANDING TIME|LEAD|MANAGER|FIRST WORKING DAY|JOB", rows)
}

// savedStatus keeps the released word, which people's spreadsheets filter by.
func savedStatus(words string) report.Cell {
	if words == core.StateAccepted.Label() {
		words = "Accepted"
	}
	return report.Text(words)
}

// ArrivalHeadings names the columns that printed and saved lists share, separated by "|".
const ArrivalHeadings = "ARRIVAL|NAME|ORGANISATION|GROUP|LANDS|AIRPORT|NIGHTS|BED|ROOM|TRAVEL"
