package guests

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// LacksPlanOf reports whether this computer cannot tell who else hosts or helps a guest. A pastoral contact's always can.
func LacksPlanOf(v command.View, guest core.ID) (bool, error) {
	if !v.Index().IsPartial() {
		return false, nil
	}
	a, err := v.Arrival(guest)
	if core.CodeOf(err) == core.NotFound {
		return true, nil
	}
	return err == nil && a.Pastoral() != v.Actor().Person, err
}

// LeadsWhoHaveBeen returns the leads and coordinators who have ever had one of some roles, under any of their records.
// Such a computer must assume that each is close to the guest.
func LeadsWhoHaveBeen(v command.View, roles core.Roles) (leads []core.ID, _ error) {
	sys := v.System()
	merges, err := v.Index().Merges()
	hasBeen := func(record core.ID) bool { return sys.Persons[record] == nil || sys.Persons[record].EverHeld(roles) }
	for id, p := range sys.Persons {
		if p.Roles.Has(core.RoleLead|core.RoleCoordinator) && slices.ContainsFunc(merges.Records(id), hasBeen) {
			leads = append(leads, id)
		}
	}
	slices.SortFunc(leads, func(x, y core.ID) int { return slices.Compare(x[:], y[:]) })
	return leads, err
}
