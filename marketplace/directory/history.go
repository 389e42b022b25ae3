package directory

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

// version is one statement about an item.
type version struct {
	Item
	ref core.Ref
}

func (v version) withdrawn() bool { return v.Category == "" }

// histories returns the versions of each organisation's items, oldest first.
func histories(v command.View) (all [][]version, _ error) {
	statements, err := v.Statements(core.DirectorySet{}.Kind())
	index := map[core.DirectorySet]int{}
	for _, s := range statements {
		f, ok := s.Fact.(*core.DirectorySet)
		if !ok {
			continue
		}
		key := core.DirectorySet{Org: v.System().OrgOn(f.Org, core.DateOf(v.Now())), Item: f.Item}
		if _, seen := index[key]; !seen {
			index[key], all = len(all), append(all, nil)
		}
		all[index[key]] = append(all[index[key]], version{itemOf(f, s), s.Ref})
	}
	return all, err
}

// TakeBack undoes what one transaction wrote, except for items that have changed since. Without Each, such an item
// refuses the whole command.
type TakeBack imports.TakeBack

// Decide implements [command.Command].
func (c TakeBack) Decide(v command.View) (drafts []core.Draft, _ error) {
	all, err := histories(v)
	for _, versions := range all {
		i := slices.IndexFunc(versions, func(x version) bool {
			return x.ref.Device == c.Device && x.ref.Seq >= c.From && x.ref.Seq <= c.To
		})
		if i < 0 {
			continue
		}
		undone := versions[i]
		refusal := requireEditor(v, undone.Org)
		switch {
		case refusal != nil:
		case !versions[len(versions)-1].sameAs(undone.Item):
			refusal = core.Errorf(core.Changed, "You cannot undo this change, because the entry has been "+
				"changed again. Edit or remove the entry instead.")
		case i == 0 || versions[i-1].withdrawn():
			drafts = append(drafts, withdrawal(undone.Org, undone.ID))
		case versions[i-1].Name == "" && !versions[i-1].Removed:
			refusal = core.Errorf(core.Changed, "You cannot undo this, because the earlier details are not "+
				"on this computer. Edit the entry instead.")
		default:
			drafts = append(drafts, versions[i-1].draft(undone.Org))
		}
		if c.Each != nil {
			c.Each(undone.ID, refusal)
		} else if refusal != nil {
			return nil, refusal
		}
	}
	return drafts, err
}

// EraseHistory permanently erases the text of removed items and earlier versions, in every directory. That text may
// name a person, such as a landlord.
type EraseHistory struct{}

// refsPerErasure is within the limit of [core.FoldErasure].
const refsPerErasure = 250

// Decide implements [command.Command].
func (EraseHistory) Decide(v command.View) (drafts []core.Draft, _ error) {
	if !v.Actor().Roles.Has(core.RoleCoordinator) {
		return nil, core.Errorf(core.NotAllowed, "Only a coordinator can erase removed entries.")
	}
	all, err := histories(v)
	var refs []core.Ref
	for _, versions := range all {
		for i, x := range versions {
			if x.Name != "" && (x.Removed || i < len(versions)-1) {
				refs = append(refs, x.ref)
			}
		}
	}
	for some := range slices.Chunk(refs, refsPerErasure) {
		drafts = append(drafts, core.Draft{Fact: &core.PartsErased{Refs: some}})
	}
	return drafts, err
}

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
