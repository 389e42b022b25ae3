package sqlite

import (
	"context"
	"fmt"
	"slices"

	"settle.example/settle/marketplace"
)

// lacksBed tells that the arrival has no bed: none at all, or none for nights that somebody should see to by now. The
// argument is the time, four times.
const lacksBed = `EXISTS (SELECT 1 FROM gap g WHERE g.arrival = a.arrival AND g.kind = 1 AND g.holds <= ? AND g.held > ?
	AND (g.every = 1 OR g.shows <= ? AND g.shown > ?))`

func (a *asking) withoutBed(w *where) { w.and(lacksBed, a.now, a.now, a.now, a.now) }

// gapTasks are what the plans of the newcomers lack for whom this person answers: one task for each of them, about what
// is worst.
func (a *asking) gapTasks(ctx context.Context) ([]task, error) {
	orgs := a.affairs().Orgs
	if len(orgs) == 0 {
		return nil, nil
	}
	var urgent marketplace.Date // up to this night a coordinator sees the newcomers of all
	if a.me.Roles.Has(marketplace.RoleCoordinator) {
		urgent = a.today + stepsIn
	}
	drivers, err := a.airportsServed(ctx)
	if err != nil {
		return nil, err
	}
	var all []task
	at := map[int64]int{}
	err = a.each(ctx, "SELECT "+gapColumns+`, a.arrival, a.id, a.at, a.airport FROM gap g CROSS JOIN arrival a ON a.arrival = g.arrival
		WHERE g.shown > ?1 AND g.shows <= ?1 AND (g.org IN (SELECT value FROM json_each(?2)) OR g.kind = 1 AND g.starts < ?3 OR g.cause > 0 AND a.at < ?4 AND a.at > ?1
			OR g.about IS NOT NULL AND g.kind NOT IN (1, 4) AND EXISTS (`+agreedBy+`))
		ORDER BY g.arrival, g.cause = 0 AND g.kind IN (1, 4) AND g.every = 0, g.kind, g.place`,
		[]any{a.now, list(orgs), urgent, startOf(urgent)}, func(scan scanner) error {
			var t task
			var lands marketplace.Instant
			var airport string
			g, err := scanGap(scan, &t.row, &t.about, &lands, &airport)
			if err != nil {
				return err
			}
			if g.Cause == marketplace.CauseConflict || g.Kind == marketplace.GapPickup && g.Cause == marketplace.CauseNone && !drivers(airport) {
				return nil // a task of its own; nobody to ask
			}
			if i, known := at[t.row]; known {
				all[i].gaps = append(all[i].gaps, g)
				return nil
			}
			t.kind, t.gaps, t.due = gapTask[g.Kind], []marketplace.Gap{g}, lands
			if g.Kind == marketplace.GapBed && !g.All {
				t.due = startOf(g.Nights.From)
			}
			at[t.row] = len(all)
			all = append(all, t)
			return nil
		})
	return all, err
}

// agreedBy finds a gap's booking or pairing among those of some organisations. Their leads see it through, also for a
// newcomer who has gone to another.
const agreedBy = `SELECT 1 FROM booking WHERE id = g.about AND guest_org IN (SELECT value FROM json_each(?2))
	UNION ALL SELECT 1 FROM pairing WHERE id = g.about AND guest_org IN (SELECT value FROM json_each(?2))`

// shownGaps is the gaps of an arrival that show now, the worst first.
func (a *asking) shownGaps(ctx context.Context, row int64) ([]marketplace.Gap, error) {
	all, err := gapsOf(ctx, a, row)
	slices.SortStableFunc(all, func(x, y marketplace.Gap) int { return int(x.Kind) - int(y.Kind) })
	return slices.DeleteFunc(all, func(g marketplace.Gap) bool { return !g.Shows.Has(a.now) }), err
}

// markArrival adds to a row what its plan lacks.
func (a *asking) markArrival(ctx context.Context, r *marketplace.ArrivalRow) error {
	planned, row, err := plannedArrival(ctx, a, r.Arrival)
	if err != nil {
		return err
	}
	r.BedArranged, r.PickupArranged = planned.ArrangedFor(marketplace.GapBed), planned.ArrangedFor(marketplace.GapPickup)
	gaps, err := a.shownGaps(ctx, row)
	for _, g := range slices.Backward(gaps) {
		if g.OfPickup() {
			r.PickupGap = g
		} else {
			r.BedGap = g
		}
	}
	return err
}

// markBooking adds to a booking that is agreed why it no longer holds.
func (a *asking) markBooking(ctx context.Context, r *marketplace.BookingRow) error {
	if staying := !r.ArrivedOn.IsZero() && r.LeftOn.IsZero(); !staying && r.State != marketplace.StateAccepted && r.State != marketplace.StateConfirmed {
		return nil
	}
	return a.each(ctx, "SELECT "+gapColumns+" FROM gap g WHERE g.arrival = "+numberOf+" AND g.about = ? AND g.shows <= ? AND g.shown > ? ORDER BY g.kind LIMIT 1",
		[]any{r.Arrival, r.Booking, a.now, a.now}, func(scan scanner) (err error) {
			r.Gap, err = scanGap(scan)
			return err
		})
}

// arrivalTasks is one task for each gap of an arrival that shows now.
func (a *asking) arrivalTasks(ctx context.Context, row int64, id marketplace.ID) ([]marketplace.Task, error) {
	gaps, err := a.shownGaps(ctx, row)
	all := make([]marketplace.Task, len(gaps))
	for i, g := range gaps {
		if err == nil {
			all[i], err = task{kind: gapTask[g.Kind], about: id, row: row, gaps: gaps[i : i+1]}.words(ctx, a)
		}
	}
	return all, err
}

// stepsIn is how many days before a night without a bed the coordinators see it beside the leads, who may be away.
const stepsIn = 7

// unledTasks are the organisations whose newcomers nobody answers for.
func (a *asking) unledTasks(ctx context.Context) ([]task, error) {
	unled := a.affairs().Unled
	if len(unled) == 0 {
		return nil, nil
	}
	var all []task
	err := a.each(ctx, `SELECT a.org, count(*), min(a.at) FROM arrival a WHERE a.closed = 0 AND a.at > ? AND a.org IN (SELECT value FROM json_each(?)) GROUP BY a.org`,
		[]any{a.now, list(unled)}, func(scan scanner) error {
			t := task{kind: marketplace.TaskNameLead}
			err := scan(&t.org, &t.together, &t.due)
			all = append(all, t)
			return err
		})
	return all, err
}

func (t task) unledWords(ctx context.Context, a *asking) (title, detail string, ways []marketplace.Way, err error) {
	name, err := a.org(ctx, t.org)
	coming := "a newcomer is"
	if t.together > 1 {
		coming = fmt.Sprintf("%d newcomers are", t.together)
	}
	return fmt.Sprintf("%s has no lead, and %s to come", name, coming), "Invite a lead, or give the role to a colleague there. Until then they are yours to look after.",
		[]marketplace.Way{{Label: "Name a lead", Do: marketplace.InvitePerson{Org: t.org, Roles: marketplace.RoleLead}, Open: true}}, err
}

var gapTask = map[marketplace.GapKind]marketplace.TaskKind{
	marketplace.GapBed: marketplace.TaskPlaceArrival, marketplace.GapPickup: marketplace.TaskMeetArrival, marketplace.GapDouble: marketplace.TaskTwoBeds,
	marketplace.GapClosed: marketplace.TaskGiveBack, marketplace.GapAstray: marketplace.TaskPlaceArrival, marketplace.GapTwoDrivers: marketplace.TaskGiveBack,
	marketplace.GapCountedTwice: marketplace.TaskCorrectStay,
}

// airportsServed tells for which airports somebody offers to meet newcomers now.
func (a *asking) airportsServed(ctx context.Context) (func(airport string) bool, error) {
	var everywhere bool
	served := map[string]bool{}
	err := a.each(ctx, "SELECT DISTINCT o.airports FROM offer o WHERE o.kind = ? AND "+offerStateAt+" = 0",
		[]any{marketplace.OfferPickup, a.today, a.today, a.today}, func(scan scanner) error {
			var airports string
			err := scan(&airports)
			for _, code := range within(airports) {
				served[code] = true
			}
			everywhere = everywhere || airports == ""
			return err
		})
	return func(airport string) bool { return everywhere || served[airport] }, err
}
