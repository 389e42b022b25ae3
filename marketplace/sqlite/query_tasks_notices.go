package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

// readExpired reads the unanswered requests whose need nobody has met or asked about since. Those of an open call are
// left to that call.
func (a *asking) readExpired(ctx context.Context, rows *today.Rows) (err error) {
	const gapOpen = "SELECT 1 FROM gap x WHERE x.arrival = v.arrival AND x.holds <= :now AND x.held > :now"
	rows.Expired, err = collect(ctx, a, `SELECT b.id, b.arrival, ifnull(b.host, b.owner), b.deadline, 0
		FROM booking b CROSS JOIN aggregate g ON g.subject = b.arrival CROSS JOIN arrival v ON v.arrival = g.id
		WHERE b.state = {booking: requested} AND b.deadline BETWEEN 1 AND :now - 1 AND b.ends > :today AND b.guest_org IN list(:trusts)
			AND EXISTS (`+gapOpen+` AND x.kind = {gap: bed} AND x.starts < b.ends AND x.ends > b.starts)
			AND NOT EXISTS (SELECT 1 FROM call c WHERE c.arrival = v.arrival AND c.open)
			AND NOT EXISTS (SELECT 1 FROM booking_person p CROSS JOIN booking n ON n.booking = p.booking WHERE p.arrival = b.arrival
				AND (n.asked_at, n.id) > (b.asked_at, b.id) AND n.starts < b.ends AND n.ends > b.starts)
		UNION ALL SELECT p.id, p.arrival, o.volunteer, p.deadline, 1
		FROM pairing p CROSS JOIN offer o ON o.offer = p.offer CROSS JOIN aggregate g ON g.subject = p.arrival
			LEFT JOIN arrival v ON v.arrival = g.id
		WHERE p.state = {pairing: asked} AND p.deadline < :now AND iif(p.at > 0, p.at > :now OR o.kind = {help: pickup} AND p.at = :anyTimeToday, p.deadline > :since) AND p.guest_org IN list(:trusts)
			AND (v.closed = 0 OR p.arrival IN (SELECT id FROM colleague)) AND `+turnHours+` IS NULL
			AND (o.kind <> {help: pickup} OR v.arranged = '' OR EXISTS (`+gapOpen+` AND x.kind = {gap: pickup}))
			AND NOT EXISTS (SELECT 1 FROM pairing n CROSS JOIN offer f ON f.offer = n.offer WHERE n.arrival = p.arrival
				AND f.kind = o.kind AND ((n.asked_at, n.id) > (p.asked_at, p.id) OR n.state = {pairing: accepted}))`,
		params{
			"now":          a.now,
			"trusts":       list(a.affairs(ctx).Orgs),
			"today":        a.today,
			"since":        a.now - today.NewsDays*day,
			"anyTimeToday": core.LandingOn(a.today),
		}.Args(),
		func(e *today.ExpiredRequest) []any {
			return []any{&e.ID, &e.Arrival, &e.Person, &e.Deadline, &e.IsPairing}
		})
	return err
}
