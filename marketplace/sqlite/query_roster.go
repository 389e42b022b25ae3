package sqlite

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/today"
)

// Roster returns the people on the Arrivals page.
func (s *Store) Roster(ctx context.Context, f roster.Filter) (all roster.List, err error) {
	err = s.ask(ctx, func(a *asking) error {
		q := &rosterQuery{asking: a, filter: f}
		if all, err = q.choose(ctx); err != nil {
			return err
		}
		if all.Months, err = q.months(ctx); err != nil {
			return err
		}
		return q.complete(ctx, all.People)
	})
	return all, err
}

// rosterQuery first chooses people as cheaply as it can, and then reads the details of those who are in view.
type rosterQuery struct {
	*asking
	filter  roster.Filter
	bedless map[core.ID]bedNeed
}

func (q *rosterQuery) choose(ctx context.Context) (all roster.List, err error) {
	if all.People, err = q.group(ctx); err != nil {
		return all, err
	}
	searches := strings.TrimSpace(q.filter.Text) != ""
	var found []*roster.Person
	if searches || !q.filter.Lead.IsZero() {
		if found, err = q.search(ctx); err != nil {
			return all, err
		}
		isFound := idSet(roster.IDs(found))
		all.People = slices.DeleteFunc(all.People, func(p *roster.Person) bool { return !isFound[p.Arrival] })
	}
	// Closing a record does not take a guest out of their room, or give them another.
	withClosed := q.filter.Closed || slices.Contains([]roster.Group{roster.Due, roster.InNeed, roster.Staying, roster.NoBed}, q.filter.Group)
	all.People, all.Closed = q.narrow(all.People, withClosed)
	if searches {
		found, _ = q.narrow(found, q.filter.Closed)
		all.Matches = len(found)
	}
	if len(all.People) == 0 && all.Matches > 0 {
		all.People, all.OtherDates, all.Closed = found, true, 0
	}
	return all, nil
}

// narrow notes who needs a bed, and applies the filters for beds and closed records.
func (q *rosterQuery) narrow(people []*roster.Person, withClosed bool) (kept []*roster.Person, closed int) {
	for _, p := range people {
		need := q.bedless[p.Arrival]
		p.BedFrom, p.BedUntil = need.from, need.until
		switch {
		case q.filter.WithoutBed && p.BedFrom.IsZero():
		case p.Closed && !withClosed:
			closed++
		default:
			kept = append(kept, p)
		}
	}
	return kept, closed
}

func (q *rosterQuery) group(ctx context.Context) (_ []*roster.Person, err error) {
	if q.filter.Group == roster.Due || q.filter.Group == roster.InNeed {
		return q.due(ctx)
	}
	if q.bedless, err = q.bedsNeeded(ctx, core.MaxDate, nil); err != nil {
		return nil, err
	}
	var w where
	switch q.filter.Group {
	case roster.Landing:
		w = landingOn(q.filter.Dates)
	case roster.ThisWeek:
		w, err = q.whereArrivals(ctx, guests.ArrivalFilter{Within7: true, EveryOrg: true, Closed: true})
	case roster.Arriving:
		w = landingOn(roster.Soon(q.today))
		q.stillToCome(&w)
	case roster.Staying:
		w = q.staying()
	case roster.Chosen:
		w = among(q.filter.InView)
	case roster.NoBed:
		w = among(q.bedlessBefore(roster.Soon(q.today).To))
	}
	if err != nil {
		return nil, err
	}
	return q.peopleWhere(ctx, w)
}

// due returns the overview, and then the others of its period, who need nothing yet or only a bed.
func (q *rosterQuery) due(ctx context.Context) ([]*roster.Person, error) {
	f := today.OverviewFilter{GapFilter: arrivals.GapFilter{Within: q.filter.Days}, Lacking: q.filter.Group == roster.InNeed}
	f.EveryOrg = q.filter.Org != roster.Supported
	var codes []string // of the chosen trust, and any that merged into it
	if f.EveryOrg && q.coordinates() {
		codes = q.orgCodes(q.filter.Org)
	}
	if len(codes) == 1 {
		f.Org = codes[0]
	}
	rows := &today.Rows{Overview: q.wording()}
	overview, err := q.overview(ctx, f, rows)
	if err != nil {
		return nil, err
	}
	period := core.Range{From: q.today, To: q.today + core.Date(f.Within) + 1}
	if f.Within == 0 {
		period.To = core.MaxDate
	}
	end := period.To
	if q.filter.Text != "" { // which may find anyone
		end = core.MaxDate
	}
	if q.bedless, err = q.bedsNeeded(ctx, end, rows.Journeys); err != nil {
		return nil, err
	}
	var people []*roster.Person
	for _, p := range overview {
		if !p.Colleague && (codes == nil || slices.Contains(codes, p.Org)) {
			people = append(people, &roster.Person{Person: p})
		}
	}
	if f.Lacking {
		return people, nil
	}
	others, err := q.alsoIn(ctx, period, rows.Journeys, idSet(roster.IDs(people)))
	slices.SortStableFunc(others, func(a, b *roster.Person) int { return roster.NextFirst(a.Lands.Date(), b.Lands.Date(), q.today) })
	return append(people, others...), err
}

// alsoIn returns who is listed after the overview. With no limit of days, that is everyone whom a lead looks after now.
func (q *rosterQuery) alsoIn(
	ctx context.Context, period core.Range, underWay []today.Journey, listed map[core.ID]bool,
) ([]*roster.Person, error) {
	isListed := func(p *roster.Person) bool { return listed[p.Arrival] }
	landing := landingOn(period)
	landing.and("(? OR NOT a.closed)", q.filter.Closed)
	expected, err := q.peopleWhere(ctx, landing)
	if err != nil {
		return nil, err
	}
	expected = slices.DeleteFunc(expected, isListed)
	for _, p := range expected {
		listed[p.Arrival] = true
	}

	// Finding people by their IDs is slow, so it is kept for the few who are left.
	named := q.bedlessBefore(period.To)
	var staying, w where
	if q.filter.Days == 0 {
		staying = q.staying()
		for _, j := range underWay {
			if !listed[j.Arrival] && roster.IsLookedAfter(j.Journey) {
				named = append(named, j.Arrival)
			}
		}
	}
	w.either(staying, among(slices.DeleteFunc(named, func(id core.ID) bool { return listed[id] })))
	rest, err := q.peopleWhere(ctx, w)
	return append(expected, slices.DeleteFunc(rest, isListed)...), err
}

func (q *rosterQuery) months(ctx context.Context) (firsts []core.Date, _ error) {
	if !q.filter.Months {
		return nil, nil
	}
	var w where
	w.and("(? OR NOT a.closed)", q.filter.Closed)
	q.onlyAt(ctx, &w, q.filter.Org)
	hours, err := collectColumn[core.Instant](ctx, q.asking, "SELECT DISTINCT a.at / 3600 * 3600 FROM arrival a"+w.String(), w.args)
	for _, hour := range hours { // because SQL does not know when the clocks change
		firsts = append(firsts, roster.Month(hour.Date()).From)
	}
	thisMonth := roster.Month(q.today).From
	slices.SortFunc(firsts, func(a, b core.Date) int { return roster.NextFirst(a, b, thisMonth) })
	return slices.Compact(firsts), err
}

func (q *rosterQuery) bedlessBefore(end core.Date) (people []core.ID) {
	for id, need := range q.bedless {
		if need.from < end {
			people = append(people, id)
		}
	}
	return people
}

// search returns everyone with the filter's lead and text, whenever they land.
func (q *rosterQuery) search(ctx context.Context) ([]*roster.Person, error) {
	f := guests.ArrivalFilter{Lead: q.filter.Lead, Closed: true}
	led, err := q.whereArrivals(ctx, f)
	if err != nil {
		return nil, err
	}
	if strings.TrimSpace(q.filter.Text) == "" {
		return q.peopleWhere(ctx, led)
	}
	f.Text, f.OrManager = q.filter.Text, q.filter.OrManager
	named, err := q.whereArrivals(ctx, f)
	if err != nil {
		return nil, err
	}
	flying, err := q.onFlight(ctx, led)
	if err != nil {
		return nil, err
	}
	var w where
	w.either(named, among(flying))
	return q.peopleWhere(ctx, w)
}

// onFlight finds people by their flight, with or without its space, for as long as their journey lasts.
func (q *rosterQuery) onFlight(ctx context.Context, w where) (found []core.ID, _ error) {
	w.and("a.at >= ?", startOf(q.today-guests.JourneyLasts))
	q.onlyAt(ctx, &w, q.filter.Org)
	var people []roster.Person
	var lasts []int64
	err := q.each(ctx, "SELECT a.id, a.airport, a.last_entry FROM arrival a"+w.String(), w.args, func(scan scanner) error {
		last := len(people)
		people, lasts = append(people, roster.Person{}), append(lasts, 0)
		return scan(&people[last].Arrival, &people[last].Airport, &lasts[last])
	})
	if err != nil {
		return nil, err
	}
	opened, err := q.personalAll(ctx, lasts)
	for i, fields := range opened {
		flight := fields[core.FieldFlight]
		words := []string{guests.NameIn(fields), people[i].Airport, flight, strings.ReplaceAll(flight, " ", "")}
		if written.Holds(written.Fold(strings.Join(words, " ")), q.filter.Text) {
			found = append(found, people[i].Arrival)
		}
	}
	return found, err
}

// peopleWhere returns the matching people at the filter's trusts, by landing.
func (q *rosterQuery) peopleWhere(ctx context.Context, w where) (people []*roster.Person, _ error) {
	q.onlyAt(ctx, &w, q.filter.Org)
	err := q.each(ctx, "SELECT a.id, a.at, a.closed FROM arrival a"+w.String()+" ORDER BY a.at, a.id", w.args, func(scan scanner) error {
		p := new(roster.Person)
		people = append(people, p)
		return scan(&p.Arrival, &p.Lands, &p.Closed)
	})
	return people, err
}

func idSet(ids []core.ID) map[core.ID]bool {
	set := make(map[core.ID]bool, len(ids))
	for _, id := range ids {
		set[id] = true
	}
	return set
}
