package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/oplog"
)

// complete reports whether the log of ref's device is stored up to ref, or up to its fork point. It need not check
// whether ref is future-dated: the entry that names ref has a later clock and is being folded. No log reaches an entry
// past maxSeq. A partial computer never holds other people's logs, so it relies on its source to have waited for them.
func (t *tx) complete(ctx context.Context, ref core.Ref) (bool, error) {
	if ref.Seq <= maxSeq && (ref.Device == t.meta.self || t.meta.partial && !t.isOwn(ref.Device)) {
		return true, nil
	}
	return logReaches(ctx, t, ref)
}

func logReaches(ctx context.Context, q querier, ref core.Ref) (bool, error) {
	if ref.Seq == 0 || ref.Seq > maxSeq {
		return ref.Seq == 0, nil
	}
	return one(ctx, q, `SELECT 1 FROM device LEFT JOIN fork ON fork.device = device.id WHERE device.key = ? AND (device.seq >= ? OR device.seq >= fork.at)`,
		[]any{ref.Device, ref.Seq}, nil)
}

// recordAwaited records which logs this device needs before it can become an aggregate's keeper. Those logs may grow without
// touching the aggregate. The table is nearly always empty, which is checked once per transaction.
func (t *tx) recordAwaited(ctx context.Context, id core.ID, f *folded) error {
	if t.awaiting == nil {
		waits, err := one(ctx, t, `SELECT 1 FROM awaited`, nil, nil)
		if err != nil {
			return err
		}
		t.awaiting = &waits
	}
	if *t.awaiting {
		if err := t.exec(ctx, `DELETE FROM awaited WHERE subject = ?`, id); err != nil {
			return err
		}
	}
	for _, last := range f.awaited(t.meta.self) {
		if t.meta.partial && !t.isOwn(last.Device) {
			continue
		}
		*t.awaiting = true
		if err := t.exec(ctx, `INSERT INTO awaited (subject, device, seq) VALUES (?1, ?2, ?3) ON CONFLICT DO UPDATE SET seq = max(seq, ?3)`,
			id, last.Device, min(last.Seq, maxSeq+1)); err != nil {
			return err
		}
	}
	return nil
}

// awaited returns the entries that this device must hold before it starts as the aggregate's keeper.
func (f *folded) awaited(self core.DeviceID) []core.Ref {
	if epoch := f.epoch(); epoch.Keeper == self && !epoch.Begun {
		return epoch.After
	}
	return nil
}

// epoch is zero unless the aggregate is a room or an offer.
func (f *folded) epoch() core.Epoch {
	switch {
	case f.room != nil:
		return f.room.Kept
	case f.offer != nil:
		return f.offer.Kept
	}
	return core.Epoch{}
}

// logsMoved notes that another device's log grew or ended at a fork, which may unblock an aggregate.
func (t *tx) logsMoved() { t.awaitedCheckedAt, t.awaitedChecked = 0, false }

// checkAwaited schedules the duties of aggregates that no longer wait for a log. It skips the query if no log has changed
// and no other process has written since the last check.
func (t *tx) checkAwaited(ctx context.Context) error {
	if t.awaitedCheckedAt != t.metaBefore.revision {
		ids, err := t.unblocked(ctx)
		if err != nil {
			return err
		}
		for _, id := range ids {
			if t.dutySources[dutyKey{recordTurn, id}] != nil {
				continue
			}
			if err := t.scheduleDuties(ctx, id); err != nil {
				return err
			}
		}
	}
	t.awaitedChecked = true
	return nil
}

// unblocked returns the aggregates whose awaited logs are all complete. A seq of 0 means that no entry is needed.
func (t *tx) unblocked(ctx context.Context) ([]core.ID, error) {
	return collectColumn[core.ID](ctx, t, `SELECT subject FROM awaited
		LEFT JOIN device ON device.key = awaited.device LEFT JOIN fork ON fork.device = device.id
		GROUP BY subject HAVING min(awaited.seq = 0 OR awaited.seq <= ?1 AND
			(awaited.device = ?2 OR coalesce(device.seq >= min(awaited.seq, coalesce(fork.at, awaited.seq)), 0)))`,
		[]any{maxSeq, t.meta.self})
}

// scheduleDuties folds an unblocked aggregate again and schedules its duties.
func (t *tx) scheduleDuties(ctx context.Context, id core.ID) error {
	a, err := t.aggregate(ctx, id)
	if err != nil || a == nil {
		return err
	}
	if err := t.load(ctx, a); err != nil {
		return err
	}
	sortEntries(a.entries)
	f := foldEntries(t.sys, a.kind, a.entries)
	if err := t.recordAwaited(ctx, id, &f); err != nil { // another device may be the keeper by now
		return err
	}
	switch {
	case f.room != nil:
		t.dutySources[dutyKey{recordTurn, id}] = roomDuties{f.room}
	case f.offer != nil:
		t.dutySources[dutyKey{recordTurn, id}] = offerDuties{f.offer}
	}
	return nil
}

// advanceTime applies the passage of time. It folds future-dated entries that are now due and erases expired private parts.
func (t *tx) advanceTime(ctx context.Context) error {
	if err := t.releaseFuture(ctx, oplog.ClockAt(t.now.Add(oplog.FutureLimit))); err != nil {
		return err
	}
	if err := t.holdCallsInDoubt(ctx); err != nil {
		return err
	}
	if err := t.expire(ctx); err != nil {
		return err
	}
	return t.fold(ctx)
}

// releaseFuture marks the future-dated entries with a clock up to limit for folding.
func (t *tx) releaseFuture(ctx context.Context, limit oplog.Clock) error {
	const due = `outcome = {outcome: waiting} AND outcome <> {outcome: applied} AND clock <= ? AND why = 'ahead'`
	var highest oplog.Clock
	err := t.each(ctx, `SELECT aggregate, clock FROM entry WHERE `+due, []any{limit}, func(scan scanner) error {
		var id int64
		var clock oplog.Clock
		if err := scan(&id, &clock); err != nil {
			return err
		}
		highest = max(highest, clock)
		a, err := t.aggregateRow(ctx, id)
		if err == nil && a != nil {
			a.loaded, a.entries = false, nil
			t.touch(a)
		}
		return err
	})
	if err != nil || highest == 0 {
		return err
	}
	t.meta.clock = max(t.meta.clock, highest)
	return t.exec(ctx, `UPDATE entry SET outcome = ?, why = NULL WHERE `+due, core.Applied, limit)
}
