package sqlite

import (
	"context"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/rooms"
)

// BedShortages returns the hospitals that will have too few rooms. Only leads and coordinators get people and counts.
func (s *Store) BedShortages(ctx context.Context) (outlook cohort.Outlook, err error) {
	err = s.askAbout(ctx, visibility.Totals, func(a *asking) error {
		period := cohort.OutlookPeriod(a.today)
		needs, err := a.bedNeeds(ctx, period.To)
		if err != nil {
			return err
		}
		homes, err := a.homesOnOffer(ctx, period)
		if err != nil {
			return err
		}
		outlook = cohort.OutlookOf(a.today, needs, homes)
		if !a.seesAll(visibility.Planning) {
			outlook = outlook.Public()
		}
		return nil
	})
	return outlook, err
}

// bedNeeds returns the runs of nights without a bed that start before a day. A request is not yet a bed.
func (a *asking) bedNeeds(ctx context.Context, before core.Date) ([]cohort.Need, error) {
	plans, err := a.recheckAll(ctx)
	if err != nil {
		return nil, err
	}
	// The nights are those of [command.Gap.ToBook].
	needs, err := collect(ctx, a, `SELECT a.id, a.org, a.site, g.starts,
			iif(g.every AND a.nights = 0 AND g.ends = g.starts + 1, g.starts + :usualNights, g.ends)
		FROM gap g INDEXED BY gap_shown CROSS JOIN arrival a ON a.arrival = g.arrival
		WHERE g.shown > :now AND g.kind = {gap: bed} AND g.holds <= :now AND g.held > :now AND g.starts < :before AND a.closed = 0
			AND a.arrival NOT IN list(:plans)`,
		params{"now": a.now, "usualNights": core.UsualNights, "plans": planRows(plans, nil), "before": before}.Args(),
		func(n *cohort.Need) []any {
			return []any{&n.Arrival, &n.Org, &n.Work.Code, &n.Nights.From, &n.Nights.To}
		})
	if err != nil {
		return nil, err
	}
	for _, p := range plans {
		facts := &p.arrival.Facts
		for _, run := range p.Runs() {
			if run.Nights == facts.Wanted() {
				run.Nights = facts.Stay()
			}
			if !run.HasBed() && !p.arrival.Closed && run.Nights.From < before {
				needs = append(needs, cohort.Need{Arrival: p.arrival.ID, Org: facts.Org, Work: assets.Place{Code: facts.Site}, Nights: run.Nights})
			}
		}
	}
	return needs, a.locateNeeds(ctx, needs)
}

// locateNeeds replaces each recorded site with its place, and each employer with the one that has taken it over.
func (a *asking) locateNeeds(ctx context.Context, needs []cohort.Need) error {
	ref, err := a.localReference(ctx)
	if err != nil {
		return err
	}
	places := map[[2]string]assets.Place{}
	for i, n := range needs {
		job := [2]string{n.Work.Code, n.Org}
		if _, known := places[job]; !known {
			places[job] = rooms.Workplace(ref, n.Work.Code, n.Org)
		}
		needs[i].Work, needs[i].Org = places[job], a.sys.OrgOn(n.Org, a.today)
	}
	return nil
}
