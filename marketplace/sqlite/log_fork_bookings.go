package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/sync/oplog"
)

// settingUndone lists the bookings that a fork has changed, until they are put right. Each is in the log's encoding,
// because ids and dates cannot be read back from JSON.
const settingUndone = "fork.bookings"

// undoneColumns counts a yes that waits for the keeper as accepted, because its host is expecting the guest.
func undoneColumns(b *bookings.Snapshot) []column {
	return []column{
		{"b.id", &b.ID},
		{"r.id", &b.Room},
		{"b.arrival", &b.Arrival},
		{"coalesce(b.host, zeroblob(16))", &b.Host},
		{"b.lead", &b.Lead},
		{"b.guest_org", &b.GuestOrg},
		{"b.host_org", &b.HostOrg},
		{"b.starts", &b.Dates.From},
		{"b.ends", &b.Dates.To},
		{"iif(b.state = {booking: requested} AND b.consent_at > 0, {booking: accepted}, b.state)", &b.State},
		{"b.asked_at", &b.AskedAt},
	}
}

// currentBookings returns the bookings whose dates are not long past.
func (t *tx) currentBookings(ctx context.Context) ([]bookings.Snapshot, error) {
	return collectRows(ctx, t, undoneColumns, "FROM booking b CROSS JOIN room r ON r.room = b.room WHERE b.ends >= ? ORDER BY b.booking DESC",
		[]any{t.longPast()})
}

func (t *tx) longPast() core.Date {
	return core.DateOf(t.certainNow()) - today.NewsDays
}

// noteUndone records which of the bookings a fork has just changed.
func (t *tx) noteUndone(ctx context.Context, before []bookings.Snapshot) error {
	after, err := t.currentBookings(ctx)
	if err != nil {
		return err
	}
	earlier, err := readUndone(ctx, t)
	if err != nil {
		return err
	}
	return t.writeUndone(ctx, append(earlier, bookings.ForkLosses(before, after, core.InstantOf(t.now))...))
}

// forgetPutRight updates the list whenever a room changes, so that a later, ordinary change is not taken for a loss.
func (t *tx) forgetPutRight(ctx context.Context) error {
	if !slices.ContainsFunc(t.changed, func(c changedAggregate) bool { return c.kind == core.AggregateRoom }) {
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
	losses = slices.DeleteFunc(losses, func(l bookings.ForkLoss) bool { return min(l.At.Date(), l.Was.Dates.To) < t.longPast() })
	return t.writeUndone(ctx, bookings.RemainingForkLosses(losses, current))
}

func readUndone(ctx context.Context, q querier) (losses []bookings.ForkLoss, err error) {
	note, err := readNote[[][]byte](ctx, q, settingUndone)
	for _, encoded := range note.What {
		var l bookings.ForkLoss
		if oplog.Unmarshal(encoded, &l) == nil {
			losses = append(losses, l)
		}
	}
	return losses, err
}

func (t *tx) writeUndone(ctx context.Context, losses []bookings.ForkLoss) (err error) {
	encoded := make([][]byte, len(losses))
	for i := range losses {
		if encoded[i], err = oplog.Marshal(&losses[i]); err != nil {
			return err
		}
	}
	return t.writeNote(ctx, settingUndone, encoded)
}

func (a *asking) readUndone(ctx context.Context, rows *today.Rows) (err error) {
	rows.Computer.Undone, err = readUndone(ctx, a)
	return err
}
