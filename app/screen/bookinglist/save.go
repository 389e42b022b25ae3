package bookinglist

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/report"
)

var savedHeadings = []string{
	"Guest", "Staff group", "Trust", "Room", "Host", "First night", "Leaving date", "Nights", "Weekly rent", "Status", "Next step",
}

// capture is for [forms.SaveListButton].
func (l *list) capture() forms.ListReader {
	s, query := l.s, l.query()
	saved := &screen{desk: s.desk, orgs: s.orgs, stopped: s.stopped}
	filters := forms.FilterWords(s.c.text, s.filters.whose, s.filters.state, s.filters.month)
	return func(ctx context.Context) (savefile.List, error) {
		file := savefile.List{Filters: filters, Headings: savedHeadings}
		rows, err := l.read(ctx, query)
		for _, r := range rows {
			file.Rows = append(file.Rows, saved.savedRow(r))
		}
		return file, err
	}
}

func (s *screen) savedRow(r row) []report.Cell {
	stay := bookings.ShownDates(r.BookingRow)
	return slices.Concat(
		savefile.TextCells(standing.GuestName(r.BookingRow), s.desk.Reference().StaffGroupLabel(r.Group), s.orgs.Name(r.GuestOrg)),
		savefile.TextCells(r.RoomTitle+", "+r.Outcode, cmp.Or(r.HostName, s.orgs.Name(r.HostOrg))),
		[]report.Cell{report.Date(stay.From.Time()), report.Date(stay.To.Time())},
		[]report.Cell{report.Int(int64(bookings.ShownNights(r.BookingRow))), report.Pence(int64(r.Week))},
		savefile.TextCells(forms.CellWords(s.statusCell(r)), forms.CellWords(s.nextCell(r))))
}
