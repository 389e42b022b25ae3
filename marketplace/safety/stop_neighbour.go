package safety

import (
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// A stop covers every address that may be the same, because nobody can be asked at the time. A coordinator can then say
// that one of them is another home.

// Neighbour is another host's room that a stop covers because of its address.
type Neighbour struct {
	Room, Host core.ID
	Name       string
}

// Why says why the room is not available. stopped is the name of the stop's subject.
func (n Neighbour) Why(stopped string) string {
	return "The stop on " + stopped + " also covers " + n.Name + ", because the address may be the same."
}

// neighboursOf is empty unless the actor is a coordinator.
func (d *desk) neighboursOf(subject core.ID) (all []Neighbour) {
	if !d.isCoordinator() {
		return nil
	}
	for _, s := range d.stops().about(subject) {
		for _, r := range d.rooms(s.filter()) {
			if s.isOwnRoom(r) {
				continue
			}
			name := d.roomTitle(r.ID)
			if !r.Host.IsZero() {
				name = d.personName(r.Host) + "’s room " + name
			}
			all = with(all, Neighbour{Room: r.ID, Host: r.Host, Name: name})
		}
	}
	return all
}

// isOwnRoom reports whether a cover would apply to a room wherever it was.
func (c *cover) isOwnRoom(r command.RoomPlace) bool {
	own := cover{person: c.person, duplicates: c.duplicates, rooms: c.rooms}
	return own.covers(r)
}

// roomsCoveredByOthers returns a room, or a host's rooms, if the stop on someone else covers them.
func (d *desk) roomsCoveredByOthers(subject core.ID) []command.RoomPlace {
	listed := d.rooms(command.RoomSet{Hosts: ids(subject), IDs: ids(subject)})
	return slices.DeleteFunc(listed, func(r command.RoomPlace) bool {
		return !slices.ContainsFunc(d.stops().all, func(s *stop) bool { return s.covers(r) && !s.isOwnRoom(r) })
	})
}

// spareNeighbour takes some rooms' homes out of every stop that covers them.
func (d *desk) spareNeighbour(nextDoor []command.RoomPlace, note string) error {
	for _, s := range d.stops().all {
		if !slices.ContainsFunc(nextDoor, s.covers) {
			continue
		}
		content, err := d.sparing(s, nextDoor)
		if err != nil {
			return err
		}

		rest := *s // s is cached
		rest.spare(content, d.now)
		d.addToStop(&rest, content)
		if leads := readersAmong(d.readersOf(s.thread), content.ids(fieldSparedHosts)); len(leads) > 0 {
			for _, e := range s.read { // they were listed as readers, but given nothing
				d.copyEvent(s.thread, e, e.until, leads, rest.hidden)
			}
		}
		d.noteResumed(&rest, core.SwitchKept, nextDoor[0].ID, note)
	}
	return nil
}

// sparing returns what a stop loses with some rooms: their homes, any others at their addresses, and the hosts of those.
func (d *desk) sparing(s *stop, nextDoor []command.RoomPlace) (fields, error) {
	isNextDoor := func(address string) bool {
		return slices.ContainsFunc(nextDoor, func(r command.RoomPlace) bool { return matches(address, d.addressOf(r), rooms.IsSameAddress) })
	}
	var homes, hosts []core.ID
	staying := with(s.duplicates, s.person)
	for _, r := range d.rooms(s.filter()) {
		sharesHome := slices.ContainsFunc(nextDoor, func(other command.RoomPlace) bool { return other.Home == r.Home })
		switch {
		case !sharesHome && !isNextDoor(d.addressOf(r)):
			staying = with(staying, r.Host)
		case s.isOwnRoom(r):
			return nil, core.Errorf(core.Refused, "This room has the same address as %s, whose placements are stopped. "+
				"If it is another home, correct its address and try again. Otherwise, it is stopped until you resume placements with them.",
				d.keptName(s.subject(), s.name))
		default:
			homes, hosts = with(homes, r.Home), with(hosts, r.Host)
		}
	}

	addresses := slices.DeleteFunc(slices.Clone(s.addresses), func(address string) bool { return !isNextDoor(address) })
	return fields{
		fieldSparedHomes:     idLines(homes...),
		fieldSparedHosts:     idLines(without(d.allRecords(hosts), d.allRecords(staying))...),
		fieldSparedAddresses: strings.Join(addresses, "\n"),
	}, nil
}

// spare applies such an event. A later one can cover the home again, as when its host moves to the stopped address.
func (c *cover) spare(f fields, at core.Instant) {
	homes, hosts := f.ids(fieldSparedHomes), f.ids(fieldSparedHosts)
	if len(homes) == 0 {
		return
	}
	spared := map[core.ID]core.Instant{} // a copy of the cover shares the earlier map
	maps.Copy(spared, c.sparedHomes)
	for _, home := range homes {
		spared[home] = at
	}
	c.sparedHomes = spared
	c.sparedHosts = with(c.sparedHosts, hosts...)

	c.homes = without(c.homes, homes)
	c.hidden = without(c.hidden, hosts)
	c.addresses = without(c.addresses, f.lines(fieldSparedAddresses))
}

// homeChangedSince is needed because a stop keeps a spared home's address if the coordinator could not read it.
func (d *desk) homeChangedSince(home core.ID, at core.Instant) bool {
	h, err := d.Home(home)
	return d.found(err) && h.Said > at
}

// sparedComputers returns the computers that may hold an order which still keeps a spared host from the guest of some ties.
func (d *desk) sparedComputers(s *stop, ties []command.Tie) []core.DeviceID {
	if len(s.sparedHosts) == 0 {
		return nil
	}
	return computersOf(d.sys, func(a core.Actor) bool {
		if !slices.Contains(s.sparedHosts, a.Person) || slices.Contains(s.hidden, a.Person) {
			return false
		}
		isTied := slices.ContainsFunc(ties, func(t command.Tie) bool { return t.Person == a.Person })
		hadOrder := slices.ContainsFunc(s.events, func(e *event) bool { return factOf(e.entries[0]).For == a.Device })
		return isStaff(a) || isTied && hadOrder
	})
}
