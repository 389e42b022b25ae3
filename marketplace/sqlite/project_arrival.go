package sqlite

import (
	"context"
	"fmt"
	"strings"

	"settle.example/settle/marketplace"
)

var arrivals = newProjection("arrival", "arrival", "arrival", "id", "org", "site", "staff_group", "route", "at", "airport", "nights", "needs", "budget", "closed",
	"last_entry", "import_key", "lands_since", "airport_since", "alias_entry", "arranged")

var apartInsert = newInsert("apart", "last", "field", "entry")

// projectArrival replaces the row of an arrival; nil removes it.
func projectArrival(ctx context.Context, t *tx, a *aggregate, arrival *marketplace.Arrival, bare bool) error {
	t.replan(a.subject)
	if !bare {
		// Volunteers may have to hear of the change, and other leads of the address.
		if err := t.touchWhere(ctx, `SELECT offer FROM pairing WHERE arrival = ?1 AND state IN (0, 1) UNION SELECT b.room
			FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking WHERE p.arrival = ?1 AND b.state IN (2, 3, 4)`, a.subject); err != nil {
			return err
		}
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
	var arranged strings.Builder
	for _, x := range arrival.Arranged {
		fmt.Fprintf(&arranged, "%d %d %d\n", x.Gap, x.Days.From, x.Days.To)
	}
	f := &arrival.Facts
	return arrivals.write(ctx, t, bare, row{
		a.id, a.subject, f.Org, f.Site, f.Group, f.Route, f.At, f.Airport, f.Nights, f.Needs, f.Budget, arrival.Closed, arrival.Last, orNull(f.Import),
		arrival.LandsSince, arrival.AirportSince, arrival.AliasIn(), arranged.String(),
	})
}
