package members

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// HomesOf returns the homes that a member hosts or that leads manage for them.
func HomesOf(v command.View, person core.ID) ([]*core.Home, error) {
	ids, err := v.Index().HomesOf(person)
	homes := make([]*core.Home, len(ids))
	for i, id := range ids {
		if homes[i], err = v.Home(id); err != nil {
			return nil, err
		}
	}
	return homes, err
}

// IsResponsibleFor reports whether the actor is responsible for an organisation's newcomers.
func IsResponsibleFor(v command.View, org string) bool {
	return v.System().ActsFor(v.Actor(), org, core.DateOf(v.Now())) && slices.Contains(AffairsOf(v).Orgs, org)
}

// AffairsOf is [core.System.StandsFor] for a view's user today. A coordinator also covers each trust whose leads are all kept
// from a guest by a stop, because that guest's tasks and details would otherwise be passed to nobody.
func AffairsOf(v command.View) core.Affairs {
	sys, today := v.System(), core.DateOf(v.Now())
	all := sys.StandsFor(v.Actor(), today)
	if !v.Actor().Roles.Has(core.RoleCoordinator) {
		return all
	}
	if kept := v.Index().Safeguards().KeptFromGuests(v); len(kept) > 0 {
		led, _ := sys.LedOrgs(today, kept)
		all.Covered = slices.DeleteFunc(sys.OrgCodes(), func(code string) bool {
			return led[sys.OrgOn(code, today)] || slices.Contains(all.Orgs, code)
		})
		all.Orgs = append(all.Orgs, all.Covered...)
	}
	return all
}
