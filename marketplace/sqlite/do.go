package sqlite

import (
	"cmp"
	"context"
	"errors"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/sync/identity"
)

// Do decides a command, appends its entries to the local log, folds and projects them, and commits, all in one
// transaction. On success the entries are on disk and in effect; on error nothing has changed. Besides the command's
// refusals, it fails with NotAMember if this device may not write, and with Unavailable if the disk or the clock
// prevents it.
func (s *Store) Do(ctx context.Context, c command.Command) (command.Receipt, error) {
	if s.beforeRemoving != nil && leaver.IsRemoval(c) {
		s.beforeRemoving(ctx, s)
	}
	return s.do(ctx, c, func(*tx, command.Receipt) error { return nil })
}

// do is like Do, but calls last just before it commits.
func (s *Store) do(ctx context.Context, c command.Command, last func(*tx, command.Receipt) error) (command.Receipt, error) {
	var r command.Receipt
	var done *tx
	err := s.write(ctx, func(t *tx) error {
		done = t
		self, err := t.writer(ctx)
		if err != nil {
			return err
		}
		if removed, err := isRemoved(ctx, t, t.sys, t.meta.self); removed || err != nil {
			return cmp.Or(err, visibility.ErrRemoved)
		}
		if t.awaitsAdmission() && t.sys.ID.IsZero() {
			return errStillJoining
		}
		if err := t.advanceTime(ctx); err != nil {
			return err
		}
		w, err := t.openLog(ctx, self)
		if err != nil {
			return err
		}
		v := &view{ctx: ctx, t: t, w: w}
		if v.mask, err = t.asking(w.actor).maskForUser(ctx); err != nil {
			return err
		}
		drafts, err := safety.Guards{}.Guard(c).Decide(v)
		if err = errors.Join(err, v.err); err != nil {
			return err
		}
		if r, err = w.writeDrafts(ctx, drafts); err != nil {
			return err
		}
		if again, ok := c.(amend.WriteAgain); ok {
			if err := w.writeAgain(ctx, again.Device); err != nil {
				return err
			}
		}
		_, secret := c.(members.SealLetter)
		w.acted = !secret // any duty that follows would be shared at once, and show when the letter was written
		if err := w.close(ctx); err != nil {
			return err
		}
		if err := w.noteActed(ctx); err != nil {
			return err
		}
		return last(t, r)
	})
	if err != nil {
		return command.Receipt{}, err
	}
	if tick, ok := c.(arrivals.TickStep); ok && tick.Step == core.StepPack && tick.State == core.StepDone {
		disk.RemoveFromOutbox(s.dir, tick.Arrival.String())
	}
	if len(done.broken) > 0 {
		r.Broke = s.describeBroken(ctx, s.shownPlans(ctx, done.broken))
	}
	return r, nil
}

// writer returns this device's key, or an error if the device may not write.
func (t *tx) writer(ctx context.Context) (*identity.Device, error) {
	self, refusal, err := t.writerOrRefusal(ctx)
	return self, cmp.Or(err, refusal)
}

func (t *tx) writerOrRefusal(ctx context.Context) (self *identity.Device, refusal, err error) {
	if t.s.Device() != t.meta.self { // another process may have switched to a new key
		refusal = t.s.openKeys(t.meta.self)
	}
	if self = t.s.device(); self == nil || core.DeviceID(self.ID()) != t.meta.self {
		return nil, cmp.Or[error](refusal, errReadOnlyCopy), nil
	}
	refusal, err = t.s.refusalToWrite(ctx, t, t.meta, t.now)
	return self, refusal, err
}

var errReadOnlyCopy = core.Errorf(core.NotAMember,
	"You cannot make changes, because this computer does not have a security key for this system. "+
		"Ask your Settle registrar (who manages access) to invite you, or restore a backup using the recovery file.")

var errStillJoining = core.Errorf(core.NotAMember, "You cannot make changes until this computer has finished joining. "+
	"It is waiting to hear from the person who invited you.")
