package sqlite

import (
	"context"
	"errors"

	"settle.example/settle/marketplace"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// GiveWay is for a folder that was set back or copied. It takes in the history of this device's log that others hold, and
// then does what Reissue does with the own end, which nobody else holds. All of that is one transaction, and no fork arises.
// The first shared entries never give way. It fails with an *oplog.ChainError where the runs are no such history, or where
// the key can name no other.
func (s *Store) GiveWay(ctx context.Context, theirs []*oplog.Run, shared uint64) (Reissued, error) {
	never := &oplog.ChainError{Device: oplog.DeviceID(s.Device()), Err: oplog.ErrFork}
	if len(theirs) == 0 {
		return Reissued{}, never
	}
	done, err := s.renew(ctx, &proof{old: s.device(), theirs: theirs, shared: shared})
	if code := marketplace.CodeOf(err); errors.Is(err, errNoWay) || code == marketplace.Changed || code == marketplace.NotAMember {
		return Reissued{}, never
	}
	return done, err
}

var errNoWay = errors.New("the own log cannot give way to these entries")

// giveWay puts the other history in the place of the own end, which it keeps to be written again.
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
	if forked || common.Device != p.old.ID() || marketplace.DeviceID(common.Device) != self || common.At < max(p.shared, 1) {
		return errNoWay
	}
	if err := t.takeBack(ctx, log, common, p.old); err != nil {
		return err
	}
	p.wrote = common.At
	t.meta.self = marketplace.DeviceID{} // the runs come in as another's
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

// lastCommon is the last entry that runs share with a log here; zero where they share none, or all.
func (t *tx) lastCommon(ctx context.Context, device int64, runs []*oplog.Run) (Cut, error) {
	var common Cut
	for _, run := range runs {
		at := oplog.Position{Device: run.Device, Seq: run.First, Prev: run.Prev}
		for i := 0; at.Seq <= maxSeq; i++ {
			if at.Seq > 1 {
				same, err := one(ctx, t, `SELECT 1 FROM entry WHERE id = ? AND hash = ?`, []any{rowID(device, at.Seq-1), at.Prev}, nil)
				if err != nil || !same {
					return common, err
				}
				common = Cut{Device: run.Device, At: at.Seq - 1, Hash: at.Prev}
			}
			if i == len(run.Records) {
				break
			}
			at.Prev, at.Seq = at.Hash(run.Records[i].Body), at.Seq+1
		}
	}
	return Cut{}, nil
}

// takeBack ends this device's log at an entry, so that other entries can take the places after it.
func (t *tx) takeBack(ctx context.Context, log deviceLog, end Cut, self *identity.Device) error {
	if log.tip.Seq == end.At {
		return nil
	}
	if err := t.cutLog(ctx, log, end); err != nil {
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
	// An erasure names places: those that it meant are gone.
	if err := t.exec(ctx, `DELETE FROM erased WHERE entry BETWEEN ? AND ?`, rowID(log.number, end.At+1), rowID(log.number, log.tip.Seq)); err != nil {
		return err
	}
	if err := t.touchWhere(ctx, `SELECT id FROM aggregate WHERE kind = ?`, marketplace.AggregateErasure); err != nil {
		return err
	}
	if err := t.fold(ctx); err != nil {
		return err
	}
	clear(t.kept)
	return t.dropEmpty(ctx)
}

// Redate writes a joiner's only entry again where its clock was far ahead and has been put right: nobody took that entry,
// since its time has not come. It reports whether it did.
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
		if err := t.takeBack(ctx, log, Cut{Device: self.ID()}, self); err != nil {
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
		if _, err := w.append(ctx, ready{draft: marketplace.Draft{Subject: first.entry.Subject, Fact: first.entry.Fact}}); err != nil {
			return err
		}
		if err := t.fold(ctx); err != nil {
			return err
		}
		return w.sign(ctx)
	})
	return due && err == nil, err
}
