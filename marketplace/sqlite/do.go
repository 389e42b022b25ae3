package sqlite

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Do decides a command, appends its entries to the local log, folds and projects them, and commits, all in one
// transaction. On success the entries are on disk and in effect; on error nothing has changed. Besides the command's
// refusals, it fails with NotAMember if this device may not write, and with Unavailable if the disk or the clock
// prevents it.
func (s *Store) Do(ctx context.Context, c marketplace.Command) (marketplace.Receipt, error) {
	var r marketplace.Receipt
	var done *tx
	err := s.write(ctx, func(t *tx) error {
		done = t
		self, err := t.writer(ctx)
		if err != nil {
			return err
		}
		if err := t.advanceTime(ctx); err != nil {
			return err
		}
		w, err := t.openLog(ctx, self)
		if err != nil {
			return err
		}
		v := &view{ctx: ctx, t: t, w: w}
		drafts, err := c.Decide(v)
		if err = errors.Join(err, v.err); err != nil {
			return err
		}
		if r, err = w.writeDrafts(ctx, drafts); err != nil {
			return err
		}
		if again, ok := c.(marketplace.WriteAgain); ok {
			if err := w.writeAgain(ctx, again.Device); err != nil {
				return err
			}
		}
		w.acted = true
		return w.close(ctx)
	})
	if err != nil {
		return marketplace.Receipt{}, err
	}
	if len(done.broken) > 0 {
		r.Broke = s.describeBroken(ctx, done.broken)
	}
	return r, nil
}

// writer returns this device's key, or an error if the device may not write.
func (t *tx) writer(ctx context.Context) (*identity.Device, error) {
	self := t.s.device()
	if self == nil || marketplace.DeviceID(self.ID()) != t.meta.self {
		// Another process may have switched to a new key.
		if err := t.s.openKeys(t.meta.self); err != nil {
			return nil, err
		}
		if self = t.s.device(); self == nil || marketplace.DeviceID(self.ID()) != t.meta.self {
			return nil, errReadOnlyCopy
		}
	}
	if t.s.moved.Load() {
		return nil, errMoved
	}
	if err := t.refuseForked(ctx); err != nil {
		return nil, err
	}
	if behind := t.meta.clock.Time().Sub(t.now); behind > oplog.FutureLimit && !t.meta.rehearsal {
		return nil, marketplace.Errorf(marketplace.Unavailable,
			"This computer's clock says %s, but the newest entry here is of %s. Set the clock right and try again: nothing was changed.",
			marketplace.DateOf(t.now).Long(), marketplace.DateOf(t.meta.clock.Time()).Long())
	}
	return self, nil
}

var errReadOnlyCopy = marketplace.Errorf(marketplace.NotAMember,
	"This computer has no key of its own for this system, so you can read here but not change anything. Ask a registrar to invite you, or restore with the recovery file.")

// maxDutyRounds limits how often duties can trigger more duties. In practice one or two rounds are enough.
const maxDutyRounds = 8

// close performs the duties that are due and signs the log.
func (w *logWriter) close(ctx context.Context) error {
	if err := w.performAll(ctx); err != nil {
		return err
	}
	return w.sign(ctx)
}

// performAll performs the duties that are due, and those that they trigger.
func (w *logWriter) performAll(ctx context.Context) error {
	if err := w.t.checkAwaited(ctx); err != nil {
		return err
	}
	for range maxDutyRounds {
		due, err := w.duties(ctx)
		if err == nil && len(due) == 0 {
			due, err = w.callDuties(ctx)
		}
		if err != nil {
			return err
		}
		if len(due) == 0 {
			break
		}
		done, err := w.perform(ctx, due)
		if err != nil {
			return err
		}
		if !done { // a duty without effect would stay due for ever
			break
		}
	}
	return nil
}

// perform writes duties and reports whether all of them are in effect.
func (w *logWriter) perform(ctx context.Context, due []sealedDraft) (done bool, err error) {
	var refs []marketplace.Ref
	for _, e := range due {
		l, err := w.append(ctx, e)
		if err != nil {
			return false, err
		}
		refs = append(refs, marketplace.Ref{Device: w.actor.Device, Seq: l.Seq})
	}
	if err := w.makeRings(ctx); err != nil {
		return false, err
	}
	if err := w.t.fold(ctx); err != nil {
		return false, err
	}
	err = w.inEffect(ctx, refs)
	if marketplace.CodeOf(err) == marketplace.Changed {
		return false, nil
	}
	return err == nil, err
}

// dutySource is something that can have duties, such as a room or an offer.
type dutySource interface {
	Duties(v marketplace.View) ([]marketplace.Draft, error)
}

func (w *logWriter) duties(ctx context.Context) ([]sealedDraft, error) {
	var due []sealedDraft
	for _, id := range slices.SortedFunc(maps.Keys(w.t.dutySources), func(a, b marketplace.ID) int { return bytes.Compare(a[:], b[:]) }) {
		k := w.t.dutySources[id]
		delete(w.t.dutySources, id)
		v := &view{ctx: ctx, t: w.t, w: w}
		drafts, err := k.Duties(v)
		if err = errors.Join(err, v.err); err != nil {
			return nil, err
		}
		sealed, err := w.sealDuties(ctx, drafts)
		if err != nil {
			return nil, err
		}
		due = append(due, sealed...)
	}
	// Reissued entries keep their original time, when a ring may not have existed yet. So grants wait until later.
	if w.t.membersChanged && w.at.IsZero() {
		w.t.membersChanged = false
		if err := w.remakeRings(ctx); err != nil {
			return nil, err
		}
		rings, err := w.leadRings(ctx)
		if err != nil {
			return nil, err
		}
		due = append(due, rings...)
		grants, err := w.t.ringDuties(ctx, w.self, w.actor)
		if err != nil {
			return nil, err
		}
		due = append(due, grants...)
		answers, err := w.heldStatements(ctx)
		if err != nil {
			return nil, err
		}
		due = append(due, answers...)
	}
	return due, nil
}
