package intake

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/reimport"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/rooms"
)

// A list may name a room by a title that Settle does not show. Those rows are matched together, before the others, so that
// their order never decides which home is which.

const cannotTellApart = "Settle cannot tell which of this host’s rooms “%s” is, so it has not changed them. " +
	"In Our rooms, check each room’s address and guests, and give it its own title. Then use those titles in your list."

// titledRow is a row that names its room by a title, within its host.
type titledRow struct {
	title  string
	theirs func(rooms.RoomRow) bool
	keys   [][16]byte // that an import made of this title

	*row
	asked   imports.ImportRoom
	rooms   []*rooms.RoomRow // that it may mean
	created []core.ID        // under its keys
	found   core.ID

	unclear    bool // a person must decide
	wasSwapped bool // an earlier import gave its room another row's details
}

// newTitledRow returns nil for a row without a title.
func newTitledRow(c *imports.ImportRoom, source, name, email string) *titledRow {
	t := &titledRow{title: cmp.Or(c.PrivateTitle, c.Words.Title), theirs: ownedBy(*c, name, email)}
	if t.title == "" {
		return nil
	}
	for _, ref := range []string{
		hostedRef(c.Owner, c.Facts.Outcode, t.title), hostedRef(core.ID{}, c.Facts.Outcode, t.title), unhostedRef(c.Facts.Outcode, t.title, 1),
	} {
		t.keys = append(t.keys, importKey(core.AggregateRoom, source, c.Facts.HostOrg, ref))
	}
	return t
}

// titleMatch pairs a list's titled rows with stored rooms.
type titleMatch struct {
	*hostList
	view  command.View
	rows  []*titledRow
	taken map[core.ID]bool
}

// evidence says whether a row means a room.
type evidence func(*titledRow, *rooms.RoomRow) bool

// findByTitles returns the rows whose rooms are not in doubt, and rejects the others.
func (p *Plan) findByTitles(ctx context.Context, store Store, rows []row) ([]row, error) {
	if p.hostList == nil {
		return rows, nil
	}
	err := inspect(ctx, store, func(v command.View) error { return p.hostList.matchTitles(v, rows) })
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(rows, func(r row) bool {
		unclear := r.titled != nil && r.titled.unclear
		if unclear {
			p.reject(r.source, "title", core.Invalid, fmt.Sprintf(cannotTellApart, spreadsheet.Short(r.titled.title)))
		}
		return unclear
	}), nil
}

// matchTitles sets the room of each row that it recognises, and marks those that need a person to decide.
func (l *hostList) matchTitles(v command.View, rows []row) error {
	m := titleMatch{hostList: l, view: v, taken: map[core.ID]bool{}}
	for i := range rows {
		if t := rows[i].titled; t != nil {
			t.row, t.asked = &rows[i], rows[i].command.(imports.ImportRoom)
			m.rows = append(m.rows, t)
		}
	}
	m.findByPrivateTitle()
	if err := m.findLostTitles(); err != nil {
		return err
	}
	if err := m.freeKeys(); err != nil {
		return err
	}
	l.rooms = slices.DeleteFunc(l.rooms, func(r rooms.RoomRow) bool { return m.taken[r.Room] })
	return nil
}

// freeKeys stops a row whose key only counts its place in the list from changing another row's room.
func (m *titleMatch) freeKeys() error {
	for _, t := range m.rows {
		c := t.asked
		if !t.hasKey() || !c.Room.IsZero() {
			continue
		}
		id, err := m.view.Imported(c.Facts.Import)
		if err != nil {
			return err
		}
		c.New = m.taken[id] || slices.ContainsFunc(m.rooms, func(room rooms.RoomRow) bool {
			return room.Room == id && namesAnotherHouse(room.PrivateTitle, c.PrivateTitle)
		})
		t.command = c
	}
	return nil
}

func (m *titleMatch) take(t *titledRow, room core.ID) {
	t.found, t.asked.Room, m.taken[room] = room, room, true
	t.command = t.asked
}

func (m *titleMatch) findByPrivateTitle() {
	byTitle := map[string][]*rooms.RoomRow{}
	for i, r := range m.rooms {
		if title := written.Fold(r.PrivateTitle); title != "" {
			byTitle[title] = append(byTitle[title], &m.rooms[i])
		}
	}
	for _, is := range []evidence{
		func(t *titledRow, r *rooms.RoomRow) bool {
			return t.theirs(*r) && r.Outcode == t.asked.Facts.Outcode
		},
		func(t *titledRow, r *rooms.RoomRow) bool { return t.theirs(*r) },
		(*titledRow).mayAdopt,
	} {
		for _, t := range m.rows {
			for _, r := range byTitle[written.Fold(t.title)] {
				if t.found.IsZero() && !m.taken[r.Room] && is(t, r) {
					m.take(t, r.Room)
				}
			}
		}
	}
}

// mayAdopt reports whether a room may have been imported before the list named its host.
func (t *titledRow) mayAdopt(r *rooms.RoomRow) bool {
	hasHost := !r.Host.IsZero() || !r.Owner.IsZero() || r.Email != "" || r.ListedHost != ""
	return !hasHost && r.Supply == core.SupplyHome && r.HostOrg == t.asked.Facts.HostOrg && r.Outcode == t.asked.Facts.Outcode
}

// findLostTitles finds the rooms whose titles an earlier version cut or dropped, without keeping the original.
func (m *titleMatch) findLostTitles() error {
	if err := m.readCandidates(); err != nil {
		return err
	}
	m.doubtSwaps()
	for _, is := range []evidence{
		func(t *titledRow, r *rooms.RoomRow) bool { return t.made(r) && m.isAt(t, r) },
		m.isAt,
		(*titledRow).made,
		func(t *titledRow, r *rooms.RoomRow) bool {
			return t.wasDropped() && !m.isElsewhere(t, r) && r.Week == t.asked.Week
		},
		func(t *titledRow, r *rooms.RoomRow) bool { return t.wasDropped() && !m.isElsewhere(t, r) },
	} {
		m.pairBy(is)
	}
	for _, t := range m.rows {
		t.unclear = t.unclear || m.leavesRoomOver(t)
		t.wasSwapped = m.hasOthersRent(t)
	}
	return nil
}

// leavesRoomOver reports whether adding a row as a new room could list a room twice.
func (m *titleMatch) leavesRoomOver(t *titledRow) bool {
	if !t.found.IsZero() || t.hasKey() {
		return false
	}
	return slices.ContainsFunc(t.rooms, func(r *rooms.RoomRow) bool {
		isUnnamed := t.wasDropped() || strings.Contains(r.Title, guests.RemovedMark)
		isFree := !m.taken[r.Room] && r.State != core.RoomRetired
		return isUnnamed && isFree && !m.isElsewhere(t, r)
	})
}

// hasOthersRent reports whether a row's room has the rent of another row that could be taken for it.
func (m *titleMatch) hasOthersRent(t *titledRow) bool {
	i := slices.IndexFunc(t.rooms, func(r *rooms.RoomRow) bool { return r.Room == t.found && r.Week != t.asked.Week })
	return i >= 0 && slices.ContainsFunc(m.rows, func(other *titledRow) bool {
		return other.asked.Week == t.rooms[i].Week && slices.Contains(other.rooms, t.rooms[i])
	})
}

func (m *titleMatch) readCandidates() error {
	titles := map[core.ID][]string{}
	for _, t := range m.rows {
		if !t.found.IsZero() || t.hasKey() && !t.wasDropped() { // a key that is made of the title is enough
			continue
		}
		for _, key := range t.keys {
			id, err := m.view.Imported(key)
			if err != nil {
				return err
			}
			t.created = append(t.created, id)
		}
		for i := range m.rooms {
			r := &m.rooms[i]
			mayBeTheirs := t.theirs(*r) || t.made(r) && t.mayAdopt(r)
			if r.PrivateTitle != "" || !mayBeTheirs {
				continue
			}
			if titles[r.Room] == nil {
				all, err := reimport.Titles(m.view, r.Room)
				if err != nil {
					return err
				}
				titles[r.Room] = all
			}
			if written.Fold(r.Title) == written.Fold(t.title) { // it has not lost its title
				t.rooms = nil
				break
			}
			if slices.ContainsFunc(titles[r.Room], t.mayHaveBecome) {
				t.rooms = append(t.rooms, r)
			}
		}
	}
	return nil
}

// hasKey reports whether the row falls back on its import key, because its host has no record or email address.
func (t *titledRow) hasKey() bool { return t.recognise == nil }

// wasDropped reports whether every earlier version used a general title instead of the row's.
func (t *titledRow) wasDropped() bool { return t.asked.Words.Title == "" }

func (t *titledRow) mayHaveBecome(stored string) bool {
	return giveaway.IsLeftOf(stored, t.title) || t.wasDropped() && stored == t.asked.Title()
}

func (t *titledRow) made(r *rooms.RoomRow) bool { return slices.Contains(t.created, r.Room) }

func (t *titledRow) address() string { return cmp.Or(t.asked.Address, giveaway.AddressIn(t.title)) }

func (m *titleMatch) isAt(t *titledRow, r *rooms.RoomRow) bool {
	return r.Outcode == t.asked.Facts.Outcode && isOneAddress(m.addresses[r.Home], t.address())
}

func (m *titleMatch) isElsewhere(t *titledRow, r *rooms.RoomRow) bool {
	return r.Outcode != t.asked.Facts.Outcode || m.addresses[r.Home] != "" && t.address() != "" && !m.isAt(t, r)
}

// doubtSwaps finds a booked room that one row made, but that has another row's address. Its guest may expect either house.
func (m *titleMatch) doubtSwaps() {
	for _, t := range m.rows {
		for _, r := range t.rooms {
			if r.Open == 0 || !t.made(r) || !m.isElsewhere(t, r) {
				continue
			}
			for _, other := range m.rows {
				if slices.Contains(other.rooms, r) && m.isAt(other, r) {
					t.unclear, other.unclear = true, true
				}
			}
		}
	}
}

// pairBy gives a row a room if the evidence fits no other row or room.
func (m *titleMatch) pairBy(is evidence) {
	fitting, rivals := map[*titledRow][]core.ID{}, map[core.ID]int{}
	for _, t := range m.rows {
		for _, r := range t.rooms { // those in use come first
			isReplaced := r.State == core.RoomRetired && len(fitting[t]) > 0
			if t.found.IsZero() && !m.taken[r.Room] && !isReplaced && is(t, r) {
				fitting[t] = append(fitting[t], r.Room)
				rivals[r.Room]++
			}
		}
	}
	for t, rooms := range fitting {
		if len(rooms) == 1 && rivals[rooms[0]] == 1 && !t.unclear {
			m.take(t, rooms[0])
		}
	}
}

// isOneAddress allows one of the addresses to go on with a town or postcode.
func isOneAddress(a, b string) bool {
	x, y := foldedWords(postcodeWithin.ReplaceAllString(a, "")), foldedWords(postcodeWithin.ReplaceAllString(b, ""))
	n := min(len(x), len(y))
	return n > 0 && slices.Equal(x[:n], y[:n])
}

// namesAnotherHouse tells "27 Mill Lane" from "4 Invented Road", but not from "27 Mill Ln". Either title may be empty.
func namesAnotherHouse(a, b string) bool {
	x, y := foldedWords(a), foldedWords(b)
	n := min(len(x), len(y), 2)
	return !slices.Equal(x[:n], y[:n])
}
