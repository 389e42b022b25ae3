package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

// readUnreadyRooms reads the rooms with a confirmed guest but no address or safety dates, for both sides.
func (a *asking) readUnreadyRooms(ctx context.Context, rows *today.Rows) (err error) {
	rows.Unready, err = collect(ctx, a, `SELECT r.id, r.host, r.host_org, r.home IS NULL, r.safety_dated = 0, min(b.starts), b.id, b.arrival
		FROM booking b INDEXED BY booking_state CROSS JOIN room r ON r.room = b.room
		WHERE b.state IN ({booking: confirmed, arrived}) AND b.ends > :today AND (r.home IS NULL OR r.safety_dated = 0)
		AND (b.guest_org IN list(:trusts) OR r.host IN ids(:people) OR r.host IS NULL AND r.host_org IN list(:trusts))
		GROUP BY r.room`, params{"people": list(a.affairs(ctx).People), "trusts": list(a.affairs(ctx).Orgs), "today": a.today}.Args(), func(r *today.UnreadyRoom) []any {
		return []any{&r.Room, &r.Host, &r.HostOrg, &r.Address, &r.SafetyDates, &r.From, &r.Booking, &r.Arrival}
	})
	return err
}

func (a *asking) readWrongClaims(ctx context.Context, rows *today.Rows) (err error) {
	rows.WrongClaims, err = collect(ctx, a, `SELECT id, host, owner FROM room INDEXED BY room_owner
		WHERE owner IS NOT NULL AND host <> owner AND state NOT IN (:roomSuspended, :roomRetired) AND host_org IN list(:trusts)`,
		params{
			"trusts":        list(a.affairs(ctx).Orgs),
			"roomSuspended": core.RoomSuspended,
			"roomRetired":   core.RoomRetired,
		}.Args(), func(c *today.WrongClaim) []any { return []any{&c.Room, &c.Host, &c.Owner} })
	return err
}
