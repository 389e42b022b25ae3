package directory

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Version is an item as one change left it.
type Version struct {
	Item
	Ref core.Ref
}

// Versions returns the versions of each of an organisation's items, oldest first. Those that were erased have no text.
func Versions(v command.View, org string) (map[core.ID][]Version, error) {
	all, err := histories(v)
	sys, today := v.System(), core.DateOf(v.Now())
	found := map[core.ID][]Version{}
	for _, versions := range all {
		for _, x := range versions {
			if sys.OrgOn(x.Org, today) == sys.OrgOn(org, today) {
				found[x.ID] = append(found[x.ID], Version{x.Item, x.ref})
			}
		}
	}
	return found, err
}
