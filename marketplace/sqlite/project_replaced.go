package sqlite

import (
	"context"
	"strings"

	"settle.example/settle/marketplace"
)

var replacedInsert = newInsert("replaced", "record", "place", "whose", "writer", "at", "what")

// projectReplaced replaces the rows that say whose changes of a record were overwritten unseen.
func projectReplaced(ctx context.Context, t *tx, a *aggregate, f *folded, bare bool) error {
	if !bare {
		if err := t.exec(ctx, "DELETE FROM replaced WHERE record = ?", a.id); err != nil {
			return err
		}
	}
	var all []marketplace.Replaced
	switch {
	case f.arrival != nil:
		all = f.arrival.Replaced
	case f.room != nil:
		all = f.room.Merged.Value().Replaced
	case f.home != nil:
		all = f.home.Merged.Value().Replaced
	case f.offer != nil:
		all = f.offer.Merged.Value().Replaced
	}
	for i, r := range all {
		if err := t.gather(replacedInsert, a.id, int64(i), r.Whose[:], r.By[:], int64(r.At), strings.Join(r.What, ", ")); err != nil {
			return err
		}
	}
	return nil
}
