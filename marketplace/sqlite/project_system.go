package sqlite

import (
	"context"
	"fmt"

	"settle.example/settle/marketplace"
)

var personTable = table{
	list:   "SELECT id, sum FROM person",
	write:  upsert("person", "id", "id", "sum", "org", "roles", "name_entry"),
	remove: "DELETE FROM person WHERE id = ?",
}

// projectSystem writes who takes part and the cap policy. The rest of the system is read from its fold, which is kept
// in memory.
func projectSystem(ctx context.Context, t *tx, sys *marketplace.System) error {
	var persons []keyed
	for id, p := range sys.Persons {
		name, err := entryRow(ctx, t, p.Name)
		if err != nil {
			return err
		}
		persons = append(persons, keyed{id[:], row{p.Org, p.Roles, name}})
	}
	if err := t.replace(ctx, personTable, persons); err != nil {
		return err
	}
	return projectCaps(ctx, t, sys)
}

// projectCaps writes the versions of the cap policy. Of a version only its sums for services change, which come in an
// entry of their own, and whether it is in effect.
func projectCaps(ctx context.Context, t *tx, sys *marketplace.System) error {
	stands := map[int64]string{}
	if err := t.each(ctx, "SELECT entry, services FROM cap", nil, func(scan scanner) error {
		var entry int64
		var services string
		err := scan(&entry, &services)
		stands[entry] = services
		return err
	}); err != nil {
		return err
	}
	for i := range sys.Caps {
		c := &sys.Caps[i]
		if !c.CeilingOf.IsZero() {
			continue
		}
		entry, err := entryRow(ctx, t, c.Ref)
		if err != nil {
			return err
		}
		if services := fmt.Sprintf("%d", c.Services); stands[entry] != services {
			if err := projectCap(ctx, t, entry, c, services); err != nil {
				return err
			}
		}
		delete(stands, entry)
	}
	for entry := range stands {
		if err := t.execEach(ctx, entry, "DELETE FROM cap_area WHERE cap = ?", "DELETE FROM cap WHERE entry = ?"); err != nil {
			return err
		}
	}
	return nil
}

func projectCap(ctx context.Context, t *tx, entry int64, c *marketplace.Cap, services string) error {
	if err := t.exec(ctx, "INSERT OR REPLACE INTO cap (entry, percent, starts, services) VALUES (?, ?, ?, ?)", entry, c.Percent, c.From, services); err != nil {
		return err
	}
	for in := range marketplace.PricedServices + 1 {
		if in&^marketplace.PricedServices != 0 {
			continue
		}
		for area := range c.Areas {
			most, _ := c.LimitWith(area, in)
			if err := t.exec(ctx, "INSERT OR REPLACE INTO cap_area (cap, area, included, most) VALUES (?, ?, ?, ?)", entry, area, in, most); err != nil {
				return err
			}
		}
	}
	return nil
}
