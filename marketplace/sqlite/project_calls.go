package sqlite

import (
	"context"
	"errors"
	"slices"

	"settle.example/settle/marketplace/core"
)

// projectCalls replaces the row of an arrival's calls.
func projectCalls(ctx context.Context, t *tx, row int64, a *core.Arrival, isNew bool) error {
	if a != nil && len(a.Calls) > 0 {
		open := slices.ContainsFunc(a.Calls, func(c core.Call) bool { return !c.Ended })
		return t.exec(ctx, "INSERT OR REPLACE INTO call (arrival, open, wake) VALUES (?, ?, 0)", row, open)
	}
	if isNew {
		return nil
	}
	return t.exec(ctx, "DELETE FROM call WHERE arrival = ?", row)
}

// projectHelpCalls replaces the rows of a person's calls for volunteers, and their row as a colleague.
func projectHelpCalls(ctx context.Context, t *tx, id core.ID, a *core.Arrival, isNew bool) error {
	if !isNew {
		err := errors.Join(t.exec(ctx, "DELETE FROM help_call WHERE arrival = ?", id), t.exec(ctx, "DELETE FROM colleague WHERE id = ?", id))
		if err != nil {
			return err
		}
	}
	if a == nil {
		return nil
	}
	for _, c := range a.HelpCalls {
		kind, _ := core.ParseOfferKind(c.Facts.Help) // the fold has checked it
		if err := t.exec(ctx, "INSERT OR REPLACE INTO help_call (arrival, kind, org, hours, open, at) VALUES (?, ?, ?, ?, ?, ?)",
			id, kind, a.Facts.Org, c.Facts.Hours, !c.Ended, c.At); err != nil {
			return err
		}
	}
	if a.Resident && !a.Closed {
		return t.exec(ctx, "INSERT INTO colleague (id) VALUES (?)", id)
	}
	return nil
}
