package sqlite

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// view implements [command.View] on a command's transaction.
type view struct {
	ctx    context.Context // a view lives for one call of Decide
	t      *tx
	w      *logWriter
	folded map[core.ID]folded
	mask   *mask // of the user, in a command
	err    error // of a method that cannot return one
}

func (v *view) Now() time.Time       { return v.t.now }
func (v *view) Actor() core.Actor    { return v.w.actor }
func (v *view) System() *core.System { return v.t.sys }

func (v *view) Home(id core.ID) (*core.Home, error) {
	f, err := v.fold(id, core.AggregateHome)
	return found(f.home, err, "home")
}

func (v *view) Room(id core.ID) (*core.Room, error) {
	f, err := v.fold(id, core.AggregateRoom)
	return found(f.room, err, "room")
}

func (v *view) Arrival(id core.ID) (*core.Arrival, error) {
	f, err := v.fold(id, core.AggregateArrival)
	return found(f.arrival, err, "arrival")
}

func (v *view) Offer(id core.ID) (*core.Offer, error) {
	f, err := v.fold(id, core.AggregateOffer)
	return found(f.offer, err, "offer")
}

func found[T any](aggregate *T, err error, what string) (*T, error) {
	if err == nil && aggregate == nil {
		err = notHere(what)
	}
	return aggregate, err
}

// fold folds an aggregate from its entries, and caches it for the command.
func (v *view) fold(id core.ID, kind core.AggregateKind) (folded, error) {
	if f, ok := v.folded[id]; ok && f.kind == kind {
		return f, nil
	}
	a, err := v.t.aggregate(v.ctx, id)
	if err != nil || a == nil || a.kind != kind {
		return folded{}, err
	}
	if err := v.t.load(v.ctx, a); err != nil {
		return folded{}, err
	}
	entries := a.entries
	if v.mask.hides(id) { // so that a list which the user has already imported is still unchanged
		entries = v.mask.earlier(entries)
	}
	f := foldEntries(v.t.sys, a.kind, entries)
	if v.folded == nil {
		v.folded = map[core.ID]folded{}
	}
	v.folded[id] = f
	return f, nil
}

func (v *view) RoomOfBooking(booking core.ID) (*core.Room, error) {
	id, err := roomOfBooking(v.ctx, masked{v.t, v.mask}, booking)
	if err = cmp.Or(err, v.mask.refuseFrozen(booking)); err != nil || id.IsZero() {
		return found[core.Room](nil, err, "booking")
	}
	return v.Room(id)
}

func (v *view) OfferOfPairing(pairing core.ID) (*core.Offer, error) {
	id, err := offerOfPairing(v.ctx, masked{v.t, v.mask}, pairing)
	if err = cmp.Or(err, v.mask.refuseFrozen(pairing)); err != nil || id.IsZero() {
		return found[core.Offer](nil, err, "match")
	}
	return v.Offer(id)
}

func (v *view) LodgersIn(home core.ID, dates core.Range, except core.ID) (int, error) {
	return lodgersIn(v.ctx, v.t, home, dates, except)
}

func (v *view) BookedElsewhere(arrival core.ID, dates core.Range, except core.ID) (core.ID, error) {
	return bookedElsewhere(v.ctx, masked{v.t, v.mask}, core.InstantOf(v.t.now), arrival, dates, except)
}

func (v *view) Imported(key [16]byte) (core.ID, error) { return imported(v.ctx, v.t, key) }

func (v *view) History(subject core.ID) ([]*core.Entry, error) {
	all, err := v.entries("aggregate = record(?)", subject)
	if v.mask.hides(subject) {
		all = slices.DeleteFunc(all, func(e *core.Entry) bool { return v.mask.later[e.Ref] })
	}
	return all, err
}

func (v *view) Written(device core.DeviceID, from, to uint64) ([]*core.Entry, error) {
	number, err := deviceNumber(v.ctx, v.t, device)
	if err != nil || number == 0 {
		return nil, err
	}
	return v.entries("id BETWEEN ? AND ?", rowID(number, from), rowID(number, min(to, maxSeq)))
}

func (v *view) entries(where string, args ...any) ([]*core.Entry, error) {
	found, err := entriesWhere(v.ctx, v.t, where, args...)
	entries := make([]*core.Entry, len(found))
	for i := range found {
		entries[i] = found[i].entry
	}
	return entries, err
}

func (v *view) AskedFor(arrival core.ID) (last core.Clock, err error) {
	_, err = one(v.ctx, v.t, `SELECT ifnull(max(clock), 0) FROM entry WHERE id IN (
		SELECT b.began_entry FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking WHERE p.arrival = ?1
		UNION ALL SELECT asked_entry FROM pairing WHERE arrival = ?1)`, []any{arrival}, &last)
	return last, err
}

func (v *view) Next(n int) core.Ref {
	return core.Ref{Device: v.w.actor.Device, Seq: v.w.w.Next().Seq + uint64(n)}
}

func (v *view) Head(id core.DeviceID) (seq uint64) {
	query := `SELECT seq FROM device WHERE key = ?`
	if v.t.meta.partial && id != v.t.meta.self { // her source had the log at least as far as her last entry from it
		query = `SELECT max(e.id) - (d.id << 40) FROM device d CROSS JOIN entry e ON e.id > d.id << 40 AND e.id < (d.id + 1) << 40 WHERE d.key = ?`
	}
	_, err := one(v.ctx, v.t, query, []any{id}, &seq)
	v.err = errors.Join(v.err, err)
	return seq
}

func (v *view) Complete(ref core.Ref) bool {
	here, err := v.t.complete(v.ctx, ref)
	v.err = errors.Join(v.err, err)
	return here
}

func (v *view) Lost(bookings []core.ID) (lost []core.ID) {
	err := v.t.each(v.ctx, `SELECT device.key, fork.at FROM fork JOIN device ON device.id = fork.device`, nil, func(scan scanner) error {
		var id core.DeviceID
		var at uint64
		err := scan(&id, &at)
		if err == nil {
			lost = append(lost, v.t.s.bornPast(bookings, id, at)...)
		}
		return err
	})
	dropped, failed := readNote[[][16]byte](v.ctx, v.t, settingLost)
	for _, id := range dropped.What {
		if slices.Contains(bookings, core.ID(id)) {
			lost = append(lost, id)
		}
	}
	v.err = errors.Join(v.err, err, failed)
	return lost
}

// birthKey is the cache key of bornPast. The result for a key never changes.
type birthKey struct {
	id     core.ID
	device core.DeviceID
	cut    uint64
}

// bornPast is [rooms.BornPast] with a cache.
func (s *Store) bornPast(ids []core.ID, device core.DeviceID, cut uint64) (born []core.ID) {
	var unknown []core.ID
	for _, id := range ids {
		switch past, known := s.births.get(birthKey{id, device, cut}); {
		case !known:
			unknown = append(unknown, id)
		case past:
			born = append(born, id)
		}
	}
	if len(unknown) == 0 {
		return born
	}
	found := rooms.BornPast(unknown, device, cut)
	for _, id := range unknown {
		s.births.put(birthKey{id, device, cut}, false)
	}
	for _, id := range found {
		s.births.put(birthKey{id, device, cut}, true)
	}
	return append(born, found...)
}

func (v *view) Opened(ref core.Ref) (map[core.Field]string, error) {
	return v.t.s.opened(v.ctx, v.t, ref)
}

func (v *view) Text(ref core.Ref) (map[core.Field]string, error) {
	return v.t.s.text(v.ctx, v.t, ref)
}

// Both views share these queries on the projections.

// lodgersIn returns the largest number of guests that the home has at one time within dates, leaving one booking out.
// It counts a yes that is waiting for the keeper.
func lodgersIn(ctx context.Context, q querier, home core.ID, dates core.Range, except core.ID) (int, error) {
	type step struct {
		on   core.Date
		more int
	}
	var steps []step
	err := q.each(ctx, `SELECT first_night, leaving, people FROM (
			SELECT b.id, b.people, iif(b.held_to > 0, b.held_from, b.starts) AS first_night, iif(b.held_to > 0, b.held_to, b.ends) AS leaving
			FROM room r CROSS JOIN booking b ON b.room = r.room
			WHERE r.home = ? AND (b.held_to > 0 OR b.state = {booking: requested} AND b.consent_at > 0))
		WHERE leaving > ? AND first_night < ? AND id <> ?`,
		[]any{home, dates.From, dates.To, except}, func(scan scanner) error {
			var held core.Range
			var people int
			err := scan(&held.From, &held.To, &people)
			held = held.Clip(dates)
			steps = append(steps, step{held.From, people}, step{held.To, -people})
			return err
		})
	slices.SortFunc(steps, func(a, b step) int { return cmp.Or(cmp.Compare(a.on, b.on), cmp.Compare(a.more, b.more)) })
	now, most := 0, 0
	for _, s := range steps {
		now += s.more
		most = max(most, now)
	}
	return most, err
}

// bookedElsewhere returns a booking of the arrival that overlaps dates and is accepted and not lapsed, confirmed or
// staying, leaving one out; zero when there is none. Of several it is the one with the lowest id.
func bookedElsewhere(ctx context.Context, q querier, now core.Instant, arrival core.ID, dates core.Range, except core.ID) (core.ID, error) {
	var id core.ID
	_, err := one(ctx, q, `SELECT b.id FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
		WHERE p.arrival = ? AND p.left_on IS NULL AND b.starts < ? AND b.ends > ? AND b.id <> ? AND `+bookingStateAt+` IN (?, ?, ?) ORDER BY b.id LIMIT 1`,
		[]any{arrival, dates.To, dates.From, except, now, core.StateAccepted, core.StateConfirmed, core.StateArrived}, &id)
	return id, err
}

// roomOfBooking returns the room that a booking belongs to; zero when it is not here.
func roomOfBooking(ctx context.Context, q querier, booking core.ID) (core.ID, error) {
	var id core.ID
	_, err := one(ctx, q, "SELECT r.id FROM booking b JOIN room r ON r.room = b.room WHERE b.id = ?", []any{booking}, &id)
	return id, err
}

// offerOfPairing returns the offer that a pairing belongs to; zero when it is not here.
func offerOfPairing(ctx context.Context, q querier, pairing core.ID) (core.ID, error) {
	var id core.ID
	_, err := one(ctx, q, "SELECT o.id FROM pairing p JOIN offer o ON o.offer = p.offer WHERE p.id = ?", []any{pairing}, &id)
	return id, err
}

// imported returns the room, arrival or offer with an import key, or zero. If concurrent imports created several, it
// returns the lowest id.
func imported(ctx context.Context, q querier, key [16]byte) (core.ID, error) {
	var id core.ID
	_, err := one(ctx, q, `SELECT id FROM room WHERE import_key = ?1 UNION ALL SELECT id FROM arrival WHERE import_key = ?1
		UNION ALL SELECT id FROM offer WHERE import_key = ?1 ORDER BY id LIMIT 1`,
		[]any{key}, &id)
	return id, err
}

// bookingStateAt is a booking's state as Booking.StateAt has it, with the time as its argument.
const bookingStateAt = "iif(b.deadline > 0 AND b.deadline < ?, {booking: expired}, b.state)"
