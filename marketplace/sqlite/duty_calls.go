package sqlite

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// replanAskers marks the arrivals who wait for an answer about a room that has changed.
func (t *tx) replanAskers(r *core.Room) {
	for _, b := range r.Bookings {
		if b.StateAt(core.InstantOf(t.now)) == core.StateRequested {
			t.replan(b.Facts.People[0])
		}
	}
}

// wakeCalls marks calls as due if the transaction touched the plan of their arrival, or of one who shares the room.
func (t *tx) wakeCalls(ctx context.Context) error {
	if some, err := one(ctx, t, "SELECT 1 FROM call LIMIT 1", nil, nil); !some {
		return err
	}
	return t.exec(ctx, `UPDATE call SET wake = 0 WHERE arrival IN (SELECT g.id FROM json_each(?1) j CROSS JOIN aggregate g ON g.subject = unhex(j.value)
		UNION SELECT g.id FROM json_each(?1) j CROSS JOIN booking_person p ON p.arrival = unhex(j.value) AND p.place > 0
			CROSS JOIN booking b ON b.booking = p.booking CROSS JOIN aggregate g ON g.subject = b.arrival)`,
		list(slices.Collect(maps.Keys(t.plans))))
}

// takesTurns reports whether this transaction may ask the next host or volunteer.
func (w *logWriter) takesTurns() bool {
	return w.actor.Roles.Has(core.RoleLead|core.RoleCoordinator) && w.at.IsZero() && !w.t.holdCalls
}

// callDuties advances the calls whose time has come. Its drafts name each other, so nothing may be written before them.
func (w *logWriter) callDuties(ctx context.Context) ([]sealedDraft, error) {
	if !w.takesTurns() {
		return nil, nil
	}
	if err := w.t.projectGaps(ctx); err != nil { // wakes the calls
		return nil, err
	}
	if err := w.leaveCallsToOthers(ctx); err != nil {
		return nil, err
	}
	var refusal error
	batch := command.Batch{Each: func(_ int, _ []core.Draft, err error) { refusal = cmp.Or(refusal, err) }}
	again := map[int64]*core.Instant{}
	err := w.t.each(ctx, "SELECT c.arrival, a.id, c.wake = 0 FROM call c CROSS JOIN arrival a ON a.arrival = c.arrival WHERE c.wake <= ? ORDER BY a.at, a.id",
		[]any{core.InstantOf(w.t.now)}, func(scan scanner) error {
			var row int64
			c := bookings.AdvanceCalls{Again: new(core.Instant)}
			err := scan(&row, &c.Arrival, &c.Acted)
			c.Acted = c.Acted && w.acted
			batch.Commands, again[row] = append(batch.Commands, c), c.Again
			return err
		})
	if err != nil || len(again) == 0 {
		return nil, err
	}
	v := &view{ctx: ctx, t: w.t, w: w}
	drafts, err := batch.Decide(v)
	if err = errors.Join(err, v.err); err != nil {
		return nil, err
	}
	if refusal != nil {
		if err := w.noteFailedDuty(ctx, "The next host could not be asked. "+core.Sentence(refusal)); err != nil {
			return nil, err
		}
	}
	for row, at := range again {
		if err := w.t.exec(ctx, "UPDATE call SET wake = nullif(?, 0) WHERE arrival = ?", *at, row); err != nil {
			return nil, err
		}
	}
	return w.sealDuties(ctx, drafts)
}
