package safety

import (
	"cmp"
	"maps"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/safetyrows"
)

// thread is the notes of one stop, one incident or one booking's answers.
type thread struct {
	id     marketplace.ID
	topic  marketplace.NoteTopic
	org    string
	events []*event // oldest first
}

// event is one thing that happened, with the entries that hold it: the original and its copies.
type event struct {
	id      marketplace.ID
	entries []*marketplace.Entry
	until   marketplace.Date // the latest of its entries'

	// The rest is set once it has been opened.
	fields
	by    marketplace.ID
	clock marketplace.Clock
}

func factOf(e *marketplace.Entry) *marketplace.LeadsNoted { return e.Fact.(*marketplace.LeadsNoted) }

// threads returns a topic's threads without opening them, oldest first. A zero id returns all.
func (d *desk) threads(topic marketplace.NoteTopic, id marketplace.ID) (all []*thread) {
	type key struct {
		id  marketplace.ID
		org string // the fold lets the leads of this trust write, so another trust's notes are another thread
	}
	threads := map[key]*thread{}
	for _, e := range d.listed(safetyrows.List(topic), id) {
		f := factOf(e)
		k := key{cmp.Or(f.Thread, e.Subject), f.Org}
		if threads[k] == nil {
			threads[k] = &thread{id: k.id, topic: topic, org: f.Org}
			all = append(all, threads[k])
		}
		threads[k].add(e)
	}
	return all
}

func (t *thread) add(e *marketplace.Entry) {
	id := cmp.Or(factOf(e).Of, e.Subject)
	i := slices.IndexFunc(t.events, func(x *event) bool { return x.id == id })
	if i < 0 {
		i, t.events = len(t.events), append(t.events, &event{id: id})
	}
	x := t.events[i]
	x.entries, x.until = append(x.entries, e), max(x.until, factOf(e).Until)
}

// opened returns the events that this computer can decrypt, in the order in which they happened.
func (d *desk) opened(t *thread) []*event {
	all := slices.DeleteFunc(slices.Clone(t.events), func(x *event) bool { return !d.openEvent(x) })
	slices.SortStableFunc(all, func(x, y *event) int { return cmp.Compare(x.clock, y.clock) })
	return all
}

func (d *desk) openEvent(x *event) bool {
	for _, e := range x.entries {
		if until := factOf(e).Until; len(x.fields) > 0 || !until.IsZero() && until < d.today {
			continue
		}
		x.fields = d.open(e.Ref)
		if x.by, x.clock = d.authorOf(e).Person, e.Clock; e.Subject != x.id {
			x.by, x.clock = x.fields.id(fieldBy), marketplace.Clock(x.number(fieldAt))
		}
	}
	return len(x.fields) > 0
}

func (d *desk) authorOf(e *marketplace.Entry) marketplace.Actor {
	_, author := d.sys.StandingOf(e.Ref)
	return author
}

// ended reports whether the last entry that says so, by someone who may, ends the thread.
func (d *desk) ended(t *thread, hidden []marketplace.ID) (ended bool) {
	for _, x := range t.events {
		e := x.entries[0]
		if open := factOf(e).Open; open != marketplace.SwitchKept && !slices.Contains(hidden, d.authorOf(e).Person) {
			ended = open == marketplace.SwitchOff
		}
	}
	return ended
}

// lists reports whether a device has been given the event, or has been left out on purpose.
func (x *event) lists(device marketplace.DeviceID) bool {
	return slices.ContainsFunc(x.entries, func(e *marketplace.Entry) bool {
		return factOf(e).Until == x.until && slices.Contains(factOf(e).Readers, marketplace.NoteReader(device[:]))
	})
}

// reader is a lead or coordinator with their computers.
type reader struct {
	marketplace.Actor
	devices []marketplace.DeviceID
}

// leadsAndCoordinators returns those who have a computer, in the order of their ids.
func (d *desk) leadsAndCoordinators() []reader {
	if d.staff != nil {
		return d.staff
	}
	devices := map[marketplace.ID][]marketplace.DeviceID{}
	for id, device := range d.sys.Devices {
		if actor, member := d.sys.ActorOf(id); member && !device.Revoked && isStaff(actor) {
			devices[actor.Person] = append(devices[actor.Person], id)
		}
	}
	for _, id := range slices.SortedFunc(maps.Keys(devices), compareIDs) {
		p := d.sys.Persons[id]
		slices.SortFunc(devices[id], func(a, b marketplace.DeviceID) int { return slices.Compare(a[:], b[:]) })
		d.staff = append(d.staff, reader{marketplace.Actor{Person: id, Org: p.Org, Roles: p.Roles}, devices[id]})
	}
	return d.staff
}

// readersFor returns the coordinators and the leads of a trust, or all leads for "", without some people.
func (d *desk) readersFor(org string, except []marketplace.ID) []reader {
	return slices.DeleteFunc(slices.Clone(d.leadsAndCoordinators()), func(r reader) bool {
		return !d.actsFor(r.Actor, org) || slices.Contains(except, r.Person)
	})
}

func isCoordinator(r reader) bool { return r.Roles.Has(marketplace.RoleCoordinator) }

// keysInASeal stays below the store's limit of recipients.
const keysInASeal = 50

// write drafts a note for some readers, and returns its id. It lists the hidden ones too, and seals it for the rest.
// It seals to each computer as well as to its owner, because a second computer may not have its owner's key yet.
func (d *desk) write(fact marketplace.LeadsNoted, readers []reader, hidden []marketplace.ID, content fields) marketplace.ID {
	content = maps.Clone(content)
	maps.DeleteFunc(content, func(_ marketplace.Field, value string) bool { return value == "" })
	seals := []marketplace.Seal{{Class: marketplace.ClassC, Fields: content}}
	for _, r := range readers {
		for _, device := range r.devices {
			fact.Readers = append(fact.Readers, marketplace.NoteReader(device[:]))
		}
		if slices.Contains(hidden, r.Person) {
			continue
		}
		// A person takes up to 2 keys: their ring, or else their computers and a recovery key.
		if last := seals[len(seals)-1]; 2*len(last.To)+len(last.Devices)+len(r.devices) > keysInASeal {
			seals = append(seals, marketplace.Seal{Class: marketplace.ClassC, Fields: content})
		}
		seal := &seals[len(seals)-1]
		seal.To = append(seal.To, marketplace.Audience{Ring: marketplace.RingPerson, Person: r.Person})
		seal.Devices = append(seal.Devices, r.devices...)
	}
	d.drafts = append(d.drafts, marketplace.Draft{
		Fact: &fact, Private: marketplace.Private{Seal: seals}, DeleteAfter: fact.Until,
	})
	return marketplace.SubjectOf(d.Next(len(d.drafts) - 1))
}

// add drafts an event for all who may read the thread.
func (d *desk) add(t *thread, until marketplace.Date, hidden []marketplace.ID, content fields) marketplace.ID {
	fact := marketplace.LeadsNoted{Topic: t.topic, Org: t.org, Thread: t.id, Until: until}
	switch content[fieldAct] {
	case actClose:
		fact.Open = marketplace.SwitchOff
	case actReopen:
		fact.Open = marketplace.SwitchOn
	}
	return d.write(fact, d.readersFor(t.org, nil), hidden, content)
}

// copyEvent drafts an opened event again, for other readers or until a later day.
func (d *desk) copyEvent(t *thread, x *event, until marketplace.Date, readers []reader, hidden []marketplace.ID) {
	content := maps.Clone(x.fields)
	content[fieldBy], content[fieldAt] = idLines(x.by), digits(x.clock)
	d.write(marketplace.LeadsNoted{Topic: t.topic, Org: t.org, Thread: t.id, Of: x.id, Until: until}, readers, hidden, content)
}

// lacking returns the readers who have a computer that an event does not list. It decrypts nothing.
func (d *desk) lacking(t *thread, x *event) []reader {
	if !x.until.IsZero() && x.until < d.today {
		return nil
	}
	return slices.DeleteFunc(d.readersFor(t.org, nil), func(r reader) bool {
		return !slices.ContainsFunc(r.devices, func(device marketplace.DeviceID) bool { return !x.lists(device) })
	})
}

func (d *desk) anyLacking(t *thread) bool {
	return slices.ContainsFunc(t.events, func(x *event) bool { return len(d.lacking(t, x)) > 0 })
}

// copyForNewReaders drafts the events for the computers that have joined since they were written.
func (d *desk) copyForNewReaders(t *thread, events []*event, hidden []marketplace.ID) {
	for _, x := range events {
		if readers := d.lacking(t, x); len(readers) > 0 {
			d.copyEvent(t, x, x.until, readers, hidden)
		}
	}
}
