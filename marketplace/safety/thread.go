package safety

import (
	"cmp"
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// thread is the notes of one stop, one incident or one booking's answers.
type thread struct {
	id     core.ID
	topic  core.NoteTopic
	org    string
	events []*event // oldest first
}

// event is one thing that happened, with the entries that hold it: the original and its copies.
type event struct {
	id      core.ID
	entries []*core.Entry
	until   core.Date // the latest of its entries'

	// The rest is set once it has been opened.
	fields
	by     core.ID
	writer core.ID // of the entry that was opened, which may be a copy
	clock  core.Clock
}

func factOf(e *core.Entry) *core.LeadsNoted { return e.Fact.(*core.LeadsNoted) }

// threads returns a topic's threads without opening them, oldest first. A zero id returns all.
func (d *desk) threads(topic core.NoteTopic, id core.ID) (all []*thread) {
	type key struct {
		id  core.ID
		org string // the fold lets the leads of this trust write, so another trust's notes are another thread
	}
	threads := map[key]*thread{}
	for _, e := range d.listed(command.SafetyList(topic), id) {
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

// add keeps the thread's first event first, and an original before its copies, whatever the clocks say.
func (t *thread) add(e *core.Entry) {
	id := cmp.Or(factOf(e).Of, e.Subject)
	i := slices.IndexFunc(t.events, func(x *event) bool { return x.id == id })
	if i < 0 {
		if i = len(t.events); id == t.id {
			i = 0
		}
		t.events = slices.Insert(t.events, i, &event{id: id})
	}
	x := t.events[i]
	at := len(x.entries)
	if e.Subject == id {
		at = 0
	}
	x.entries, x.until = slices.Insert(x.entries, at, e), max(x.until, factOf(e).Until)
}

// opened returns the events that this computer can decrypt, in the order in which they happened.
func (d *desk) opened(t *thread) []*event {
	all := slices.DeleteFunc(slices.Clone(t.events), func(x *event) bool { return !d.openEvent(x) })
	if len(all) > 0 {
		slices.SortStableFunc(all[1:], func(x, y *event) int { return cmp.Compare(x.clock, y.clock) })
	}
	return all
}

func (d *desk) openEvent(x *event) bool {
	for _, e := range x.entries {
		if until := factOf(e).Until; len(x.fields) > 0 || !until.IsZero() && until < d.today {
			continue
		}
		x.fields = d.open(e.Ref)
		x.writer = d.authorOf(e).Person
		if x.by, x.clock = x.writer, e.Clock; e.Subject != x.id {
			x.by, x.clock = x.fields.id(fieldBy), core.Clock(x.number(fieldAt))
		}
	}
	return len(x.fields) > 0
}

func (d *desk) authorOf(e *core.Entry) core.Actor {
	_, author := d.sys.StandingOf(e.Ref)
	return author
}

// ended reports whether the last entry that says so, by someone who may, ends the thread.
func (d *desk) ended(t *thread, hidden []core.ID) (ended bool) {
	for _, x := range t.events {
		e := x.entries[0]
		if open := factOf(e).Open; open != core.SwitchKept && !slices.Contains(hidden, d.authorOf(e).Person) {
			ended = open == core.SwitchOff
		}
	}
	return ended
}

// lists reports whether a device has been given the event, or has been left out on purpose.
func (x *event) lists(device core.DeviceID) bool {
	return slices.ContainsFunc(x.entries, func(e *core.Entry) bool {
		return factOf(e).Until == x.until && slices.Contains(factOf(e).Readers, core.NoteReader(device[:]))
	})
}

// reader is a lead or coordinator with their computers.
type reader struct {
	core.Actor
	devices   []core.DeviceID
	computers int // all that they have; devices may be only some
}

// leadsAndCoordinators returns those who have a computer, in the order of their ids.
func (d *desk) leadsAndCoordinators() []reader {
	if d.staff != nil {
		return d.staff
	}
	devices := map[core.ID][]core.DeviceID{}
	for id, device := range d.sys.Devices {
		if actor, member := d.sys.ActorOf(id); member && !device.Revoked && isStaff(actor) {
			devices[actor.Person] = append(devices[actor.Person], id)
		}
	}
	for _, id := range slices.SortedFunc(maps.Keys(devices), compareIDs) {
		p := d.sys.Persons[id]
		slices.SortFunc(devices[id], func(a, b core.DeviceID) int { return slices.Compare(a[:], b[:]) })
		d.staff = append(d.staff, reader{core.Actor{Person: id, Org: p.Org, Roles: p.Roles}, devices[id], len(devices[id])})
	}
	return d.staff
}

// readersFor returns the coordinators and the leads of a trust, or all leads for "", without some people.
func (d *desk) readersFor(org string, except []core.ID) []reader {
	return slices.DeleteFunc(slices.Clone(d.leadsAndCoordinators()), func(r reader) bool {
		return !d.actsFor(r.Actor, org) || slices.Contains(except, r.Person)
	})
}

func isCoordinator(r reader) bool { return r.Roles.Has(core.RoleCoordinator) }

// Limits that keep a note within what the store accepts.
const (
	keysInASeal = 50
	bytesAKey   = 140
	bytesASeal  = 1000
	bytesANote  = 48 << 10
)

// write drafts a note for some readers. It lists the hidden ones too, and seals it for the rest.
// Readers who do not fit get a copy from the next round of duties.
func (d *desk) write(fact core.LeadsNoted, readers []reader, hidden []core.ID, content fields) {
	content = maps.Clone(content)
	maps.DeleteFunc(content, func(_ core.Field, value string) bool { return value == "" })
	sealSize := bytesASeal
	for _, value := range content {
		sealSize += len(value)
	}
	var seals []core.Seal
	size := 0
	for _, r := range d.withoutAddedBy(hidden, readers) {
		for devices := range slices.Chunk(r.devices, keysInASeal/2) {
			keys := len(devices) + 2 // and their owner's ring or, failing that, a recovery key
			full := len(seals) == 0 || keysIn(seals[len(seals)-1])+keys > keysInASeal
			if size += keys * bytesAKey; full {
				size += sealSize
			}
			if size > bytesANote {
				break
			}
			if full {
				seals = append(seals, core.Seal{Class: core.ClassC, Fields: content})
			}
			for _, device := range devices {
				fact.Readers = append(fact.Readers, core.NoteReader(device[:]))
			}
			if !slices.Contains(hidden, r.Person) {
				r.addTo(&seals[len(seals)-1], devices)
			}
		}
	}
	if len(seals) == 0 { // the author alone
		seals = []core.Seal{{Class: core.ClassC, Fields: content}}
	}
	d.drafts = append(d.drafts, core.Draft{Fact: &fact, Private: core.Private{Seal: seals}, DeleteAfter: fact.Until})
}

func keysIn(s core.Seal) int { return len(s.Devices) + 2*len(s.To) }

// addTo seals to each computer, because a second one may not have its owner's key yet, and to that key, which a
// restored computer inherits.
func (r reader) addTo(seal *core.Seal, devices []core.DeviceID) {
	seal.Devices = append(seal.Devices, devices...)
	if len(devices) == r.computers { // without a ring, the store would add all their computers
		seal.To = append(seal.To, core.Audience{Ring: core.RingPerson, Person: r.Person})
	}
}

// add drafts an event for all who may read the thread.
func (d *desk) add(t *thread, until core.Date, hidden []core.ID, content fields) {
	fact := core.LeadsNoted{Topic: t.topic, Org: t.org, Thread: t.id, Until: until}
	switch content[fieldAct] {
	case actClose:
		fact.Open = core.SwitchOff
	case actReopen:
		fact.Open = core.SwitchOn
	}
	d.write(fact, d.readersOf(t), hidden, content)
}

// copyEvent drafts an opened event again, for other readers or until a later day.
func (d *desk) copyEvent(t *thread, x *event, until core.Date, readers []reader, hidden []core.ID) {
	content := maps.Clone(x.fields)
	content[fieldBy], content[fieldAt] = idLines(x.by), digits(x.clock)
	d.write(core.LeadsNoted{Topic: t.topic, Org: t.org, Thread: t.id, Of: x.id, Until: until}, readers, hidden, content)
}

// lacking returns the readers' computers that an event does not list. It decrypts nothing.
func (d *desk) lacking(t *thread, x *event) (all []reader) {
	if !x.until.IsZero() && x.until < d.today {
		return nil
	}
	for _, r := range d.readersFor(t.org, nil) {
		if r.devices = slices.DeleteFunc(slices.Clone(r.devices), x.lists); len(r.devices) > 0 && !d.withholds(t, r) {
			all = append(all, r)
		}
	}
	return all
}

func (d *desk) anyLacking(t *thread) bool {
	return slices.ContainsFunc(t.events, func(x *event) bool { return len(d.lacking(t, x)) > 0 })
}

// copyForNewReaders drafts the events for the computers that have joined since they were written.
func (d *desk) copyForNewReaders(t *thread, events []*event, hidden []core.ID) {
	for _, x := range events {
		if readers := d.withoutAddedBy(hidden, d.lacking(t, x)); len(readers) > 0 {
			d.copyEvent(t, x, x.until, readers, hidden)
		}
	}
}
