package safety

import (
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// A volunteer's report may be about the guest's host, who may be a lead. A partial computer cannot tell which lead that
// is. So it seals the report only to readers who have never been a host or volunteer, or else to those whom a lead's
// computer has named (incident_leads.go). One of their computers then hides it from those around the guest, and copies it
// for the rest.

// firstReaders returns who a new report is sealed to.
func (d *desk) firstReaders(m *matter) []reader {
	able := d.readersFor(m.org, m.hidden)
	if m.pairing.IsZero() || !m.isFromGuestsSide() {
		return able
	}
	lacksPlan, err := guests.LacksPlanOf(d.View, m.guests[0])
	if !d.found(err) || !lacksPlan {
		return able
	}

	for _, order := range d.ordersReceived().Orders[m.guests[0]] { // the store would leave them out of the seal
		able = slices.DeleteFunc(able, func(r reader) bool { return order.Keeps(r.Actor) })
	}
	if sure := d.neverHelped(able); len(sure) > 0 {
		return sure
	}
	return readersAmong(able, d.copiedLeads(m.pairing))
}

// neverHelped returns the readers who have never had the role of host or volunteer.
func (d *desk) neverHelped(readers []reader) []reader {
	type key struct{}
	helpers := cached(d, key{}, func() []core.ID {
		leads, err := guests.LeadsWhoHaveBeen(d.View, core.RoleHost|core.RoleVolunteer)
		d.found(err)
		return leads
	})
	return readersExcept(readers, helpers)
}

func readersAmong(readers []reader, people []core.ID) []reader {
	return slices.DeleteFunc(slices.Clone(readers), func(r reader) bool { return !slices.Contains(people, r.Person) })
}

func readersExcept(readers []reader, people []core.ID) []reader {
	return slices.DeleteFunc(slices.Clone(readers), func(r reader) bool { return slices.Contains(people, r.Person) })
}

// writeReport drafts a report, whether or not anyone can read it.
func (d *desk) writeReport(id core.ID, m *matter, content fields) {
	t, until := &thread{id: id, topic: core.NoteIncident, org: m.org}, d.keptUntil(m.org)
	fact := core.LeadsNoted{Topic: t.topic, Org: t.org, Thread: id, Until: until}
	mayMissSomeone := d.index.IsPartial() && (m.isFromGuestsSide() || m.about == core.SideHost)
	if mayMissSomeone {
		content[fieldUnchecked] = "1"
	}

	switch readers := d.firstReaders(m); {
	case len(readers) == 0: // see isHeld
		d.write(fact, nil, nil, content)
	case mayMissSomeone && !m.pairing.IsZero(): // it lists only the readers who get it, so that the others are seen to lack it
		d.write(fact, readers, m.hidden, content)
	default:
		d.add(t, until, m.hidden, content)
	}
}

// isUnchecked reports whether a partial computer wrote a report, and no reader's computer has dealt with it yet.
func (x *incident) isUnchecked() bool {
	return x.read[0].number(fieldUnchecked) == 1 &&
		!slices.ContainsFunc(x.read, func(e *event) bool { return e.fields[fieldAct] == actHide })
}

// passOnIncidents deals with the incidents that have just changed, and those that some reader lacks.
func (d *desk) passOnIncidents(changed []core.ID) {
	for _, t := range d.threads(core.NoteIncident, core.ID{}) {
		isDue := slices.Contains(changed, t.id) || d.anyLacking(t)
		if !isDue || !d.actsFor(d.me, t.org) || isHeld(t.events[0]) {
			continue
		}
		if x := d.decryptIncident(t); x != nil {
			d.passOnIncident(x)
		}
	}
}

// passOnIncident records who else an incident is hidden from, and copies it for the readers who lack it.
func (d *desk) passOnIncident(x *incident) {
	if slices.Contains(x.hidden, d.me.Person) {
		if x.isUnchecked() { // the reporter's copy was out of date, and no other computer may be able to open it
			d.copyForNewReaders(x.thread, x.read[:1], x.hidden)
		}
		return
	}
	if x.isUnchecked() || x.unrecorded {
		d.add(x.thread, x.keptUntil(), x.hidden, fields{fieldAct: actHide, fieldHidden: idLines(x.hidden...)})
	}
	d.copyForNewReaders(x.thread, x.read, x.hidden)
}
