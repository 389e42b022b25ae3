package safety

import (
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/safetyrows"
	"settle.example/settle/marketplace/written"
)

// A stop applies to a member, so it misses a room whose host is waiting to be added.

// AwaitedHosts is what to read before asking for such rooms.
type AwaitedHosts struct {
	Unchecked string   // if there are any
	Alike     []string // for each stopped person who has a host's name, email or phone
}

// CheckAwaitedHosts compares the hosts of some rooms who are waiting to be added with the stops that the actor may know of.
func CheckAwaitedHosts(v marketplace.View, rooms []marketplace.ID) (AwaitedHosts, error) {
	if _, ok := marketplace.HelpIndexOf(v).(safetyrows.Index); !ok || !isStaff(v.Actor()) || len(rooms) == 0 {
		return AwaitedHosts{}, nil
	}
	return withDesk(v, func(d *desk) (found AwaitedHosts, _ error) {
		for _, row := range d.rooms(safetyrows.RoomFilter{IDs: rooms}) {
			if !row.Host.IsZero() || row.Supply != marketplace.SupplyHome || d.stops().covers(row) {
				continue
			}
			host := d.awaitedHost(row.ID)
			if host.HostName == "" && !d.isAwaited(row.ID) { // only the room's own trust can read the name
				continue
			}
			found.Unchecked = "The host has not been added to Settle yet, so nobody has checked whether placements with them are stopped. " +
				"Ask a coordinator before you book the room."
			for _, s := range d.stops().all {
				if same := d.sharedDetails(host, s); len(same) > 0 {
					found.Alike = with(found.Alike, "Placements with "+d.keptName(s.subject(), s.name)+" are stopped, and the host of "+
						d.roomTitle(row.ID)+" has the same "+plural.And(same)+". Speak to a coordinator first. Do not mention this to the host.")
				}
			}
		}
		return found, nil
	})
}

func (d *desk) awaitedHost(room marketplace.ID) (host marketplace.RoomContact) {
	r, err := d.Room(room)
	if d.found(err) {
		host, err = r.AwaitedHost(d.View)
		d.found(err)
	}
	return host
}

func (d *desk) isAwaited(room marketplace.ID) bool {
	all, err := d.index.Statements(marketplace.HostAwaited{}.Kind())
	return d.found(err) && slices.ContainsFunc(all, func(e marketplace.Statement) bool {
		awaited, ok := e.Fact.(*marketplace.HostAwaited)
		return ok && awaited.Room == room
	})
}

// sharedDetails names what a host has in common with whoever a stop is about.
func (d *desk) sharedDetails(host marketplace.RoomContact, s *stop) (same []string) {
	known := d.detailsOf(s)
	for _, detail := range []struct {
		label string
		of    func(marketplace.RoomContact) string
	}{
		{"name", func(c marketplace.RoomContact) string { return firstAndLast(c.HostName) }},
		{"email address", func(c marketplace.RoomContact) string { return strings.ToLower(c.Email) }},
		{"phone number", func(c marketplace.RoomContact) string { return written.SameTelephone(c.Phone) }},
	} {
		own := detail.of(host)
		if own != "" && slices.ContainsFunc(known, func(c marketplace.RoomContact) bool { return detail.of(c) == own }) {
			same = append(same, detail.label)
		}
	}
	return same
}

// detailsOf returns every name, email and phone that this computer knows for whoever a stop is about.
func (d *desk) detailsOf(s *stop) []marketplace.RoomContact {
	if d.sys.Persons[s.person] == nil { // a room that was stopped before its host was added
		return []marketplace.RoomContact{d.awaitedHost(s.subject())}
	}
	all := []marketplace.RoomContact{{HostName: s.name}}
	for _, person := range with(s.duplicates, s.person) {
		for _, name := range d.namesOf(person) {
			all = append(all, marketplace.RoomContact{HostName: name})
		}
		contact, err := marketplace.ContactOf(d.View, person)
		d.found(err)
		all = append(all, marketplace.RoomContact{Email: contact.Email, Phone: contact.Phone})
	}
	return all
}
