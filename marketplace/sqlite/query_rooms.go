package sqlite

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/profile"
	"settle.example/settle/marketplace/rooms"
)

// roomStateAt is a room's state as Room.StateAt has it, with the date as its argument.
const roomStateAt = "iif(r.state = {room: live} AND r.lapses <= ?, {room: lapsed}, r.state)"

// roomFrom is the tables of a room list; the host's name is joined for what people search by.
const roomFrom = ` FROM room r LEFT JOIN text t ON t.entry = r.text_entry AND t.field = {field: title}
	LEFT JOIN person p ON p.id = ifnull(r.host, r.owner) LEFT JOIN text n ON n.entry = p.name_entry AND n.field = {field: name}`

// Rooms implements [query.Queries]: by outcode, then by rent.
func (s *Store) Rooms(ctx context.Context, f rooms.RoomFilter) ([]rooms.RoomRow, error) {
	return get(ctx, s.ask, func(a *asking) ([]rooms.RoomRow, error) {
		w, err := a.whereRooms(ctx, f)
		if err != nil {
			return nil, err
		}
		limit, offset := page(f.Limit, f.Offset)
		return a.rooms(ctx, w, limit, offset)
	})
}

// CountRooms implements [query.Queries].
func (s *Store) CountRooms(ctx context.Context, f rooms.RoomFilter) (int, error) {
	n := 0
	err := s.ask(ctx, func(a *asking) error {
		w, err := a.whereRooms(ctx, f)
		if err != nil {
			return err
		}
		_, err = one(ctx, a, "SELECT count(*) FROM room r"+roomSearchJoin(f)+w.String(), w.args, &n)
		return err
	})
	return n, err
}

// roomSearchJoin returns the joins that a filter needs.
func roomSearchJoin(f rooms.RoomFilter) string {
	if f.Text == "" {
		return ""
	}
	return roomFrom[len(" FROM room r"):]
}

func (a *asking) whereRooms(ctx context.Context, f rooms.RoomFilter) (where, error) {
	w, err := a.shownRooms(ctx)
	if err != nil {
		return w, err
	}
	if f.Mine {
		mine := []where{}
		if !a.me.Person.IsZero() {
			var host where
			host.and("r.host = ?", a.me.Person)
			mine = append(mine, host)
		}
		if orgs := a.myOrgs(); len(orgs) > 0 {
			orgs = append(orgs, a.affairs(ctx).Orgs...) // as on Home, a coordinator covers trusts that have no lead
			var org where
			org.and("r.host IS NULL AND r.host_org IN list(?)", list(orgs))
			mine = append(mine, org)
		}
		w.either(mine...)
	}
	if f.HostOrg != "" {
		w.and("r.host_org = ?", f.HostOrg)
	}
	if f.State != nil {
		w.and(roomStateAt+" = ?", a.today, *f.State)
	}
	if f.Pending {
		w.and("r.pending = 1 AND r.state <> {room: retired}")
	}
	if f.NoAddress {
		w.and("r.home IS NULL AND r.state <> {room: retired}")
	}
	if !f.ClaimableBy.IsZero() {
		w.and("r.host IS NULL AND r.supply = ? AND r.state <> {room: retired} AND r.owner = ?", core.SupplyHome, f.ClaimableBy)
	}
	if f.Reprice {
		policy, err := a.capRow(ctx)
		if err != nil {
			return w, err
		}
		w.and("r.state <> {room: retired} AND EXISTS (SELECT 1 FROM cap_area c WHERE c.cap = ? AND "+overCap+")", policy)
	}
	if f.Text != "" {
		referenced, err := a.roomsWithReference(ctx, f)
		if err != nil {
			return w, err
		}
		w.and("(holds(concat_ws(' ', t.value, r.outcode, r.area, n.value), ?) OR r.room IN list(?))", f.Text, referenced)
	}
	return w, nil
}

// maxReferencesRead bounds the references that one search decrypts.
const maxReferencesRead = 5000

// roomsWithReference returns, as JSON, the rooms that the user manages and whose sealed reference or host's details match.
// Decrypting takes time, so a search of all rooms for plain words only opens homes whose host is not a member.
func (a *asking) roomsWithReference(ctx context.Context, f rooms.RoomFilter) (string, error) {
	found, contact, text := []int64{}, profile.ParseSearch(f.Text), strings.ToLower(strings.TrimSpace(f.Text))
	payee := payment.ParsePayeeReference(text)
	opensAll := f.Mine || !contact.IsZero() || strings.ContainsAny(text, "0123456789")
	args := []any{core.SupplyHome, opensAll, list(a.myOrgs()), a.me.Roles.Has(core.RoleCoordinator), maxReferencesRead}
	err := a.each(ctx, `SELECT room, ifnull(home, id), sealed, owner IS NULL AND supply = ? AS unlinked FROM room
		WHERE host IS NULL AND (unlinked OR ? AND import_key IS NOT NULL)
		AND (host_org IN list(?) OR ?) LIMIT ?`, args, func(scan scanner) error {
		var room int64
		var sealed string
		var home core.ID
		var unlinked bool
		if err := scan(&room, &home, &sealed, &unlinked); err != nil {
			return err
		}
		fields, err := a.listingFields(ctx, sealed)
		if opensAll && strings.Contains(strings.ToLower(fields[core.FieldReference]), text) ||
			unlinked && written.Holds(written.Fold(fields[core.FieldName]), text) ||
			payee != "" && payee == payment.PayeeReference(home) ||
			contact.Matches(fields[core.FieldPhone], fields[core.FieldEmail]) {
			found = append(found, room)
		}
		return err
	})
	return list(found), err
}

func (a *asking) rooms(ctx context.Context, w where, limit, offset int) ([]rooms.RoomRow, error) {
	from := "FROM (SELECT r.room AS found" + roomFrom + w.String() + " ORDER BY r.outcode, r.week, r.id LIMIT ? OFFSET ?)" +
		" CROSS JOIN room r ON r.room = found" + roomFrom[len(" FROM room r"):] + " ORDER BY r.outcode, r.week, r.id"
	args := append([]any{a.today, a.now, a.today}, w.args...)
	rows := []rooms.RoomRow{}
	var entries []string
	var row rooms.RoomRow
	var stored core.RoomState
	var sealed string
	var in core.Included
	columns := []column{
		{"r.id", &row.Room},
		{"t.value", &row.Title},
		{"r.outcode", &row.Outcode},
		{"r.area", &row.Area},
		{"r.included", &in},
		{"r.week", &row.Week},
		{roomStateAt, &row.State},
		{"r.pending", &row.Pending},
		{"r.host_org", &row.HostOrg},
		{"r.host", &row.Host},
		{"n.value", &row.HostName},
		{"r.supply", &row.Supply},
		{"r.photo", &row.Photo},
		{"r.home", &row.Home},
		{"r.sealed", &sealed},
		{"r.state", &stored},
		{"r.owner", &row.Owner},
		{"r.safety_dated = 0", &row.Lacks.SafetyDates},
		{"(SELECT count(*) FROM booking b WHERE b.room = r.room AND " + bookingStateAt + " IN ({booking: requested, accepted, confirmed, arrived, conflict}))", &row.Open},
		{"(SELECT min(b.starts) FROM booking b WHERE b.room = r.room AND b.starts >= ? AND b.held_to > 0 AND b.arrived_on = 0)", &row.NextFrom},
	}
	err := eachRow(ctx, a, columns, from, append(args, limit, offset), func() error {
		r := row
		r.Title, r.Lacks.Address = titleOf(r.Title, r.Outcode), r.Home.IsZero()
		if !a.seesCalendarOf(cmp.Or(r.Host, r.Owner)) {
			r.Open, r.NextFrom, r.CalendarHidden = 0, 0, true
		}
		policy, facts := a.capToday(), core.RoomFacts{Area: r.Area, Included: in, Supply: r.Supply, Host: r.Host}
		r.CapWeek, _ = policy.LimitWith(r.Area, in)
		r.NotCapped = policy.Exempts(&facts)
		r.Reprice = stored != core.RoomRetired && policy.Forbids(r.Week, &facts)
		rows, entries = append(rows, r), append(entries, sealed)
		return nil
	})
	if err != nil {
		return nil, err
	}
	for i := range rows {
		fields, err := a.listingFields(ctx, entries[i])
		if err != nil {
			return nil, err
		}
		r := &rows[i]
		r.Ref, r.Email = fields[core.FieldReference], fields[core.FieldEmail]
		r.PrivateTitle = fields[rooms.FieldPrivateTitle]
		place := command.RoomPlace{ID: r.Room, Home: r.Home, Host: cmp.Or(r.Host, r.Owner), Outcode: r.Outcode, Supply: r.Supply}
		if place.Host.IsZero() {
			r.ListedHost = fields[core.FieldName]
		}
		if r.Clearance, err = a.roomClearance(ctx, place); err != nil {
			return nil, err
		}
	}
	return rows, nil
}

// listingFields returns the sealed fields of a room that this device can read. The last entry that has one wins.
func (a *asking) listingFields(ctx context.Context, sealed string) (map[core.Field]string, error) {
	var entries []int64
	if err := json.Unmarshal([]byte(sealed), &entries); err != nil {
		return nil, err
	}
	all := map[core.Field]string{}
	for _, entry := range entries {
		fields, err := a.opened(ctx, entry)
		if err != nil {
			return nil, err
		}
		maps.Copy(all, fields)
	}
	return all, nil
}

// titleOf returns a room's title, or a fallback if it has none.
func titleOf(title, outcode string) string {
	switch {
	case title != "":
		return title
	case outcode != "":
		return "Room in " + outcode
	}
	return "Room"
}

// roomName returns what the user calls a room. Hosts need not be told their own name.
func (a *asking) roomName(ctx context.Context, title, outcode string, host core.ID) (string, error) {
	title = readableTitle(title, outcode)
	if host == a.me.Person {
		return title, nil
	}
	name, err := a.person(ctx, host)
	return rooms.RoomName(title, name), err
}

func readableTitle(title, outcode string) string {
	return giveaway.ReadableTitle(titleOf(title, outcode), core.RoomFacts{Outcode: outcode})
}

// safetyFields are the sealed fields of a listing that say who vouches and when safety items were checked.
var safetyFields = []core.Field{
	core.FieldVouchedBy, core.FieldGasSafety, core.FieldSmokeAlarm, core.FieldCOAlarm, core.FieldElectrical,
}

// firstOf returns the first of a party.
func firstOf(people []core.ID) core.ID {
	if len(people) == 0 {
		return core.ID{}
	}
	return people[0]
}

// Homes implements [query.Queries]: this person's own first, then those that they manage as a lead.
// A coordinator gets every organisation's.
func (s *Store) Homes(ctx context.Context) ([]rooms.HomeRow, error) {
	rows := []rooms.HomeRow{}
	err := s.ask(ctx, func(a *asking) error {
		if a.me.Person.IsZero() {
			return nil
		}
		var lasts []int64
		var r rooms.HomeRow
		var last int64
		columns := []column{
			{"h.id", &r.Home},
			{"h.owner", &r.Owner},
			{"h.host", &r.Facts.Host},
			{"h.org", &r.Facts.Org},
			{"h.lodger_limit", &r.Facts.LodgerLimit},
			{"h.allowance", &r.Facts.Allowance},
			{"h.last_entry", &last},
			{"(SELECT count(*) FROM room r WHERE r.home = h.id AND r.state <> {room: retired})", &r.RoomCount},
			{"n.outcode", &r.Outcode},
			{"n.area", &r.Area},
			{"n.supply = {supply: home}", &r.Private},
		}
		const from = `FROM home h LEFT JOIN room n ON n.room = (SELECT max(room) FROM room WHERE home = h.id)
			WHERE h.host = :me OR h.host IS NULL AND (:isCoordinator OR h.owner = :me OR h.org IN list(:trusts))
			ORDER BY h.host IS NULL, h.id`
		args := params{"me": a.me.Person, "trusts": list(a.myOrgs()), "isCoordinator": a.me.Roles.Has(core.RoleCoordinator)}.Args()
		if err := eachRow(ctx, a, columns, from, args, func() error {
			rows, lasts = append(rows, r), append(lasts, last)
			return nil
		}); err != nil {
			return err
		}
		for i := range rows {
			fields, err := a.opened(ctx, lasts[i])
			if err != nil {
				return err
			}
			if rows[i].Address = fields[core.FieldAddress]; rows[i].Address == "" {
				if rows[i].Waiting, err = a.awaitsRow(ctx, lasts[i]); err != nil {
					return err
				}
			}
		}
		return nil
	})
	return rows, err
}

// Photo implements [query.Queries]. It finds a photo that a room shows, or that was stored here for a form.
func (s *Store) Photo(ctx context.Context, id core.BlobID) ([]byte, error) {
	var bytes []byte
	err := s.ask(ctx, func(a *asking) error {
		found, err := one(ctx, a, `SELECT bytes FROM blob WHERE id = ?1 AND (EXISTS (SELECT 1 FROM photo WHERE blob = ?1)
			OR EXISTS (SELECT 1 FROM own_photo JOIN unused_photo USING (blob) WHERE blob = ?1 AND NOT certain))`, []any{id}, &bytes)
		if err == nil && !found {
			return notHere("photo")
		}
		return err
	})
	return bytes, err
}

// ClosedNights returns the nights in a period that the hosts of some rooms have marked as unavailable.
func (s *Store) ClosedNights(ctx context.Context, rooms []core.ID, period core.Range) (map[core.ID][]core.Range, error) {
	closed := map[core.ID][]core.Range{}
	err := s.ask(ctx, func(a *asking) error {
		return a.each(ctx, `SELECT j.key, k.starts, k.ends FROM json_each(?) j CROSS JOIN aggregate x ON x.subject = unhex(j.value)
			CROSS JOIN block k ON k.room = x.id WHERE k.starts < ? AND k.ends > ?
			AND (? OR (SELECT ifnull(r.host, r.owner) FROM room r WHERE r.room = k.room) = ?)`,
			[]any{list(rooms), period.To, period.From, a.seesAll(visibility.Stays), a.me.Person}, func(scan scanner) error {
				var i int
				var nights core.Range
				err := scan(&i, &nights.From, &nights.To)
				closed[rooms[i]] = append(closed[rooms[i]], nights)
				return err
			})
	})
	return closed, err
}
