package sqlite

import (
	"context"
	"time"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/sync/oplog"
)

// A private part expires in two steps, which are usually taken together. It is hidden (PastDate) as soon as the clock
// says so, and its bytes are deleted once that date is certain. So a wrong clock loses nothing, not even the only copy.

// settingDates holds the [computer.ClockDates] by which private parts were last expired.
const settingDates = "clock.dates"

func dayOf(at time.Time) computer.ClockDay { return computer.ClockDay(oplog.DayOf(at)) }

// readDates returns the stored dates, and what they become now. A file without any starts from its latest entry.
func readDates(ctx context.Context, q querier, m meta, now time.Time) (stored, current computer.ClockDates, err error) {
	note, err := readNote[computer.ClockDates](ctx, q, settingDates)
	if stored = note.What; err != nil || stored.Shown == dayOf(now) {
		return stored, stored, err
	}
	if stored.Believed == 0 && m.clock > 0 {
		stored.Believed = dayOf(m.clock.Time())
	}
	compared, err := readNote[computer.ClockOff](ctx, q, settingClock)
	return stored, stored.On(dayOf(now), compared.What.Ahead > oplog.FutureLimit), err
}

// certainNow is the transaction's time, without a jump of the clock that may be wrong. Deleting goes by it.
func (t *tx) certainNow() time.Time { return t.now.AddDate(0, 0, -t.dates.Doubted()) }

// stateOnArrival returns how to store a private part. Only this computer's date decides whether it has expired, because
// the sender's may be wrong.
func (t *tx) stateOnArrival(state oplog.PrivateState, part []byte, deleteAfter oplog.Day) (oplog.PrivateState, []byte) {
	switch {
	case state == oplog.Erased:
		return state, nil
	case deleteAfter.Past(t.certainNow()):
		return oplog.PastDate, nil
	case deleteAfter.Past(t.now):
		return oplog.PastDate, part
	case state == oplog.PastDate:
		return oplog.Owed, nil
	}
	return state, part
}

// expire brings the private parts into line with the date, if that has changed.
func (t *tx) expire(ctx context.Context) error {
	before := t.datesBefore
	if t.dates == before {
		return nil
	}
	t.datesBefore = t.dates
	if before.Shown == 0 || t.dates.Shown < before.Shown { // an older version may have expired parts early too
		if err := t.reviveEarlyExpired(ctx); err != nil {
			return err
		}
	}
	if t.dates.Shown < before.JumpedTo && t.dates.Shown >= before.Believed {
		if err := t.redateReceived(ctx); err != nil {
			return err
		}
	}
	if err := t.keepConcerns(ctx); err != nil {
		return err
	}
	if err := t.hideExpired(ctx); err != nil {
		return err
	}
	if err := t.deleteExpired(ctx); err != nil {
		return err
	}
	return t.writeNote(ctx, settingDates, t.dates)
}

func (t *tx) hideExpired(ctx context.Context) error {
	today := int64(t.dates.Shown)
	if err := t.unpackExpired(ctx, today); err != nil {
		return err
	}
	const due = `delete_after < ?1 AND delete_after IS NOT NULL AND bytes IS NOT NULL AND state = {part: present}`
	if err := t.touchParts(ctx, due, today); err != nil {
		return err
	}
	for _, statement := range []string{
		`DELETE FROM text WHERE entry IN (SELECT entry FROM part WHERE ` + due + `)`,
		`UPDATE part SET state = {part: expired} WHERE ` + due,
		`UPDATE part SET state = {part: expired} WHERE state = {part: owed} AND delete_after < ?1`,
	} {
		if err := t.exec(ctx, statement, today); err != nil {
			return err
		}
	}
	return nil
}

func (t *tx) deleteExpired(ctx context.Context) error {
	certain := int64(t.dates.Certain())
	if err := t.dropTaken(ctx, `until < ?`, certain); err != nil {
		return err
	}
	const due = `delete_after < ? AND delete_after IS NOT NULL AND bytes IS NOT NULL`
	type emptied struct{ entry, state, deleteAfter int64 }
	parts, err := collect(ctx, t, `SELECT entry, state, delete_after FROM part WHERE `+due, []any{certain},
		func(p *emptied) []any { return []any{&p.entry, &p.state, &p.deleteAfter} })
	if err != nil || len(parts) == 0 {
		return err
	}
	t.truncate = true
	// SQLite merges pages when rows are deleted, but not when they shrink.
	if err := t.exec(ctx, `DELETE FROM part WHERE `+due, certain); err != nil {
		return err
	}
	for _, p := range parts {
		if err := t.queue(partInsert, p.entry, p.state, p.deleteAfter, nil); err != nil {
			return err
		}
	}
	return t.flushRows()
}

// reviveEarlyExpired shows the hidden parts whose date has not come after all, and marks deleted ones as owed.
func (t *tx) reviveEarlyExpired(ctx context.Context) error {
	const early = `state = {part: expired} AND delete_after >= ? AND entry NOT IN (SELECT entry FROM erased)`
	today := int64(t.dates.Shown)
	hidden, err := collectColumn[int64](ctx, t, `SELECT entry FROM part WHERE bytes IS NOT NULL AND `+early, []any{today})
	if err != nil {
		return err
	}
	for _, row := range hidden {
		part, _, err := partAt(ctx, t, row)
		if err != nil {
			return err
		}
		if err := t.showPart(ctx, row, part); err != nil {
			return err
		}
	}
	return t.exec(ctx, `UPDATE part SET state = {part: owed} WHERE `+early, today)
}

// showPart makes a part that was owed or hidden readable.
func (t *tx) showPart(ctx context.Context, row int64, part []byte) error {
	if err := t.exec(ctx, `UPDATE part SET state = {part: present}, bytes = ? WHERE entry = ?`, part, row); err != nil {
		return err
	}
	if err := t.addText(row, oplog.TextOf(part)); err != nil {
		return err
	}
	if err := t.flushRows(); err != nil {
		return err
	}
	// This notifies the screens, and makes a ring key in the part usable.
	return t.touchParts(ctx, `part.entry = ?`, row)
}

// touchParts marks the aggregates of the matching private parts as pending.
func (t *tx) touchParts(ctx context.Context, where string, args ...any) error {
	return t.each(ctx, `SELECT entry.aggregate FROM part CROSS JOIN entry ON entry.id = part.entry WHERE `+where, args, func(scan scanner) error {
		var id int64
		if err := scan(&id); err != nil {
			return err
		}
		a, err := t.aggregateRow(ctx, id)
		if err == nil {
			t.touch(a)
		}
		return err
	})
}

// isDeleted reports whether an entry has no private part, not even one that is owed or hidden.
func isDeleted(ctx context.Context, q querier, row int64) (bool, error) {
	state, err := partState(ctx, q, row)
	if err != nil || state != oplog.PastDate {
		return state != oplog.Owed && state != oplog.Present, err
	}
	hidden, err := one(ctx, q, `SELECT 1 FROM part WHERE entry = ? AND bytes IS NOT NULL`, []any{row}, nil)
	return !hidden, err
}

// redateReceived moves what was received under a fast clock to now. Removing a lost computer goes by these times, and
// would otherwise discard everything that it has shared since.
func (t *tx) redateReceived(ctx context.Context) error {
	now := minuteOf(t.now)
	err := t.exec(ctx, `INSERT OR REPLACE INTO came (device, at, seq) SELECT device, ?1, max(seq) FROM came WHERE at >= ?1 GROUP BY device`, now)
	if err != nil {
		return err
	}
	return t.exec(ctx, `DELETE FROM came WHERE at > ?`, now)
}
