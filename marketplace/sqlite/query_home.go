package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// Home is [Store.Agenda] for the user, with the counts that open lists of arrivals.
func (s *Store) Home(ctx context.Context, q today.Query) (h roster.Home, err error) {
	err = s.ask(ctx, func(a *asking) error {
		trusts, err := a.trustsInUse(ctx)
		if err != nil {
			return err
		}
		compares := len(trusts) > 1
		rows, err := a.readAgenda(ctx, &h.Agenda, q, compares)
		if err != nil {
			return err
		}
		if err := a.tally(ctx, &h.Today); err != nil {
			return err
		}
		if err := a.tallyLists(ctx, &h.Agenda); err != nil {
			return err
		}
		if err := a.countByTrust(ctx, a.stayingPast(a.today), func(_ string, n int) { h.MayHaveLeft += n }); err != nil {
			return err
		}
		if err := a.countUnrecorded(ctx, &h); err != nil {
			return err
		}
		if !a.coordinates() {
			return a.countByTrust(ctx, a.staying(), func(_ string, n int) { h.Staying += n })
		}
		var journeys []today.Journey
		if compares {
			journeys = rows.Journeys
			if err := a.countWaiting(ctx, trusts, rows); err != nil {
				return err
			}
			if err := a.fillRent(ctx, trusts); err != nil {
				return err
			}
		}
		return a.countGroups(ctx, &h, trusts, journeys)
	})
	return h, err
}

func (a *asking) countUnrecorded(ctx context.Context, h *roster.Home) error {
	if err := a.countByTrust(ctx, a.stayingUnrecorded(), func(_ string, n int) { h.UnrecordedGuests += n }); err != nil {
		return err
	}
	if !a.seesAll(visibility.Figures) {
		return nil
	}
	first := a.today + 1 - core.Date(a.today.Time().Day())
	_, err := one(ctx, a, "SELECT sum(min(b.ends, ?) - max(b.starts, ?)) FROM booking b WHERE "+arrivalOverdue+" AND b.ends > ?",
		[]any{a.today, first, a.today, first}, &h.UnrecordedNights)
	return err
}

// stayingUnrecorded chooses those who should be in a room now, but are not recorded as staying in any.
func (a *asking) stayingUnrecorded() (w where) {
	w.and(`a.arrival IN (SELECT x.id FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
		CROSS JOIN aggregate x ON x.subject = p.arrival WHERE `+arrivalOverdue+` AND b.ends >= ? AND p.left_on IS NULL)`, a.today, a.today)
	w.and("NOT a.closed AND +a.at < ?", startOf(a.today+1))
	w.and(`NOT EXISTS (SELECT 1 FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
		WHERE p.arrival = a.id AND p.left_on IS NULL AND b.state = {booking: arrived})`)
	return w
}

// trustsInUse returns, for a coordinator, the trusts that have arrivals or a lead. The keys are their current codes.
func (a *asking) trustsInUse(ctx context.Context) (map[string]*roster.Trust, error) {
	trusts := map[string]*roster.Trust{}
	if !a.coordinates() {
		return trusts, nil
	}
	codes, err := collectColumn[string](ctx, a, "SELECT DISTINCT org FROM arrival", nil)
	if err != nil {
		return nil, err
	}
	for id, p := range a.sys.Persons {
		if p.Roles.Has(core.RoleLead) && a.sys.Reachable(id) {
			codes = append(codes, p.Org)
		}
	}
	silent, err := a.silentTrusts(ctx)
	if err != nil {
		return nil, err
	}
	for _, code := range codes {
		t := &roster.Trust{Org: a.sys.OrgOn(code, a.today)}
		t.SilentSince = silent[t.Org]
		if t.Name, err = a.org(ctx, t.Org); err != nil {
			return nil, err
		}
		trusts[t.Org] = t
	}
	return trusts, nil
}

func (a *asking) fillRent(ctx context.Context, trusts map[string]*roster.Trust) error {
	lastMonthEnd := a.today - core.Date(a.today.Time().Day())
	unchecked, err := collectColumn[string](ctx, a, "SELECT DISTINCT guest_org FROM booking WHERE state = {booking: confirmed} AND starts <= ?",
		[]any{lastMonthEnd})
	if err != nil {
		return err
	}
	src := a.lookups(ctx)
	for org, t := range trusts {
		t.Unchecked = slices.ContainsFunc(unchecked, func(code string) bool { return a.sys.OrgOn(code, a.today) == org })
		rent := src.RentReview(org)
		t.Rent = rent.Months.Where(func(m payment.MonthProgress) bool { return m.Ended })
		t.NoPayer = rent.NoPayers || slices.ContainsFunc(t.Rent, func(m payment.MonthProgress) bool { return m.NoPayer > 0 })
	}
	return src.err
}

func (a *asking) countGroups(ctx context.Context, h *roster.Home, trusts map[string]*roster.Trust, journeys []today.Journey) error {
	at := func(org string) *roster.Trust { return trusts[a.sys.OrgOn(org, a.today)] }
	soon := roster.Soon(a.today)
	arriving := landingOn(soon)
	arriving.and("NOT a.closed")
	a.stillToCome(&arriving)
	if err := a.countByTrust(ctx, arriving, func(org string, n int) { at(org).Arriving += n }); err != nil {
		return err
	}
	if err := a.countByTrust(ctx, a.staying(), func(org string, n int) { at(org).Staying += n }); err != nil {
		return err
	}
	bedless, err := a.bedsNeeded(ctx, soon.To, journeys)
	for _, need := range bedless {
		if need.from < soon.To {
			at(need.org).AddNoBed(need.from)
		}
	}
	for _, t := range trusts {
		h.ByTrust = append(h.ByTrust, *t)
		h.Staying += t.Staying
		h.NoBed += t.NoBed
	}
	roster.SortTrusts(h.ByTrust)
	return err
}

func (a *asking) countWaiting(ctx context.Context, trusts map[string]*roster.Trust, rows *today.Rows) error {
	all, err := a.waitingForHelp(ctx, rows, waiting.Filter{})
	for _, p := range all.People {
		if t := trusts[a.sys.OrgOn(p.Org, a.today)]; t != nil { // a colleague's employer may have no row
			t.Waiting++
			if p.Awaited[0].Due < a.today {
				t.Overdue++
			}
		}
	}
	for org, t := range trusts {
		t.Unreadable = all.Unreadable[org]
	}
	return err
}

func (a *asking) countByTrust(ctx context.Context, w where, add func(org string, n int)) error {
	a.onlyAt(ctx, &w, "")
	return a.each(ctx, "SELECT a.org, count(*) FROM arrival a"+w.String()+" GROUP BY a.org", w.args, func(scan scanner) error {
		var org string
		var n int
		if err := scan(&org, &n); err != nil {
			return err
		}
		add(org, n)
		return nil
	})
}
