package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// OwnHeadings returns the headings of the own columns that the user can read, in the order in which they first appear.
func (s *Store) OwnHeadings(ctx context.Context) ([]string, error) {
	return get(ctx, s.ask, func(a *asking) ([]string, error) {
		var w where
		w.and("a.arrival IN (SELECT arrival FROM own_columns)")
		a.onlyAt(ctx, &w, "")
		found, err := collectColumn[int64](ctx, a, "SELECT a.arrival FROM arrival a"+w.String()+" ORDER BY a.arrival", w.args)
		if err != nil {
			return nil, err
		}

		cells, err := a.ownColumns(ctx, found)
		rows := make([]guests.ArrivalRow, len(found))
		for i, row := range found {
			rows[i].Own = cells[row]
		}
		return guests.OwnHeadings(rows), err
	})
}

// ownColumns returns the cells that the user can read, by the row of each arrival. It reads the entry table so that a mask
// applies.
func (a *asking) ownColumns(ctx context.Context, arrivals []int64) (map[int64]guests.OwnColumns, error) {
	var owners, entries []int64
	const changes = `SELECT o.arrival, o.entry FROM json_each(?) j CROSS JOIN own_columns o ON o.arrival = j.value
		CROSS JOIN entry e ON e.id = o.entry ORDER BY e.clock, e.hash`
	err := a.each(ctx, changes, []any{list(arrivals)}, func(scan scanner) error {
		var owner, entry int64
		err := scan(&owner, &entry)
		owners = append(owners, owner)
		entries = append(entries, entry)
		return err
	})
	if err != nil || len(entries) == 0 {
		return nil, err
	}

	opened, err := a.openedAll(ctx, entries)
	if err != nil {
		return nil, err
	}
	cells := map[int64]guests.OwnColumns{}
	for i, owner := range owners {
		cells[owner] = cells[owner].With(guests.OwnColumnsIn(opened[i]))
	}
	return cells, nil
}

func (x storeIndex) OwnColumns(guest core.ID) ([]*core.Entry, error) {
	entries, err := entriesWhere(x.ctx, x.a.querier, "id IN (SELECT entry FROM own_columns WHERE arrival = record(?))", guest)
	return foldable(x.a.mask.earlier(entries)), err
}
