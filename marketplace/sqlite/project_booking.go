package sqlite

import (
	"bytes"
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
)

var bookingColumnNames = []string{
	"booking", "id", "sum", "room", "began_entry", "host", "host_org", "guest_org", "staff_group", "lead", "arrival",
	"people", "starts", "ends", "week", "state", "deadline", "held_from", "held_to", "arrived_on", "left_on", "rtr_seen", "rtr_on", "via", "way_in_at",
	"asked_at", "accepted_at", "confirmed_at", "ended_by", "reason", "ended_at", "news_at", "consent_at", "owner",
	"guests_at", "room_changed", "disputed", "rent_at", "site", "calendar_at",
	"corrected_at", "reinstated_until", "varied_at", "arrival_put_off",
}

var bookingProjection = newProjection("booking", "booking", bookingColumnNames...)

// storedBooking is the row id and hash of a stored booking.
type storedBooking struct {
	row int64
	sum []byte
}

// projectBookings updates a room's bookings from its fold, writing only the differences. exists means that the room
// already has a row.
func projectBookings(ctx context.Context, t *tx, room int64, exists bool, all []bookingRows) error {
	kept, err := storedBookings(ctx, t, room, exists)
	if err != nil {
		return err
	}
	for i := range all {
		if err := projectBooking(ctx, t, room, kept[all[i].id], &all[i]); err != nil {
			return err
		}
		delete(kept, all[i].id)
	}
	for _, was := range kept {
		if err := t.replanWhere(ctx, "SELECT arrival FROM booking_person WHERE booking = ?", was.row); err != nil {
			return err
		}
		if err := dropBookingParts(ctx, t, was.row); err != nil {
			return err
		}
		if err := t.exec(ctx, "DELETE FROM booking WHERE booking = ?", was.row); err != nil {
			return err
		}
	}
	return nil
}

func storedBookings(ctx context.Context, t *tx, room int64, exists bool) (map[core.ID]storedBooking, error) {
	if !exists {
		return nil, nil
	}
	kept := map[core.ID]storedBooking{}
	err := t.each(ctx, "SELECT id, booking, sum FROM booking WHERE room = ?", []any{room}, func(scan scanner) error {
		var id core.ID
		var was storedBooking
		err := scan(&id, &was.row, &was.sum)
		kept[id] = was
		return err
	})
	return kept, err
}

// dropBookingParts deletes a booking's child rows.
func dropBookingParts(ctx context.Context, t *tx, booking int64) error {
	return t.execEach(ctx, booking, "DELETE FROM booking_person WHERE booking = ?", "DELETE FROM change WHERE booking = ?")
}

func projectBooking(ctx context.Context, t *tx, room int64, was storedBooking, rows *bookingRows) (err error) {
	if bytes.Equal(rows.sum, was.sum) {
		return nil
	}
	t.replan(rows.people...)
	t.watchShares(ctx)
	exists := was.row != 0
	if !exists {
		if was.row, err = t.nextRowID(ctx, "SELECT max(booking) FROM booking"); err != nil {
			return err
		}
	}
	if err := bookingProjection.write(ctx, t, !exists, append(row{was.row, rows.id[:], rows.sum, room}, rows.row...)); err != nil {
		return err
	}
	if exists {
		if err := dropBookingParts(ctx, t, was.row); err != nil {
			return err
		}
	}
	return rows.writeParts(t, was.row)
}

// bookingRows holds a booking's row and its child rows, without row ids.
type bookingRows struct {
	id      core.ID
	sum     []byte
	row     row
	people  []core.ID
	left    []core.GuestLeft
	changes []row

	firstLeft []core.Date // of each of people
}

// rowsOfBooking makes the rows of one of the room's bookings. It fails for a value that cannot be stored.
func rowsOfBooking(r *core.Room, b *core.Booking) (rows bookingRows, err error) {
	guests, changed := b.Guests(), b.GuestsChanged
	if changed.By == r.HostPerson() {
		changed.At = 0
	}
	news, _ := b.News()
	state := b.State
	if state == core.StateCompleted && b.AcceptedAt.IsZero() && b.ArrivedOn == b.LeftOn {
		state = core.StateCancelled // a stay that was only noted can be undone in no other way
	}
	if b.Corrected.Removed && !state.Open() && b.ArrivedOn == b.LeftOn {
		state = core.StateCancelled
	}
	rows = bookingRows{id: b.ID, people: b.Facts.People, left: b.GuestsLeft, row: row{
		b.NamesIn(), orNull(r.Facts.Host), r.Facts.HostOrg, b.Facts.GuestOrg, b.StaffGroup(), b.Facts.Lead, firstOf(guests),
		max(len(guests), 1), b.Dates.From, b.Dates.To, b.Week, state, b.Lapses(), b.Held.From, b.Held.To, b.ArrivedOn, b.LeftOn,
		len(b.RightToRent) > 0, oldestCheck(r, b), b.Via, b.WayInAt, b.RequestedAt, max(b.AcceptedAt, b.ConsentAt), b.ConfirmedAt,
		b.By, b.Reason, b.EndedAt, news.At, b.ConsentAt, orNull(r.Owner), changed.At, r.ChangedSince(b), bookings.DisputeOf(b) != nil,
		b.RentChangedAt, b.Facts.Site, b.PendingDates().Since,
		b.Corrected.NightsAt, r.ReinstatedUntil(b), bookings.VariedAt(b), b.ArrivalWasPutOff(),
	}}
	for _, guest := range b.Facts.People {
		rows.firstLeft = append(rows.firstLeft, b.FirstDeparture(guest))
	}
	for _, c := range b.Changes {
		if !c.RentFrom.IsZero() && !b.CanTake(&c) {
			continue
		}
		if c.State != core.ChangeAgreed && r.RequestBehind(&c) != nil {
			continue // the request has the task and the email
		}
		rows.changes = append(rows.changes, row{c.ID, c.Facts.Side, c.Facts.Dates.From, c.Facts.Dates.To, c.Facts.Week, c.RentFrom, c.State, c.Facts.Deadline})
	}
	if err := rows.row.convert(); err != nil {
		return rows, err
	}
	all := append(make(row, 0, 36), rows.row...)
	for i, id := range rows.people {
		all = append(all, id, rows.firstLeft[i])
	}
	for _, left := range rows.left {
		all = append(all, left.Arrival, left.On, left.OwnHome)
	}
	for _, c := range rows.changes {
		all = append(all, c...)
	}
	rows.sum, err = all.sum()
	return rows, err
}

var (
	sharerColumnNames = []string{"booking", "arrival", "place", "left_on", "own_home", "first_left"}
	personInsert      = db.NewInsert("booking_person", sharerColumnNames...)
	changeInsert      = db.NewInsert("change", "booking", "id", "side", "starts", "ends", "week", "rent_from", "state", "deadline")
)

// writeParts inserts the booking's child rows.
func (b *bookingRows) writeParts(t *tx, booking int64) error {
	for i, id := range b.people {
		if slices.Contains(b.people[:i], id) {
			continue
		}
		leftOn, ownHome := leavingValues(b.left, id)
		if err := t.queue(personInsert, booking, id[:], i, leftOn, ownHome, int64(b.firstLeft[i])); err != nil {
			return err
		}
	}
	for _, c := range b.changes {
		if err := t.queue(changeInsert, append(row{booking}, c...)...); err != nil {
			return err
		}
	}
	return nil
}

func leavingValues(all []core.GuestLeft, guest core.ID) (leftOn any, ownHome bool) {
	for _, left := range all {
		if left.Arrival == guest {
			return int64(left.On), left.OwnHome
		}
	}
	return nil, false
}

// oldestCheck returns the column rtr_on of a booking.
func oldestCheck(r *core.Room, b *core.Booking) any {
	if !r.NeedsRightToRent(b) {
		return nil
	}
	return b.OldestCheck()
}
