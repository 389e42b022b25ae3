package sqlite

import (
	"context"
	"fmt"
	"slices"

	"settle.example/settle/marketplace"
)

// twinSearch is the duty to look for records that this computer and another both imported.
type twinSearch struct {
	ctx context.Context // of the transaction
	t   *tx
}

// watchTwins makes the search due when another computer's imported record arrives, or a room changes that has a twin.
func (t *tx) watchTwins(ctx context.Context, f *folded, bare bool) {
	foreign := func(key [16]byte, by marketplace.Ref) bool {
		return bare && key != [16]byte{} && by.Device != t.meta.self
	}
	if f.arrival != nil && foreign(f.arrival.Facts.Import, f.arrival.Last) || f.offer != nil && foreign(f.offer.Facts.Import, f.offer.Text) ||
		f.room != nil && (foreign(f.room.Facts.Import, f.room.Text) || f.room.Reason == marketplace.ReasonReplaced) {
		t.kept[marketplace.ID{}] = twinSearch{ctx, t}
	}
}

// Duties implements kept.
func (s twinSearch) Duties(v marketplace.View) ([]marketplace.Draft, error) {
	device, err := deviceNumber(s.ctx, s.t, s.t.meta.self)
	if err != nil || !v.Actor().Roles.Has(marketplace.RoleLead|marketplace.RoleCoordinator) {
		return nil, err
	}
	var all []marketplace.Twins
	for _, of := range []struct {
		kind        marketplace.AggregateKind
		table, open string
	}{
		{marketplace.AggregateArrival, "arrival", "o.closed + f.closed = 0"}, {marketplace.AggregateRoom, "room", "1"}, {marketplace.AggregateOffer, "offer", "1"},
	} {
		// The search starts from this computer's own log, so that a first catch-up costs nothing.
		err := s.t.each(s.ctx, fmt.Sprintf(`SELECT min(f.id), o.id, min(e.id) FROM entry e CROSS JOIN %[1]s o ON o.%[1]s = e.aggregate
			CROSS JOIN %[1]s f ON f.import_key = o.import_key AND f.id < o.id WHERE e.id BETWEEN ? AND ? AND %[2]s GROUP BY o.id`, of.table, of.open),
			[]any{rowID(device, 1), rowID(device, maxSeq)}, func(scan scanner) error {
				t := marketplace.Twins{Kind: of.kind}
				var row int64
				err := scan(&t.First, &t.Other, &row)
				if t.Other == marketplace.SubjectOf(marketplace.Ref{Device: s.t.meta.self, Seq: uint64(row - rowID(device, 0))}) {
					all = append(all, t)
				}
				return err
			})
		if err != nil {
			return nil, err
		}
	}
	var due []marketplace.Draft
	for _, t := range all {
		more, err := t.Duties(v)
		if err != nil {
			return nil, err
		}
		due = append(due, more...)
	}
	return due, nil
}

// twinTasks are what no computer can mend of a list that was imported twice: two guests for one room, two beds for one guest.
func (a *asking) twinTasks(ctx context.Context) ([]task, error) {
	const ahead = " AND b.state IN (2, 3, 4) AND c.state IN (2, 3, 4) AND b.ends > ? AND c.starts < b.ends AND b.starts < c.ends AND " + guestSide
	var all []task
	for _, q := range []struct {
		query, title, detail string
		onePerson            bool
	}{
		{
			`CROSS JOIN room x ON x.room = b.room CROSS JOIN room y ON y.import_key = x.import_key CROSS JOIN booking c ON c.room = y.room
				WHERE y.room <> x.room AND y.outcode = x.outcode AND (x.state <> 1 OR y.state <> 1)`,
			"%s and another guest are both booked for %s", "The room was imported on two computers. Agree with the other lead who moves.", false,
		},
		{
			`CROSS JOIN aggregate g ON g.subject = b.arrival CROSS JOIN arrival x ON x.arrival = g.id CROSS JOIN arrival y ON y.import_key = x.import_key
				CROSS JOIN booking_person p ON p.arrival = y.id CROSS JOIN booking c ON c.booking = p.booking WHERE y.id < x.id AND c.booking <> b.booking`,
			"%s stands twice, and has a bed beside %s", "They were imported on two computers. Give one bed back, then close that arrival.", true,
		},
	} {
		found, err := a.gather(ctx, marketplace.TaskImportedTwice, "SELECT DISTINCT b.booking, b.id, c.booking FROM booking b "+q.query+ahead, a.today, list(a.affairs().Orgs))
		if err != nil {
			return nil, err
		}
		for _, t := range found {
			both, err := a.bookings(ctx, []int64{t.row, int64(t.due)})
			if err != nil {
				return nil, err
			}
			b, c := both[0], both[1]
			if q.onePerson && b.Guest != c.Guest || !q.onePerson && b.RoomTitle != c.RoomTitle || slices.ContainsFunc(all, func(x task) bool { return x.row == t.row }) {
				continue
			}
			t.title, t.detail, t.due = fmt.Sprintf(q.title, b.Guest, b.RoomTitle), q.detail, startOf(b.Dates.From)
			t.ways = (&marketplace.Gap{Kind: marketplace.GapDouble, About: b.Booking}).Ways(trialView{ctx, a}, b.Arrival)
			all = append(all, t)
		}
	}
	return all, nil
}
