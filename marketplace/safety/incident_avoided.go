package safety

import (
	"maps"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// An incident stays with the trust that recorded it. If its guest changes trust, her new leads get a note under the same
// ID that says only whom she must not be placed with. It has no report, so no version lists it as an incident.

// Avoided returns, by member or room, the guests to whom they must never be suggested, for a room or for help. Closing the
// incident or ending a stop does not change that.
func (Guards) Avoided(v command.View) (map[core.ID][]core.ID, error) {
	return withDesk(v, func(d *desk) (map[core.ID][]core.ID, error) { return d.allAvoided(), nil })
}

func (d *desk) allAvoided() map[core.ID][]core.ID {
	type key struct{ day core.Date } // notes expire
	return cached(d, key{d.today}, func() map[core.ID][]core.ID { return d.avoided(Kinds()...) })
}

// AvoidedMembers is [Guards.Avoided] by guest. It never lists the actor.
func AvoidedMembers(v command.View) (map[core.ID][]core.ID, error) {
	return withDesk(v, func(d *desk) (map[core.ID][]core.ID, error) { return d.avoidedMembers(), nil })
}

func (d *desk) avoidedMembers() map[core.ID][]core.ID {
	byGuest := map[core.ID][]core.ID{}
	for place, guests := range d.allAvoided() {
		member := d.memberFor(place)
		if member == d.me.Person {
			continue
		}
		for _, guest := range guests {
			byGuest[guest] = with(byGuest[guest], member)
		}
	}
	return byGuest
}

// memberFor returns a member, or the host of a room, who may only have been named after the report.
func (d *desk) memberFor(place core.ID) core.ID {
	if d.sys.Persons[place] != nil {
		return place
	}
	room, err := d.Room(place)
	if !d.found(err) {
		return core.ID{}
	}
	return room.HostPerson()
}

// avoidedContacts returns the roles held by someone whom the guest must avoid, apart from those that are already vacant.
func (d *desk) avoidedContacts(orgs []string, vacant []arrivals.NameTeam) (all []arrivals.NameTeam) {
	avoided := d.avoidedMembers()
	for _, a := range d.currentAmong(maps.Keys(avoided), orgs) {
		all = append(all, rolesHeld(a, avoided[a.ID])...)
	}
	return slices.DeleteFunc(all, func(role arrivals.NameTeam) bool { return slices.Contains(vacant, role) })
}

// AvoidedForSafety is [Guards.Avoided] without the incidents that are known to be of another type.
func AvoidedForSafety(v command.View) (map[core.ID][]core.ID, error) {
	return withDesk(v, func(d *desk) (map[core.ID][]core.ID, error) { return d.avoided(KindSafety), nil })
}

func (d *desk) avoided(kinds ...Kind) map[core.ID][]core.ID {
	avoided, read := map[core.ID][]core.ID{}, map[core.ID]bool{}
	for _, x := range d.incidents() {
		read[x.id] = !x.reporterOnly
		if x.rulesOutPlace() && slices.Contains(kinds, x.kind) {
			avoided[x.place()] = with(avoided[x.place()], x.records...)
		}
	}
	for _, t := range d.threads(core.NoteIncident, core.ID{}) {
		if read[t.id] || !d.actsFor(d.me, t.org) {
			continue
		}
		for _, note := range d.warningsIn(t) {
			if place := d.merges().Kept(note.fields.id(fieldPerson)); place != d.me.Person {
				avoided[place] = with(avoided[place], d.guestRecords(note.ids(fieldGuests))...)
			}
		}
	}
	return avoided
}

// warningsIn leaves out the warnings that have been withdrawn.
func (d *desk) warningsIn(t *thread) (standing []*event) {
	notes := d.opened(t)
	for _, note := range notes {
		withdraws := func(e *event) bool { return e.fields.id(fieldWithdrawn) == note.id }
		if note.fields[fieldAct] == actAvoid && !slices.ContainsFunc(notes, withdraws) {
			standing = append(standing, note)
		}
	}
	return standing
}

// rulesOutPlace is true of any report about a host or volunteer. One about a guest only counts if it is about safety.
func (x *incident) rulesOutPlace() bool {
	counts := x.about == core.SideHost || x.kind == KindSafety
	return counts && !x.reporterOnly && !x.place().IsZero() && x.mistake == ""
}

// Reported reports whether the actor can read an open safety incident about a guest, other than as the person at risk.
func (Guards) Reported(v command.View, guest core.ID) (bool, error) {
	return withDesk(v, func(d *desk) (bool, error) {
		return slices.ContainsFunc(d.incidents(), func(x *incident) bool { return x.warnsOf(guest) }), nil
	})
}

func (x *incident) warnsOf(guest core.ID) bool {
	open := x.kind == KindSafety && !x.ended && !x.reporterOnly
	return open && !x.atRisk && x.about == core.SideGuest && slices.Contains(x.records, guest)
}

// warnNewTrusts is a coordinator's duty, because only they can write for another trust.
func (d *desk) warnNewTrusts(wanted func(guest core.ID) bool) {
	if !d.isCoordinator() {
		return
	}
	for _, x := range d.incidents() {
		if x.mistake != "" && slices.ContainsFunc(x.records, wanted) {
			d.withdrawWarnings(x)
		}
		for _, guest := range x.records {
			if !x.rulesOutPlace() || !wanted(guest) {
				continue
			}
			if a, err := d.Arrival(guest); d.found(err) && a.Facts.Org != x.thread.org {
				d.warnTrust(x, guest, a.Facts.Org)
			}
		}
	}
}

func (d *desk) warnTrust(x *incident, guest core.ID, org string) {
	for _, t := range d.threads(core.NoteIncident, x.id) {
		if t.org != org {
			continue
		}
		notes := slices.DeleteFunc(d.warningsIn(t), func(e *event) bool { return e.fields.id(fieldGuests) != guest })
		if len(notes) > 0 {
			d.copyForNewReaders(t, notes[:1], x.hidden)
			return
		}
		// A coordinator who is kept from a correction would otherwise warn again after each withdrawal, for ever.
		followsUnread := func(e *event) bool {
			isRead := func(read *event) bool { return read.id == e.fields.id(fieldCorrection) }
			return e.fields[fieldAct] == actWithdraw && !slices.ContainsFunc(x.read, isRead)
		}
		if slices.ContainsFunc(d.opened(t), followsUnread) {
			return
		}
	}
	d.add(&thread{id: x.id, topic: core.NoteIncident, org: org}, x.keptUntil(), x.hidden,
		fields{fieldAct: actAvoid, fieldPerson: idLines(x.place()), fieldGuests: idLines(guest)})
}

// withdrawWarnings follows a correction. If the incident is reopened, the trust gets a new warning.
func (d *desk) withdrawWarnings(x *incident) {
	for _, t := range d.threads(core.NoteIncident, x.id) {
		for _, warning := range d.warningsIn(t) {
			d.add(t, warning.until, x.hidden,
				fields{fieldAct: actWithdraw, fieldWithdrawn: idLines(warning.id), fieldCorrection: idLines(x.latestCorrection())})
		}
		// A coordinator who had not heard of the correction may have copied a warning for a new lead.
		withdrawals := slices.DeleteFunc(d.opened(t), func(e *event) bool { return e.fields[fieldAct] != actWithdraw })
		d.copyForNewReaders(t, withdrawals, x.hidden)
	}
}
