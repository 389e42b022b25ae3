package bookings

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/app/internal/listfile"
	"settle.example/settle/app/internal/savelist"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/internal/feature/stayed"
	"settle.example/settle/marketplace/report"
)

var savedHeadings = []string{
	"Guest", "Staff group", "Trust", "Room", "Host", "First night", "Leaving date", "Nights", "Weekly rent", "Status", "Next step",
}

// capture is for [savelist.Button].
func (l *list) capture() savelist.Reader {
	s, query := l.s, l.query()
	saved := &screen{desk: s.desk, orgs: s.orgs, stopped: s.stopped}
	filters := savelist.Filters(s.c.text, s.filters.whose, s.filters.state, s.filters.month)
	return func(ctx context.Context) (listfile.List, error) {
		file := listfile.List{Filters: filters, Headings: savedHeadings}
		rows, err := l.read(ctx, query)
		for _, r := range rows {
			file.Rows = append(file.Rows, saved.savedRow(r))
		}
		return file, err
	}
}

func (s *screen) savedRow(r row) []report.Cell {
	stay := stayed.Dates(r.BookingRow)
	return slices.Concat(
		listfile.Texts(standing.Guest(r.BookingRow), s.desk.Reference().StaffGroupLabel(r.Group), s.orgs.Name(r.GuestOrg)),
		listfile.Texts(r.RoomTitle+", "+r.Outcode, cmp.Or(r.HostName, s.orgs.Name(r.HostOrg))),
		[]report.Cell{report.Date(stay.From.Time()), report.Date(stay.To.Time())},
		[]report.Cell{report.Int(int64(stayed.Nights(r.BookingRow))), report.Pence(int64(r.Week))},
		listfile.Texts(savelist.Words(s.statusCell(r)), savelist.Words(s.nextCell(r))))
}
