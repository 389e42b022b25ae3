package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/today"
)

// mostAssessed is the longest list in which everyone's needs are worked out, so that its heading can count them.
const mostAssessed = 400

// complete sorts the people, and reads the details of those whom the filter asks for.
func (q *rosterQuery) complete(ctx context.Context, people []*roster.Person) error {
	f := &q.filter
	if roster.IsByNeed(f.Sort) || len(people) <= mostAssessed {
		if err := q.assess(ctx, people); err != nil {
			return err
		}
	}
	if roster.IsByDetails(f.Sort) {
		if err := q.identify(ctx, people, f.Private && roster.IsByNeed(f.Sort)); err != nil {
			return err
		}
	}
	if f.Group == roster.Due && f.Sort == "" {
		roster.BedsFirst(people, q.today)
	}
	if f.Group == roster.NoBed && f.Sort == "" {
		slices.SortStableFunc(people, func(a, b *roster.Person) int { return cmp.Compare(a.BedFrom, b.BedFrom) })
	}
	roster.Sort(people, f.Sort, f.Descending)
	var wanted []*roster.Person
	isWanted := idSet(slices.Concat(f.InView, f.Selected))
	for i, p := range people {
		if i < f.First || isWanted[p.Arrival] {
			wanted = append(wanted, p)
		}
	}
	err := q.assess(ctx, wanted)
	if err == nil {
		err = q.identify(ctx, wanted, f.Private)
	}
	for _, p := range wanted {
		p.Complete = true
	}
	for _, p := range people {
		p.Qualify(q.today)
	}
	return err
}

func (q *rosterQuery) wording() today.OverviewOptions {
	how := today.OverviewOptions{Unworded: true}
	if len(q.filter.Selected) == 1 {
		how.Except = q.filter.Selected[0]
	}
	return how
}

// assess fills in the needs of those who do not have them yet.
func (q *rosterQuery) assess(ctx context.Context, people []*roster.Person) error {
	people = slices.DeleteFunc(slices.Clone(people), func(p *roster.Person) bool { return p.Ready != nil })
	if len(people) == 0 {
		return nil
	}
	w := among(roster.IDs(people))
	travellers, err := q.travellersWhere(ctx, "1", w.String(), w.args)
	if err != nil {
		return err
	}
	rows := today.Rows{Overview: q.wording()}
	rows.Overview.Everyone, rows.Safety.Displaced = true, q.plans.displaced
	if rows.Journeys, err = q.briefJourneys(ctx, travellers, journeyScope{withGaps: true}); err != nil {
		return err
	}
	if rows.Requested, err = q.requestedNights(ctx); err != nil {
		return err
	}
	src, assessed := q.lookups(ctx), map[core.ID]today.Person{}
	for _, p := range today.Overview(src, &rows, today.OverviewFilter{GapFilter: arrivals.GapFilter{Within: q.filter.Days}}) {
		assessed[p.Arrival] = p
	}
	for _, p := range people {
		if found, ok := assessed[p.Arrival]; ok {
			p.Lacks, p.Late, p.Act, p.Ready, p.PackSent = found.Lacks, found.Late, found.Act, found.Ready, found.PackSent
			p.InUK, p.Providers, p.Stay = found.InUK, found.Providers, found.Stay
		}
	}
	return src.err
}

// identify fills in people's names, flights and work. With private, it adds [roster.Private] for those who have been assessed.
func (q *rosterQuery) identify(ctx context.Context, people []*roster.Person, private bool) error {
	rows, lasts := make([]int64, len(people)), make([]int64, len(people))
	err := q.each(ctx, `SELECT j.key, a.arrival, a.last_entry, a.org, a.site, a.staff_group, a.airport, a.nights, a.closed, t.value
		FROM json_each(?) j CROSS JOIN aggregate x ON x.subject = unhex(j.value) CROSS JOIN arrival a ON a.arrival = x.id
		LEFT JOIN text t ON t.entry = a.alias_entry AND t.field = {field: alias}`, []any{list(roster.IDs(people))}, func(scan scanner) error {
		var i int
		var row, last int64
		var r guests.ArrivalRow
		err := scan(&i, &row, &last, &r.Org, &r.Site, &r.Group, &r.Airport, &r.Nights, &r.Closed, &r.Alias)
		p := people[i]
		rows[i] = row
		p.Org, p.Site, p.StaffGroup, p.Airport = r.Org, r.Site, r.Group, r.Airport
		lasts[i], p.Nights, p.Closed, p.Name = last, r.Nights, r.Closed, r.Alias
		return err
	})
	if err != nil {
		return err
	}
	opened, err := q.personalAll(ctx, lasts)
	if err != nil {
		return err
	}
	var names map[core.ID]string
	var own map[int64]guests.OwnColumns
	if private {
		if names, err = q.providerNames(ctx, people); err != nil {
			return err
		}
		if own, err = q.ownColumns(ctx, rows); err != nil {
			return err
		}
	}
	var named []*roster.Person
	for i, p := range people {
		fields, err := q.orPassedOn(ctx, opened[i], p.Arrival, lasts[i])
		if err != nil {
			return err
		}
		facts := core.ArrivalFacts{Group: p.StaffGroup, At: p.Lands, Airport: p.Airport}
		p.Name = cmp.Or(guests.NameIn(fields), p.Name, facts.Alias())
		p.Flight, p.StaffGroup = fields[core.FieldFlight], facts.Unsealed(fields).Group
		if private && p.Providers.MayName {
			p.Private = roster.PrivateOf(p.Providers, names, guests.PersonalOf(fields))
			p.Private.Own = own[rows[i]]
			p.Private.Stay = roster.Stay{PresentStay: p.Stay, HostName: names[p.Stay.Host]}
			named = append(named, p)
		}
	}
	return q.priceStays(ctx, named)
}

// providerNames names everyone's hosts, drivers and buddies in one query.
func (q *rosterQuery) providerNames(ctx context.Context, people []*roster.Person) (map[core.ID]string, error) {
	merges, err := storeIndex{ctx, q.asking}.Merges()
	if err != nil {
		return nil, err
	}
	var members, kept []core.ID
	for _, p := range people {
		for _, id := range []core.ID{p.Stay.Host, p.Providers.Driver, p.Providers.Buddy} {
			members, kept = append(members, id), append(kept, merges.Kept(id))
		}
	}
	names := map[core.ID]string{}
	err = q.each(ctx, `SELECT j.key, n.value FROM json_each(?) j CROSS JOIN person p ON p.id = unhex(j.value)
		CROSS JOIN text n ON n.entry = p.name_entry AND n.field = {field: name}`, []any{list(kept)}, func(scan scanner) error {
		var i int
		var name string
		err := scan(&i, &name)
		names[members[i]] = name
		return err
	})
	return names, err
}
