package arrivals

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/app/internal/listfile"
	"settle.example/settle/app/internal/savelist"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/report"
)

var landingHeadings = []string{"Name", "Landing date", "Time", "Airport"}

// landingCells gives the date its own column, so that a spreadsheet can sort by it.
func landingCells(name string, lands marketplace.Instant, airport string) []report.Cell {
	clock := report.NotKnown
	if !marketplace.MayLackTime(lands) {
		clock = lands.Time().In(marketplace.London).Format("15:04")
	}
	return []report.Cell{report.Text(name), report.Date(lands.Date().Time()), report.Text(clock), report.Text(airport)}
}

// capture is for [savelist.Button].
func (s *screen) capture() savelist.Reader {
	saved := &screen{entrance: s.entrance}
	saved.f.Store(s.f.Load())
	filters := append(savelist.Filters(s.f.Load().Text, s.period), s.filterLabels()...)
	return func(ctx context.Context) (listfile.List, error) {
		saved.travel = newWaitingChecker(ctx, s.desk, s.data)
		list := listfile.List{Filters: filters}
		list.Headings = slices.Concat(landingHeadings, []string{"Staff group", "Trust", "Workplace", "Nights", "Bed", "Pickup", "Travel"})
		rows, err := s.data.Arrivals(ctx, *saved.f.Load())
		for _, r := range rows {
			list.Rows = append(list.Rows, saved.savedRow(r))
		}
		return list, cmp.Or(err, saved.travel.failed)
	}
}

func (s *screen) savedRow(r row) []report.Cell {
	ref := s.desk.Reference()
	var nights report.Cell
	if r.Nights > 0 {
		nights = report.Int(int64(r.Nights))
	}
	return slices.Concat(
		landingCells(cmp.Or(r.Name, r.Alias), r.At, r.Airport),
		listfile.Texts(ref.StaffGroupLabel(r.Group), s.trustName(r.Org), ref.SiteName(r.Site)),
		[]report.Cell{nights},
		listfile.Texts(savelist.Words(s.bed(r)), savelist.Words(s.pickup(r)), savelist.Words(s.travelCell(r))))
}

func (s *screen) filterLabels() (labels []string) {
	for _, f := range s.filters() {
		value := s.route.Get(f.key)
		if f.options != nil {
			for _, o := range f.options() {
				if o.Value == value {
					labels = append(labels, o.Label)
				}
			}
		} else if value == "yes" {
			labels = append(labels, f.label)
		}
	}
	return labels
}

// capture is for [savelist.Button].
func (s *gaps) capture() savelist.Reader {
	saved := &gaps{entrance: s.entrance, all: s.all}
	search, sort, descending := s.search.Text(), s.grid.Sort, s.grid.SortDescending
	filters := savelist.Filters(search, s.period)
	if org := s.route.Get("org"); org != "" {
		filters = append(filters, s.trustName(org))
	}
	if len(s.openNotes) > 0 { // erasing could not reach them in a file
		filters = append(filters, "Typed notes and reminders are not included")
	}
	return func(ctx context.Context) (listfile.List, error) {
		saved.travel = newWaitingChecker(ctx, s.desk, s.data)
		people := matching(saved.checked(), search)
		sortPeople(people, sort, descending)
		list := listfile.List{Filters: filters, Headings: slices.Concat(landingHeadings, []string{"Flight"})}
		for _, n := range needs {
			list.Headings = append(list.Headings, n.title)
		}
		list.Headings = append(list.Headings, "Notes")
		for _, p := range people {
			texts := []string{p.Flight}
			for _, n := range needs {
				texts = append(texts, savelist.Words(saved.travel.cell(p.Arrival, p.Lands, n.want, p.Ready[n.want])))
			}
			notes := dotted(saved.notes(p))
			if saved.checks[p.Arrival].IsReady() {
				notes = savelist.Words(saved.notesCell(p))
			}
			texts = append(texts, notes)
			list.Rows = append(list.Rows, append(landingCells(p.Name, p.Lands, p.Airport), listfile.Texts(texts...)...))
		}
		return list, saved.travel.failed
	}
}
