package safety

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// around returns everyone whom a report from a guest's side may be about: her hosts and volunteers, past and present, and
// any lead who lives with one of those hosts. The reporter only counts as her present host.
func (d *desk) around(guest, reporter core.ID) []core.ID {
	records := d.guestRecords(ids(guest))
	hosts, volunteers := d.importedHostsOf(records), []core.ID{}
	for _, t := range d.ties(records) {
		if hasHosted(t) {
			hosts = with(hosts, t.Person)
		} else if !t.Agreement.IsZero() && t.Room.ID.IsZero() {
			volunteers = with(volunteers, t.Person)
		}
	}

	people := volunteers
	for _, host := range hosts {
		people = with(people, d.coverOfPerson(host).hidden...)
	}
	people = slices.DeleteFunc(people, func(person core.ID) bool { return person == reporter })

	present, err := guests.HostsOf(d.View, guest)
	d.found(err)
	return with(people, present...)
}

// hasHosted includes a stay that was recorded without the host's acceptance.
func hasHosted(t command.Tie) bool { return t.Hosted || t.MovedIn }

// importedHostsOf returns the hosts of some guests' finished stays that came from a list, and so have no booking.
func (d *desk) importedHostsOf(people []core.ID) (hosts []core.ID) {
	if d.imported == nil {
		all, err := d.Statements(core.StayImported{}.Kind())
		d.found(err)
		d.imported = map[core.ID][]core.ID{}
		for _, s := range bookings.ImportedStays(all) {
			stay := s.Fact.(*core.StayImported)
			for _, guest := range stay.People {
				d.imported[guest] = with(d.imported[guest], stay.Host, stay.Room)
			}
		}
	}
	for _, guest := range people {
		for _, place := range d.imported[guest] {
			hosts = with(hosts, d.memberFor(place))
		}
	}
	return hosts
}

// missedBy returns the people who must not read an incident, although its writer's computer may not have known of them.
func (d *desk) missedBy(x *incident) []core.ID {
	switch {
	case x.isFromGuestsSide() && x.isUnchecked():
		return d.around(x.guests[0], x.reporter())
	case x.isFromGuestsSide():
		return d.hostsBefore(x)
	case x.about != core.SideHost:
		return nil
	case x.isUnchecked() && !x.person.IsZero():
		return d.coverOfPerson(x.person).hidden
	}
	if listed := d.rooms(command.RoomSet{IDs: ids(x.room)}); len(listed) > 0 { // its host may only have been named since
		return ids(listed[0].Host)
	}
	return nil
}

// hostsBefore returns who had hosted an incident's guest, or agreed to, when it was reported. Their stay may have been
// recorded later. A lead who takes her in afterwards can still read it.
func (d *desk) hostsBefore(x *incident) (hosts []core.ID) {
	for _, t := range d.ties(x.records) {
		if !hasHosted(t) || t.Person == x.reporter() || slices.Contains(x.hidden, t.Person) {
			continue
		}
		_, b, err := d.booking(t.Agreement)
		if !d.found(err) {
			continue
		}
		hadAgreed := !b.AcceptedAt.IsZero() && b.AcceptedAt < x.opened()
		hadBegun := cmp.Or(b.ArrivedOn, b.Dates.From) < x.opened().Date()
		if hadAgreed || hadBegun {
			hosts = with(hosts, t.Person)
		}
	}
	return hosts
}
