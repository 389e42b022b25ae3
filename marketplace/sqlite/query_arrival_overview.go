package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

// Overview returns the people in the user's care, with the state of each one's bed, pickup, buddy, support and pack.
func (s *Store) Overview(ctx context.Context, f today.OverviewFilter) (all []today.Person, err error) {
	err = s.ask(ctx, func(a *asking) error {
		if all, err = a.overview(ctx, f, new(today.Rows)); err != nil {
			return err
		}
		return a.fillFlights(ctx, all)
	})
	return all, err
}

// overview leaves what it has read in rows.
func (a *asking) overview(ctx context.Context, f today.OverviewFilter, rows *today.Rows) (_ []today.Person, err error) {
	if _, err := a.recheckAll(ctx); err != nil {
		return nil, err
	}
	rows.Safety.Displaced = a.plans.displaced
	scope := journeyScope{GapFilter: f.GapFilter, withGaps: true, allInCare: f.EveryOrg && a.coordinates()}
	if err := a.readJourneys(ctx, rows, scope); err != nil {
		return nil, err
	}
	rows.Journeys = slices.DeleteFunc(rows.Journeys, func(j today.Journey) bool { return !j.MayTick })
	if err := a.readGapsExcept(ctx, rows, rowsOfJourneys(rows.Journeys)); err != nil {
		return nil, err
	}
	src := a.lookups(ctx)
	all := today.Overview(src, rows, f)
	return all, src.err
}

func rowsOfJourneys(journeys []today.Journey) []int64 {
	rows := make([]int64, len(journeys))
	for i, j := range journeys {
		rows[i] = j.Row
	}
	return rows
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
		p.Airport, p.Flight = arrival.Facts.Airport, fields[core.FieldFlight]
	}
	return nil
}
