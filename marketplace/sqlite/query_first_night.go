package sqlite

import (
	"context"

	"settle.example/settle/marketplace"
)

// lateLandings returns the earliest landing of each booking whose arrival is overdue, if that may have moved its first
// night. Someone who is kept from a guest does not learn of theirs.
func (a *asking) lateLandings(ctx context.Context) (map[marketplace.ID]marketplace.Instant, error) {
	all := map[marketplace.ID]marketplace.Instant{}
	return all, a.each(ctx, `SELECT b.id, b.starts, b.ends, min(v.at) AS lands, max(v.airport = '' OR v.arranged <> '')
		FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
			CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id
		WHERE `+arrivalOverdue+` AND p.left_on IS NULL GROUP BY b.starts, b.booking HAVING lands / 86400 > b.starts`,
		[]any{a.today}, func(scan scanner) error {
			var booking marketplace.ID
			var booked marketplace.Range
			var lands marketplace.Instant
			var mayBeKept bool
			if err := scan(&booking, &booked.From, &booked.To, &lands, &mayBeKept); err != nil || a.mask.alters(booking) {
				return err
			}
			if mayBeKept {
				first, err := a.firstNight(ctx, booking, booked, lands, 0)
				if err != nil || !first.Undecided {
					return err
				}
			}
			all[booking] = lands
			return nil
		})
}

// firstNight reads the guests' records as they were then, or as they are if that is zero. It reads nothing, and returns
// zero, if lands shows that one of them comes in time.
func (a *asking) firstNight(ctx context.Context, booking marketplace.ID, booked marketplace.Range, lands marketplace.Instant,
	then marketplace.Clock,
) (none marketplace.FirstNight, _ error) {
	if lands.Date() <= booked.From {
		return none, nil
	}
	ids, err := collect(ctx, a, `SELECT p.arrival FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
		WHERE b.id = ? AND p.left_on IS NULL AND b.arrived_on = 0 AND b.state IN ({booking: requested, accepted, confirmed})`,
		[]any{booking}, func(id *marketplace.ID) []any { return []any{id} })
	if err != nil {
		return none, err
	}
	guests := make([]*marketplace.Arrival, len(ids))
	for i, id := range ids {
		guests[i], err = a.arrivalAsOf(ctx, id, then)
		if guests[i] == nil || a.mask.hides(id) {
			return none, err
		}
	}
	return marketplace.FirstNightOf(booked, guests...), nil
}

// onlyStartsWork is [marketplace.Arrival.OnlyStartsWork].
func (a *asking) onlyStartsWork(ctx context.Context, guest marketplace.ID, lands marketplace.Instant) (bool, error) {
	if !marketplace.MayLackTime(lands) {
		return false, nil
	}
	mayBeInUK, err := one(ctx, a, "SELECT 1 FROM arrival WHERE airport = '' AND arrival = "+numberOf, []any{guest}, nil)
	if !mayBeInUK {
		return false, err
	}
	arrival, err := a.arrivalAsOf(ctx, guest, 0)
	return arrival != nil && arrival.OnlyStartsWork(), err
}
