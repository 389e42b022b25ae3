package directory

import (
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Save is the command that adds, changes, removes or restores an item. [Directory.Save] makes it.
type Save struct {
	Item Item
	Was  Item // zero for a new item

	org       string
	inherited Item
	duplicate bool
}

// Save returns the command that stores an item in this directory. An item without an ID is new.
func (d *Directory) Save(it Item) Save {
	it.Details = it.tidied()
	c := Save{org: d.org}
	if it.ID.IsZero() {
		it.ID = d.newID(it.Details)
		c.duplicate = slices.ContainsFunc(d.items, func(o Item) bool {
			return !o.Removed && strings.EqualFold(o.Name, it.Name) && o.identity() == it.identity()
		})
	}
	c.Item, c.inherited = it, d.inherited[it.ID]
	if was, ok := d.Item(it.ID); ok {
		c.Was = was
	}
	return c
}

func (d Details) identity() string {
	return written.Fold(d.Name) + "|" + d.Date.String() + "|" + written.Fold(d.Address) + "|" + written.Fold(d.Times)
}

// newID depends on the details, so that two leads who add the same item while offline get one item. It avoids the ID of
// an item that has since been renamed.
func (d *Directory) newID(details Details) core.ID {
	for key := details.identity(); ; key += "|" {
		if other, taken := d.Item(idFor(d.org, key)); !taken || other.identity() == details.identity() {
			return idFor(d.org, key)
		}
	}
}

func (it Item) sameAs(o Item) bool { return it.Details == o.Details && it.Removed == o.Removed }

// Decide implements [command.Command].
func (c Save) Decide(v command.View) ([]core.Draft, error) {
	if err := requireEditor(v, c.org); err != nil {
		return nil, err
	}
	if err := c.Item.validate(); err != nil && (!c.Item.Removed || c.Was.ID.IsZero() || c.Item.Details != c.Was.Details) {
		return nil, err // removal is always possible, even of what a newer version wrote
	}
	if err := command.CheckNumbers("phone", c.Item.Phone, c.Was.Phone); err != nil {
		return nil, err
	}
	switch {
	case c.duplicate:
		return nil, invalid("name", "“%s” is already in the directory. Edit that entry, or use a different name.", c.Item.Name)
	case c.Item.sameAs(c.Was):
		return nil, nil
	case c.Item.sameAs(c.inherited): // later corrections to the earlier layer apply again
		return []core.Draft{withdrawal(c.org, c.Item.ID)}, nil
	}
	return []core.Draft{c.Item.draft(c.org)}, nil
}

// Undo implements [command.Undoable].
func (c Save) Undo(r command.Receipt) (command.Command, bool) {
	return TakeBack{Device: r.Refs[0].Device, From: r.Refs[0].Seq, To: r.Refs[0].Seq}, true
}

func withdrawal(org string, id core.ID) core.Draft {
	return core.Draft{Fact: &core.DirectorySet{Org: org, Item: id}}
}

func requireEditor(v command.View, org string) error {
	sys, me, today := v.System(), v.Actor(), core.DateOf(v.Now())
	switch {
	case org != "" && sys.Orgs[org] == nil:
		return invalid("org", "%s is not an organisation in this system. Ask your coordinator to add it.", org)
	case me.Speaks(org), me.Roles.Has(core.RoleLead) && sys.OrgOn(org, today) == sys.OrgOn(me.Org, today):
		return nil
	case org == "":
		return core.Errorf(core.NotAllowed, "Only a coordinator can change the directory for the whole system.")
	}
	return core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can change that organisation’s "+
		"directory entries.", command.OrgLabel(org))
}
