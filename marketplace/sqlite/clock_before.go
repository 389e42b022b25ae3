package sqlite

import (
	"context"

	"settle.example/settle/marketplace"
	"settle.example/settle/sync/oplog"
)

// clockBefore is the clock that an entry has to come after, beside those of its own log: that of what is here of its
// subject, or in the system's of what it changes. No fold compares the clocks of two subjects, so one computer whose clock
// is fast ends nobody else's deadlines.
func (t *tx) clockBefore(ctx context.Context, d marketplace.Draft) (oplog.Clock, error) {
	subject := marketplace.RecordOf(d.Subject, d.Fact)
	if refs := t.sys.Follows(d.Fact); len(refs) > 0 || subject.IsZero() || subject == t.sys.ID {
		var last oplog.Clock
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
		if e := &a.entries[i]; !e.ahead() {
			last = max(last, oplog.Clock(e.entry.Clock))
		}
	}
	return last, nil
}
