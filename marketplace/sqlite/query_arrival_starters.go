package sqlite

import (
	"cmp"
	"context"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

const amongArrivals = "a.id IN ids(?)"

// Starters returns the leads of some arrivals. For those in the user's care, it adds the manager and first working day.
func (s *Store) Starters(ctx context.Context, ids []core.ID) (map[core.ID]arrivals.Starter, error) {
	return get(ctx, s.ask, func(a *asking) (map[core.ID]arrivals.Starter, error) {
		var w where
		a.onlyOwnArrivals(&w)
		w.and(amongArrivals, list(ids))
		return a.starters(ctx, w)
	})
}

// ArrivalLeads returns the name of everyone who is the lead of an arrival, even if they have left. An empty org means all.
func (s *Store) ArrivalLeads(ctx context.Context, org string) (map[core.ID]string, error) {
	names := map[core.ID]string{}
	err := s.ask(ctx, func(a *asking) error {
		var w where
		a.onlyOwnArrivals(&w)
		w.and("a.lead IS NOT NULL AND ? IN ('', a.org)", org)
		leads, err := collect(ctx, a, "SELECT DISTINCT a.lead FROM arrival a"+w.String(), w.args,
			func(lead *core.TeamMember) []any { return []any{&lead.Person} })
		if err != nil {
			return err
		}
		for _, lead := range leads {
			if err := a.nameMember(ctx, &lead); err != nil {
				return err
			}
			names[lead.Person] = cmp.Or(lead.Name, someone)
		}
		return nil
	})
	return names, err
}

func (a *asking) starters(ctx context.Context, w where) (map[core.ID]arrivals.Starter, error) {
	const folds = "SELECT a.arrival, a.id, g.revision, hex(g.state) FROM arrival a CROSS JOIN aggregate g ON g.id = a.arrival"
	people, err := collect(ctx, a, folds+w.String(), w.args, func(t *traveller) []any { return []any{&t.row, &t.id, &t.revision, &t.state} })
	if err != nil {
		return nil, err
	}
	if err := a.foldArrivals(ctx, people); err != nil {
		return nil, err
	}
	all := make(map[core.ID]arrivals.Starter, len(people))
	for id, arrival := range a.folded {
		if arrival == nil {
			continue
		}
		starter, err := arrivals.StarterOf(arrival, a.open(ctx))
		if err != nil {
			return nil, err
		}
		if arrival.Erased || !arrival.LookedAfterBy(a.sys, a.me, a.today) {
			starter = arrivals.Starter{Lead: starter.Lead}
		}
		if err := a.nameMember(ctx, &starter.Lead); err != nil {
			return nil, err
		}
		if err := a.nameMember(ctx, &starter.Manager); err != nil {
			return nil, err
		}
		all[id] = starter
	}
	return all, nil
}

// nameMember follows a merge of their records. It leaves alone someone who is not a member.
func (a *asking) nameMember(ctx context.Context, member *core.TeamMember) (err error) {
	if member.Person.IsZero() {
		return nil
	}
	if member.Person, err = a.kept(ctx, member.Person); err != nil {
		return err
	}
	member.Name, err = a.person(ctx, member.Person)
	return err
}

// onlyWithTeam limits the arrivals a to those with the filter's lead and manager.
func (a *asking) onlyWithTeam(ctx context.Context, w *where, f guests.ArrivalFilter) error {
	if !f.Lead.IsZero() {
		records, err := a.withDuplicates(ctx, f.Lead)
		if err != nil {
			return err
		}
		w.and("a.lead IN ids(?)", records)
	}
	if strings.TrimSpace(f.Manager) == "" {
		return nil
	}
	managed, err := a.managedBy(ctx, *w, f.Manager)
	w.and(amongArrivals, list(managed))
	return err
}

// managedBy returns those of some arrivals whose manager matches a search. The names are sealed, so SQL cannot compare them.
func (a *asking) managedBy(ctx context.Context, among where, search string) (found []core.ID, _ error) {
	among.and("a.begun") // nobody else has a manager
	starters, err := a.starters(ctx, among)
	for id, s := range starters {
		if s.Manager.Name != "" && written.Holds(written.Fold(s.Manager.Name), search) {
			found = append(found, id)
		}
	}
	return found, err
}
