package safety

import (
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// A stop applies to a member, so it misses a host who is waiting to be added, and anyone who signs up under another name.

// Lookalikes is what to read before relying on such people.
type Lookalikes struct {
	Unchecked string   // if any host is waiting to be added
	Alike     []string // for each stopped person who has someone's name, email or phone
}

// CheckLookalikes compares some people, and the hosts of some rooms, with the stops that the actor may know of.
func CheckLookalikes(v command.View, people, rooms []core.ID) (Lookalikes, error) {
	if !isStaff(v.Actor()) {
		return Lookalikes{}, nil
	}
	return withDesk(v, func(d *desk) (found Lookalikes, _ error) {
		for _, person := range people {
			found.Alike = with(found.Alike, d.memberLookalikes(person)...)
		}
		if len(rooms) == 0 {
			return found, nil
		}
		for _, row := range d.rooms(command.RoomSet{IDs: rooms}) {
			if row.Supply != core.SupplyHome || d.stops().covers(row) {
				continue
			}
			if !row.Host.IsZero() {
				found.Alike = with(found.Alike, d.memberLookalikes(row.Host)...)
				continue
			}
			host := d.awaitedHost(row.ID)
			if host.HostName == "" && !d.isAwaited(row.ID) { // only the room's own trust can read the name
				continue
			}
			found.Unchecked = "The host has not been added to Settle yet, so nobody has checked whether placements with them are stopped. " +
				"Ask a coordinator before you book the room."
			found.Alike = with(found.Alike, d.lookalikes("the host of "+d.roomTitle(row.ID), host)...)
		}
		return found, nil
	})
}

// memberLookalikes applies until a member is approved, which shows that someone has checked who they are. Colleagues can
// share a ward's phone, so this stops nobody. For a shared name, see stopNamesakes.
func (d *desk) memberLookalikes(person core.ID) []string {
	if len(d.stops().all) == 0 || d.sys.Persons[person] == nil || person == d.me.Person || d.stops().people[person] {
		return nil
	}
	if d.isApproved(person) {
		return nil
	}
	contact, err := members.ContactOf(d.View, person)
	d.found(err)
	return d.lookalikes(d.personName(person), rooms.RoomContact{Email: contact.Email, Phone: contact.Phone})
}

// isKnownAndClear reports whether a member is a lead or is approved, and is not stopped.
func (d *desk) isKnownAndClear(member core.ID) bool {
	p := d.sys.Persons[member]
	if p == nil || d.stops().people[member] {
		return false
	}
	return d.isApproved(member) || isStaff(core.Actor{Roles: p.Roles})
}

func (d *desk) isApproved(person core.ID) bool {
	ends := d.approvalEnds(d.merges().Kept(person))
	return max(ends.host, ends.volunteer, ends.driver) > d.now
}

// Resembles implements [command.Safeguards]. It is empty for a lead or an approved member, whose identity is known.
func (Guards) Resembles(v command.View, name, phone string) ([]string, error) {
	return withDesk(v, func(d *desk) ([]string, error) {
		if !isStaff(d.me) {
			return nil, nil
		}
		alike := d.lookalikes(name, rooms.RoomContact{HostName: name, Phone: phone})
		if len(alike) == 0 {
			return nil, nil
		}
		member, err := members.KnownAs(v, name, phone)
		if d.isKnownAndClear(member) {
			return nil, err
		}
		return alike, err
	})
}

// lookalikes returns a sentence for each stop whose subject shares any of someone's details.
func (d *desk) lookalikes(who string, details rooms.RoomContact) (all []string) {
	advice := "Speak to a coordinator first."
	if d.isCoordinator() {
		advice = "If this is the same person, stop these placements too."
	}
	for _, s := range d.stops().all {
		if same := d.sharedDetails(details, s); len(same) > 0 {
			all = append(all, "Placements with "+d.keptName(s.subject(), s.name)+" are stopped, and "+who+" has the same "+
				plural.And(same)+". "+advice+" Do not mention this to either of them.")
		}
	}
	return all
}

func (d *desk) awaitedHost(room core.ID) (host rooms.RoomContact) {
	r, err := d.Room(room)
	if d.found(err) {
		host, err = imports.AwaitedHost(d.View, r)
		d.found(err)
	}
	return host
}

func (d *desk) isAwaited(room core.ID) bool {
	all, err := d.Statements(core.HostAwaited{}.Kind())
	return d.found(err) && slices.ContainsFunc(all, func(e command.Statement) bool {
		awaited, ok := e.Fact.(*core.HostAwaited)
		return ok && awaited.Room == room
	})
}

// sharedDetails names what a host has in common with whoever a stop is about.
func (d *desk) sharedDetails(host rooms.RoomContact, s *stop) (same []string) {
	known := d.detailsOf(s)
	for _, detail := range []struct {
		label string
		of    func(rooms.RoomContact) string
	}{
		{"name", func(c rooms.RoomContact) string { return firstAndLast(c.HostName) }},
		{"email address", func(c rooms.RoomContact) string { return strings.ToLower(c.Email) }},
		{"phone number", func(c rooms.RoomContact) string { return written.SameTelephone(c.Phone) }},
	} {
		own := detail.of(host)
		if own != "" && slices.ContainsFunc(known, func(c rooms.RoomContact) bool { return detail.of(c) == own }) {
			same = append(same, detail.label)
		}
	}
	return same
}

// detailsOf returns every name, email and phone that this computer knows for whoever a stop is about.
func (d *desk) detailsOf(s *stop) []rooms.RoomContact {
	if d.sys.Persons[s.person] == nil { // a room that was stopped before its host was added
		return []rooms.RoomContact{d.awaitedHost(s.subject())}
	}
	all := []rooms.RoomContact{{HostName: s.name}}
	for _, person := range with(s.duplicates, s.person) {
		for _, name := range d.namesOf(person) {
			all = append(all, rooms.RoomContact{HostName: name})
		}
		contact, err := members.ContactOf(d.View, person)
		d.found(err)
		all = append(all, rooms.RoomContact{Email: contact.Email, Phone: contact.Phone})
	}
	return all
}
