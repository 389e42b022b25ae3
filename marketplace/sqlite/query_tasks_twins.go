package sqlite

import (
	"context"

	"settle.example/settle/marketplace/today"
)

// readTwins reads the overlapping bookings that a double import or a merge has left.
func (a *asking) readTwins(ctx context.Context, rows *today.Rows) (err error) {
	const overlap = ` AND b.state IN ({booking: accepted, confirmed, arrived}) AND c.state IN ({booking: accepted, confirmed, arrived})
		AND b.ends > :today AND c.starts < b.ends AND b.starts < c.ends AND b.guest_org IN list(:trusts)`
	rows.Twins, err = collect(ctx, a, `SELECT b.id, c.id, 0, 0 FROM booking b CROSS JOIN room x ON x.room = b.room
			CROSS JOIN room y INDEXED BY room_import ON y.import_key = x.import_key CROSS JOIN booking c ON c.room = y.room
			WHERE y.room <> x.room AND y.outcode = x.outcode AND (x.state <> {room: live} OR y.state <> {room: live} OR x.owner = y.owner)`+overlap+`
		UNION ALL SELECT b.id, c.id, 0, 1 FROM link l CROSS JOIN aggregate g ON g.subject = l.record CROSS JOIN aggregate h ON h.subject = l.other
			CROSS JOIN room x ON x.room = g.id CROSS JOIN room y ON y.room = h.id
			CROSS JOIN booking b ON b.room = x.room CROSS JOIN booking c ON c.room = y.room
			WHERE ifnull(x.host, x.owner) = ifnull(y.host, y.owner) AND (x.state <> {room: live} OR y.state <> {room: live})`+overlap+`
		UNION ALL SELECT b.id, c.id, 1, 0 FROM booking b CROSS JOIN aggregate g ON g.subject = b.arrival
			CROSS JOIN arrival x ON x.arrival = g.id CROSS JOIN arrival y INDEXED BY arrival_import ON y.import_key = x.import_key
			CROSS JOIN booking_person p ON p.arrival = y.id CROSS JOIN booking c ON c.booking = p.booking
			WHERE y.id < x.id AND c.booking <> b.booking`+overlap,
		params{"today": a.today, "trusts": list(a.affairs(ctx).Orgs)}.Args(), func(t *today.Twin) []any { return []any{&t.Booking, &t.Other, &t.SameGuest, &t.SameBed} })
	return err
}
