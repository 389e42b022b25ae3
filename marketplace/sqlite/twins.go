package sqlite

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/today"
)

// twinSearch is the duty to look for records that this computer and another both imported.
type twinSearch struct {
	ctx context.Context // of the transaction
	t   *tx
}

// watchTwins schedules the search when another device's imported record arrives or a replaced room changes.
// Call it before the record is projected.
func (t *tx) watchTwins(ctx context.Context, a *aggregate, f *folded, isNew bool) (err error) {
	foreign := func(key [16]byte, by core.Ref) bool { return key != [16]byte{} && by.Device != t.meta.self }
	arrives := f.arrival != nil && foreign(f.arrival.Facts.Import, f.arrival.Last) || f.offer != nil && foreign(f.offer.Facts.Import, f.offer.Text) ||
		f.room != nil && foreign(f.room.Facts.Import, f.room.Text)
	known := false
	if arrives && !isNew { // a third computer's change can come before the record itself
		known, err = one(ctx, t, `SELECT 1 FROM room WHERE room = ?1 UNION ALL SELECT 1 FROM arrival WHERE arrival = ?1
			UNION ALL SELECT 1 FROM offer WHERE offer = ?1`, []any{a.id}, nil)
	}
	if arrives && !known || f.room != nil && f.room.Reason == core.ReasonReplaced {
		t.dutySources[dutyKey{turn: twinTurn}] = twinSearch{ctx, t}
	}
	return err
}

// Duties implements dutySource.
func (s twinSearch) Duties(v command.View) ([]core.Draft, error) {
	device, err := deviceNumber(s.ctx, s.t, s.t.meta.self)
	if err != nil || !v.Actor().Roles.Has(core.RoleLead|core.RoleCoordinator) {
		return nil, err
	}
	var all []imports.Twins
	for _, of := range []struct {
		kind              core.AggregateKind
		table, open, each string
	}{
		{core.AggregateArrival, "arrival", "o.closed = f.closed", "o.id"},
		{core.AggregateRoom, "room", "1", "o.id, f.id"}, // the first may be a neighbour's
		{core.AggregateOffer, "offer", "1", "o.id"},
	} {
		// The search starts from this computer's own log, so that a first catch-up costs nothing.
		err := s.t.each(s.ctx, fmt.Sprintf(`SELECT min(f.id), o.id, min(e.id) FROM entry e CROSS JOIN %[1]s o ON o.%[1]s = e.aggregate
			CROSS JOIN %[1]s f ON f.import_key = o.import_key AND f.id < o.id WHERE e.id BETWEEN ? AND ? AND %[2]s GROUP BY %[3]s`, of.table, of.open, of.each),
			[]any{rowID(device, 1), rowID(device, maxSeq)}, func(scan scanner) error {
				t := imports.Twins{Kind: of.kind}
				var row int64
				err := scan(&t.First, &t.Other, &row)
				if t.Other == core.SubjectOf(core.Ref{Device: s.t.meta.self, Seq: uint64(row - rowID(device, 0))}) {
					all = append(all, t)
				}
				return err
			})
		if err != nil {
			return nil, err
		}
	}
	var due []core.Draft
	merged := map[core.ID]bool{}
	for _, t := range all {
		if merged[t.Other] {
			continue
		}
		more, err := t.Duties(v)
		if err != nil {
			return nil, err
		}
		due, merged[t.Other] = append(due, more...), len(more) > 0
	}
	return due, nil
}

// readTwins reads the overlapping bookings that a double import or a merge has left.
func (a *asking) readTwins(ctx context.Context, rows *today.Rows) (err error) {
	const overlap = ` AND b.state IN ({booking: accepted, confirmed, arrived}) AND c.state IN ({booking: accepted, confirmed, arrived})
		AND b.ends > ?1 AND c.starts < b.ends AND b.starts < c.ends AND b.guest_org IN (SELECT value FROM json_each(?2))`
	rows.Twins, err = collect(ctx, a, `SELECT b.id, c.id, 0, 0 FROM booking b CROSS JOIN room x ON x.room = b.room
			CROSS JOIN room y INDEXED BY room_import ON y.import_key = x.import_key CROSS JOIN booking c ON c.room = y.room
			WHERE y.room <> x.room AND y.outcode = x.outcode AND (x.state <> {room: live} OR y.state <> {room: live} OR x.owner = y.owner)`+overlap+`
		UNION ALL SELECT b.id, c.id, 0, 1 FROM link l CROSS JOIN aggregate g ON g.subject = l.record CROSS JOIN aggregate h ON h.subject = l.other
			CROSS JOIN room x ON x.room = g.id CROSS JOIN room y ON y.room = h.id
			CROSS JOIN booking b ON b.room = x.room CROSS JOIN booking c ON c.room = y.room
			WHERE ifnull(x.host, x.owner) = ifnull(y.host, y.owner) AND (x.state <> {room: live} OR y.state <> {room: live})`+overlap+`
		UNION ALL SELECT b.id, c.id, 1, 0 FROM booking b CROSS JOIN aggregate g ON g.subject = b.arrival
			CROSS JOIN arrival x ON x.arrival = g.id CROSS JOIN arrival y INDEXED BY arrival_import ON y.import_key = x.import_key
			CROSS JOIN booking_person p ON p.arrival = y.id CROSS JOIN booking c ON c.booking = p.booking
			WHERE y.id < x.id AND c.booking <> b.booking`+overlap,
		[]any{a.today, list(a.affairs(ctx).Orgs)}, func(t *today.Twin) []any { return []any{&t.Booking, &t.Other, &t.SameGuest, &t.SameBed} })
	return err
}

// readMaybeTwins reads the overlapping bookings in listings that may be one bed, until both guests have arrived.
func (a *asking) readMaybeTwins(ctx context.Context, rows *today.Rows) error {
	index := helpIndex{ctx, a}
	merges, err := index.Merges()
	hosts := slices.AppendSeq(slices.Clone(merges.AllKept()), maps.Keys(a.formerUsers()))
	if err != nil || len(hosts) == 0 || !a.seesAll(visibility.Stays) {
		return err
	}
	pairs, err := collect(ctx, a, `SELECT b.id, c.id FROM room x CROSS JOIN booking b ON b.room = x.room
			CROSS JOIN room y ON y.host = ifnull(x.host, x.owner) OR y.host IS NULL AND y.owner = ifnull(x.host, x.owner)
			CROSS JOIN booking c ON c.room = y.room
		WHERE ifnull(x.host, x.owner) IN (SELECT unhex(value) FROM json_each(?3)) AND y.room <> x.room
			AND b.state IN ({booking: confirmed, arrived}) AND c.state IN ({booking: confirmed, arrived})
			AND {booking: confirmed} IN (b.state, c.state) AND b.arrival <> c.arrival
			AND min(b.ends, c.ends) > max(b.starts, c.starts, ?1) AND b.guest_org IN (SELECT value FROM json_each(?2))
		ORDER BY c.starts, c.id`,
		[]any{a.today, list(a.affairs(ctx).Orgs), list(hosts)}, func(t *today.Twin) []any { return []any{&t.Booking, &t.Other} })
	v := trialView(index)
	for _, pair := range pairs {
		room, err := v.RoomOfBooking(pair.Booking)
		if err != nil {
			return err
		}
		other, err := v.RoomOfBooking(pair.Other)
		if err != nil {
			return err
		}
		if a.mayShareBed(room, other) && (a.mask == nil || !slices.Contains(a.mask.agreements, pair.Booking)) {
			rows.MaybeTwins = append(rows.MaybeTwins, pair)
		}
	}
	return err
}

// formerUsers returns the hosts who carry on without the computer that they had. A lead has to list their rooms again.
func (a *asking) formerUsers() map[core.ID]bool {
	if a.cachedFormer == nil {
		a.cachedFormer = map[core.ID]bool{}
		for _, r := range a.sys.Removals() {
			if d := a.sys.Devices[r.Device]; d != nil && !a.sys.Reachable(d.Person) && !a.sys.HasLeft(d.Person, core.RoleHost) {
				a.cachedFormer[d.Person] = true
			}
		}
	}
	return a.cachedFormer
}

func (x helpIndex) mayBeListedTwice(host core.ID) (bool, error) {
	merges, err := x.Merges()
	return len(merges.Duplicates(host)) > 0 || x.a.formerUsers()[host], err
}

// mayShareBed reports whether two listings may be one bed, after a merge or because a lead has listed it again.
func (a *asking) mayShareBed(r, other *core.Room) bool {
	sameHome := r.HostPerson() == other.HostPerson() && r.Facts.Outcode == other.Facts.Outcode
	oneClaimed := r.Facts.Host.IsZero() != other.Facts.Host.IsZero()
	return r.MayShareBedWith(other) || sameHome && oneClaimed && a.formerUsers()[r.HostPerson()]
}
