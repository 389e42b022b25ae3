package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
)

// lateCancellations returns when the hosts of some reinstated bookings were told of the cancellation that had been undone.
func (a *asking) lateCancellations(ctx context.Context, bookings []core.ID) (map[core.ID]core.Instant, error) {
	return collectMap[core.ID, core.Instant](ctx, a, `SELECT b.id, max(n.at)
		FROM booking b CROSS JOIN booking old ON old.room = b.room CROSS JOIN notice n ON n.about = old.id
		WHERE b.id IN `+myPeople+` AND b.state = {booking: confirmed} AND old.reinstated_until > 0 AND old.arrival = b.arrival
			AND n.kind = 'cancelled' AND n.outcome IN (?2, ?3) AND n.at > b.confirmed_at AND old.ended_at <= b.asked_at
		GROUP BY b.id`, []any{list(bookings), core.NoticeMailed, core.NoticePhoned})
}
