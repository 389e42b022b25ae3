package sqlite

import (
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/rooms"
)

// HostsOf implements [command.Index].
func (x storeIndex) HostsOf(rooms []core.ID) ([]core.ID, error) {
	return x.a.ids(x.ctx, `SELECT coalesce(r.host, r.owner, r.id) FROM json_each(?) j
		CROSS JOIN aggregate g ON g.subject = unhex(j.value) CROSS JOIN room r ON r.room = g.id
		ORDER BY j.key`, list(rooms))
}

func (x storeIndex) HomesOf(person core.ID) ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT id FROM home WHERE host = ?1 OR owner = ?1 AND host IS NULL ORDER BY id", person)
}

func (x storeIndex) Addresses(host core.ID) (all []command.AddressEntry, err error) {
	err = x.a.each(x.ctx, "SELECT id, last_entry FROM home WHERE host IS NULL OR host = ? ORDER BY id", []any{host}, func(scan scanner) error {
		var a command.AddressEntry
		var row int64
		err := scan(&a.Home, &row)
		if err == nil {
			a.In, err = refOfRow(x.ctx, x.a.querier, row)
		}
		all = append(all, a)
		return err
	})
	return all, err
}

func (x storeIndex) RoomsOf(person core.ID) ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT id FROM room WHERE host = ?1 OR owner = ?1 AND host IS NULL ORDER BY id", person)
}

func (x storeIndex) RoomsIn(home core.ID) ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT id FROM room WHERE home = ? ORDER BY id", home)
}

func (x storeIndex) HostsIn(home core.ID) ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT DISTINCT coalesce(host, owner, zeroblob(16)) FROM room WHERE home = ? AND state <> {room: retired}", home)
}

func (x storeIndex) MaybeTaken(room, host core.ID) (nights []core.Range, _ error) {
	doubtful, err := members.MayBeListedTwice(trialView(x), host)
	if err != nil || !doubtful || !x.a.seesAll(visibility.Stays) {
		return nil, err
	}
	v := trialView(x)
	r, err := v.Room(room)
	if err != nil {
		return nil, err
	}
	listings, err := x.RoomsOf(host)
	for _, id := range listings {
		other, err := v.Room(id)
		if err != nil {
			return nil, err
		}
		if rooms.MayShareBed(trialView(x), r, other) {
			nights = append(nights, other.BookedFrom(x.a.now)...)
		}
	}
	return nights, err
}

func (x storeIndex) HostAwayUntil(r *core.Room) (core.Date, error) {
	away, err := x.a.hostsAway(x.ctx, r)
	return away[r.ID], err
}

// Untold includes the nights of any other listing that may be for the same bed.
func (x storeIndex) Untold(r *core.Room) ([]command.UntoldNights, error) {
	elsewhere, err := x.bookingsOfVacatedTwins(r)
	if err != nil {
		return nil, err
	}
	return decide(x.ctx, x.a, func(l *lookups) (all []command.UntoldNights) {
		desk := l.Notices()
		for _, b := range slices.Concat(r.Bookings, elsewhere) {
			if nights, found := desk.UntoldNights(b); found {
				all = append(all, command.UntoldNights{Booking: b.ID, Nights: nights})
			}
		}
		return all
	})
}

// vacatedRooms returns, by host, the rooms in which a guest has given up nights that are still to come.
func (x storeIndex) vacatedRooms() (map[core.ID][]core.ID, error) {
	type key struct{}
	if byHost, ok := x.Memo()[key{}].(map[core.ID][]core.ID); ok {
		return byHost, nil
	}
	rows, err := collect(x.ctx, x.a, `SELECT ifnull(r.host, r.owner), r.id FROM booking b CROSS JOIN room r ON r.room = b.room
		WHERE b.news_at > 0 AND b.left_on BETWEEN 1 AND b.ends - 1 AND b.ends > ?`,
		[]any{x.a.today}, func(row *[2]core.ID) []any { return []any{&row[0], &row[1]} })
	if err != nil {
		return nil, err
	}
	byHost := map[core.ID][]core.ID{}
	for _, row := range rows {
		if host, room := row[0], row[1]; !slices.Contains(byHost[host], room) {
			byHost[host] = append(byHost[host], room)
		}
	}
	x.Memo()[key{}] = byHost
	return byHost, nil
}

func (x storeIndex) bookingsOfVacatedTwins(r *core.Room) (all []*core.Booking, _ error) {
	vacated, err := x.vacatedRooms()
	for _, id := range vacated[r.HostPerson()] {
		if id == r.ID || r.Facts.Supply != core.SupplyHome {
			continue
		}
		other, err := trialView(x).Room(id)
		if err != nil {
			return nil, err
		}
		twin, err := bookings.LooksLikeTwinOf(trialView(x), r, other)
		if err != nil {
			return nil, err
		}
		if twin || !r.HostPerson().IsZero() && rooms.MayShareBed(trialView(x), r, other) {
			all = append(all, other.Bookings...)
		}
	}
	return all, err
}

// roomsInFilter selects the row ids of rooms. Its parameters come from filterParams.
const roomsInFilter = `SELECT o.room FROM json_each(:hosts) j CROSS JOIN room o ON o.host = unhex(j.value)
	UNION ALL SELECT o.room FROM json_each(:hosts) j CROSS JOIN room o ON o.owner = unhex(j.value) WHERE o.host IS NULL
	UNION ALL SELECT o.room FROM json_each(:homes) j CROSS JOIN room o ON o.home = unhex(j.value)
	UNION ALL SELECT g.id FROM json_each(:rooms) j CROSS JOIN aggregate g ON g.subject = unhex(j.value)
	UNION ALL SELECT o.room FROM json_each(:outcodes) j CROSS JOIN room o ON o.outcode = j.value`

func filterParams(f *command.RoomSet) params {
	return params{"hosts": list(f.Hosts), "homes": list(f.Homes), "rooms": list(f.IDs), "outcodes": list(f.Outcodes), "onlyBooked": f.Booked}
}

// Rooms implements [command.Index].
func (x storeIndex) Rooms(f command.RoomSet) ([]command.RoomPlace, error) {
	return collect(x.ctx, x.a, `SELECT r.id, r.home, ifnull(r.host, r.owner), r.outcode, r.supply, r.state FROM room r
		WHERE r.room IN (`+roomsInFilter+`) AND (NOT :onlyBooked OR EXISTS (SELECT 1 FROM booking b WHERE b.room = r.room))
		ORDER BY (SELECT min(e.clock) FROM entry e WHERE e.aggregate = r.room AND :hosts <> '[]'), r.id`,
		filterParams(&f).Args(), func(r *command.RoomPlace) []any {
			return []any{&r.ID, &r.Home, &r.Host, &r.Outcode, &r.Supply, &r.State}
		})
}

// House implements [command.Index].
func (x storeIndex) House(home core.ID) (house core.ID, err error) {
	_, err = one(x.ctx, x.a, "SELECT house FROM home WHERE id = ? AND house IS NOT NULL", []any{home}, &house)
	return house, err
}

// HomeChanges implements [command.Index].
func (x storeIndex) HomeChanges() ([]*core.Entry, error) {
	return x.entries(`outcome = {outcome: applied} AND aggregate IN (SELECT h.home FROM home h CROSS JOIN entry l ON l.id = h.last_entry
		CROSS JOIN entry e ON e.aggregate = h.home WHERE ifnull(h.host, h.owner) IS NOT NULL AND e.clock < l.clock)`)
}
