package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/sqlite/db"
)

var ownColumnsInsert = db.NewInsert("own_columns", "arrival", "entry")

// projectOwnColumns lists the entries in effect that change a guest's own columns.
func projectOwnColumns(ctx context.Context, t *tx, a *aggregate, isNew bool) error {
	if !isNew {
		if err := t.exec(ctx, "DELETE FROM own_columns WHERE arrival = ?", a.id); err != nil {
			return err
		}
	}
	for _, e := range a.entries {
		if e.outcome != core.Applied || !guests.IsOwnColumns(e.entry) {
			continue
		}
		if err := t.queue(ownColumnsInsert, a.id, e.row); err != nil {
			return err
		}
	}
	return nil
}
