package directory

import "settle.example/settle/marketplace"

// Version is an item as one change left it.
type Version struct {
	Item
	Ref marketplace.Ref
}

// Versions returns the versions of each of an organisation's items, oldest first. Those that were erased have no text.
func Versions(v marketplace.View, org string) (map[marketplace.ID][]Version, error) {
	all, err := histories(v)
	sys, today := v.System(), marketplace.DateOf(v.Now())
	found := map[marketplace.ID][]Version{}
	for _, versions := range all {
		for _, x := range versions {
			if sys.OrgOn(x.Org, today) == sys.OrgOn(org, today) {
				found[x.ID] = append(found[x.ID], Version{x.Item, x.ref})
			}
		}
	}
	return found, err
}
