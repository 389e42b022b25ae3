package sqlite

import (
	"cmp"
	"context"
	"time"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/oplog"
)

// Repair does what this computer needs before it can write again: it takes a new key after a fork, a move to another
// machine or a fast clock. dateAgreed means that other computers show the same date now. It only reads if all is well.
func (s *Store) Repair(ctx context.Context, dateAgreed bool) error {
	self := s.device()
	due, err := s.RenewalDue(ctx)
	if err != nil || self == nil {
		return err
	}
	c, err := s.clockState(ctx)
	if err == nil && (c.wasFast(dateAgreed) || !c.behindLog && due != RenewalNotDue) {
		_, err = s.renew(ctx, &proof{old: self, mayRedate: true})
	}
	return err
}

// repairClockAlone repairs a computer that can tell, without connecting, that its clock was fast. If that fails, its
// data can still be read.
func (s *Store) repairClockAlone(ctx context.Context) error {
	c, err := s.clockState(ctx)
	if err == nil && c.wasFast(false) {
		failed := s.Repair(ctx, false)
		s.stalled.Store(&failed)
	}
	return err
}

// Health returns why this computer cannot be relied on to manage calendars and send emails, or nil if it can.
func (s *Store) Health(ctx context.Context) error {
	return s.readers.look(ctx, func(q querier) error {
		m, err := readMeta(ctx, q)
		if err != nil {
			return err
		}
		now := s.now()
		refusal, err := s.refusalToWrite(ctx, q, m, now)
		if err = cmp.Or(err, refusal, s.stalledBy()); err != nil {
			return err
		}
		_, dates, err := readDates(ctx, q, m, now)
		if err != nil {
			return err
		}
		compared, err := readNote[computer.ClockOff](ctx, q, settingClock)
		switch off := compared.What; {
		case off.Sure && off.Ahead.Abs() > oplog.FutureLimit && compared.At <= now.Unix():
			return core.Errorf(core.Unavailable, "%s", off.Sentence())
		case !m.rehearsal && unconfirmedJump(dates, compared) > 0:
			return core.Errorf(core.Unavailable, "This computer's date has jumped forward to %s, and no other "+
				"computer has confirmed that date yet. Check the date.", core.DateOf(now).Long())
		}
		return err
	})
}

// unconfirmedJump returns how many days the clock has jumped, unless another computer has agreed with it since.
func unconfirmedJump(d computer.ClockDates, compared noted[computer.ClockOff]) int {
	on := dayOf(time.Unix(compared.At, 0))
	if on >= max(d.JumpedTo, d.Shown-computer.ClockGraceDays) && compared.What.Ahead <= oplog.FutureLimit {
		return 0
	}
	return d.Doubted()
}

// longestAbsence is the longest that a computer is likely to be switched off, in days.
const longestAbsence = 90

func (t *tx) dateUnlikely() bool { return !t.meta.rehearsal && t.dates.Doubted() > longestAbsence }

// holdCallsInDoubt stops a date that is probably wrong from ending every search for a host or volunteer.
func (t *tx) holdCallsInDoubt(ctx context.Context) error {
	if !t.dateUnlikely() {
		return nil
	}
	compared, err := readNote[computer.ClockOff](ctx, t, settingClock)
	t.holdCalls = unconfirmedJump(t.dates, compared) > 0
	return err
}

// refusalToWrite says why this computer must not add to its log, although it has a key.
func (s *Store) refusalToWrite(ctx context.Context, q querier, m meta, now time.Time) (refusal, err error) {
	latest, forked, err := ownLog(ctx, q, m)
	switch {
	case s.moved.Load():
		refusal = errMoved
	case forked:
		refusal = errCopied
	case oplog.Ahead(latest, now) && !m.rehearsal:
		refusal = core.Errorf(core.Unavailable,
			"Nothing can be saved, because this computer's date (%s) is earlier than the date of the latest change (%s). "+
				"Correct the date on this computer. If it is already right, connect to another computer or create a new key in Settings.",
			core.DateOf(now).Long(), core.DateOf(latest.Time()).Long())
	}
	return refusal, err
}

// ownLog returns the latest clock that this computer has written or folded, and whether its log has a proven fork.
func ownLog(ctx context.Context, q querier, m meta) (latest oplog.Clock, forked bool, err error) {
	_, err = one(ctx, q, `SELECT clock, EXISTS (SELECT 1 FROM fork WHERE fork.device = device.id) FROM device WHERE key = ?`,
		[]any{m.self}, &latest, &forked)
	return max(latest, m.clock), forked, err
}

// settingDutyFailed says why a duty last failed without failing its transaction.
const settingDutyFailed = "duties.failed"

// noteFailedDuty records a duty that was refused or had no effect. Rolling back instead would stop all sharing.
func (w *logWriter) noteFailedDuty(ctx context.Context, why string) error {
	if w.actor.Person.IsZero() { // it is joining or has been removed, and says so
		return nil
	}
	return w.t.writeNote(ctx, settingDutyFailed, why)
}

// FailedDuty says why automatic work failed in the last day. It is empty if none did.
func (s *Store) FailedDuty(ctx context.Context) (string, error) {
	return get(ctx, s.askEvenIfRemoved, func(a *asking) (string, error) {
		return a.failedDuty(ctx)
	})
}

func (a *asking) failedDuty(ctx context.Context) (string, error) {
	n, err := readNote[string](ctx, a, settingDutyFailed)
	if n.at() < a.now-day || n.at() > a.now {
		return "", err
	}
	return n.What, err
}

// stalled says why this computer is not doing its duties, or why one has just failed.
func (a *asking) stalled(ctx context.Context) (string, error) {
	m, err := readMeta(ctx, a)
	if err != nil {
		return "", err
	}
	refusal, err := a.s.refusalToWrite(ctx, a, m, a.s.now())
	if problem := cmp.Or(refusal, a.s.stalledBy()); problem != nil || err != nil {
		return core.Sentence(cmp.Or(problem, err)), err
	}
	return a.failedDuty(ctx)
}
