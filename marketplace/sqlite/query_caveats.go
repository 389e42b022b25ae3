package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/report"
)

// Caveats implements [report.CaveatSource]. It uses the filter's dates and organisations.
func (s *Store) Caveats(ctx context.Context, f marketplace.NightsFilter) (c report.Caveats, _ error) {
	err := s.ask(ctx, func(a *asking) error {
		f.By, f.Area, f.Group = 0, "", ""
		var last marketplace.ID
		var stays []marketplace.Stay
		err := a.each(ctx, `SELECT b.id, r.id, b.host_org, b.guest_org, b.starts, min(b.ends, ?1), p.arrival
			FROM booking b CROSS JOIN room r ON r.room = b.room CROSS JOIN booking_person p ON p.booking = b.booking
			WHERE b.state = {booking: confirmed} AND b.starts < ?1 AND p.left_on IS NULL ORDER BY b.starts, b.booking`,
			[]any{a.today}, func(scan scanner) error {
				var y marketplace.Stay
				var guest marketplace.ID
				err := scan(&y.Booking, &y.Room, &y.HostOrg, &y.GuestOrg, &y.Slept.From, &y.Slept.To, &guest)
				if y.Booking != last {
					stays, last = append(stays, y), y.Booking
				}
				stays[len(stays)-1].Persons = append(stays[len(stays)-1].Persons, guest)
				return err
			})
		if err != nil {
			return err
		}
		if rows := marketplace.GroupNights(stays, f, a.sys); len(rows) > 0 {
			c.Unrecorded = rows[0]
		}
		stays, err = collect(ctx, a, `SELECT id, host_org, guest_org, arrived_on, ends FROM booking
			WHERE state = {booking: arrived} AND ends < ?`, []any{a.today},
			func(y *marketplace.Stay) []any {
				return []any{&y.Booking, &y.HostOrg, &y.GuestOrg, &y.Slept.From, &y.Slept.To}
			})
		counted := slices.DeleteFunc(stays, func(y marketplace.Stay) bool { return a.mask.alters(y.Booking) })
		c.Unfinished = len(marketplace.SelectStays(counted, f, a.sys))
		return err
	})
	return c, err
}

// BookedUnchecked implements [report.CaveatSource].
func (s *Store) BookedUnchecked(ctx context.Context, nights marketplace.Range) (found bool, _ error) {
	err := s.ask(ctx, func(a *asking) error {
		_, err := one(ctx, a, `SELECT EXISTS (SELECT 1 FROM room r CROSS JOIN booking b ON b.room = r.room
			WHERE NOT r.safety_dated AND b.confirmed_at > 0 AND b.held_to > ? AND b.held_from < ?)`,
			[]any{nights.From, nights.To}, &found)
		return err
	})
	return found, err
}
