package sqlite

import (
	"context"

	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

// These choose the people both for Home's counts and for the lists that they open. Each condition is on the arrival a.

func (a *asking) coordinates() bool { return a.me.Roles.Has(core.RoleCoordinator) }

// onlyAt applies [roster.Filter.Org].
func (a *asking) onlyAt(ctx context.Context, w *where, org string) {
	a.onlyOwnArrivals(w)
	switch {
	case org == roster.Supported || !a.coordinates():
		w.and("(a.org IN list(?) OR ? IN (a.pastoral, iif(?, a.lead, NULL)))",
			list(a.affairs(ctx).Orgs), a.me.Person, a.coordinates())
	case org != "":
		w.and("a.org IN list(?)", list(a.orgCodes(org)))
	}
}

func among(people []core.ID) (w where) {
	w.and("a.arrival IN (SELECT x.id FROM json_each(?) j CROSS JOIN aggregate x ON x.subject = unhex(j.value))", list(people))
	return w
}

func landingOn(days core.Range) (w where) {
	if !days.From.IsZero() {
		w.and("a.at >= ?", startOf(days.From))
	}
	if !days.To.IsZero() {
		w.and("a.at < ?", startOf(days.To))
	}
	return w
}

// stillToCome leaves out those of today's arrivals a who have moved in. It mirrors [arrivals.Journey.MovedIn].
func (a *asking) stillToCome(w *where) {
	sixToday := startOf(a.today) + day/4 // an earlier landing belongs to last night
	w.and(`(a.at >= ? OR NOT EXISTS (SELECT 1 FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
		WHERE p.arrival = a.id AND p.left_on IS NULL AND b.state = {booking: arrived}
			AND b.arrived_on >= iif(a.at < ?, ?, ?) AND (b.people = 1 OR a.at <= ?)))`,
		startOf(a.today+1), sixToday, a.today-1, a.today, a.now)
}

// overstayDays is how long after their booking a guest still counts as staying. Without it, the count of a lead who
// records no departures would only ever rise.
const overstayDays = 14

// staying leaves out a sharer who has left, or who lands on a later day.
func (a *asking) staying() where { return a.stayingPast(core.MaxDate) }

// stayingPast chooses those of them whose booking ends before a day.
func (a *asking) stayingPast(day core.Date) (w where) {
	w.and(`a.arrival IN (SELECT guest.arrival FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
		CROSS JOIN aggregate x ON x.subject = p.arrival CROSS JOIN arrival guest ON guest.arrival = x.id
		WHERE b.state = {booking: arrived} AND p.left_on IS NULL AND (b.people = 1 OR guest.at < ?) AND b.ends >= ? AND b.ends < ?)`,
		startOf(a.today+1), a.today-overstayDays, day)
	return w
}

type bedNeed struct {
	org         string
	from, until core.Date // see [roster.Person]
}

// bedsNeeded returns everyone, at any trust, who needs a bed before a date, and some who need one later. It is quicker
// if given journeys that have their gaps.
func (a *asking) bedsNeeded(ctx context.Context, end core.Date, known []today.Journey) (map[core.ID]bedNeed, error) {
	plans, err := a.recheckAll(ctx)
	if err != nil {
		return nil, err
	}
	requested, err := a.requestedNights(ctx)
	if err != nil {
		return nil, err
	}
	all := map[core.ID]bedNeed{}
	decide := func(id core.ID, org string, gaps []command.Gap) {
		switch gap := roster.BedNeeded(gaps, requested[id], a.now); {
		case gap.All:
			all[id] = bedNeed{org: org, from: gap.Nights.From}
		case gap.Kind != 0:
			all[id] = bedNeed{org, gap.Nights.From, gap.Nights.To}
		}
	}
	for _, p := range plans {
		decide(p.arrival.ID, p.arrival.Facts.Org, a.gapsForLeads(p.arrival.Facts.Org, p.gaps))
	}
	for _, j := range known {
		decide(j.Arrival, j.Org, j.Gaps)
	}
	stored, err := collect(ctx, a, `SELECT a.id, a.org, g.cause, g.starts, g.ends, g.every
		FROM `+openGaps+` AND g.kind = {gap: bed} AND g.holds <= ?1 AND g.held > ?1 AND (g.starts < ?2 OR g.shows <= ?1)
		AND g.arrival NOT IN list(?3) ORDER BY g.arrival, g.place`,
		[]any{a.now, end, list(rowsOfJourneys(known))}, func(g *today.Gap) []any {
			return []any{&g.Arrival, &g.Org, &g.Cause, &g.Nights.From, &g.Nights.To, &g.All}
		})
	var gaps []command.Gap // of one person
	present := core.Span{From: a.now, Until: a.now + 1}
	for i, g := range stored {
		g.Kind, g.Holds, g.Shows = core.GapBed, present, present // as the query has checked
		gaps = append(gaps, g.Gap)
		if i+1 < len(stored) && stored[i+1].Arrival == g.Arrival {
			continue
		}
		if a.plans.rechecked[g.Arrival] == nil {
			decide(g.Arrival, g.Org, gaps)
		}
		gaps = gaps[:0]
	}
	return all, err
}
