package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

// How long leads are reminded of a room that was offered to their trust, and of how many.
const (
	offeredDays = 30
	mostOffered = 500
)

func (a *asking) readUnfinishedRooms(ctx context.Context, rows *today.Rows) error {
	if !a.me.Roles.Has(core.RoleHost) {
		return nil
	}
	ids, err := a.ids(ctx, `SELECT id FROM room INDEXED BY room_host
			WHERE host = ?1 AND (state = {room: draft} OR state = {room: live} AND pending = 1)
		UNION ALL SELECT id FROM room INDEXED BY room_owner
			WHERE owner = ?1 AND host IS NULL AND state = {room: live} AND pending = 1 ORDER BY id`, a.me.Person)
	if err != nil {
		return err
	}
	for _, id := range ids {
		room, err := trialView{ctx, a}.Room(id)
		if err != nil {
			return err
		}
		rows.Unfinished = append(rows.Unfinished, room)
	}
	rows.Unclaimed, err = a.ids(ctx, `SELECT b.id FROM room r INDEXED BY room_owner CROSS JOIN booking b ON b.room = r.room
		WHERE r.owner = :me AND r.host IS NULL AND b.state = {booking: requested} AND b.deadline >= :now AND b.consent_at = 0`, params{"me": a.me.Person, "now": a.now})
	return err
}

func (a *asking) readOfferedRooms(ctx context.Context, rows *today.Rows) (err error) {
	orgs := a.affairs(ctx).Orgs
	if len(orgs) == 0 {
		return nil
	}
	var w where
	w.and(`r.room IN (SELECT room FROM room INDEXED BY room_offered WHERE offered_at > 0 AND offered_at > ?
		AND state IN ({room: draft, live}) AND host_left = 0 AND host <> ? AND host_org IN list(?))`,
		a.now-offeredDays*day, a.me.Person, list(orgs))
	rows.Offered, err = a.rooms(ctx, w, mostOffered, 0)
	if err != nil {
		return err
	}
	var drafts where
	drafts.and(`r.room IN (SELECT room FROM room INDEXED BY room_lapses WHERE state = {room: draft} AND host IS NULL
		AND import_key IS NOT NULL AND host_left = 0 AND host_org IN list(?))`, list(orgs))
	rows.ImportedDrafts, err = a.rooms(ctx, drafts, mostOffered, 0)
	return err
}
