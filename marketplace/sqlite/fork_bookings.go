package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
	"settle.example/settle/marketplace/internal/undone"
	"settle.example/settle/sync/oplog"
)

// settingUndone lists the bookings that a fork has changed, until they are put right. Each is in the log's encoding,
// because ids and dates cannot be read back from JSON.
const settingUndone = "fork.bookings"

const undoneColumns = `b.id, r.id, b.arrival, coalesce(b.host, zeroblob(16)), b.lead, b.guest_org, b.host_org, b.starts, b.ends, b.state, b.asked_at`

func undoneFields(b *undone.Booking) []any {
	return []any{&b.ID, &b.Room, &b.Arrival, &b.Host, &b.Lead, &b.GuestOrg, &b.HostOrg, &b.Dates.From, &b.Dates.To, &b.State, &b.AskedAt}
}

// currentBookings returns the bookings whose dates are not long past.
func (t *tx) currentBookings(ctx context.Context) ([]undone.Booking, error) {
	return collect(ctx, t, `SELECT `+undoneColumns+` FROM booking b CROSS JOIN room r ON r.room = b.room WHERE b.ends >= ? ORDER BY b.booking DESC`,
		[]any{t.longPast()}, undoneFields)
}

func (t *tx) longPast() marketplace.Date {
	return marketplace.DateOf(t.certainNow()) - taskrows.NewsDays
}

// noteUndone records which of the bookings a fork has just changed.
func (t *tx) noteUndone(ctx context.Context, before []undone.Booking) error {
	after, err := t.currentBookings(ctx)
	if err != nil {
		return err
	}
	earlier, err := readUndone(ctx, t)
	if err != nil {
		return err
	}
	return t.writeUndone(ctx, append(earlier, undone.Find(before, after, marketplace.InstantOf(t.now))...))
}

// forgetPutRight updates the list whenever a room changes, so that a later, ordinary change is not taken for a loss.
func (t *tx) forgetPutRight(ctx context.Context) error {
	if !slices.ContainsFunc(t.changed, func(c changedAggregate) bool { return c.kind == marketplace.AggregateRoom }) {
		return nil
	}
	losses, err := readUndone(ctx, t)
	if err != nil || len(losses) == 0 {
		return err
	}
	current, err := t.currentBookings(ctx)
	if err != nil {
		return err
	}
	losses = slices.DeleteFunc(losses, func(l undone.Loss) bool { return min(l.At.Date(), l.Was.Dates.To) < t.longPast() })
	return t.writeUndone(ctx, undone.Remaining(losses, current))
}

func readUndone(ctx context.Context, q querier) (losses []undone.Loss, err error) {
	note, err := readNote[[][]byte](ctx, q, settingUndone)
	for _, encoded := range note.What {
		var l undone.Loss
		if oplog.Unmarshal(encoded, &l) == nil {
			losses = append(losses, l)
		}
	}
	return losses, err
}

func (t *tx) writeUndone(ctx context.Context, losses []undone.Loss) (err error) {
	encoded := make([][]byte, len(losses))
	for i := range losses {
		if encoded[i], err = oplog.Marshal(&losses[i]); err != nil {
			return err
		}
	}
	return t.writeNote(ctx, settingUndone, encoded)
}

func (a *asking) readUndone(ctx context.Context, rows *taskrows.Rows) (err error) {
	rows.Computer.Undone, err = readUndone(ctx, a)
	return err
}

// readHeldUp reads the open bookings that a future-dated entry is about, and the requests whose keeper's answer would
// not count.
func (a *asking) readHeldUp(ctx context.Context, rows *taskrows.Rows) error {
	const ahead = `e.outcome = {outcome: waiting} AND e.outcome <> {outcome: applied} AND e.why = 'ahead'`
	faulty, err := a.devices(ctx, `SELECT key FROM device WHERE id IN (SELECT device FROM fork UNION SELECT e.id >> 40 FROM entry e WHERE `+ahead+`)`)
	for _, id := range faulty {
		if _, member := a.sys.ActorOf(id); !member || len(a.sys.SuccessorsOf(id)) > 0 {
			continue
		}
		held, err := collect(ctx, a, `SELECT `+undoneColumns+`, d.key, d.id IN (SELECT device FROM fork)
			FROM device d CROSS JOIN booking b CROSS JOIN room r ON r.room = b.room
			WHERE d.key = ?1 AND b.state IN ({booking: requested, accepted, confirmed, arrived}) AND b.ends >= ?2
				AND (r.keeper = d.key AND b.state = {booking: requested} AND (b.deadline = 0 OR b.deadline >= ?3)
				OR EXISTS (SELECT 1 FROM entry e WHERE e.aggregate = b.room AND e.id >> 40 = d.id AND `+ahead+` AND instr(e.body, b.id)))`,
			[]any{id, a.now.Date(), a.now}, func(h *taskrows.HeldUp) []any { return append(undoneFields(&h.Booking), &h.Device, &h.Forked) })
		if err != nil {
			return err
		}
		rows.Computer.HeldUp = append(rows.Computer.HeldUp, held...)
	}
	return err
}
