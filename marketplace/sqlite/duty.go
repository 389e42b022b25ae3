package sqlite

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
)

// maxDutyRounds limits how often duties can trigger more duties. One or two rounds are usually enough, but a keeper
// answers only one of a room's bookings in each.
const maxDutyRounds = 200

// settingAllDuties is set while duties may be due for records that no transaction has touched.
const settingAllDuties = "duties.owed"

// oweAllDuties records that all of this computer's duties must be checked. The next transaction that can write does so.
func (t *tx) oweAllDuties(ctx context.Context) error { return t.set(ctx, settingAllDuties, "due") }

// scheduleOwed schedules every duty if they are owed. It folds each record as if it had just arrived, so that no kind of
// duty can be left out.
func (w *logWriter) scheduleOwed(ctx context.Context) error {
	t := w.t
	if t.membersChanged {
		if err := t.endCatchingUpIfAlone(ctx); err != nil {
			return err
		}
	}
	owed, err := one(ctx, t, `SELECT 1 FROM setting WHERE key = ?`, []any{settingAllDuties}, nil)
	if err != nil || !owed || w.actor.Person.IsZero() {
		return err
	}
	err = t.touchWhere(ctx, `SELECT id FROM aggregate WHERE kind NOT IN (?, ?)`,
		core.AggregateSystem, core.AggregateErasure)
	if err != nil {
		return err
	}
	t.membersChanged, t.copies.all = true, true
	t.dutySources[dutyKey{turn: twinTurn}] = twinSearch{ctx, t}
	if err := t.fold(ctx); err != nil {
		return err
	}
	return t.exec(ctx, `DELETE FROM setting WHERE key = ?`, settingAllDuties)
}

// close performs the duties that are due and signs the log.
func (w *logWriter) close(ctx context.Context) error {
	if err := w.scheduleOwed(ctx); err != nil {
		return err
	}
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
		due, err := w.nextDuties(ctx)
		if err != nil {
			return err
		}
		if len(due) == 0 {
			return nil
		}
		done, err := w.perform(ctx, due)
		if err != nil {
			return err
		}
		if !done { // a duty without effect would stay due for ever
			return nil
		}
	}
	return w.noteFailedDuty(ctx, "There were too many automatic changes to make at once.")
}

// nextDuties returns the first kind of duty that has anything due.
func (w *logWriter) nextDuties(ctx context.Context) ([]sealedDraft, error) {
	kinds := []func(context.Context) ([]sealedDraft, error){
		w.keptAwayDuties, w.duties, w.safetyDuties, w.callDuties, w.helpDuties, w.copyDuties, w.signingDuties,
	}
	for _, kind := range kinds {
		if due, err := kind(ctx); err != nil || len(due) > 0 {
			return due, err
		}
	}
	return nil, nil
}

// perform writes duties and reports whether all of them are in effect.
func (w *logWriter) perform(ctx context.Context, due []sealedDraft) (done bool, err error) {
	var refs []core.Ref
	for _, e := range due {
		l, err := w.append(ctx, e)
		if err != nil {
			return false, err
		}
		refs = append(refs, core.Ref{Device: w.actor.Device, Seq: l.Seq})
	}
	if err := w.makeRings(ctx); err != nil {
		return false, err
	}
	if err := w.t.fold(ctx); err != nil {
		return false, err
	}
	err = w.inEffect(ctx, refs)
	if core.CodeOf(err) == core.Changed {
		return false, w.noteFailedDuty(ctx, fmt.Sprintf("An automatic change had no effect (%s).", errors.Unwrap(err)))
	}
	return err == nil, err
}

// isRefusal reports whether a rule caused err, rather than the computer.
func isRefusal(err error) bool {
	switch core.CodeOf(err) {
	case core.Invalid, core.NotFound, core.Refused, core.NotAllowed, core.NotFree:
		return true
	}
	return false
}

// dutySource is something that can have duties, such as a room or an offer.
type dutySource interface {
	Duties(v command.View) ([]core.Draft, error)
}

func (w *logWriter) duties(ctx context.Context) ([]sealedDraft, error) {
	if w.t.membersChanged && w.at.IsZero() {
		w.t.signing.all = true
		w.t.erasedDuties(ctx).everyone = true // this computer may have been updated, or may erase more now
		w.t.contactDuties(ctx).everyone = true
		if err := w.t.wakeNodeDuties(ctx); err != nil {
			return nil, err
		}
	}
	if (w.t.membersChanged || w.t.contactChanged) && w.at.IsZero() {
		if err := w.t.wakeOwnRecords(ctx, w.actor); err != nil {
			return nil, err
		}
	}
	var due []sealedDraft
	for _, key := range slices.SortedFunc(maps.Keys(w.t.dutySources), dutyKey.compare) {
		k := w.t.dutySources[key]
		delete(w.t.dutySources, key)
		v := &view{ctx: ctx, t: w.t, w: w}
		drafts, err := k.Duties(v)
		if isRefusal(err) && !w.acted { // one record must not stop this computer from opening or sharing
			drafts, err = nil, w.noteFailedDuty(ctx, core.Sentence(err))
		}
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
	if !w.at.IsZero() {
		return due, nil
	}
	ofMembers, err := w.memberDuties(ctx)
	return append(due, ofMembers...), err
}

func (w *logWriter) sealDuties(ctx context.Context, drafts []core.Draft) (due []sealedDraft, err error) {
	if len(drafts) == 0 {
		return nil, nil
	}
	if w.t.Durability == db.Lazy {
		return nil, errNeedsDurable // fail early, before the cost of sealing
	}
	drafts, limits, err := w.allowedDuties(ctx, drafts)
	if err != nil {
		return nil, err
	}
	private, err := w.sealer.private(ctx, drafts, limits)
	if err != nil {
		return nil, err
	}
	for i, d := range drafts {
		due = append(due, sealedDraft{d, private[i]})
	}
	return due, nil
}

// dutyTurn is when a source of duties is asked. A transaction has one source for each turn but the last.
type dutyTurn int

const (
	twinTurn dutyTurn = iota
	addressTurn
	erasedTurn
	mergedTurn
	shareTurn
	contactTurn
	linkTurn
	keyTurn
	leaverTurn
	diaryTurn
	recordTurn // each room, offer or other record that has changed
)

// dutyKey names a source of duties in a transaction.
type dutyKey struct {
	turn   dutyTurn
	record core.ID
}

func (k dutyKey) compare(other dutyKey) int {
	return cmp.Or(cmp.Compare(k.turn, other.turn), bytes.Compare(k.record[:], other.record[:]))
}
