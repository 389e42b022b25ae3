package sqlite

import (
	"context"
	"fmt"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

var personTable = table{
	list:   "SELECT id, sum FROM person",
	write:  upsert("person", "id", "id", "sum", "org", "roles", "name_entry"),
	remove: "DELETE FROM person WHERE id = ?",
}

func personRow(ctx context.Context, t *tx, p *core.Person) (keyedRow, error) {
	name, err := entryRow(ctx, t, p.Name)
	return keyedRow{p.ID[:], row{p.Org, p.Roles, name}}, err
}

// projectPerson writes one new member.
func projectPerson(ctx context.Context, t *tx, p *core.Person) error {
	r, err := personRow(ctx, t, p)
	if err != nil {
		return err
	}
	sum, err := r.row.sum()
	if err != nil {
		return err
	}
	return t.exec(ctx, personTable.write, append(row{r.key, sum}, r.row...)...)
}

// projectSystem writes the members and the cap policy. Queries read the rest of the system from the cached fold.
func projectSystem(ctx context.Context, t *tx, sys *core.System) error {
	var persons []keyedRow
	for _, p := range sys.Persons {
		r, err := personRow(ctx, t, p)
		if err != nil {
			return err
		}
		persons = append(persons, r)
	}
	if err := t.replace(ctx, personTable, persons); err != nil {
		return err
	}
	return projectCaps(ctx, t, sys)
}

// projectCaps writes the versions of the cap policy. Only two things about a version can change: its amounts for
// services and its scope, which arrive in a separate entry, and whether it is in effect.
func projectCaps(ctx context.Context, t *tx, sys *core.System) error {
	existing, err := collectMap[int64, string](ctx, t, "SELECT entry, services FROM cap", nil)
	if err != nil {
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
		if services := fmt.Sprintf("%d %t", c.Services, c.HomesOnly); existing[entry] != services {
			if err := projectCap(ctx, t, entry, c, services); err != nil {
				return err
			}
		}
		delete(existing, entry)
	}
	for entry := range existing {
		if err := t.execEach(ctx, entry, "DELETE FROM cap_area WHERE cap = ?", "DELETE FROM cap WHERE entry = ?"); err != nil {
			return err
		}
	}
	return nil
}

func projectCap(ctx context.Context, t *tx, entry int64, c *core.Cap, services string) error {
	if err := t.exec(ctx, "INSERT OR REPLACE INTO cap (entry, percent, starts, services) VALUES (?, ?, ?, ?)", entry, c.Percent, c.From, services); err != nil {
		return err
	}
	for in := range rooms.PricedServices + 1 {
		if in&^rooms.PricedServices != 0 {
			continue
		}
		for area := range c.Areas {
			most, _ := c.LimitWith(area, in)
			if err := t.exec(ctx, "INSERT OR REPLACE INTO cap_area (cap, area, included, most, exempts) VALUES (?, ?, ?, ?, ?)",
				entry, area, in, most, c.HomesOnly); err != nil {
				return err
			}
		}
	}
	return nil
}
