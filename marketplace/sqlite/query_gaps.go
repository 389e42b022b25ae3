package sqlite

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// lacksBed selects arrivals with no bed at all, or with missing nights that need attention by now. Its argument is the
// time, four times.
const lacksBed = `EXISTS (SELECT 1 FROM gap g WHERE g.arrival = a.arrival AND g.kind = {gap: bed} AND g.holds <= ? AND g.held > ?
	AND (g.every = 1 OR g.shows <= ? AND g.shown > ?))`

// withoutBed is lacksBed, with the guests whom markUnhoused marks.
func (a *asking) withoutBed(ctx context.Context, w *where) error {
	_, displaced, err := a.displacedGuests(ctx)
	unhoused := []int64{}
	for id, nights := range displaced {
		arrival, row, err := plannedArrival(ctx, a, id)
		if err != nil {
			return err
		}
		if len(nights) > 0 && a.actsFor(arrival.Facts.Org) {
			unhoused = append(unhoused, row)
		}
	}
	w.and("("+lacksBed+" OR a.arrival IN (SELECT value FROM json_each(?)))", a.now, a.now, a.now, a.now, list(unhoused))
	return err
}

// shownGaps returns the gaps of an arrival that show now, the worst first.
func (a *asking) shownGaps(ctx context.Context, row int64) ([]marketplace.Gap, error) {
	all, err := gapsOf(ctx, a, row)
	slices.SortStableFunc(all, func(x, y marketplace.Gap) int { return int(x.Kind) - int(y.Kind) })
	return slices.DeleteFunc(all, func(g marketplace.Gap) bool { return !g.Shows.Has(a.now) }), err
}

// fillArrivalGaps adds the arrival's gaps to its row.
func (a *asking) fillArrivalGaps(ctx context.Context, r *marketplace.ArrivalRow) error {
	planned, row, err := plannedArrival(ctx, a, r.Arrival)
	if err != nil {
		return err
	}
	r.BedArranged, r.PickupArranged = planned.ArrangedFor(marketplace.GapBed), planned.ArrangedFor(marketplace.GapPickup)
	gaps, err := a.gapsToShow(ctx, row, r.Arrival)
	for _, g := range slices.Backward(gaps) {
		if g.OfPickup() {
			r.PickupGap = g
		} else {
			r.BedGap = g
		}
	}
	if err != nil || !a.actsFor(r.Org) {
		return err
	}
	return a.markUnhoused(ctx, r)
}

// fillBookingGap adds to an agreed booking the gap that affects it, if any.
func (a *asking) fillBookingGap(ctx context.Context, r *marketplace.BookingRow) error {
	if staying := !r.ArrivedOn.IsZero() && r.LeftOn.IsZero(); !staying && r.State != marketplace.StateAccepted && r.State != marketplace.StateConfirmed {
		return nil
	}
	var guest marketplace.ID // any of those who share it
	_, err := one(ctx, a, "SELECT "+gapColumns+`, p.arrival FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
		CROSS JOIN aggregate x ON x.subject = p.arrival CROSS JOIN gap g ON g.arrival = x.id
		WHERE b.id = ?1 AND p.left_on IS NULL AND g.about = ?1 AND g.shows <= ?2 AND g.shown > ?2 ORDER BY g.kind LIMIT 1`,
		[]any{r.Booking, a.now}, append(gapFields(&r.Gap), &guest)...)
	if err != nil || r.Gap.Kind != marketplace.GapDouble && r.Gap.Kind != marketplace.GapCountedTwice {
		return err
	}
	// A host must not learn that a guest who is still in the house has another room.
	moving, err := a.isBeingMoved(ctx, guest)
	if moving && r.Gap.Kind == marketplace.GapDouble || r.Side != marketplace.SideGuest {
		r.Gap = marketplace.Gap{}
	}
	a.markMove(ctx, &r.Gap, guest)
	return err
}

// markMove lets a list tell a planned move from 2 bookings of which one should be cancelled.
func (a *asking) markMove(ctx context.Context, g *marketplace.Gap, guest marketplace.ID) {
	from, _ := g.PlannedMove(trialView{ctx, a}, guest)
	g.Moving = from != nil
}

// maxBroken limits the broken plans listed in a receipt.
const maxBroken = 20

// describeBroken describes the plans that a command broke. It ignores errors, because the command is already committed.
func (s *Store) describeBroken(ctx context.Context, broken []brokenPlan) (all []marketplace.BrokenPlan) {
	_ = s.ask(ctx, func(a *asking) error {
		src := a.taskSource(ctx)
		for _, b := range pageOf(broken, maxBroken, 0) {
			if !b.gap.Shows.Has(a.now) || b.gap.Cause == marketplace.CauseDeclined { // nothing had been agreed
				continue
			}
			if plan := today.BrokenPlan(src, b.arrival, b.gap); src.err == nil {
				all = append(all, plan)
			}
		}
		return src.err
	})
	return all
}

// fillArrivalTasks adds one task for each gap of an arrival that shows now, and marks a bed or pickup that no longer fits.
func (a *asking) fillArrivalTasks(ctx context.Context, row int64, d *marketplace.ArrivalDetail) error {
	gaps, err := a.gapsToShow(ctx, row, d.Arrival)
	if err != nil {
		return err
	}
	misfits, err := a.misfits(ctx, d.Arrival)
	for _, g := range misfits {
		gaps = append(gaps, g.Gap)
		ofDriver := slices.ContainsFunc(d.Pairings, func(p marketplace.PairingRow) bool {
			return p.Pairing == g.About && p.Kind == marketplace.OfferPickup && p.State == marketplace.PairingAccepted
		})
		if ofDriver {
			d.PickupGap = cmp.Or(d.PickupGap, g.Gap)
		} else if !g.OfPickup() {
			d.BedGap = cmp.Or(d.BedGap, g.Gap)
		}
	}
	src := a.taskSource(ctx)
	privacy, unread := safety.Guards{}.Privacy(trialView{ctx, a}, d.Arrival)
	d.BedsToBook = privacy.Unbooked()
	d.Tasks = today.GuestTasks(src, d.Arrival, gaps, privacy)
	return cmp.Or(err, unread, src.err)
}

// fillShortfall marks, for the guests' side, an agreed booking whose room no longer fits them.
func (a *asking) fillShortfall(ctx context.Context, d *marketplace.BookingDetail, r *marketplace.Room) error {
	agreed := d.State.In(marketplace.StateAccepted, marketplace.StateConfirmed, marketplace.StateArrived)
	if !agreed || d.Gap.Kind != 0 || d.Dates.To <= a.today || !a.actsFor(d.GuestOrg) {
		return nil
	}
	short, err := r.ShortfallOf(trialView{ctx, a}, &d.Fold)
	d.Gap = short.Gap(&d.Fold)
	return err
}

// Gaps returns what this person's newcomers lack, the most pressing first.
func (s *Store) Gaps(ctx context.Context, f marketplace.GapFilter) (all marketplace.GapList, err error) {
	err = s.ask(ctx, func(a *asking) error {
		var rows taskrows.Rows
		if err := a.readGaps(ctx, &rows); err != nil {
			return err
		}
		if rows.Safety.Displaced, rows.Unhoused, err = a.displacedGuests(ctx); err != nil {
			return err
		}
		if rows.Journeys, err = a.journeysUnderWay(ctx, journeyScope{GapFilter: f, withGaps: true}); err != nil {
			return err
		}
		src := a.taskSource(ctx)
		all, err = today.GapList(src, &rows, f)
		return cmp.Or(src.err, err)
	})
	return all, err
}

// readGaps reads the gaps that show now, and the airports that have a driver.
func (a *asking) readGaps(ctx context.Context, rows *taskrows.Rows) (err error) {
	if len(a.affairs(ctx).Orgs) == 0 {
		return nil
	}
	rows.Gaps, err = collect(ctx, a, "SELECT "+gapColumns+`, a.id, a.at, a.org, a.airport, iif(g.about IS NULL, '',
			coalesce((SELECT guest_org FROM booking WHERE id = g.about), (SELECT guest_org FROM pairing WHERE id = g.about)))
		FROM gap g INDEXED BY gap_shown CROSS JOIN arrival a ON a.arrival = g.arrival WHERE g.shown > ?1 AND g.shows <= ?1
		AND (?2 OR g.about IS NOT NULL OR g.org IN (SELECT value FROM json_each(?3))) ORDER BY g.arrival, g.place`,
		[]any{a.now, a.me.Roles.Has(marketplace.RoleCoordinator), list(a.affairs(ctx).Orgs)},
		func(g *taskrows.Gap) []any {
			return append(gapFields(&g.Gap), &g.Arrival, &g.At, &g.Org, &g.Airport, &g.AgreedBy)
		})
	if err == nil {
		err = a.addMisfits(ctx, rows)
	}
	if err == nil {
		rows.Requested, err = a.requestedNights(ctx)
	}
	if err != nil {
		return err
	}
	return a.each(ctx, "SELECT DISTINCT o.airports FROM offer o WHERE o.kind = ? AND "+offerStateAt+" = {offer: open}",
		[]any{marketplace.OfferPickup, a.today, a.today, a.today}, func(scan scanner) error {
			var codes string
			err := scan(&codes)
			rows.Airports = append(rows.Airports, strings.Split(strings.Trim(codes, ","), ",")...)
			return err
		})
}
