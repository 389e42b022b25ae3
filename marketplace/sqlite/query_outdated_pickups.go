package sqlite

import (
	"context"

	"settle.example/settle/marketplace/guests"
)

// pickupMayBeAhead is true of an arrival who has yet to land at the time ?2. It is also true if they came up to 60 days
// early, and a pickup outside Settle is still arranged for the day ?3 or later.
const pickupMayBeAhead = `at > ?2 - 60 * 86400 AND (at > ?2 - 86400 OR lands_since > 0
	AND CAST(substr(arranged, nullif(instr(char(10) || arranged, char(10) || {gap: pickup} || ' '), 0) + 2) AS INTEGER) >= ?3)`

// OutdatedPickups returns the user's guests whose taxi or colleague expects another flight.
func (s *Store) OutdatedPickups(ctx context.Context) (all []guests.ArrivalRow, err error) {
	err = s.ask(ctx, func(a *asking) error {
		guests, err := a.ids(ctx, `SELECT id FROM arrival WHERE org IN (SELECT value FROM json_each(?1)) AND `+pickupMayBeAhead+`
			AND arranged <> '' AND max(lands_since, airport_since) > 0`, list(a.affairs(ctx).Orgs), a.now, a.today)
		if err != nil {
			return err
		}
		src := a.taskSource(ctx)
		for _, guest := range guests {
			if row := src.ArrivalRow(guest); !row.PickupGap.Expected.IsZero() && !row.Personal.MakesOwnWay() {
				all = append(all, row)
			}
		}
		return src.err
	})
	return all, err
}
