package sqlite

import (
	"context"

	"settle.example/settle/marketplace/today"
)

// readChangedRooms finds the user's own rooms, and their hosts' retired ones, that have an entry from the last few days.
func (a *asking) readChangedRooms(ctx context.Context, rows *today.Rows) (err error) {
	rows.ChangedRooms, err = a.ids(ctx, `SELECT r.id FROM room r WHERE r.room IN (SELECT room FROM room WHERE host = :me
			UNION ALL SELECT room FROM room WHERE state = {room: retired} AND host IS NOT NULL
				AND host_org IN list(:trusts))
		AND EXISTS (SELECT 1 FROM entry e WHERE e.aggregate = r.room AND instant(e.clock) > :since) ORDER BY r.room`,
		params{"me": a.me.Person, "trusts": list(a.affairs(ctx).Orgs), "since": a.now - today.NewsDays*day})
	return err
}
