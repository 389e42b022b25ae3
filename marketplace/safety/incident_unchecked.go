package safety

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// A volunteer's report may be about the guest's host, who may be a lead. A partial computer cannot tell which lead that
// is, and a copied answer would name the guest's next host. So it seals the report only to readers who have never been a
// host or volunteer. One of their computers then hides it from those around the guest, and copies it for the rest.

// unsureOf returns the readers whom the actor's computer cannot rule out of a matter.
func (d *desk) unsureOf(m *matter) (unsure []core.ID) {
	if m.pairing.IsZero() || m.about != core.SideGuest || len(m.guests) == 0 {
		return nil
	}
	lacks, err := guests.LacksPlanOf(d.View, m.guests[0])
	if d.found(err) && lacks {
		unsure, err = guests.LeadsWhoHaveBeen(d.View, core.RoleHost|core.RoleVolunteer)
		d.found(err)
	}
	return unsure
}

func (d *desk) sureReaders(m *matter) []reader {
	return d.readersFor(m.org, with(m.hidden, d.unsureOf(m)...))
}

// firstReaders returns who a new report is sealed to.
func (d *desk) firstReaders(m *matter) []reader {
	if sure := d.sureReaders(m); len(sure) > 0 {
		return sure
	}
	return slices.DeleteFunc(d.readersFor(m.org, m.hidden), func(r reader) bool { return !slices.Contains(m.chosen, r.Person) })
}

// choices returns the readers among whom the actor must choose, if none is sure to be safe.
func (d *desk) choices(m *matter) []reader {
	if len(d.sureReaders(m)) > 0 {
		return nil
	}
	return d.readersFor(m.org, m.hidden)
}

func (d *desk) namedChoices(m *matter) (all []Reader) {
	for _, r := range d.choices(m) {
		all = append(all, Reader{r.Person, d.personName(r.Person)})
	}
	slices.SortStableFunc(all, func(a, b Reader) int { return cmp.Compare(a.Name, b.Name) })
	return all
}

const mustChoose = "Every lead and coordinator who could read it is also a host or volunteer, so one of them may be involved."

// refuseUnread refuses a report that nobody would get, or that a chosen reader would not.
func (d *desk) refuseUnread(m *matter) error {
	choices := d.choices(m)
	isNoChoice := func(person core.ID) bool {
		return !slices.ContainsFunc(choices, func(r reader) bool { return r.Person == person })
	}
	switch {
	case len(choices) > 0 && len(m.chosen) == 0:
		return core.Errorf(core.Invalid, "This has not been saved. %s Choose who can read it.", mustChoose).On("readers")
	case len(choices) > 0 && slices.ContainsFunc(m.chosen, isNoChoice):
		return core.Errorf(core.Invalid, "This has not been saved, because someone you chose cannot read reports about this guest. "+
			"Only choose people from the list.").On("readers")
	case len(d.firstReaders(m)) > 0:
		return nil
	}
	return core.Errorf(core.Refused, "This has not been saved. %s", d.nobodyCanRead(m)).On("text")
}

// writeReport lists only the readers who get it, so that the others are seen to lack it.
func (d *desk) writeReport(id core.ID, m *matter, content fields) {
	t, until := &thread{id: id, topic: core.NoteIncident, org: m.org}, d.keptUntil(m.org)
	if len(d.unsureOf(m)) == 0 {
		d.add(t, until, m.hidden, content)
		return
	}
	content[fieldUnchecked] = "1"
	for _, r := range d.choices(m) {
		if !slices.Contains(m.chosen, r.Person) { // they must not get a copy either
			m.hidden = with(m.hidden, r.Person)
		}
	}
	content[fieldHidden] = idLines(m.hidden...)
	d.write(core.LeadsNoted{Topic: t.topic, Org: t.org, Thread: id, Until: until}, d.firstReaders(m), m.hidden, content)
}

// isUnchecked reports whether no reader's computer has dealt with such a report yet.
func (x *incident) isUnchecked() bool {
	return x.read[0].number(fieldUnchecked) == 1 && len(x.guests) > 0 &&
		!slices.ContainsFunc(x.read, func(e *event) bool { return e.fields[fieldAct] == actHide })
}

// hiddenOnceChecked returns everyone who must not read an incident. It spares anyone whom the reporter chose.
func (d *desk) hiddenOnceChecked(x *incident) []core.ID {
	if !x.isUnchecked() {
		return x.hidden
	}
	return with(x.hidden, slices.DeleteFunc(d.around(x.guests[0]), func(person core.ID) bool {
		return slices.ContainsFunc(d.leadsAndCoordinators(), func(r reader) bool {
			return r.Person == person && slices.ContainsFunc(r.devices, x.read[0].lists)
		})
	})...)
}

// passOnIncident records who an unchecked report is hidden from, and copies an incident for the readers who lack it.
func (d *desk) passOnIncident(x *incident) {
	hidden := d.hiddenOnceChecked(x)
	if x.isUnchecked() {
		d.add(x.thread, x.keptUntil(), hidden, fields{fieldAct: actHide, fieldHidden: idLines(hidden...)})
	}
	d.copyForNewReaders(x.thread, x.read, hidden)
}
