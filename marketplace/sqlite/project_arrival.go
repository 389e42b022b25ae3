package sqlite

import (
	"context"

	"settle.example/settle/marketplace"
)

var arrivals = newProjection("arrival", "arrival", "arrival", "id", "org", "site", "staff_group", "route", "at", "airport", "nights", "needs", "budget", "closed",
	"last_entry", "import_key", "lands_since", "airport_since", "alias_entry", "arranged")

var apartInsert = newInsert("apart", "last", "field", "entry")

// projectArrival replaces the row of an arrival; nil removes it.
func projectArrival(ctx context.Context, t *tx, a *aggregate, arrival *marketplace.Arrival, bare bool) error {
	t.replan(a.subject)
	if !bare {
		if err := t.exec(ctx, "DELETE FROM apart WHERE last = (SELECT last_entry FROM arrival WHERE arrival = ?)", a.id); err != nil {
			return err
		}
	}
	if arrival == nil {
		return t.exec(ctx, "DELETE FROM arrival WHERE arrival = ?", a.id)
	}
	for _, h := range arrival.Apart {
		r := row{arrival.Last, h.Field, h.Entry}
		if err := r.locate(ctx, t); err != nil {
			return err
		}
		if err := t.gather(apartInsert, r...); err != nil {
			return err
		}
	}
	arranged := ""
	if len(arrival.Arranged) > 0 {
		arranged = list(arrival.Arranged)
	}
	f := &arrival.Facts
	return arrivals.write(ctx, t, bare, row{
		a.id, a.subject, f.Org, f.Site, f.Group, f.Route, f.At, f.Airport, f.Nights, f.Needs, f.Budget, arrival.Closed, arrival.Last, orNull(f.Import),
		arrival.LandsSince, arrival.AirportSince, arrival.AliasIn(), arranged,
	})
}
