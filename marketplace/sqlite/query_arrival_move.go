package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/today"
)

// readMoves reads the arrivals who are waiting to move, and those who have moved to the user's trusts and have no lead.
func (a *asking) readMoves(ctx context.Context, rows *today.Rows) (err error) {
	if len(a.affairs(ctx).Orgs) == 0 {
		return nil
	}
	rows.Moved, err = a.ids(ctx, `SELECT a.id FROM arrival_move m CROSS JOIN arrival a ON a.arrival = m.arrival
		WHERE NOT a.closed AND (m.asked_for <> '' OR a.lead IS NULL AND a.org IN list(:trusts) AND max(m.at, a.at) > :since)
		ORDER BY a.at, a.id`, params{"trusts": list(a.affairs(ctx).Orgs), "since": a.now - today.NewsDays*day})
	if err != nil {
		return err
	}
	return a.readExpectedTwice(ctx, rows)
}

// namesCompared bounds the names that Home decrypts to find someone who is expected twice. The next to land come first.
const namesCompared = 120

// readExpectedTwice finds people with one name and landing time, at two trusts or from two computers. A single
// computer notices this as it adds them. Only a coordinator can read the names at two trusts.
func (a *asking) readExpectedTwice(ctx context.Context, rows *today.Rows) error {
	type candidate struct {
		id   core.ID
		org  string
		at   core.Instant
		last int64
	}
	all, err := collect(ctx, a, `WITH due AS NOT MATERIALIZED (
			SELECT arrival, id, org, at, last_entry FROM arrival WHERE at > :now AND NOT closed AND (:isCoordinator OR org IN list(:trusts)))
		SELECT id, org, at, last_entry FROM due WHERE at IN (
			SELECT at FROM due CROSS JOIN entry e ON e.aggregate = due.arrival GROUP BY at
			HAVING min(arrival) <> max(arrival) AND (min(org) <> max(org) OR min(e.id) >> 40 <> max(e.id) >> 40) ORDER BY at LIMIT :namesCompared)
		ORDER BY at, id LIMIT :namesCompared`, params{
		"trusts":        list(a.affairs(ctx).Orgs),
		"now":           a.now,
		"namesCompared": namesCompared,
		"isCoordinator": a.me.Roles.Has(core.RoleCoordinator),
	}.Args(),
		func(c *candidate) []any { return []any{&c.id, &c.org, &c.at, &c.last} })
	if err != nil || len(all) == 0 {
		return err
	}
	lasts, names := make([]int64, len(all)), make([]string, len(all))
	for i := range all {
		lasts[i] = all[i].last
	}
	opened, err := a.personalAll(ctx, lasts)
	if err != nil {
		return err
	}
	for i, c := range all {
		names[i] = written.Fold(guests.NameIn(opened[i]))
		for k, other := range all[:i] {
			if names[i] == "" || names[i] != names[k] || other.at != c.at {
				continue
			}
			if other.org != c.org || slices.Contains(a.affairs(ctx).Orgs, c.org) && !referencesDiffer(opened[i], opened[k]) {
				rows.ExpectedTwice = append(rows.ExpectedTwice, [2]core.ID{other.id, c.id})
				break
			}
		}
	}
	return nil
}

func referencesDiffer(one, other map[core.Field]string) bool {
	a, b := one[core.FieldReference], other[core.FieldReference]
	return a != "" && b != "" && a != b
}

func (a *asking) fillMove(d *arrivals.ArrivalDetail, arrival *core.Arrival) {
	if !arrival.Closed && !arrival.Erased {
		d.MovingTo = arrival.MovingTo
	}
	d.MovedAway = !a.actsFor(d.Org) && slices.ContainsFunc(arrival.Former, func(f core.FormerOrg) bool { return a.actsFor(f.Org) })
}
