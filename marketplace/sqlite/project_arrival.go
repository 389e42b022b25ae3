package sqlite

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/sqlite/db"
)

var arrivalColumnNames = []string{
	"arrival", "id", "org", "site", "staff_group", "route", "at", "airport", "nights", "needs", "budget", "closed",
	"last_entry", "import_key", "lands_since", "airport_since", "elsewhere", "alias_entry", "arranged", "lead", "pastoral", "begun",
	"home_from", "lost_from", "looking_at", "joined_to",
}

var arrivalProjection = newProjection("arrival", "arrival", arrivalColumnNames...)

var apartInsert = db.NewInsert("apart", "last", "field", "entry")

// projectArrival replaces the row of an arrival; nil removes it.
func projectArrival(ctx context.Context, t *tx, a *aggregate, arrival *core.Arrival, isNew bool) error {
	t.replan(a.subject)
	if err := projectHelpCalls(ctx, t, a.subject, arrival, isNew); err != nil {
		return err
	}
	if err := projectArrivalAccess(ctx, t, a, arrival, isNew); err != nil {
		return err
	}
	if err := projectOwnColumns(ctx, t, a, isNew); err != nil {
		return err
	}
	if arrival != nil && arrival.Resident {
		arrival = nil
	}
	t.rememberNewArrival(a, arrival, isNew)
	if err := projectMove(ctx, t, a, arrival, isNew); err != nil {
		return err
	}
	if err := projectCalls(ctx, t, a.id, arrival, isNew); err != nil {
		return err
	}
	if !isNew {
		t.watchShares(ctx)
		// Duties may be due: volunteers need the new details, and other leads the address.
		if err := t.touchWhere(ctx, `SELECT offer FROM pairing WHERE arrival = ?1 AND state IN ({pairing: asked, accepted}) UNION SELECT b.room
			FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking WHERE p.arrival = ?1 AND b.state IN ({booking: accepted, confirmed, arrived})`, a.subject); err != nil {
			return err
		}
		if err := t.exec(ctx, "DELETE FROM apart WHERE last = (SELECT last_entry FROM arrival WHERE arrival = ?)", a.id); err != nil {
			return err
		}
	}
	if arrival == nil {
		return t.exec(ctx, "DELETE FROM arrival WHERE arrival = ?", a.id)
	}
	if arrival.WasMerged() { // incidents and stops follow a guest to her other records
		if err := t.noteSafetyChanged(ctx); err != nil {
			return err
		}
	}
	for _, h := range arrival.Apart {
		r := row{arrival.Last, h.Field, h.Entry}
		if err := r.resolveRefs(ctx, t); err != nil {
			return err
		}
		if err := t.queue(apartInsert, r...); err != nil {
			return err
		}
	}
	return arrivalProjection.write(ctx, t, isNew, arrivalValues(a.id, arrival))
}

func arrivalValues(number int64, arrival *core.Arrival) row {
	var arranged strings.Builder
	for _, x := range arrival.Arranged {
		fmt.Fprintf(&arranged, "%d %d %d\n", x.Gap, x.Days.From, x.Days.To)
	}
	f := &arrival.Facts
	return row{
		number, arrival.ID, f.Org, f.Site, f.Group, f.Route, f.At, f.Airport, f.Nights, f.Needs, f.Budget, arrival.Closed, arrival.Last, orNull(f.Import),
		arrival.LandsSince, arrival.AirportSince, arrival.ElsewhereFrom(), arrival.AliasIn(), arranged.String(),
		orNull(arrival.Lead()), orNull(arrival.Pastoral()), arrival.JourneyBegun(),
		arrival.Housing.From, arrival.Housing.LostFrom, arrival.Housing.LookingAt, orNull(arrival.JoinedTo),
	}
}

// replan marks these arrivals, so that their gaps are recomputed before the commit.
func (t *tx) replan(arrivals ...core.ID) {
	for _, id := range arrivals {
		t.plans[id] = true
	}
}

// replanWhere is replan for the arrivals that a query names.
func (t *tx) replanWhere(ctx context.Context, query string, args ...any) error {
	return t.each(ctx, query, args, func(scan scanner) error {
		var id core.ID
		err := scan(&id)
		t.plans[id] = true
		return err
	})
}

// projectGaps recomputes the gaps of the arrivals that replan marked.
func (t *tx) projectGaps(ctx context.Context) error {
	if len(t.plans) == 0 {
		return nil
	}
	if err := t.flush(); err != nil {
		return err
	}
	if err := t.wakeCalls(ctx); err != nil {
		return err
	}
	if err := t.wakeHelpCalls(ctx); err != nil {
		return err
	}
	if err := t.forgetReusedRows(ctx); err != nil {
		return err
	}
	for ids := range slices.Chunk(t.plansInRowOrder(), gapBatch) {
		agreed, err := readAgreements(ctx, t, ids)
		if err != nil {
			return err
		}
		for i, id := range ids {
			if err := t.projectGapsOf(ctx, id, agreed[i]); err != nil {
				return err
			}
		}
	}
	t.copies.guests = slices.AppendSeq(t.copies.guests, maps.Keys(t.plans))
	clear(t.plans)
	clear(t.newArrivals)
	return nil
}

var gapInsert = db.NewInsert("gap", "arrival", "place", "org", "kind", "cause", "about", "starts", "ends", "every", "holds", "held", "shows", "shown")

func (t *tx) projectGapsOf(ctx context.Context, id core.ID, agreed agreements) error {
	a, row, existing, err := t.arrivalWithGaps(ctx, id)
	if err != nil {
		return err
	}
	if row == 0 {
		return t.exec(ctx, "DELETE FROM gap WHERE arrival = record(?)", id)
	}
	gaps := arrivals.GapsOf(a, agreed.beds, agreed.pickups)
	if len(gaps)+len(existing) == 0 {
		return nil
	}
	if slices.Equal(gaps, existing) { // she may have moved to another trust
		return t.exec(ctx, "UPDATE gap SET org = ?1 WHERE arrival = ?2 AND org <> ?1", a.Facts.Org, row)
	}
	t.broken = append(t.broken, newlyBroken(id, existing, gaps)...)
	if len(existing) > 0 {
		if err := t.exec(ctx, "DELETE FROM gap WHERE arrival = ?", row); err != nil {
			return err
		}
	}
	for i := range gaps {
		g := &gaps[i]
		if err := t.queue(gapInsert, row, int64(i), a.Facts.Org, int64(g.Kind), int64(g.Cause), orNull(g.About), int64(g.Nights.From), int64(g.Nights.To), g.All,
			int64(g.Holds.From), int64(g.Holds.Until), int64(g.Shows.From), int64(g.Shows.Until)); err != nil {
			return err
		}
	}
	return nil
}

// gapsOf reads the stored gaps of the arrival with that row id.
func gapsOf(ctx context.Context, q querier, arrival int64) ([]command.Gap, error) {
	return collectRows(ctx, q, gapColumns, "FROM gap g WHERE g.arrival = ? ORDER BY g.place", []any{arrival})
}

func gapColumns(g *command.Gap) []column {
	return []column{
		{"g.kind", &g.Kind},
		{"g.cause", &g.Cause},
		{"g.about", &g.About},
		{"g.starts", &g.Nights.From},
		{"g.ends", &g.Nights.To},
		{"g.every", &g.All},
		{"g.holds", &g.Holds.From},
		{"g.held", &g.Holds.Until},
		{"g.shows", &g.Shows.From},
		{"g.shown", &g.Shows.Until},
	}
}

// plannedArrival reads the fields of an arrival that its gaps depend on, and its row id, which is zero if there is none.
func plannedArrival(ctx context.Context, q querier, id core.ID) (a core.Arrival, row int64, err error) {
	var arranged string
	f := &a.Facts
	columns := []column{
		{"arrival", &row},
		{"org", &f.Org},
		{"route", &f.Route},
		{"at", &f.At},
		{"airport", &f.Airport},
		{"nights", &f.Nights},
		{"closed", &a.Closed},
		{"lands_since", &a.LandsSince},
		{"airport_since", &a.AirportSince},
		{"arranged", &arranged},
		{"home_from", &a.Housing.From},
		{"lost_from", &a.Housing.LostFrom},
		{"looking_at", &a.Housing.LookingAt},
	}
	_, err = oneRow(ctx, q, columns, "FROM arrival WHERE arrival = record(?)", []any{id})
	for line := range strings.Lines(arranged) {
		var x core.Arrangement
		if _, err := fmt.Sscan(line, &x.Gap, &x.Days.From, &x.Days.To); err != nil {
			return a, row, err
		}
		a.Arranged = append(a.Arranged, x)
	}
	return a, row, err
}

// brokenPlan is a new gap caused by a broken agreement, such as a cancelled booking.
type brokenPlan struct {
	arrival core.ID
	gap     command.Gap
}

// newlyBroken returns the gaps in after that have a cause and were not in before.
func newlyBroken(arrival core.ID, before, after []command.Gap) (all []brokenPlan) {
	for _, g := range after {
		if g.Cause == command.CauseNone || slices.ContainsFunc(before, func(was command.Gap) bool { return was.Cause == g.Cause && was.About == g.About }) {
			continue
		}
		all = append(all, brokenPlan{arrival, g})
	}
	return all
}

func hasMoved(a *core.Arrival) bool {
	return a != nil && (len(a.Former) > 0 || a.MovingTo != "")
}

// projectMove lists an arrival that has changed organisation, or is about to.
func projectMove(ctx context.Context, t *tx, a *aggregate, arrival *core.Arrival, isNew bool) error {
	switch {
	case hasMoved(arrival):
		return t.exec(ctx, "INSERT OR REPLACE INTO arrival_move (arrival, asked_for, at) VALUES (?, ?, ?)", a.id, arrival.MovingTo, arrival.MovedAt())
	case isNew:
		return nil
	}
	return t.exec(ctx, "DELETE FROM arrival_move WHERE arrival = ?", a.id)
}

// projectArrivalAccess lists the entries of an arrival that belong in the access log.
func projectArrivalAccess(ctx context.Context, t *tx, a *aggregate, arrival *core.Arrival, isNew bool) error {
	if !isNew {
		if err := t.exec(ctx, "DELETE FROM arrival_access WHERE arrival = ?", a.id); err != nil {
			return err
		}
	}
	if arrival == nil {
		return nil
	}
	movedAt := make([]core.Clock, len(arrival.Former))
	for i := range a.entries {
		if move := slices.IndexFunc(arrival.Former, func(f core.FormerOrg) bool { return f.Move == a.entries[i].entry.Ref }); move >= 0 {
			movedAt[move] = a.entries[i].entry.Clock
		}
	}
	for i := range a.entries {
		e, org, isMove := &a.entries[i], arrival.Facts.Org, false
		// An entry is judged by the trust that the arrival was at when it was written.
		if next := slices.IndexFunc(movedAt, func(at core.Clock) bool { return e.entry.Clock <= at }); next >= 0 {
			org, isMove = arrival.Former[next].Org, arrival.Former[next].Move == e.entry.Ref
		}
		if !isMove && !accesslog.IsAboutArrival(t.sys, e.entry, org) {
			continue
		}
		if err := t.exec(ctx, "INSERT INTO arrival_access (arrival, entry, org) VALUES (?, ?, ?)", a.id, e.row, org); err != nil {
			return err
		}
	}
	return nil
}
