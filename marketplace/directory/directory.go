// Package directory lists services, groups and events that people contact themselves. Nothing in it is matched to a
// person, and reading it writes nothing.
//
// An organisation's directory has three layers: the national items, the whole system's and its own. A later layer
// replaces or removes an item of an earlier one by using its ID.
package directory

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Source supplies directories. The store is one.
type Source interface {
	// Directory returns that of an organisation, or that of the whole system for "".
	Directory(ctx context.Context, org string) (*Directory, error)
}

// Directory is one organisation's directory at one moment.
type Directory struct {
	org            string
	own, inherited map[core.ID]Item
	items          []Item   // in order
	searchable     []string // the folded text of each
	revision       int
}

// Of works out the directory of org from all statements of kind directory.set, oldest first. Organisations that have
// merged share their items.
func Of(sys *core.System, all []command.Statement, org string, on core.Date) *Directory {
	d := &Directory{org: org, inherited: nationalItems(), revision: len(all)}
	if org != "" {
		maps.Copy(d.inherited, d.nextLayer(all, func(owner string) bool { return owner == "" }))
	}
	d.own = d.nextLayer(all, func(owner string) bool { return sys.OrgOn(owner, on) == sys.OrgOn(org, on) })
	shown := maps.Clone(d.inherited)
	maps.Copy(shown, d.own)
	maps.DeleteFunc(shown, func(_ core.ID, it Item) bool { return it.Name == "" }) // erased, or not here yet
	order := Categories()
	d.items = slices.SortedFunc(maps.Values(shown), func(a, b Item) int {
		return cmp.Or(slices.Index(order, a.Category)-slices.Index(order, b.Category), cmp.Compare(a.Date, b.Date),
			min(len(a.Source), 1)-min(len(b.Source), 1), // local before national
			cmp.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)), slices.Compare(a.ID[:], b.ID[:]))
	})
	for _, it := range d.items {
		d.searchable = append(d.searchable, written.Fold(strings.Join([]string{
			it.Name, string(it.Category), it.Category.Label(), it.Description, it.When(), it.Address, it.Phone, it.Email, it.Website,
		}, " ")))
	}
	return d
}

// nextLayer returns the newest version of each item that the owners have stated.
func (d *Directory) nextLayer(all []command.Statement, owned func(org string) bool) map[core.ID]Item {
	items := map[core.ID]Item{}
	for _, s := range all {
		switch f, ok := s.Fact.(*core.DirectorySet); {
		case !ok || !owned(f.Org):
		case f.Category == "":
			delete(items, f.Item)
		case f.Removed && strings.TrimSpace(s.Text) == "": // erased, but an inherited item can still be restored
			items[f.Item] = Item{ID: f.Item, Details: d.inherited[f.Item].Details, Removed: true, Org: f.Org}
		default:
			items[f.Item] = itemOf(f, s)
		}
	}
	return items
}

func nationalItems() map[core.ID]Item {
	items := map[core.ID]Item{}
	for _, s := range assets.NationalServices() {
		id := NationalID(s.Key)
		items[id] = Item{ID: id, Source: s.Source, Details: Details{
			Category: Category(s.Category), Name: s.Name, Description: s.Description, Phone: s.Phone, Website: s.Website,
		}}
	}
	return items
}

// NationalID returns the ID of the item that has this key in the list of national services.
func NationalID(key string) core.ID { return idFor("national", key) }

func idFor(owner, key string) core.ID {
	return core.ImportKey(core.AggregateStatement, owner, key)
}

// professions gives the staff groups that a national item is for, if it is not for everyone.
var professions = map[core.ID][]string{
	idFor("national", "bma"):  {"doctor", "msw"},
	idFor("national", "rcn"):  {"nurse", "midwife", "associate", "support"},
	idFor("national", "bina"): {"nurse", "midwife", "associate", "support"},
}

// serves is true for every item if the staff group does not name a profession.
func serves(item core.ID, group string) bool {
	only := professions[item]
	return only == nil || group == "" || group == "other" || group == "refugee" || slices.Contains(only, group)
}

// Filter restricts a search. The zero value finds everything that has not been removed.
type Filter struct {
	Words    string
	Category Category
	From     core.Date // leaves out earlier events
	Group    string    // a staff group; leaves out the national bodies of other professions
	All      bool      // includes earlier events and removed items
}

// Find returns the matching items by category, with the next events first.
func (d *Directory) Find(f Filter) (found []Item) {
	// People in distress should not have to guess our word for it: "counselling" finds all psychological support.
	named, _ := ParseCategory(f.Words)
	for i, it := range d.items {
		if (f.All || !it.Removed && !it.Past(f.From)) && (f.Category == "" || f.Category == it.Category) &&
			serves(it.ID, f.Group) && (written.Holds(d.searchable[i], f.Words) || named == Wellbeing && it.Category == Wellbeing) {
			found = append(found, it)
		}
	}
	return found
}

// Item returns the item with an ID, even if it is past or removed.
func (d *Directory) Item(id core.ID) (Item, bool) {
	it, own := d.own[id]
	if !own {
		it = d.inherited[id]
	}
	return it, it.Name != ""
}

// Revision rises with every change to any directory.
func (d *Directory) Revision() int { return d.revision }

// Own returns the items that this organisation has listed or changed, and not removed.
func (d *Directory) Own() []Item {
	return slices.DeleteFunc(d.Find(Filter{}), func(it Item) bool { return d.Inherits(it.ID) })
}

// Inherits reports whether an item comes from an earlier layer, so that a change here will not reach other directories.
func (d *Directory) Inherits(id core.ID) bool {
	_, own := d.own[id]
	_, inherited := d.inherited[id]
	return inherited && !own
}
