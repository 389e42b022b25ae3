package sqlite

import (
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/today"
)

// readTwins reads the overlapping bookings that a double import or a merge has left.
func (a *asking) readTwins(ctx context.Context, rows *today.Rows) (err error) {
	const overlap = ` AND b.state IN ({booking: accepted, confirmed, arrived}) AND c.state IN ({booking: accepted, confirmed, arrived})
		AND b.ends > :today AND c.starts < b.ends AND b.starts < c.ends AND b.guest_org IN list(:trusts)`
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
		params{"today": a.today, "trusts": list(a.affairs(ctx).Orgs)}.Args(), func(t *today.Twin) []any { return []any{&t.Booking, &t.Other, &t.SameGuest, &t.SameBed} })
	return err
}

// readMaybeTwins reads the overlapping bookings in listings that may be one bed, until both guests have arrived.
func (a *asking) readMaybeTwins(ctx context.Context, rows *today.Rows) error {
	index := storeIndex{ctx, a}
	merges, err := index.Merges()
	hosts := slices.AppendSeq(slices.Clone(merges.AllKept()), maps.Keys(a.formerUsers()))
	if err != nil || len(hosts) == 0 || !a.seesAll(visibility.Stays) {
		return err
	}
	pairs, err := collect(ctx, a, `SELECT b.id, c.id FROM room x CROSS JOIN booking b ON b.room = x.room
			CROSS JOIN room y ON y.host = ifnull(x.host, x.owner) OR y.host IS NULL AND y.owner = ifnull(x.host, x.owner)
			CROSS JOIN booking c ON c.room = y.room
		WHERE ifnull(x.host, x.owner) IN ids(:hosts) AND y.room <> x.room
			AND b.state IN ({booking: confirmed, arrived}) AND c.state IN ({booking: confirmed, arrived})
			AND {booking: confirmed} IN (b.state, c.state) AND b.arrival <> c.arrival
			AND min(b.ends, c.ends) > max(b.starts, c.starts, :today) AND b.guest_org IN list(:trusts)
		ORDER BY c.starts, c.id`,
		params{"today": a.today, "trusts": list(a.affairs(ctx).Orgs), "hosts": list(hosts)}.Args(), func(t *today.Twin) []any { return []any{&t.Booking, &t.Other} })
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

// mayShareBed reports whether two listings may be one bed, after a merge or because a lead has listed it again.
func (a *asking) mayShareBed(r, other *core.Room) bool {
	sameHome := r.HostPerson() == other.HostPerson() && r.Facts.Outcode == other.Facts.Outcode
	oneClaimed := r.Facts.Host.IsZero() != other.Facts.Host.IsZero()
	return r.MayShareBedWith(other) || sameHome && oneClaimed && a.formerUsers()[r.HostPerson()]
}
