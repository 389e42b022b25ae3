package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/today"
)

// lacksBed is [roster.WithoutBed] for stored gaps. Its arguments are the time twice, the time since which a gap must have
// been shown, the time twice more, and the end of [roster.Soon].
const lacksBed = `EXISTS (SELECT 1 FROM gap g WHERE g.arrival = a.arrival AND g.kind = {gap: bed} AND g.holds <= ? AND g.held > ?
	AND g.shown > ? AND (g.every = 1 OR g.shown > ? AND (g.shows <= ? OR g.starts < ?)))`

// withoutBed is lacksBed for the plans as the user knows them. With stillNeeded, it leaves out gaps that have passed.
func (a *asking) withoutBed(ctx context.Context, w *where, stillNeeded bool) error {
	var since core.Instant
	if stillNeeded {
		since = a.now
	}
	plans, err := a.recheckAll(ctx)
	bedless := planRows(plans, func(p *recheckedPlan) bool {
		gaps := slices.Clone(a.gapsForLeads(p.arrival.Facts.Org, p.gaps))
		return roster.WithoutBed(slices.DeleteFunc(gaps, func(g command.Gap) bool { return g.Shows.Until <= since }), a.now)
	})
	w.and("iif(a.arrival IN list(?), a.arrival IN list(?), "+lacksBed+")",
		planRows(plans, nil), bedless, a.now, a.now, since, a.now, a.now, roster.Soon(a.today).To)
	return err
}

// shownGaps returns the gaps of an arrival that show now, the worst first. Only leads may know of a second room.
func (a *asking) shownGaps(ctx context.Context, row int64, r *guests.ArrivalRow) ([]command.Gap, error) {
	all, err := a.knownGaps(ctx, row, r.Arrival)
	all = slices.DeleteFunc(a.gapsForLeads(r.Org, all), func(g command.Gap) bool {
		return !g.Shows.Has(a.now) || g.Kind == core.GapDouble && !a.seesAll(visibility.Stays)
	})
	slices.SortStableFunc(all, func(x, y command.Gap) int { return int(x.Kind) - int(y.Kind) })
	for i := range all {
		a.markMove(ctx, &all[i], r.Arrival)
	}
	return all, err
}

// fillArrivalGaps adds the arrival's gaps to its row.
func (a *asking) fillArrivalGaps(ctx context.Context, r *guests.ArrivalRow, l listedArrival) error {
	hasHome := false
	if l.hasArranged {
		planned, _, err := plannedArrival(ctx, a, r.Arrival)
		if err != nil {
			return err
		}
		r.BedArranged, r.PickupArranged = planned.ArrangedFor(core.GapBed), planned.ArrangedFor(core.GapPickup)
		hasHome = !planned.Housing.From.IsZero()
	}
	if (r.BedArranged || hasHome) && r.Booking.IsZero() {
		arrival, err := trialView{ctx, a}.Arrival(r.Arrival)
		if err == nil {
			r.OwnHome, err = arrival.HasOwnHome(a.open(ctx))
		}
		if err != nil {
			return err
		}
		r.BedArranged = r.BedArranged || r.OwnHome
	}
	gaps, err := a.shownGaps(ctx, l.row, r)
	if p := a.plans.rechecked[r.Arrival]; p != nil {
		r.BedArranged = r.BedArranged || slices.ContainsFunc(p.Runs(), func(run arrivals.Run) bool { return run.Imported })
		r.PickupArranged = r.PickupArranged && !p.meeterLeft
	}
	for _, g := range gaps {
		switch {
		case !g.OfPickup():
			r.BedGap = cmp.Or(r.BedGap, g)
		case g.Kind == core.GapMisfit && !a.plans.rechecked[r.Arrival].IsPickup(g.About):
		case r.PickupGap.Kind == 0, r.PickupGap.Cause == command.CauseUnavailable: // a misfit says why
			r.PickupGap = g
		}
	}
	return err
}

// fillBookingGap adds to an agreed booking the gap that affects it, if any.
func (a *asking) fillBookingGap(ctx context.Context, r *bookings.BookingRow) error {
	if staying := !r.ArrivedOn.IsZero() && r.LeftOn.IsZero(); !staying && r.State != core.StateAccepted && r.State != core.StateConfirmed {
		return nil
	}
	if !a.seesAll(visibility.Stays) {
		hasOthers, err := one(ctx, a, `SELECT 1 FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
			WHERE b.id = ? AND p.arrival NOT IN `+supported, []any{r.Booking, a.me.Person, list(a.guestsGone)}, nil)
		if hasOthers || err != nil {
			if err != nil {
				return err
			}
			return a.fillHostsProblem(ctx, r)
		}
	}
	var guest core.ID // any of those who share it
	columns := append(gapColumns(&r.Gap), column{"p.arrival", &guest})
	_, err := oneRow(ctx, a, columns, `FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
		CROSS JOIN aggregate x ON x.subject = p.arrival CROSS JOIN gap g ON g.arrival = x.id
		WHERE b.id = :booking AND p.left_on IS NULL AND g.about = :booking AND g.shows <= :now AND g.shown > :now ORDER BY g.kind LIMIT 1`,
		params{"booking": r.Booking, "now": a.now}.Args())
	if err != nil || r.Gap.Kind != core.GapDouble && r.Gap.Kind != core.GapCountedTwice {
		return err
	}
	// A host must not learn that a guest who is still in the house has another room.
	plan, err := a.recheck(ctx, guest)
	if plan != nil && plan.IsBeingMoved() && r.Gap.Kind == core.GapDouble || r.Side != core.SideGuest {
		r.Gap = command.Gap{}
	}
	a.markMove(ctx, &r.Gap, guest)
	return err
}

// fillHostsProblem is fillBookingGap for someone who may not see the rest of every guest's plan.
func (a *asking) fillHostsProblem(ctx context.Context, r *bookings.BookingRow) error {
	people, err := a.ids(ctx, `SELECT p.arrival FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
		WHERE b.id = ? AND p.left_on IS NULL ORDER BY p.place`, r.Booking)
	for _, id := range people {
		guest, row, guestErr := plannedArrival(ctx, a, id)
		beds, bedsErr := storeIndex{ctx, a}.BedsOf(id)
		own := slices.IndexFunc(beds, func(b command.PlannedBed) bool { return b.Booking == r.Booking })
		if err := cmp.Or(guestErr, bedsErr); err != nil {
			return err
		}
		if row == 0 || own < 0 { // their record has not arrived, but a sharer's may have
			continue
		}
		if g := guests.ProblemForHost(&guest, beds[own], a.now); g.Kind != 0 && (r.Gap.Kind == 0 || g.Kind < r.Gap.Kind) {
			r.Gap = g
		}
	}
	return err
}

// markMove lets a list tell a planned move from 2 bookings of which one should be cancelled.
func (a *asking) markMove(ctx context.Context, g *command.Gap, guest core.ID) {
	from, _ := bookings.PlannedMove(trialView{ctx, a}, g, guest)
	g.Moving = from != nil
}

// maxBroken limits the broken plans listed in a receipt.
const maxBroken = 20

// describeBroken describes the plans that a command broke. It ignores errors, because the command is already committed.
func (s *Store) describeBroken(ctx context.Context, broken []brokenPlan) (all []command.BrokenPlan) {
	_ = s.ask(ctx, func(a *asking) error {
		src := a.lookups(ctx)
		for _, b := range pageOf(broken, maxBroken, 0) {
			if !b.gap.Shows.Has(a.now) || b.gap.Cause == command.CauseDeclined { // nothing had been agreed
				continue
			}
			known, _ := a.recheck(ctx, b.arrival)
			sameCause := func(g command.Gap) bool { return g.About == b.gap.About && g.Cause == b.gap.Cause }
			if b.gap.Kind == core.GapTwoDrivers && known != nil && !slices.ContainsFunc(known.gaps, sameCause) {
				continue // the lead chose this driver last
			}
			if plan := today.BrokenPlan(src, b.arrival, b.gap); src.err == nil {
				all = append(all, plan)
			}
		}
		return src.err
	})
	return all
}

// fillArrivalTasks adds one task for each gap of an arrival that shows now.
func (a *asking) fillArrivalTasks(ctx context.Context, row int64, d *arrivals.ArrivalDetail) error {
	gaps, err := a.shownGaps(ctx, row, &d.ArrivalRow)
	src := a.lookups(ctx)
	d.Tasks = today.ArrivalTasks(src, d.Arrival, gaps)
	return cmp.Or(err, src.err)
}

// fillMisfit marks, for the guests' side, an agreed booking that the rule for rooms now objects to.
func (a *asking) fillMisfit(ctx context.Context, r *bookings.BookingRow) error {
	agreed := r.State.In(core.StateAccepted, core.StateConfirmed, core.StateArrived)
	if !agreed || r.Gap.Kind != 0 || r.Dates.To <= a.today || len(a.myOrgs()) == 0 {
		return nil
	}
	guests, err := a.ids(ctx, "SELECT p.arrival FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking WHERE b.id = ?", r.Booking)
	for i := 0; i < len(guests) && err == nil; i++ {
		var misfits []command.Gap
		misfits, err = a.misfitsOf(ctx, guests[i])
		if n := slices.IndexFunc(misfits, func(g command.Gap) bool { return g.About == r.Booking }); n >= 0 {
			r.Gap = misfits[n]
		}
	}
	return err
}

// Gaps returns what this person's newcomers lack, the most pressing first.
func (s *Store) Gaps(ctx context.Context, f arrivals.GapFilter) (all arrivals.GapList, err error) {
	err = s.ask(ctx, func(a *asking) error {
		var rows today.Rows
		if err := a.readGaps(ctx, &rows); err != nil {
			return err
		}
		if err := a.readJourneys(ctx, &rows, journeyScope{GapFilter: f, withGaps: true}); err != nil {
			return err
		}
		src := a.lookups(ctx)
		all, err = today.GapList(src, &rows, f)
		return cmp.Or(src.err, err)
	})
	return all, err
}

// openGaps is the gaps g that are not over at the time ?1, with their arrivals a. They belong to the newest records, so
// reading on from the first is quicker than looking up each one and sorting.
const openGaps = `gap g CROSS JOIN arrival a ON a.arrival = g.arrival
	WHERE g.arrival >= (SELECT min(+arrival) FROM main.gap WHERE shown > ?1) AND +g.shown > ?1`

// readGaps reads the gaps that show now, and the nights for which hosts are being asked.
func (a *asking) readGaps(ctx context.Context, rows *today.Rows) error {
	return a.readGapsExcept(ctx, rows, nil)
}

// readGapsExcept saves reading the stored gaps of some arrivals, given by their rows.
func (a *asking) readGapsExcept(ctx context.Context, rows *today.Rows, known []int64) (err error) {
	if len(a.affairs(ctx).Orgs) == 0 {
		return nil
	}
	columns := func(g *today.Gap) []column {
		const agreedBy = `iif(g.about IS NULL, '',
			coalesce((SELECT guest_org FROM booking WHERE id = g.about), (SELECT guest_org FROM pairing WHERE id = g.about)))`
		return append(gapColumns(&g.Gap), column{"a.id", &g.Arrival}, column{"a.at", &g.At}, column{"a.org", &g.Org}, column{agreedBy, &g.AgreedBy})
	}
	rows.Gaps, err = collectRows(ctx, a, columns, `FROM `+openGaps+` AND g.shows <= ?1
		AND g.arrival NOT IN list(?4)
		AND (?2 OR g.about IS NOT NULL OR g.org IN list(?3)) ORDER BY g.arrival, g.place`,
		[]any{a.now, a.me.Roles.Has(core.RoleCoordinator), list(a.affairs(ctx).Orgs), list(known)})
	if err != nil {
		return err
	}
	plans, err := a.recheckAll(ctx)
	if err != nil {
		return err
	}
	agreedBy := map[core.ID]string{}
	rows.Gaps = slices.DeleteFunc(rows.Gaps, func(g today.Gap) bool {
		agreedBy[g.About] = g.AgreedBy
		return a.plans.rechecked[g.Arrival] != nil
	})
	for _, p := range plans {
		f := &p.arrival.Facts
		for _, g := range a.gapsForLeads(f.Org, p.gaps) {
			if g.Shows.Has(a.now) {
				landing := today.Landing{Arrival: p.arrival.ID, At: f.At}
				rows.Gaps = append(rows.Gaps, today.Gap{Gap: g, Landing: landing, Org: f.Org, AgreedBy: agreedBy[g.About]})
			}
		}
	}
	rows.Requested, err = a.requestedNights(ctx)
	return err
}
