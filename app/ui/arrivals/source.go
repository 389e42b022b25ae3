package arrivals

import (
	"cmp"
	"context"
	"slices"
	"time"

	"settle.example/settle/app/internal/optional"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/internal/feature/roster"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/today"
)

func sourceOf(desk ui.Desk, data Data) roster.Source {
	if store, ok := data.(roster.Source); ok {
		return store
	}
	return plainSource{data, desk.Me(), desk.Now}
}

// plainSource makes a list from the methods of [Data] and [GapData], which may be all that another program has.
type plainSource struct {
	data Data
	me   marketplace.Me
	now  func() time.Time
}

func (s plainSource) Roster(ctx context.Context, f roster.Filter) (list roster.List, err error) {
	if f.Org == roster.Supported || !s.me.Roles.Has(marketplace.RoleCoordinator) {
		f.Org = s.me.Org
	}
	gaps, hasGaps := s.data.(GapData)
	switch {
	case hasGaps && (f.Group == roster.Due || f.Group == roster.InNeed) && f.Text == "" && f.Lead.IsZero():
		list.People, err = dueIn(ctx, gaps, f)
	case isGroup(string(f.Group)) && f.Group != roster.ThisWeek:
		err = marketplace.Errorf(marketplace.Invalid, "This list is not available. Select another list instead.")
	default:
		list.People, err = s.arrivals(ctx, f)
	}
	for _, p := range having(list.People, marketplace.WantBed, marketplace.ProvisionMissing) {
		p.BedFrom = p.Lands.Date()
	}
	list.People = slices.DeleteFunc(list.People, func(p *roster.Person) bool { return f.WithoutBed && p.BedFrom.IsZero() })
	roster.Sort(list.People, f.Sort, f.Descending)
	return list, err
}

func dueIn(ctx context.Context, data GapData, f roster.Filter) (people []*roster.Person, _ error) {
	filter := marketplace.GapFilter{Org: f.Org, Within: f.Days}
	if source, ok := data.(optional.Overview); ok {
		all, err := source.Overview(ctx, today.OverviewFilter{GapFilter: filter, Lacking: f.Group == roster.InNeed, EveryOrg: true})
		for _, p := range all {
			people = append(people, &roster.Person{Person: p, Complete: true})
		}
		return people, err
	}
	list, err := data.Gaps(ctx, filter)
	for _, row := range slices.Concat(list.Rows, list.Next) {
		people = append(people, &roster.Person{Person: today.Person{GapRow: row}, Complete: true})
	}
	return people, err
}

func (s plainSource) arrivals(ctx context.Context, f roster.Filter) (people []*roster.Person, _ error) {
	rows, err := s.data.Arrivals(ctx, marketplace.ArrivalFilter{
		Org: f.Org, From: f.Dates.From, To: f.Dates.To, Within7: f.Group == roster.ThisWeek, EveryOrg: true,
		Closed: f.Closed, Text: f.Text, OrManager: f.OrManager, Lead: f.Lead,
	})
	for _, r := range rows {
		p := &roster.Person{Complete: true, Closed: r.Closed, StaffGroup: r.Group, Site: r.Site, Nights: r.Nights}
		p.GapRow = marketplace.GapRow{Arrival: r.Arrival, Name: cmp.Or(r.Name, r.Alias), Org: r.Org, Lands: r.At}
		p.Airport, p.Flight = r.Airport, r.Personal.Flight
		p.Ready = marketplace.Readiness{marketplace.WantBed: standing.BedOf(&r, s.now()), marketplace.WantPickup: standing.PickupOf(&r, s.now())}
		people = append(people, p)
	}
	return people, err
}
