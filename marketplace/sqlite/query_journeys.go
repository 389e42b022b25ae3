package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// journeyScope chooses among the journeys under way.
type journeyScope struct {
	arrivals.GapFilter
	withGaps  bool // also those that nobody has begun, and the gaps of each
	everyOrg  bool // also those that are not in the user's care, begun or not
	allInCare bool // count everyone as in the user's care
}

// traveller is an arrival whose journey is under way.
type traveller struct {
	foldKey
	row                    int64
	inCare, booked, paired bool
	hasSentBill            bool
	maySendPack            bool // this is their whole journey, from which a pack is marked as sent
	beds                   []arrivals.JourneyBed
	pairings               []arrivals.JourneyPairing
}

// readJourneys reads the journeys of arrivals and of colleagues.
func (a *asking) readJourneys(ctx context.Context, rows *today.Rows, scope journeyScope) (err error) {
	if rows.Journeys, err = a.journeysUnderWay(ctx, scope); err != nil {
		return err
	}
	rows.Colleagues, err = a.colleagueJourneys(ctx, scope)
	return err
}

// journeysUnderWay works out a brief journey for everyone who may need something, by landing.
func (a *asking) journeysUnderWay(ctx context.Context, scope journeyScope) ([]today.Journey, error) {
	people, err := a.travellers(ctx, scope)
	if err != nil {
		return nil, err
	}
	people = slices.DeleteFunc(people, func(p traveller) bool { return a.mask.hides(p.id) }) // the user could not act on it
	return a.briefJourneys(ctx, people, scope)
}

func (a *asking) briefJourneys(ctx context.Context, people []traveller, scope journeyScope) ([]today.Journey, error) {
	if err := a.prepareJourneys(ctx, people); err != nil {
		return nil, err
	}
	for i := range people {
		guest := a.folded[people[i].id]
		people[i].hasSentBill = guest != nil && guest.HasSentBill()
	}
	if err := a.fillBedNews(ctx, people...); err != nil {
		return nil, err
	}
	if err := a.reopen(ctx, a.keptRefs(people)); err != nil {
		return nil, err
	}
	basis, err := a.journeyBasis(ctx)
	if err != nil {
		return nil, err
	}
	basis.onlyStarted = !scope.withGaps && !scope.everyOrg
	all := make([]today.Journey, 0, len(people))
	var agreed []int64
	for _, p := range people {
		if a.folded[p.id] == nil {
			continue
		}
		j, err := a.briefJourney(ctx, p, basis)
		if err != nil {
			return nil, err
		}
		all = append(all, today.Journey{Journey: j.journey, Row: p.row, InCare: p.inCare})
		if p.booked || p.paired {
			agreed = append(agreed, p.row)
		} else if scope.withGaps { // quicker than reading them
			all[len(all)-1].Gaps = slices.Clone(j.gaps())
		}
	}
	if err := a.hearAnswers(ctx, all); err != nil {
		return nil, err
	}
	if !scope.withGaps {
		return all, nil
	}
	stored, err := storedGaps(ctx, a, agreed)
	for i := range all {
		a.fillJourneyGaps(ctx, &all[i], stored)
	}
	return all, err
}

// fillJourneyGaps keeps the gaps that apply now, as the user knows them.
func (a *asking) fillJourneyGaps(ctx context.Context, j *today.Journey, stored map[int64][]command.Gap) {
	gaps, isRead := stored[j.Row]
	if !isRead {
		gaps = j.Gaps
	}
	j.Gaps = slices.DeleteFunc(gaps, func(g command.Gap) bool { return g.Shows.Until <= a.now || !g.Holds.Has(a.now) })
	if p := a.plans.rechecked[j.Arrival]; p != nil {
		j.Gaps = a.gapsForLeads(j.Org, p.gaps)
	}
	for n := range j.Gaps {
		a.markMove(ctx, &j.Gaps[n], j.Arrival)
	}
}

// travellers leaves out people who land too far ahead or landed too long ago to need anything, unless their journey is
// begun or their plan has a loose end. It keeps the first few who are still to come, for the list of who lands next.
func (a *asking) travellers(ctx context.Context, scope journeyScope) ([]traveller, error) {
	sets, err := a.journeySets(ctx)
	if err != nil {
		return nil, err
	}
	callsFrom, _, err := a.callsFrom(ctx)
	if err != nil {
		return nil, err
	}
	near := arrivals.RemindedDays(sets, a.today)
	near.To = max(near.To, a.today+core.Date(max(scope.Within, guests.BedAhead))+2) // an early landing needs the night before
	return a.travellersWhere(ctx, isInCare, mayNeedAnything, params{
		"me":           a.me.Person,
		"trusts":       list(a.affairs(ctx).Orgs),
		"trust":        scope.Org,
		"allInCare":    scope.allInCare,
		"everyTrust":   scope.everyOrg,
		"withGaps":     scope.withGaps || scope.everyOrg,
		"now":          a.now,
		"landedSince":  startOf(a.today - guests.JourneyLasts),
		"buddySince":   startOf(a.today - volunteers.BuddyDays),
		"nearFirstDay": near.From,
		"nearFrom":     startOf(near.From),
		"nearUntil":    startOf(near.To),
		"moveOnBy":     a.today + arrivals.MoveOnAhead,
		"callsFrom":    callsFrom,
		"nextShown":    today.NextShown,
	}.Args())
}

// These narrow the arrivals a to those who may need anything. Their journeys then decide.
const (
	mayNeedAnything = ` WHERE a.closed = 0 AND (:everyTrust OR ` + isInCare + `)
		AND (a.at >= :landedSince AND (a.begun OR ` + hasOngoingHelp + ` OR ` + hasLostBuddy + ` OR :withGaps AND ` + mayHaveGaps + ` OR ` + isHosted + `)
			OR ` + mayBeMovingOn + ` OR ` + startsWorkSoon + `)`

	isInCare = "iif(:trust <> '', a.org = :trust, :allInCare OR a.org IN list(:trusts) OR :me IN (a.lead, a.pastoral))"

	hasOngoingHelp = `a.at < :now AND EXISTS (SELECT 1 FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
		WHERE p.arrival = a.id AND p.state IN ({pairing: accepted, ended})
			AND o.kind IN ({help: buddy, mentor, coach, dialect, family, exam, housing})
			AND (p.state = {pairing: accepted} OR o.kind = {help: buddy} AND max(a.at, p.answered_at) > :buddySince))`

	hasLostBuddy = `a.at >= :buddySince AND EXISTS (SELECT 1 FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
		WHERE p.arrival = a.id AND max(p.stopped_at, p.called_off) > 0 AND o.kind = {help: buddy})`

	mayHaveGaps = `CASE
		WHEN a.at >= :nearUntil THEN ` + hasBrokenPlan + ` OR a.arrival IN (SELECT a.arrival FROM arrival a
			WHERE a.at >= :nearUntil AND a.closed = 0 AND NOT a.begun AND ` + isInCare + ` AND NOT ` + hasBrokenPlan + `
			ORDER BY a.at, a.id LIMIT :nextShown)
		WHEN a.at < :nearFrom THEN a.arranged <> '' OR EXISTS (` + gapsAhead + `)
			OR EXISTS (SELECT 1 FROM pairing WHERE arrival = a.id AND state = {pairing: accepted})
			OR EXISTS (SELECT 1 FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
				WHERE p.arrival = a.id AND max(b.ends, b.left_on) >= :nearFirstDay)
		ELSE 1 END`
	gapsAhead     = "SELECT 1 FROM gap WHERE arrival = a.arrival AND shown > :now"
	hasBrokenPlan = "EXISTS (" + gapsAhead + " AND (cause <> {cause: none} OR kind NOT IN ({gap: bed, pickup})))"

	hasBedOutside = `a.arranged <> '' AND instr(char(10) || a.arranged, char(10) || {gap: bed} || ' ')`

	isHosted = `a.at < :nearUntil AND (` + hasBedOutside + `
		OR EXISTS (SELECT 1 FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking WHERE p.arrival = a.id
			AND (b.state = {booking: confirmed} OR b.arrived_on > 0) AND iif(b.left_on > 0, b.left_on, b.ends) > :callsFrom))`

	// A stay may be ending, or have ended lately.
	mayBeMovingOn = `((a.at < :now + 86400 OR a.nights = 0) AND a.at >= :landedSince AND a.arranged <> ''
			AND a.at / 86400 + a.nights < :moveOnBy + 2
		OR a.id IN (SELECT p.arrival FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
			WHERE b.state IN ({booking: confirmed, arrived, completed, ended_early}) AND b.ends >= :nearFirstDay
			AND coalesce(p.left_on, nullif(b.left_on, 0), b.ends) <= :moveOnBy))`

	startsWorkSoon = "a.airport = '' AND a.at > :now - 86400 AND a.at / 86400 < :moveOnBy"
)

func (a *asking) travellersWhere(ctx context.Context, inCare, condition string, args []any) ([]traveller, error) {
	all, err := collect(ctx, a, `SELECT a.arrival, a.id, g.revision, hex(g.state), `+inCare+`,
			EXISTS (SELECT 1 FROM booking_person WHERE arrival = a.id), EXISTS (SELECT 1 FROM pairing WHERE arrival = a.id)
		FROM arrival a CROSS JOIN aggregate g ON g.id = a.arrival`+condition+" ORDER BY a.at, a.id", args,
		func(t *traveller) []any {
			return []any{&t.row, &t.id, &t.revision, &t.state, &t.inCare, &t.booked, &t.paired}
		})
	return slices.DeleteFunc(all, func(t traveller) bool { return slices.Contains(a.guestsGone, t.id) }), err
}

// prepareJourneys reads what journeyInput needs for many people at once.
func (a *asking) prepareJourneys(ctx context.Context, people []traveller) error {
	var booked, paired []core.ID
	for _, p := range people {
		if p.booked {
			booked = append(booked, p.id)
		}
		if p.paired {
			paired = append(paired, p.id)
		}
	}
	pairings, err := a.journeyPairings(ctx, paired...)
	if err != nil {
		return err
	}
	beds, err := a.journeyBeds(ctx, booked...)
	if err != nil {
		return err
	}
	for i := range people {
		people[i].beds, people[i].pairings = beds[people[i].id], pairings[people[i].id]
	}
	return a.foldArrivals(ctx, people)
}

func (a *asking) journeyInput(ctx context.Context, p traveller) (in arrivals.JourneyInput, err error) {
	in = arrivals.JourneyInput{System: a.sys, Reader: a.me, Now: a.now, Arrival: a.folded[p.id]}
	in.Beds, in.Pairings = p.beds, p.pairings
	if p.inCare {
		in.Open = a.open(ctx)
	}
	in.Template, err = a.template(ctx, in.Arrival.Facts.Org, in.Arrival.Facts.At.Date())
	if err == nil {
		in.Upgraded, in.CallsWidened, err = a.callsFrom(ctx)
	}
	if err == nil {
		in.FirstDays, err = a.firstDays(ctx)
	}
	if err == nil {
		in.Misfits, err = a.misfitsOf(ctx, p.id)
	}
	if err == nil {
		in.Imported, err = a.finishedStays(ctx, p.id, in.Arrival.Facts.At)
	}
	if err == nil && p.inCare {
		in.KeptAway, err = a.keptFrom(ctx, p.id)
	}
	return in, err
}
