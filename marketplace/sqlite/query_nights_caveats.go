package sqlite

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/report"
)

// Caveats implements [report.CaveatSource]. It uses the filter's dates and organisations.
func (s *Store) Caveats(ctx context.Context, f nights.Filter) (report.Caveats, error) {
	nights, err := s.UnrecordedNights(ctx, f)
	return nights.Caveats, err
}

// UnrecordedNights is [Store.Caveats], with the unrecorded nights by month and by trust for those who may see small figures.
// It is empty for those who see no totals.
func (s *Store) UnrecordedNights(ctx context.Context, f nights.Filter) (c probable.Nights, _ error) {
	err := s.ask(ctx, func(a *asking) (err error) {
		if !a.seesAll(visibility.Totals) {
			return nil
		}
		f.By, f.Area, f.Group = 0, "", ""
		if c, err = a.unrecordedNights(ctx, f); err != nil {
			return err
		}
		stays, err := collect(ctx, a, `SELECT id, host_org, guest_org, arrived_on, ends FROM booking
			WHERE state = {booking: arrived} AND ends < ?`, []any{a.today},
			func(y *nights.Stay) []any {
				return []any{&y.Booking, &y.HostOrg, &y.GuestOrg, &y.Paid.From, &y.Paid.To}
			})
		counted := slices.DeleteFunc(stays, func(y nights.Stay) bool { return a.mask.alters(y.Booking) })
		c.Unfinished = len(nights.SelectStays(counted, f, a.sys))
		return err
	})
	return c, err
}

func (a *asking) unrecordedNights(ctx context.Context, f nights.Filter) (c probable.Nights, _ error) {
	whole := nights.NewReport(f, a.sys)
	f.By = nights.ByMonth | nights.ByGuestOrg
	parts := nights.NewReport(f, a.sys)
	err := a.eachOverdueStay(ctx, f.From, func(y nights.Stay) {
		whole.Add(&y)
		y.Persons, y.Room = nil, core.ID{} // the parts only need nights
		parts.Add(&y)
	})
	if err != nil {
		return c, err
	}
	if rows := whole.Rows(); len(rows) > 0 {
		c.Unrecorded = rows[0]
	}
	if !a.seesAll(visibility.Figures) {
		return c, nil
	}
	c.ByMonth, c.ByTrust = map[core.Date]int{}, map[string]int{}
	for _, row := range parts.Rows() {
		c.ByMonth[row.Month] += row.Nights
		c.ByTrust[a.sys.OrgOn(row.GuestOrg, a.today)] += row.Nights
	}
	return c, nil
}

// arrivalOverdue is [core.Booking.ArrivalOverdue] for a booking b. Its argument is today.
const arrivalOverdue = "b.state = {booking: confirmed} AND b.starts < ?"

// eachOverdueStay gives the past nights of bookings whose arrival is overdue, as if they were slept since the landing.
// It reuses Persons.
func (a *asking) eachOverdueStay(ctx context.Context, since core.Date, take func(nights.Stay)) error {
	dues, err := a.lateDues(ctx, arrivalOverdue, a.today)
	if err != nil {
		return err
	}
	var stay, next nights.Stay
	var guest core.ID
	err = a.each(ctx, `SELECT b.id, r.id, b.host_org, b.guest_org, b.starts, b.ends, p.arrival
		FROM booking b CROSS JOIN room r ON r.room = b.room CROSS JOIN booking_person p ON p.booking = b.booking
		WHERE `+arrivalOverdue+` AND b.ends > ? AND p.left_on IS NULL ORDER BY b.starts, b.booking`,
		[]any{a.today, since}, func(scan scanner) error {
			err := scan(&next.Booking, &next.Room, &next.HostOrg, &next.GuestOrg, &next.Paid.From, &next.Paid.To, &guest)
			if err != nil {
				return err
			}
			if next.Booking != stay.Booking {
				take(stay) // the first has no nights
				first := max(next.Paid.From, bookings.EmptyUntil(next.Paid, 0, dues[next.Booking]))
				next.Paid = core.Range{From: min(first, a.today), To: min(next.Paid.To, a.today)}
				next.Persons = stay.Persons[:0]
				stay = next
			}
			stay.Persons = append(stay.Persons, guest)
			return nil
		})
	if err != nil {
		return err
	}
	take(stay)
	return nil
}

// BookedUnchecked implements [report.CaveatSource].
func (s *Store) BookedUnchecked(ctx context.Context, nights core.Range) (found bool, _ error) {
	err := s.askAbout(ctx, visibility.Totals, func(a *asking) error {
		_, err := one(ctx, a, `SELECT EXISTS (SELECT 1 FROM room r CROSS JOIN booking b ON b.room = r.room
			WHERE NOT r.safety_dated AND b.confirmed_at > 0 AND b.held_to > ? AND b.held_from < ?)`,
			[]any{nights.From, nights.To}, &found)
		return err
	})
	return found, err
}

// SilentTrusts returns the trusts whose figures may be out of date here, with the day of the last news from their leads.
func (s *Store) SilentTrusts(ctx context.Context) (map[string]core.Date, error) {
	return get(ctx, s.ask, func(a *asking) (map[string]core.Date, error) {
		return a.silentTrusts(ctx)
	})
}

func (a *asking) silentTrusts(ctx context.Context) (map[string]core.Date, error) {
	standing, err := a.delivery(ctx)
	if err != nil || !a.seesAll(visibility.LastSeen) || len(standing.Others) == 0 {
		return nil, err
	}
	activities, err := a.activities(ctx)
	heard := map[string]core.Date{}
	for _, c := range standing.Others {
		if p := a.sys.Persons[c.Person]; p != nil && p.Roles.Has(core.RoleLead) {
			org, of := a.sys.OrgOn(p.Org, a.today), activities[c.Device]
			// A computer whose clock is ahead has no last entry yet, and is not silent.
			heard[org] = max(heard[org], cmp.Or(of.last, a.now).Date())
		}
	}
	maps.DeleteFunc(heard, func(org string, last core.Date) bool {
		return last+computer.SilentDays >= a.today || a.sys.IsLeadAt(a.me, org, a.today)
	})
	return heard, err
}
