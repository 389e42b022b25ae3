package sqlite

import (
	"context"
	"errors"
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// volunteerDuties looks across a volunteer's offers after one of them, or the profile, has changed.
type volunteerDuties struct {
	ctx    context.Context // of the transaction
	t      *tx
	person core.ID
}

// Duties implements dutySource. It also wakes the calls that wait for this volunteer, who may be full or away now.
func (d volunteerDuties) Duties(v command.View) ([]core.Draft, error) {
	due := false
	err := d.t.each(d.ctx, `SELECT p.arrival, p.state, iif(p.state = {pairing: asked}, p.consent_at > 0, EXISTS (SELECT 1 FROM volunteer WHERE person = :person))
		FROM offer o CROSS JOIN pairing p ON p.offer = o.offer
		WHERE o.volunteer = :person AND (p.state = {pairing: accepted} OR p.state = {pairing: asked} AND p.deadline >= :now)`,
		params{"person": d.person, "now": core.InstantOf(d.t.now)}.Args(), func(scan scanner) error {
			var arrival core.ID
			var state core.PairingState
			var matters bool
			err := scan(&arrival, &state, &matters)
			if due = due || matters; state == core.PairingAsked {
				d.t.replan(arrival)
			}
			return err
		})
	if err != nil || !due || !members.HasDutiesFor(v, d.person) {
		return nil, err
	}
	volunteer, err := volunteers.VolunteerOf(v, d.person)
	if err != nil {
		return nil, err
	}
	return volunteer.Duties(v)
}

// wakeHelpCalls marks as due the people whose plans the transaction touched, if they have a call or a volunteer to replace.
func (t *tx) wakeHelpCalls(ctx context.Context) error {
	if some, err := one(ctx, t, "SELECT 1 FROM help_call UNION ALL SELECT 1 FROM pairing WHERE stopped_at > 0 LIMIT 1", nil, nil); !some {
		return err
	}
	return t.exec(ctx, `INSERT OR REPLACE INTO help_due (arrival, wake) SELECT unhex(j.value), 0 FROM json_each(?) j
		WHERE EXISTS (SELECT 1 FROM help_call WHERE arrival = unhex(j.value))
			OR EXISTS (SELECT 1 FROM pairing WHERE arrival = unhex(j.value) AND stopped_at > ?)`,
		list(slices.Collect(maps.Keys(t.plans))), core.InstantOf(t.now)-match.ReplacedWithin)
}

// helpDuties is callDuties for volunteers, and follows it.
func (w *logWriter) helpDuties(ctx context.Context) ([]sealedDraft, error) {
	if !w.takesTurns() {
		return nil, nil
	}
	due, err := collect(ctx, w.t, `SELECT d.arrival, d.wake = 0 AND ? FROM help_due d CROSS JOIN aggregate g ON g.subject = d.arrival
		LEFT JOIN arrival a ON a.arrival = g.id WHERE d.wake <= ? ORDER BY a.at, d.arrival`,
		[]any{w.acted, core.InstantOf(w.t.now)}, func(d *match.Due) []any { return []any{&d.Arrival, &d.Acted} })
	if err != nil || len(due) == 0 {
		return nil, err
	}
	v := &view{ctx: ctx, t: w.t, w: w}
	drafts, err := match.Advance(due).Decide(v)
	if err = errors.Join(err, v.err); err != nil {
		return nil, err
	}
	for _, d := range due {
		if err := w.t.exec(ctx, "UPDATE help_due SET wake = nullif(?, 0) WHERE arrival = ?", d.Again, d.Arrival); err != nil {
			return nil, err
		}
	}
	return w.sealDuties(ctx, drafts)
}
