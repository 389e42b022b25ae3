package sqlite

import (
	"context"

	"settle.example/settle/marketplace/today"
)

// readChangedRooms finds the user's own rooms, and their hosts' retired ones, that have an entry from the last few days.
func (a *asking) readChangedRooms(ctx context.Context, rows *today.Rows) (err error) {
	rows.ChangedRooms, err = a.ids(ctx, `SELECT r.id FROM room r WHERE r.room IN (SELECT room FROM room WHERE host = :me
			UNION ALL SELECT room FROM room WHERE state = {room: retired} AND host IS NOT NULL
				AND host_org IN (SELECT value FROM json_each(:trusts)))
		AND EXISTS (SELECT 1 FROM entry e WHERE e.aggregate = r.room AND (e.clock >> 16) / 1000 > :since) ORDER BY r.room`,
		a.me.Person, list(a.affairs(ctx).Orgs), a.now-today.NewsDays*day)
	return err
}
