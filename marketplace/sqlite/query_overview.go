package sqlite

import (
	"cmp"
	"context"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
	"settle.example/settle/marketplace/today"
)

// Overview returns the people in the user's care, with the state of each one's bed, pickup, buddy, support and pack.
func (s *Store) Overview(ctx context.Context, f today.OverviewFilter) (all []today.Person, err error) {
	err = s.ask(ctx, func(a *asking) error {
		if f.Landing.Valid() {
			f.Within = max(1, int(f.Landing.To-a.today))
		}
		var rows taskrows.Rows
		if err := a.readGaps(ctx, &rows); err != nil {
			return err
		}
		rows.Safety.Displaced = a.plans.displaced
		if rows.Journeys, err = a.journeysUnderWay(ctx, journeyScope{GapFilter: f.GapFilter, withGaps: true}); err != nil {
			return err
		}
		src := a.taskSource(ctx)
		all = today.Overview(src, &rows, f)
		return cmp.Or(src.err, a.fillFlights(ctx, all))
	})
	return all, err
}

func (a *asking) fillFlights(ctx context.Context, people []today.Person) (err error) {
	for i := range people {
		p, arrival := &people[i], a.folded[people[i].Arrival]
		if arrival == nil {
			if arrival, err = (trialView{ctx, a}).Arrival(p.Arrival); err != nil {
				return err
			}
		}
		fields, err := arrival.OpenedBy(a.me, a.open(ctx))
		if err != nil {
			return err
		}
		p.Airport, p.Flight = arrival.Facts.Airport, fields[marketplace.FieldFlight]
	}
	return nil
}
