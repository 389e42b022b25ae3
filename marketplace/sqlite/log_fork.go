package sqlite

import (
	"context"
	"errors"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/speakup/letterrows"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Fork verifies that a and b prove two histories of one device, stores the proof, and truncates that log at the fork
// point. Every replica does the same, whichever history it held. An earlier cut stays in effect. If the stored log is a
// third history, it is removed entirely, and peers send it again. Removed entries that this machine wrote are kept. If
// they are under the current key, the device cannot write until Reissue; if under a former key, they are reissued at
// once. Fork returns the cut and the remaining log. It fails with oplog's errors if the runs prove no fork.
// The cut is zero if one history is a false start: see log_fork_start.go.
func (s *Store) Fork(ctx context.Context, a, b *oplog.Run) (cut oplog.Cut, left oplog.Held, err error) {
	err = s.write(ctx, func(t *tx) error {
		if cut, left, err = t.fork(ctx, a, b); err != nil {
			return err
		}
		return t.closeWithDuties(ctx)
	})
	return cut, left, err
}

func (t *tx) fork(ctx context.Context, a, b *oplog.Run) (cut oplog.Cut, left oplog.Held, err error) {
	at, hash, err := oplog.VerifyFork(t.meta.system, a, b)
	if err != nil {
		return cut, left, err
	}
	cut = oplog.Cut{Device: a.Device, At: at, Hash: hash}
	log, err := t.log(ctx, core.DeviceID(a.Device))
	if err != nil {
		return cut, left, err
	}
	if at == 0 {
		if a, b, err = t.forkAtStart(ctx, log, a, b); err != nil {
			return cut, left, err
		}
		if a == nil {
			log, err = t.log(ctx, core.DeviceID(cut.Device))
			return oplog.Cut{}, oplog.Held{Device: cut.Device, Seq: log.tip.Seq, Hash: log.tip.Hash}, err
		}
	}
	left = oplog.Held{Device: a.Device, Seq: log.tip.Seq, Hash: log.tip.Hash}
	switch old, ok, err := t.cutOf(ctx, log.number); {
	case err != nil:
		return cut, left, err
	case ok && old.At <= cut.At:
		cut.At, cut.Hash = old.At, old.Hash
		return cut, left, nil
	}
	var here oplog.Hash
	if _, err := one(ctx, t, `SELECT hash FROM entry WHERE id = ?`, []any{rowID(log.number, cut.At)}, &here); err != nil {
		return cut, left, err
	}
	before, err := t.currentBookings(ctx)
	if err != nil {
		return cut, left, err
	}
	if err := t.keepProof(ctx, log.number, cut, a, b); err != nil {
		return cut, left, err
	}
	if err := t.noteOwnFork(ctx, cut); err != nil {
		return cut, left, err
	}
	end := cut
	if log.tip.Seq >= cut.At && here != cut.Hash {
		end = oplog.Cut{Device: a.Device}
	}
	if log.tip.Seq > end.At {
		if err := t.truncateLog(ctx, log, end); err != nil {
			return cut, left, err
		}
		left.Seq, left.Hash = end.At, end.Hash
	}
	if err := t.fold(ctx); err != nil {
		return cut, left, err
	}
	if err := t.dropEmpty(ctx); err != nil {
		return cut, left, err
	}
	return cut, left, t.noteUndone(ctx, before)
}

func (t *tx) keepProof(ctx context.Context, device int64, cut oplog.Cut, a, b *oplog.Run) error {
	t.logsMoved()
	var bytes [2][]byte
	for i, run := range [2]*oplog.Run{a, b} {
		stripped := *run
		stripped.Records = make([]oplog.Record, len(run.Records))
		for j, r := range run.Records {
			stripped.Records[j] = oplog.Record{Body: r.Body, State: oplog.Owed}
		}
		var err error
		if bytes[i], err = stripped.MarshalBinary(); err != nil {
			return err
		}
	}
	if err := t.exec(ctx, `INSERT INTO fork (device, at, hash, a, b) VALUES (:device, :at, :hash, :a, :b) ON CONFLICT (device) DO UPDATE
		SET at = :at, hash = :hash, a = :a, b = :b`, params{"device": device, "at": cut.At, "hash": cut.Hash, "a": bytes[0], "b": bytes[1]}); err != nil {
		return err
	}
	return t.exec(ctx, `UPDATE device SET revision = ? WHERE id = ?`, t.nextRevision(), device)
}

// truncateLog removes the entries after the cut and marks their aggregates as pending.
func (t *tx) truncateLog(ctx context.Context, log deviceLog, cut oplog.Cut) error {
	from, to := rowID(log.number, cut.At+1), rowID(log.number, maxSeq)
	if err := t.unpack(ctx, from, to); err != nil {
		return err
	}
	if err := t.noteLosses(ctx, from, to, letterrows.Forked); err != nil {
		return err
	}
	if err := t.keepTail(ctx, log.number, cut); err != nil {
		return err
	}
	if err := t.keepTaken(ctx, log.number, cut); err != nil {
		return err
	}
	if err := t.exec(ctx, `DELETE FROM head WHERE device = ? AND seq > ?`, log.number, cut.At); err != nil {
		return err
	}
	if err := t.endAtCut(ctx, log.number, cut); err != nil {
		return err
	}
	return t.removeEntries(ctx, from, to)
}

// removeEntries deletes a range of rows and marks their aggregates as pending.
func (t *tx) removeEntries(ctx context.Context, from, to int64) error {
	if err := t.unpack(ctx, from, to); err != nil {
		return err
	}
	touched, err := collectColumn[int64](ctx, t, `SELECT DISTINCT aggregate FROM entry WHERE id BETWEEN ? AND ?`, []any{from, to})
	if err != nil {
		return err
	}
	for _, rows := range []string{"text WHERE entry", "part WHERE entry", "mention WHERE entry", "entry WHERE id"} {
		if err := t.exec(ctx, "DELETE FROM "+rows+" BETWEEN ? AND ?", from, to); err != nil {
			return err
		}
	}
	t.truncate = true // remove the private parts from the WAL too
	for _, id := range touched {
		a, err := t.aggregateRow(ctx, id)
		if err != nil {
			return err
		}
		if err := t.reclassify(ctx, a); err != nil {
			return err
		}
		t.touch(a)
	}
	return nil
}

// keepTail saves the entries after the cut that this machine wrote, under its current key or a former one.
func (t *tx) keepTail(ctx context.Context, device int64, cut oplog.Cut) error {
	last := uint64(maxSeq)
	if core.DeviceID(cut.Device) != t.meta.self {
		if was, err := one(ctx, t, `SELECT last FROM former WHERE device = ?`, []any{device}, &last); err != nil || !was {
			return err
		}
	}
	if last <= cut.At {
		return nil
	}
	return t.exec(ctx, `INSERT OR REPLACE INTO tail (device, seq, body, private) SELECT ?1, entry.id - ?2, entry.body, part.bytes
		FROM entry LEFT JOIN part ON part.entry = entry.id WHERE entry.id BETWEEN ?3 AND ?4`,
		device, rowID(device, 0), rowID(device, cut.At+1), rowID(device, last))
}

// endAtCut makes the entry at the cut the log's last.
func (t *tx) endAtCut(ctx context.Context, device int64, cut oplog.Cut) error {
	delete(t.logs, core.DeviceID(cut.Device))
	t.logsMoved()
	var clock oplog.Clock
	if _, err := one(ctx, t, `SELECT clock FROM entry WHERE id = ?`, []any{rowID(device, cut.At)}, &clock); err != nil {
		return err
	}
	if t.grown != nil {
		t.grown[cut.Device] = oplog.Held{Device: cut.Device, Seq: cut.At, Hash: cut.Hash}
	}
	return t.exec(ctx, `UPDATE device SET seq = ?, hash = ?, clock = ?, revision = ? WHERE id = ?`,
		cut.At, cut.Hash, clock, t.nextRevision(), device)
}

// reclassify recomputes an aggregate's kind after entries were removed.
func (t *tx) reclassify(ctx context.Context, a *aggregate) error {
	system := a.kind == core.AggregateSystem
	a.kind, a.born, a.loaded = core.AggregateUnknown, false, false
	if err := t.load(ctx, a); err != nil {
		return err
	}
	for i := range a.entries {
		if err := t.classify(ctx, a, &a.entries[i]); err != nil {
			return err
		}
	}
	if system {
		t.touchSystem()
	}
	if a.kind == core.AggregateSystem && !system { // the system's fold would not delete the old projection
		if err := t.project(ctx, a, folded{kind: a.projectedAs}, false); err != nil {
			return err
		}
		a.projectedAs = a.kind
	}
	return t.exec(ctx, `UPDATE aggregate SET kind = ?, born = ? WHERE id = ?`, a.kind, a.born, a.id)
}

// dropEmpty deletes aggregates without entries; call it after their projections are removed. It clears the lookup
// cache, because a reissue can create such a subject again.
func (t *tx) dropEmpty(ctx context.Context) error {
	clear(t.pending.cached)
	return t.exec(ctx, `DELETE FROM aggregate WHERE id NOT IN (SELECT aggregate FROM entry)`)
}

// Cuts returns the proven forks, ordered by device.
func (s *Store) Cuts(ctx context.Context) ([]oplog.Cut, error) {
	var all []oplog.Cut
	err := s.readers.look(ctx, func(q querier) error {
		mistaken, err := mistakenCuts(ctx, q)
		if err != nil {
			return err
		}
		return q.each(ctx, `SELECT device.key, fork.at, fork.hash FROM fork JOIN device ON device.id = fork.device ORDER BY device.key`, nil, func(scan scanner) error {
			var c oplog.Cut
			err := scan(&c.Device, &c.At, &c.Hash)
			if !slices.Contains(mistaken, c.Device) {
				all = append(all, c)
			}
			return err
		})
	})
	return all, err
}

// ForkProof returns the two runs that prove the device's fork, or nil if there is none.
func (s *Store) ForkProof(ctx context.Context, device oplog.DeviceID) (a, b *oplog.Run, err error) {
	err = s.readers.look(ctx, func(q querier) error {
		number, err := deviceNumber(ctx, q, core.DeviceID(device))
		if err != nil || number == 0 {
			return err
		}
		a, b, err = proofOf(ctx, q, number)
		return err
	})
	return a, b, err
}

func proofOf(ctx context.Context, q querier, device int64) (a, b *oplog.Run, err error) {
	var bytes [2][]byte
	found, err := one(ctx, q, `SELECT a, b FROM fork WHERE device = ?`, []any{device}, &bytes[0], &bytes[1])
	if err != nil || !found {
		return nil, nil, err
	}
	var runs [2]oplog.Run
	for i := range runs {
		if runs[i].UnmarshalBinary(bytes[i]) != nil {
			return nil, nil, db.ErrDamaged
		}
	}
	return &runs[0], &runs[1], nil
}

// cutOf returns a log's fork point, or false if it has none.
func (t *tx) cutOf(ctx context.Context, device int64) (cut oplog.Cut, ok bool, err error) {
	ok, err = one(ctx, t, `SELECT at, hash FROM fork WHERE device = ?`, []any{device}, &cut.At, &cut.Hash)
	return cut, ok, err
}

// upToCut drops the entries after the cut from a verified run.
func upToCut(v oplog.Verified, cut oplog.Cut) (oplog.Verified, error) {
	if v.Tip.Seq <= cut.At {
		return v, nil
	}
	first := v.Links[0].Seq
	if first > cut.At {
		return oplog.Verified{}, &oplog.ChainError{Device: cut.Device, Seq: first, Err: oplog.ErrDuplicate}
	}
	v.Links = v.Links[:cut.At+1-first]
	last := &v.Links[len(v.Links)-1]
	if last.Hash != cut.Hash {
		return oplog.Verified{}, &oplog.ChainError{Device: cut.Device, Seq: cut.At, Err: oplog.ErrFork}
	}
	v.Tip = oplog.Tip{Seq: cut.At, Hash: cut.Hash, Clock: last.Clock}
	return v, nil
}

// errCopied is returned while the local log has a proven fork.
var errCopied = core.Errorf(core.Unavailable,
	"You cannot make changes, because another computer has been using a copy of this computer's security key. "+
		"Open Settle, go to “This computer” and create a new key. Your work will be kept.")

// GiveWay recovers a folder that was rolled back or copied, without causing a fork. In one transaction it adopts the
// history of the local log that peers hold, and reissues the local entries that no peer holds. It never replaces
// entries up to seq shared. It fails with an *oplog.ChainError if the runs are not such a history, or if the key cannot
// name a successor.
func (s *Store) GiveWay(ctx context.Context, theirs []*oplog.Run, shared uint64) (Reissued, error) {
	never := &oplog.ChainError{Device: oplog.DeviceID(s.Device()), Err: oplog.ErrFork}
	if len(theirs) == 0 {
		return Reissued{}, never
	}
	done, err := s.renew(ctx, &proof{old: s.device(), theirs: theirs, shared: shared})
	if code := core.CodeOf(err); errors.Is(err, errCannotGiveWay) || code == core.Changed || code == core.NotAMember {
		return Reissued{}, never
	}
	return done, err
}

var errCannotGiveWay = errors.New("this computer's changes cannot be replaced with the changes from other computers")

// giveWay replaces the end of the local log with the peers' history, and saves that end for reissue.
func (t *tx) giveWay(ctx context.Context, p *proof) error {
	self := t.meta.self
	log, err := t.log(ctx, self)
	if err != nil {
		return err
	}
	_, forked, err := t.cutOf(ctx, log.number)
	if err != nil {
		return err
	}
	common, err := t.lastCommon(ctx, log.number, p.theirs)
	if err != nil {
		return err
	}
	if forked || common.Device != p.old.ID() || core.DeviceID(common.Device) != self || common.At < max(p.shared, 1) {
		return errCannotGiveWay
	}
	if err := t.truncateLocalLog(ctx, log, common, p.old); err != nil {
		return err
	}
	p.wrote = common.At
	t.meta.self = core.DeviceID{} // append the runs as if they were another device's
	for _, run := range p.theirs {
		if _, err := t.appendRun(ctx, run, nil); err != nil && !errors.Is(err, oplog.ErrDuplicate) {
			return err
		}
	}
	t.meta.self = self
	if err := t.flushRows(); err != nil {
		return err
	}
	return t.fold(ctx)
}

// lastCommon returns the last entry that the runs share with the stored log, or zero if they share none or all.
func (t *tx) lastCommon(ctx context.Context, device int64, runs []*oplog.Run) (oplog.Cut, error) {
	var common oplog.Cut
	for _, run := range runs {
		at := oplog.Position{Device: run.Device, Seq: run.First, Prev: run.Prev}
		for i := 0; at.Seq <= maxSeq; i++ {
			if at.Seq > 1 {
				same, err := one(ctx, t, `SELECT 1 FROM entry WHERE id = ? AND hash = ?`, []any{rowID(device, at.Seq-1), at.Prev}, nil)
				if err != nil || !same {
					return common, err
				}
				common = oplog.Cut{Device: run.Device, At: at.Seq - 1, Hash: at.Prev}
			}
			if i == len(run.Records) {
				break
			}
			at.Prev, at.Seq = at.Hash(run.Records[i].Body), at.Seq+1
		}
	}
	return oplog.Cut{}, nil
}

// truncateLocalLog truncates the local log at end, so that the later sequence numbers can be used again.
func (t *tx) truncateLocalLog(ctx context.Context, log deviceLog, end oplog.Cut, self *identity.Device) error {
	if log.tip.Seq == end.At {
		return nil
	}
	if err := t.truncateLog(ctx, log, end); err != nil {
		return err
	}
	if end.At > 0 {
		head, err := oplog.SignHead(self, end.At, end.Hash)
		if err != nil {
			return err
		}
		if err := t.exec(ctx, `INSERT OR REPLACE INTO head (device, seq, signature) VALUES (?, ?, ?)`, log.number, end.At, head.Signature); err != nil {
			return err
		}
	}
	if err := t.exec(ctx, `UPDATE device SET anchor = seq, since = 0 WHERE id = ?`, log.number); err != nil {
		return err
	}
	delete(t.logs, t.meta.self)
	// Erasures name entries by seq. They must not apply to the entries that reuse these numbers.
	if err := t.exec(ctx, `DELETE FROM erased WHERE entry BETWEEN ? AND ?`, rowID(log.number, end.At+1), rowID(log.number, log.tip.Seq)); err != nil {
		return err
	}
	if err := t.touchWhere(ctx, `SELECT id FROM aggregate WHERE kind = ?`, core.AggregateErasure); err != nil {
		return err
	}
	if err := t.fold(ctx); err != nil {
		return err
	}
	clear(t.dutySources)
	return t.dropEmpty(ctx)
}

// Redate rewrites a joining device's only entry after its clock, which was far ahead, has been corrected. That is safe,
// because no peer accepted the future-dated entry. It reports whether it did so.
func (s *Store) Redate(ctx context.Context) (due bool, err error) {
	self := s.device()
	ahead := func(q querier) (err error) {
		due, err = one(ctx, q, `SELECT 1 FROM device JOIN meta ON meta.self = device.key WHERE seq = 1 AND device.clock > ? AND NOT rehearsal
			AND NOT EXISTS (SELECT 1 FROM device other WHERE other.id <> device.id AND other.seq > 0)`, []any{oplog.ClockAt(s.now().Add(oplog.FutureLimit))}, nil)
		return err
	}
	if err := s.readers.look(ctx, ahead); err != nil || !due || self == nil {
		return false, err
	}
	err = s.write(ctx, func(t *tx) error {
		if err := ahead(t); err != nil || !due {
			return err
		}
		log, err := t.log(ctx, t.meta.self)
		if err != nil {
			return err
		}
		first, _, err := entryAt(ctx, t, rowID(log.number, 1))
		if err != nil {
			return err
		}
		if err := t.truncateLocalLog(ctx, log, oplog.Cut{Device: self.ID()}, self); err != nil {
			return err
		}
		if err := t.exec(ctx, `DELETE FROM tail WHERE device = ?`, log.number); err != nil {
			return err
		}
		t.meta.clock = 0
		w, err := t.openLog(ctx, self)
		if err != nil {
			return err
		}
		if _, err := w.append(ctx, sealedDraft{draft: core.Draft{Subject: first.entry.Subject, Fact: first.entry.Fact}}); err != nil {
			return err
		}
		if err := t.fold(ctx); err != nil {
			return err
		}
		return w.sign(ctx)
	})
	return due && err == nil, err
}
