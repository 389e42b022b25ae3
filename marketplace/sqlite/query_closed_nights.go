package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
)

// ClosedNights returns the nights in a period that the hosts of some rooms have marked as unavailable.
func (s *Store) ClosedNights(ctx context.Context, rooms []core.ID, period core.Range) (map[core.ID][]core.Range, error) {
	closed := map[core.ID][]core.Range{}
	err := s.ask(ctx, func(a *asking) error {
		return a.each(ctx, `SELECT j.key, k.starts, k.ends FROM json_each(?) j CROSS JOIN aggregate x ON x.subject = unhex(j.value)
			CROSS JOIN block k ON k.room = x.id WHERE k.starts < ? AND k.ends > ?
			AND (? OR (SELECT ifnull(r.host, r.owner) FROM room r WHERE r.room = k.room) = ?)`,
			[]any{list(rooms), period.To, period.From, a.seesAll(visibility.Stays), a.me.Person}, func(scan scanner) error {
				var i int
				var nights core.Range
				err := scan(&i, &nights.From, &nights.To)
				closed[rooms[i]] = append(closed[rooms[i]], nights)
				return err
			})
	})
	return closed, err
}
