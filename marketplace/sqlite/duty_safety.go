package sqlite

import (
	"context"
	"errors"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/safety"
)

// leaveCallsToOthers stops this computer from looking for rooms and volunteers for guests whom its user is kept from.
func (w *logWriter) leaveCallsToOthers(ctx context.Context) error {
	m, err := w.t.asking(w.actor).maskForUser(ctx)
	if m == nil || err != nil {
		return err
	}
	return errors.Join(w.t.set(ctx, settingHeldBack, "yes"),
		w.t.exec(ctx, "UPDATE call SET wake = NULL WHERE arrival IN (SELECT id FROM aggregate WHERE subject IN ids(?1))", list(m.guests)),
		w.t.exec(ctx, "UPDATE help_due SET wake = NULL WHERE arrival IN ids(?1)", list(m.guests)))
}

// keptAwayDuties comes before all other duties, so that they know which guests a stop protects.
func (w *logWriter) keptAwayDuties(ctx context.Context) ([]sealedDraft, error) {
	if !w.at.IsZero() { // reissued entries keep their original time
		return nil, nil
	}
	v, changes := &view{ctx: ctx, t: w.t, w: w}, w.t.safety
	changes.Members = changes.Members || w.t.membersChanged
	drafts, err := safety.Guards{}.KeptAwayDuties(v, v.index(), &changes, w.t.plans)
	stopsChanged := slices.ContainsFunc(changes.Lists, func(k command.SafetyKey) bool { return k.List == safety.ListStops })
	if changes.Members || stopsChanged {
		w.t.reviewNotes(ctx, 0)
	}
	if err == nil && len(drafts) == 0 && (changes.Members || changes.Labelled || stopsChanged) {
		drafts, err = labelledKeysDue(v)
	}
	if err = errors.Join(err, v.err); err != nil {
		return nil, err
	}
	return w.sealDuties(ctx, drafts)
}

// safetyDuties comes before the duties that ask hosts and volunteers, so that those know the whole of a stop.
func (w *logWriter) safetyDuties(ctx context.Context) ([]sealedDraft, error) {
	changes := w.t.safety
	if !w.at.IsZero() { // reissued entries keep their original time
		return nil, nil
	}
	w.t.safety, changes.Acted = safety.Changes{}, w.acted
	before, _ := w.t.sysBefore.ActorOf(w.actor.Device)
	changes.NewRoles = w.actor.Roles != before.Roles
	v := &view{ctx: ctx, t: w.t, w: w}
	drafts, err := safety.Guards{}.Duties(v, &changes)
	if err = errors.Join(err, v.err); err != nil {
		return nil, err
	}
	return w.sealDuties(ctx, drafts)
}
