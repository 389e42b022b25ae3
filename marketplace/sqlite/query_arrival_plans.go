package sqlite

import (
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// planCache is what one query has read for guests' plans.
type planCache struct {
	// rechecked has the plans whose gaps differ from the stored ones, and nil for others that have been checked.
	rechecked map[core.ID]*recheckedPlan
	complete  bool
	displaced []safety.Displaced
	keptAway  *safety.KeptAwayRule
	guests    map[core.ID]*core.Arrival // because rechecking and wording a plan read one many times
	stored    map[int64][]command.Gap   // of a page of arrivals, by row

	imported      map[core.ID][]core.Range
	importedSince core.Date
}

// recheckedPlan is the plan of a guest about whom the user knows more than the projection can.
type recheckedPlan struct {
	arrivals.GuestPlan
	row           int64
	arrival       *core.Arrival
	misfits, gaps []command.Gap
	meeterLeft    bool
}

// plan returns a guest's plan. It is empty if their record is not here.
func (a *asking) plan(ctx context.Context, guest core.ID) (*arrivals.GuestPlan, error) {
	p, err := a.recheck(ctx, guest)
	if p != nil {
		return &p.GuestPlan, err
	}
	if err != nil {
		return nil, err
	}
	return decide(ctx, a, func(l *lookups) *arrivals.GuestPlan { return l.PublicPlan(guest) })
}

// fewRechecks is how many guests are rechecked one at a time before it is quicker to do everyone.
const fewRechecks = 4

// recheck returns nil if the guest's stored gaps are all that the user knows.
func (a *asking) recheck(ctx context.Context, guest core.ID) (_ *recheckedPlan, err error) {
	switch _, known := a.plans.rechecked[guest]; {
	case known, a.plans.complete, guest.IsZero():
	case len(a.plans.rechecked) < fewRechecks:
		err = a.readRechecks(ctx, guest)
	default:
		err = a.readRechecks(ctx, core.ID{})
	}
	return a.plans.rechecked[guest], err
}

// recheckAll returns every plan that recheck would, in the order of their rows.
func (a *asking) recheckAll(ctx context.Context) (all []*recheckedPlan, err error) {
	if !a.plans.complete {
		err = a.readRechecks(ctx, core.ID{})
	}
	all = slices.DeleteFunc(slices.Collect(maps.Values(a.plans.rechecked)), func(p *recheckedPlan) bool { return p == nil })
	slices.SortFunc(all, func(x, y *recheckedPlan) int { return int(x.row - y.row) })
	return all, err
}

// readRechecks works out the plan of one guest or, if that is zero, of all whose stored gaps may not be the whole story.
func (a *asking) readRechecks(ctx context.Context, only core.ID) error {
	if a.plans.rechecked == nil {
		a.plans.rechecked = map[core.ID]*recheckedPlan{}
		a.plans.guests = map[core.ID]*core.Arrival{}
	}
	moment := recheckMoment{a.revision, a.me, a.now}
	mayShare := a.revision != 0 && a.mask == nil
	if kept := a.s.rechecks.Load(); mayShare && kept != nil && kept.moment == moment {
		a.plans.rechecked, a.plans.displaced, a.plans.complete = maps.Clone(kept.plans), kept.displaced, true
		return nil
	}
	err := a.workOutRechecks(ctx, only)
	if err == nil && mayShare && only.IsZero() {
		a.s.rechecks.Store(&sharedRechecks{moment, maps.Clone(a.plans.rechecked), a.plans.displaced})
	}
	return err
}

// sharedRechecks saves the several queries of one page from each rechecking everyone. They must not change it.
type sharedRechecks struct {
	moment    recheckMoment
	plans     map[core.ID]*recheckedPlan
	displaced []safety.Displaced
}

type recheckMoment struct {
	revision int64
	reader   core.Actor
	now      core.Instant
}

func (a *asking) workOutRechecks(ctx context.Context, only core.ID) error {
	a.plans.rechecked[only], a.plans.complete = nil, only.IsZero()
	if len(a.myOrgs()) == 0 {
		return nil
	}
	misfits, err := a.misfits(ctx, only)
	if err != nil {
		return err
	}
	guests, err := a.guestsWithOtherPlans(ctx, only)
	if err != nil {
		return err
	}
	if a.plans.displaced == nil {
		a.plans.displaced, err = safety.DisplacedGuests(trialView{ctx, a})
	}
	for _, x := range a.plans.displaced {
		guests = append(guests, x.Guests...)
	}
	for _, guest := range slices.AppendSeq(guests, maps.Keys(misfits)) {
		if err == nil && a.plans.rechecked[guest] == nil && (only.IsZero() || guest == only) {
			a.plans.rechecked[guest], err = a.readPlan(ctx, guest, misfits[guest])
		}
	}
	return err
}

// guestsWithOtherPlans finds those whose transport outside Settle may be out of date, or whose imported stay fills a gap.
func (a *asking) guestsWithOtherPlans(ctx context.Context, only core.ID) (all []core.ID, _ error) {
	whose := "TRUE"
	if !only.IsZero() {
		whose = "v.arrival = record(:guest)"
	}
	stops, err := safety.Guards{}.StoppedRooms(trialView{ctx, a})
	if err != nil {
		return nil, err
	}
	mayLackMeeter := stops != nil
	for person := range a.sys.Persons {
		mayLackMeeter = mayLackMeeter || a.sys.HasLeft(person, 0)
	}
	found, err := collect(ctx, a, `SELECT id, 0 FROM arrival v WHERE `+whose+` AND `+pickupMayBeAhead+` AND arranged <> ''
			AND (max(lands_since, airport_since) > 0 OR :mayLackMeeter AND char(10) || arranged LIKE '%' || char(10) || {gap: pickup} || ' %'
				OR EXISTS (SELECT 1 FROM gap g WHERE g.arrival = v.arrival AND g.cause = {cause: arranged}))
		UNION SELECT v.id, v.at FROM (SELECT 1 FROM statement WHERE kind = :stayImported LIMIT 1) CROSS JOIN arrival v
			CROSS JOIN gap g ON g.arrival = v.arrival
			WHERE `+whose+` AND v.at < :now AND v.closed = 0 AND g.kind = {gap: bed} AND g.starts < :today ORDER BY 2`,
		params{"guest": only, "now": a.now, "today": a.today, "stayImported": core.StayImported{}.Kind(), "mayLackMeeter": mayLackMeeter}.Args(),
		func(l *today.Landing) []any { return []any{&l.Arrival, &l.At} })
	for i := 0; i < len(found) && err == nil; i++ {
		var stays []core.Range
		if !found[i].At.IsZero() {
			stays, err = a.finishedStays(ctx, found[i].Arrival, found[i].At)
		}
		if found[i].At.IsZero() || len(stays) > 0 {
			all = append(all, found[i].Arrival)
		}
	}
	return all, err
}

// finishedStays returns the finished stays that lists give for a guest.
func (a *asking) finishedStays(ctx context.Context, guest core.ID, lands core.Instant) ([]core.Range, error) {
	if lands > a.now {
		return nil, nil
	}
	if c := &a.plans; c.imported == nil || lands.Date() < c.importedSince {
		since := lands.Date()
		if c.imported != nil { // so that they are read twice at most
			since = 0
		}
		stays, err := a.importedStays(ctx, since)
		if err != nil {
			return nil, err
		}
		c.imported, c.importedSince = map[core.ID][]core.Range{}, since
		for i := range stays {
			for _, person := range stays[i].Persons {
				c.imported[person] = append(c.imported[person], stays[i].Imported.Nights)
			}
		}
	}
	// What has been read depends on the other guests, so stays that ended before the landing are always left out.
	return slices.DeleteFunc(slices.Clone(a.plans.imported[guest]), func(nights core.Range) bool { return nights.To < lands.Date() }), nil
}

func (a *asking) readPlan(ctx context.Context, guest core.ID, misfits []command.Gap) (*recheckedPlan, error) {
	p := &recheckedPlan{misfits: misfits}
	found, err := one(ctx, a, "SELECT arrival FROM arrival WHERE arrival = record(?)", []any{guest}, &p.row)
	if !found || a.mask.hides(guest) {
		return nil, err
	}
	in, err := a.planInput(ctx, guest)
	if err != nil {
		return nil, err
	}
	in.Misfits = misfits
	if in.MeeterLeft, err = guests.MeeterHasLeft(trialView{ctx, a}, in.Arrival); err != nil {
		return nil, err
	}
	p.arrival, p.meeterLeft, p.GuestPlan = in.Arrival, in.MeeterLeft, arrivals.PlanOf(in)
	p.gaps = p.Gaps()
	if a.actsFor(p.arrival.Facts.Org) {
		var untold []command.Gap
		untold, err = p.Misdirected(trialView{ctx, a})
		p.gaps = append(p.gaps, untold...)
	}
	return p, err
}

// planInput reads what has been arranged for one guest.
func (a *asking) planInput(ctx context.Context, guest core.ID) (in arrivals.JourneyInput, err error) {
	in = arrivals.JourneyInput{System: a.sys, Reader: a.me, Now: a.now}
	if in.Arrival, err = (trialView{ctx, a}).Arrival(guest); err != nil {
		return in, err
	}
	beds, err := a.journeyBeds(ctx, guest)
	if err != nil {
		return in, err
	}
	pairings, err := a.journeyPairings(ctx, guest)
	if err != nil {
		return in, err
	}
	in.Beds, in.Pairings = beds[guest], pairings[guest]
	in.Imported, err = a.finishedStays(ctx, guest, in.Arrival.Facts.At)
	return in, err
}

func (a *asking) misfitsOf(ctx context.Context, guest core.ID) ([]command.Gap, error) {
	p, err := a.recheck(ctx, guest)
	if p == nil {
		return nil, err
	}
	return p.misfits, err
}

// knownGaps returns the gaps of a guest's plan.
func (a *asking) knownGaps(ctx context.Context, row int64, guest core.ID) ([]command.Gap, error) {
	if p, err := a.recheck(ctx, guest); err != nil {
		return nil, err
	} else if p != nil {
		return slices.Clone(p.gaps), nil
	}
	if gaps, ok := a.plans.stored[row]; ok {
		return slices.Clone(gaps), nil
	}
	return gapsOf(ctx, a, row)
}

// storedGaps is gapsOf for many rows.
func storedGaps(ctx context.Context, q querier, rows []int64) (map[int64][]command.Gap, error) {
	all := make(map[int64][]command.Gap, len(rows))
	for _, row := range rows {
		all[row] = nil
	}
	var row int64
	var g command.Gap
	columns := append(gapColumns(&g), column{"g.arrival", &row})
	// The primary key gives each person's gaps in order, and sorting them again is slow.
	err := eachRow(ctx, q, columns, "FROM json_each(?) j CROSS JOIN gap g ON g.arrival = j.value",
		[]any{list(slices.Sorted(maps.Keys(all)))}, func() error {
			all[row] = append(all[row], g)
			return nil
		})
	return all, err
}

// gapsForLeads leaves out what a stop has caused, unless the user is one of the guest's leads.
func (a *asking) gapsForLeads(org string, gaps []command.Gap) []command.Gap {
	return slices.DeleteFunc(slices.Clone(gaps), func(g command.Gap) bool {
		return g.Cause == command.CauseUnavailable && !a.actsFor(org)
	})
}

// planRows lists the rows of the plans that have such a gap, or of them all, for json_each.
func planRows(plans []*recheckedPlan, has func(*recheckedPlan) bool) string {
	var rows []int64
	for _, p := range plans {
		if has == nil || has(p) {
			rows = append(rows, p.row)
		}
	}
	return list(rows)
}
