package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/oplog"
)

// clockBefore returns the clock that a new entry must follow, besides that of its log: the latest of its subject or,
// for a system entry, of its dependencies. Folds never compare the clocks of two subjects, so a device with a fast
// clock does not end deadlines elsewhere. A copied value also follows the copies that it replaces.
func (t *tx) clockBefore(ctx context.Context, d core.Draft) (oplog.Clock, error) {
	subject := core.RecordOf(d.Subject, d.Fact)
	if refs := t.sys.Follows(d.Fact); len(refs) > 0 || subject.IsZero() || subject == t.sys.ID {
		last, err := t.lastCopyClock(ctx, d.Fact)
		if err != nil {
			return 0, err
		}
		for _, ref := range append(refs, t.sys.Empowers(t.meta.self, d.Fact)...) {
			row, err := entryRow(ctx, t, ref)
			if err != nil {
				return 0, err
			}
			var clock oplog.Clock
			if _, err := one(ctx, t, `SELECT clock FROM entry WHERE id = ?`, []any{row}, &clock); err != nil {
				return 0, err
			}
			last = max(last, clock)
		}
		return last, nil
	}
	a, err := t.aggregate(ctx, subject)
	if err != nil || a == nil {
		return 0, err
	}
	if err := t.load(ctx, a); err != nil {
		return 0, err
	}
	var last oplog.Clock
	for i := range a.entries {
		if e := &a.entries[i]; !e.futureDated() {
			last = max(last, oplog.Clock(e.entry.Clock))
		}
	}
	return last, nil
}
