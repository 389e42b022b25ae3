package sqlite

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// lateLandings returns the earliest landing of each booking whose arrival is overdue, if that may have moved its first
// night. Someone who is kept from a guest does not learn of theirs.
func (a *asking) lateLandings(ctx context.Context) (map[core.ID]core.Instant, error) {
	all := map[core.ID]core.Instant{}
	return all, a.each(ctx, `SELECT b.id, b.starts, b.ends, min(v.at) AS lands, max(v.airport = '' OR v.arranged <> '')
		FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
			CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id
		WHERE `+arrivalOverdue+` AND p.left_on IS NULL GROUP BY b.starts, b.booking HAVING lands / 86400 > b.starts`,
		[]any{a.today}, func(scan scanner) error {
			var booking core.ID
			var booked core.Range
			var lands core.Instant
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
func (a *asking) firstNight(ctx context.Context, booking core.ID, booked core.Range, lands core.Instant,
	then core.Clock,
) (none bookings.FirstNight, _ error) {
	if lands.Date() <= booked.From {
		return none, nil
	}
	ids, err := collect(ctx, a, `SELECT p.arrival FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
		WHERE b.id = ? AND p.left_on IS NULL AND b.arrived_on = 0 AND b.state IN ({booking: requested, accepted, confirmed})`,
		[]any{booking}, func(id *core.ID) []any { return []any{id} })
	if err != nil {
		return none, err
	}
	guests := make([]*core.Arrival, len(ids))
	for i, id := range ids {
		guests[i], err = a.arrivalAsOf(ctx, id, then)
		if guests[i] == nil {
			return none, err
		}
	}
	return bookings.FirstNightOfGuests(booked, guests...), nil
}

// mayLandAfterFirstNight is for arrival v and booking b. A day in summer starts an hour before its UTC date.
const mayLandAfterFirstNight = "(v.at + 3600) / 86400 > b.starts"

// dues returns when the guests of some bookings come. A booking has none if a record has not reached this computer. Someone
// who is kept from a guest gets her record as it was before the stop, so nothing on their pages changes.
func (a *asking) dues(ctx context.Context, bookings ...core.ID) (map[core.ID][]core.Due, error) {
	all, unknown := map[core.ID][]core.Due{}, map[core.ID]bool{}
	if len(bookings) == 0 {
		return all, nil
	}
	err := a.each(ctx, `SELECT b.id, b.starts, p.arrival, ifnull(v.at, 0), ifnull(v.airport = '' OR v.arranged <> '', 0)
		FROM json_each(?) j CROSS JOIN booking b ON b.id = unhex(j.value) CROSS JOIN booking_person p ON p.booking = b.booking
			LEFT JOIN aggregate g ON g.subject = p.arrival LEFT JOIN arrival v ON v.arrival = g.id
		WHERE p.left_on IS NULL OR b.arrived_on > 0 AND p.left_on > b.arrived_on`, []any{list(bookings)}, func(scan scanner) error {
		var booking core.ID
		var firstNight core.Date
		var due core.Due
		var mayBeKept bool
		if err := scan(&booking, &firstNight, &due.Guest, &due.At, &mayBeKept); err != nil {
			return err
		}
		if mayBeKept && due.At.Date() > firstNight {
			guest, err := a.arrivalAsOf(ctx, due.Guest, 0)
			if guest == nil {
				unknown[booking] = true
				return err
			}
			due = guest.Due()
		}
		all[booking], unknown[booking] = append(all[booking], due), unknown[booking] || due.At.IsZero()
		return nil
	})
	maps.DeleteFunc(all, func(booking core.ID, _ []core.Due) bool { return unknown[booking] })
	return all, err
}

// landed returns a copy of a booking that knows when its guests come.
func (a *asking) landed(ctx context.Context, b *core.Booking) (*core.Booking, error) {
	dues, err := a.dues(ctx, b.ID)
	return b.WithDues(dues[b.ID]), err
}

// lateDues is dues for the bookings b that meet a condition, and have a guest who may land after the first night.
func (a *asking) lateDues(ctx context.Context, condition string, args ...any) (map[core.ID][]core.Due, error) {
	late, err := a.ids(ctx, `SELECT DISTINCT b.id FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
		CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id
		WHERE `+condition+` AND (b.arrived_on = 0 OR b.arrived_on = b.starts OR b.people > 1) AND `+mayLandAfterFirstNight, args...)
	if err != nil {
		return nil, err
	}
	return a.dues(ctx, late...)
}

// lateStays is the last answer of duesOfLateStays. Finding it takes as long as adding up the nights, which a report does often.
type lateStays struct {
	revision int64
	since    core.Date
	dues     map[core.ID][]core.Due
}

// duesOfLateStays is dues for the stays that have begun, and had a guest who may have landed during them, since a day.
func (a *asking) duesOfLateStays(ctx context.Context, since core.Date) (map[core.ID][]core.Due, error) {
	if known := a.s.lateStays.Load(); a.mask == nil && known != nil && known.revision == a.revision && known.since <= since {
		return known.dues, nil
	}
	late, err := a.ids(ctx, `SELECT DISTINCT b.id FROM arrival v CROSS JOIN booking_person p ON p.arrival = v.id
		CROSS JOIN booking b ON b.booking = p.booking
		WHERE v.at >= ? * 86400 AND b.arrived_on > 0 AND v.at / 86400 <= b.ends AND `+mayLandAfterFirstNight, since)
	if err != nil {
		return nil, err
	}
	dues, err := a.dues(ctx, late...)
	if _, writing := a.querier.(*tx); err == nil && a.mask == nil && !writing {
		a.s.lateStays.Store(&lateStays{a.revision, since, dues})
	}
	return dues, err
}

// fillMovesIn keeps a list from expecting a guest before she lands. It takes the rows' numbers too.
func (a *asking) fillMovesIn(ctx context.Context, rows []bookings.BookingRow, numbers []int64) error {
	if !slices.ContainsFunc(rows, func(r bookings.BookingRow) bool { return r.State == core.StateConfirmed }) {
		return nil
	}
	dues, err := a.lateDues(ctx, "b.booking IN list(?) AND +b.state = {booking: confirmed}", list(numbers))
	for i := range rows {
		r := &rows[i]
		if day := bookings.StayDaysOfRow(r, dues[r.Booking]).MovesIn; day > r.Dates.From && r.ArrivedOn.IsZero() {
			r.MovesIn = day
		}
	}
	return err
}

// arrivalAsOf folds an arrival's earlier entries, or all of them if then is zero. It is nil if there were none.
func (a *asking) arrivalAsOf(ctx context.Context, guest core.ID, then core.Clock) (*core.Arrival, error) {
	entries, err := entriesWhere(ctx, a.querier, "aggregate = record(?) AND +outcome = {outcome: applied} AND +clock <= ?",
		guest, cmp.Or(then, math.MaxInt64))
	if err != nil || len(entries) == 0 {
		return nil, err
	}
	was, _ := core.FoldArrival(a.sys, foldable(entries))
	return was, nil
}
