package sqlite

import (
	"cmp"
	"context"
	"maps"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
)

// SilentTrusts returns the trusts whose figures may be out of date here, with the day of the last news from their leads.
func (s *Store) SilentTrusts(ctx context.Context) (map[string]core.Date, error) {
	return get(ctx, s.ask, func(a *asking) (map[string]core.Date, error) {
		return a.silentTrusts(ctx)
	})
}

func (a *asking) silentTrusts(ctx context.Context) (map[string]core.Date, error) {
	standing, err := a.delivery(ctx)
	if err != nil || !a.seesAll(visibility.LastSeen) || len(standing.Others) == 0 {
		return nil, err
	}
	activities, err := a.activities(ctx)
	heard := map[string]core.Date{}
	for _, c := range standing.Others {
		if p := a.sys.Persons[c.Person]; p != nil && p.Roles.Has(core.RoleLead) {
			org, of := a.sys.OrgOn(p.Org, a.today), activities[c.Device]
			// A computer whose clock is ahead has no last entry yet, and is not silent.
			heard[org] = max(heard[org], cmp.Or(of.last, a.now).Date())
		}
	}
	maps.DeleteFunc(heard, func(org string, last core.Date) bool {
		return last+computer.SilentDays >= a.today || a.sys.IsLeadAt(a.me, org, a.today)
	})
	return heard, err
}
