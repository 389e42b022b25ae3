package bookinglist

import (
	"cmp"
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// peopleButton opens a list of exactly these arrivals.
func (s *screen) peopleButton(arrivals []core.ID) fyne.CanvasObject {
	read := func(ctx context.Context) ([]guests.ArrivalRow, error) {
		rows, err := s.data.Arrivals(ctx, guests.ArrivalFilter{})
		return slices.DeleteFunc(rows, func(r guests.ArrivalRow) bool { return !slices.Contains(arrivals, r.Arrival) }), err
	}
	return ui.CompactButton(xwidget.Secondary, "View "+people(len(arrivals)), func() {
		ui.LoadOrFail(s.desk, &s.listing, read, func(rows []guests.ArrivalRow) {
			s.showPeople(arrivals, rows)
		})
	})
}

func (s *screen) showPeople(arrivals []core.ID, rows []guests.ArrivalRow) {
	type person = guests.ArrivalRow
	grid := xwidget.NewGrid([]xwidget.Column[person]{
		{Title: "Name", Bold: true, Text: func(p person) string { return p.Name }},
		{Title: "Works at", Text: func(p person) string { return cmp.Or(s.desk.Reference().SiteName(p.Site), s.trust(p.Org)) }},
		{Title: "Arrives", Width: 120, Text: func(p person) string { return p.At.Date().Short() }},
	}, xwidget.RowsOf(&rows))
	var dismiss func()
	find := xwidget.NewButton(xwidget.Primary, "Find beds", func() {
		dismiss()
		s.desk.Go(ui.To(ui.PageCohort).WithPeople(arrivals).Set("counted", "yes"))
	})
	top := xwidget.Inset(0, 0, look.Space16, 0, xwidget.Row(0, find))
	dismiss = s.desk.Sheet(people(len(rows))+" without a bed", xwidget.Wide(xwidget.Frame(xwidget.Edges{Top: top}, grid)))
	grid.OnActivated = func(i int) {
		dismiss()
		s.desk.Go(ui.ToID(ui.PageArrival, rows[i].Arrival))
	}
}
