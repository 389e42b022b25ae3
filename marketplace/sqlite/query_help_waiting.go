package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// WaitingForHelp returns the arrivals and colleagues who are waiting for a volunteer.
func (s *Store) WaitingForHelp(ctx context.Context, f waiting.Filter) (all waiting.List, err error) {
	err = s.ask(ctx, func(a *asking) error {
		var rows today.Rows
		if err := a.readJourneys(ctx, &rows, journeyScope{withGaps: true, everyOrg: a.coordinates() && !f.Recent}); err != nil {
			return err
		}
		if all, err = a.waitingForHelp(ctx, &rows, f); err != nil {
			return err
		}
		for i := 0; i < len(all.People) && err == nil; i++ {
			all.People[i].Name, err = a.newcomer(ctx, all.People[i].Arrival)
		}
		return err
	})
	slices.SortStableFunc(all.People, func(x, y waiting.Person) int { return cmp.Compare(x.Awaited[0].Due, y.Awaited[0].Due) })
	return all, err
}

// waitingForHelp takes journeys with their gaps, and leaves out the names.
func (a *asking) waitingForHelp(ctx context.Context, rows *today.Rows, f waiting.Filter) (all waiting.List, err error) {
	all.Unreadable = map[string]int{}
	hasKey := map[string]bool{} // by trust, to save decrypting every name
	for _, j := range slices.Concat(rows.Journeys, rows.Colleagues) {
		org, arrival := a.sys.OrgOn(j.Org, a.today), a.folded[j.Arrival]
		if !j.Leads || f.Org != "" && f.Org != org {
			continue
		}
		expired := a.today > j.Lands.Date()+core.Date(arrival.Facts.Nights+a.sys.Retention(j.Org))
		if j.Answers.Given && !hasKey[j.Org] && !arrival.Erased && !expired {
			fields, err := arrival.Opened(a.open(ctx))
			if err != nil {
				return all, err
			}
			hasKey[j.Org] = len(fields) > 0
			if len(fields) == 0 {
				all.Unreadable[org]++
			}
		}
		if j.Answers.Given && !j.InCare {
			if j.Journey, err = a.withWishes(ctx, *j.Journey); err != nil {
				return all, err
			}
		}
		awaited := waiting.For(j.Journey, j.Gaps, a.now)
		if f.Recent {
			awaited = waiting.Recent(j.Journey, arrivals.HelpNeeded)
		}
		if len(awaited) > 0 {
			all.People = append(all.People, waiting.Person{Journey: j.Journey, Awaited: awaited})
		} else if slices.ContainsFunc(j.Help, j.CannotTell) {
			all.Unreadable[org]++
		}
	}
	return all, nil
}

// withWishes opens the answers of someone whom a coordinator only oversees.
func (a *asking) withWishes(ctx context.Context, j arrivals.Journey) (*arrivals.Journey, error) {
	steps, err := a.template(ctx, j.Org, j.Lands.Date())
	if err == nil {
		j.Help, err = j.Plan().WantedHelp(steps, a.open(ctx))
	}
	return &j, err
}

// colleagueJourneys have no steps, because colleagues only need help.
func (a *asking) colleagueJourneys(ctx context.Context, scope journeyScope) (all []today.Journey, _ error) {
	people, err := collect(ctx, a, `SELECT g.id, c.id, g.revision, hex(g.state), 1 FROM colleague c
		CROSS JOIN aggregate g ON g.subject = c.id WHERE ? ORDER BY c.id`, []any{len(a.myOrgs()) > 0},
		func(t *traveller) []any { return []any{&t.row, &t.id, &t.revision, &t.state, &t.paired} })
	if err != nil || len(people) == 0 {
		return nil, err
	}
	if err := a.prepareJourneys(ctx, people); err != nil {
		return nil, err
	}
	mine := a.affairs(ctx).Orgs
	for _, p := range people {
		c := a.folded[p.id]
		if c == nil || a.mask.hides(p.id) || !a.actsFor(c.Facts.Org) || scope.Org != "" && scope.Org != c.Facts.Org {
			continue
		}
		inCare := scope.allInCare || scope.Org != "" || slices.Contains(mine, c.Facts.Org) || c.Lead() == a.me.Person
		if !inCare && !scope.everyOrg {
			continue
		}
		j, err := arrivals.JourneyOf(arrivals.JourneyInput{
			System: a.sys, Reader: a.me, Now: a.now, Arrival: c, Pairings: p.pairings, Open: a.open(ctx), Brief: true,
		})
		if err != nil {
			return nil, err
		}
		all = append(all, today.Journey{Journey: &j, Row: p.row, InCare: inCare})
	}
	return all, nil
}
