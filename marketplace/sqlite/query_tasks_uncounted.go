package sqlite

import (
	"context"

	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

// otherBookings joins the other bookings n of the first guest of booking b.
const otherBookings = `booking_person p CROSS JOIN booking n ON n.booking = p.booking WHERE p.arrival = b.arrival AND p.booking <> b.booking`

// mayBeUncounted selects the bookings since ?4 that were ended, replaced or postponed after their first night. ?3 is today.
// A change does not keep the dates that it replaced. But a new first night is never past, so its answer is due within
// days of that night, and the guest will have landed before it.
const mayBeUncounted = `SELECT booking FROM booking WHERE state IN ({booking: cancelled, moved}) AND starts > :yearAgo AND arrived_on = 0
		AND ended_at + 3600 >= (starts + 1) * 86400
	UNION ALL SELECT booking FROM booking b WHERE state = {booking: confirmed} AND starts > :yearAgo AND starts < :today AND people = 1
		AND EXISTS (SELECT 1 FROM ` + otherBookings + ` AND n.starts < b.ends AND n.starts >= b.starts AND n.confirmed_at >= b.confirmed_at)
	UNION ALL SELECT b.booking FROM change c CROSS JOIN booking b ON b.booking = c.booking CROSS JOIN arrival g ON g.id = b.arrival
		WHERE c.state = {change: in_effect} AND c.starts > :yearAgo AND c.deadline < (c.starts + 9) * 86400
			AND g.at < min(c.starts * 86400 + 6 * 3600, c.deadline)`

// readUncounted reads the nights of the last year that the user's guests may have slept under such bookings. It follows
// readDenials.
func (a *asking) readUncounted(ctx context.Context, rows *today.Rows) error {
	if len(a.affairs(ctx).Orgs) == 0 {
		return nil
	}
	type row struct {
		probable.UncountedCandidate
		guest core.ID
		org   string
		ended core.Instant
	}
	found, err := collect(ctx, a, `SELECT b.id, b.arrival, b.guest_org, b.ended_at, (SELECT ifnull(min(n.starts), 0) FROM `+otherBookings+`
			AND n.starts >= b.starts AND (n.state = {booking: confirmed} OR n.arrived_on <> n.left_on))
		FROM booking b WHERE b.booking IN (`+mayBeUncounted+`) AND b.guest_org IN list(:trusts)
			AND b.confirmed_at > 0 AND b.reinstated_until = 0 AND b.reason <> {reason: added_by_mistake} AND b.state <> {booking: no_show}
			AND NOT EXISTS (SELECT 1 FROM `+otherBookings+` AND p.left_on IS NULL AND n.arrived_on BETWEEN 1 AND b.starts
				AND iif(n.left_on > 0, n.left_on, n.ends) >= min(b.ends, iif(b.ended_at > 0, b.ended_at / 86400, b.ends)))
		ORDER BY b.starts, b.id`, params{"trusts": list(a.affairs(ctx).Orgs), "today": a.today, "yearAgo": a.today - 365}.Args(),
		func(r *row) []any { return []any{&r.Booking, &r.guest, &r.org, &r.ended, &r.NextRoom} })
	if err != nil {
		return err
	}
	for _, r := range found {
		r.Denied = rows.NotMovedIn[core.NotMovedIn{Org: r.org, Booking: r.Booking}]
		isAnswered := !r.ended.IsZero() && r.Denied >= r.ended.Date() // so its room need not be folded
		if isAnswered || a.mask.hides(r.guest) {
			continue
		}
		doubt, err := probable.DoubtAbout(trialView{ctx, a}, r.UncountedCandidate)
		if err != nil {
			return err
		}
		if doubt != nil {
			rows.Uncounted = append(rows.Uncounted, *doubt)
		}
	}
	return nil
}

// MayHaveUndecidedStays is a quick test of whether the user could have a task about uncounted or disputed nights.
func (s *Store) MayHaveUndecidedStays(ctx context.Context) (found bool, _ error) {
	err := s.ask(ctx, func(a *asking) error {
		var rows today.Rows
		if err := a.readDenials(ctx, &rows); err != nil {
			return err
		}
		if err := a.readUncounted(ctx, &rows); err != nil {
			return err
		}
		disputed, err := one(ctx, a, "SELECT 1 FROM booking WHERE disputed AND guest_org IN list(:trusts)", params{"trusts": list(a.affairs(ctx).Orgs)}.Args(), nil)
		found = disputed || len(rows.Uncounted) > 0
		return err
	})
	return found, err
}
