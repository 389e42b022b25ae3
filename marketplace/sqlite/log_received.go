package sqlite

import (
	"context"
	"maps"
	"slices"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/sync/oplog"
)

// How many minutes the times of receipt are kept: first exact to the minute, then to the hour.
const (
	receivedByMinute = 2 * 24 * 60
	receivedByHour   = 60 * 24 * 60
)

func minuteOf(at time.Time) int64 { return at.Unix() / 60 }

// recordReceived records how far other devices' logs have been received by now, and thins out old records.
func (t *tx) recordReceived(ctx context.Context) error {
	now, certain := minuteOf(t.now), minuteOf(t.certainNow())
	for _, device := range slices.Sorted(maps.Keys(t.received)) {
		var last int64
		if _, err := one(ctx, t, `SELECT coalesce(max(at), 0) FROM came WHERE device = ?`, []any{device}, &last); err != nil {
			return err
		}
		// Times never decrease, even if the clock was set back.
		if err := t.exec(ctx, `INSERT INTO came (device, at, seq) VALUES (?1, ?2, ?3) ON CONFLICT DO UPDATE SET seq = max(seq, ?3)`,
			device, max(now, last), t.received[device]); err != nil {
			return err
		}
		if last/60 == now/60 {
			continue
		}
		for _, thin := range []struct {
			where string
			until int64
		}{
			{`EXISTS (SELECT 1 FROM came later WHERE later.device = came.device AND later.at > came.at AND later.at / 60 = came.at / 60)`, certain - receivedByMinute},
			{`at < (SELECT max(at) FROM came WHERE device = ?1 AND at < ?2)`, certain - receivedByHour},
		} {
			if err := t.exec(ctx, `DELETE FROM came WHERE device = ?1 AND at < ?2 AND `+thin.where, device, thin.until); err != nil {
				return err
			}
		}
	}
	return nil
}

// heldBy returns how far a log had been received by the end of the minute of at.
func heldBy(ctx context.Context, q querier, device core.DeviceID, at core.Instant) (seq uint64, err error) {
	_, err = one(ctx, q, `SELECT min(came.seq, device.seq) FROM came JOIN device ON device.id = came.device WHERE device.key = ? AND at <= ?
		ORDER BY at DESC LIMIT 1`, []any{device, minuteOf(at.Time())}, &seq)
	return seq, err
}

// heldStatements returns the entries in which this device states how much of a log it held when that log's device was removed
// or its owner's roles changed.
func (w *logWriter) heldStatements(ctx context.Context) ([]sealedDraft, error) {
	if _, ok := w.t.sys.ActorOf(w.actor.Device); !ok {
		return nil, nil
	}
	var fault error
	note := func(err error) {
		if fault == nil {
			fault = err
		}
	}
	next := core.Ref{Device: w.actor.Device, Seq: w.w.Next().Seq}
	drafts := members.LogHeldDrafts(w.t.sys, next, core.LogMemory{
		Held: func(id core.DeviceID, at core.Instant) uint64 {
			seq, err := heldBy(ctx, w.t, id, at)
			note(err)
			return seq
		},
		Wrote: func(id core.DeviceID) (last uint64, local bool) {
			local, err := one(ctx, w.t, `SELECT min(last, device.seq) FROM former JOIN device ON device.id = former.device WHERE device.key = ?`, []any{id}, &last)
			note(err)
			return last, local
		},
		News: func(dated core.Ref) bool { return slices.Contains(w.t.dated, dated) },
	})
	if admissionOf(w.t.sys, w.actor.Device) == AdmissionPartial { // every host would get her answer, and so her name
		drafts = slices.DeleteFunc(drafts, func(d core.Draft) bool { return !w.t.isOwn(d.Fact.(*core.LogHeld).Device) })
	}
	all := make([]sealedDraft, len(drafts))
	for i, d := range drafts {
		all[i].draft = d
	}
	return all, fault
}

// WrittenBefore returns how many entries of a device had been received by a given time. If the device was lost or
// stolen then, that is its last good entry.
func (s *Store) WrittenBefore(ctx context.Context, device core.DeviceID, at core.Instant) (uint64, error) {
	return get(ctx, s.ask, func(a *asking) (uint64, error) {
		return heldBy(ctx, a.querier, device, at)
	})
}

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
