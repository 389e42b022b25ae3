package safety

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// stop is one decision to stop placements.
type stop struct {
	*thread
	cover
	recorded core.ID // the person as it was written, before any merge
	read     []*event
	by       core.ID
	since    core.Instant
	namesake bool // see stopNamesakes

	guests map[core.ID]Seen // whom it protects
	sent   []string         // see sendOrder
}

// subject returns the person whom a stop is about or, for a room without a private host, the room.
func (c *cover) subject() core.ID {
	if c.person.IsZero() && len(c.rooms) > 0 {
		return c.rooms[0]
	}
	return c.person
}

// stopList is the stops in force that the actor may know of.
type stopList struct {
	all                   []*stop
	people, homes, rooms  map[core.ID]bool
	filter                command.RoomSet // the same, for the index
	awaited               bool            // some have not been encrypted for this computer yet
	resumedButStillStored []*thread       // see eraseResumed
}

func (l *stopList) covers(r command.RoomPlace) bool {
	return l.people[r.Host] || l.homes[r.Home] || l.rooms[r.ID]
}

func (l *stopList) about(subject core.ID) []*stop {
	return slices.DeleteFunc(slices.Clone(l.all), func(s *stop) bool { return s.subject() != subject && !slices.Contains(s.duplicates, subject) })
}

func (d *desk) stops() *stopList {
	if !isStaff(d.me) {
		return &stopList{}
	}
	return cached(d, ListStops, func() *stopList {
		l := &stopList{people: map[core.ID]bool{}, homes: map[core.ID]bool{}, rooms: map[core.ID]bool{}}
		for _, t := range d.threads(core.NoteStop, core.ID{}) {
			switch s := d.readStop(t); {
			case slices.Contains(s.hidden, d.me.Person):
			case d.ended(t, s.hidden):
				if len(s.read) > 0 {
					l.resumedButStillStored = append(l.resumedButStillStored, t)
				}
			case len(s.read) > 0:
				l.add(s)
			case !d.me.Device.IsZero() && !t.events[0].lists(d.me.Device):
				l.awaited = true
			}
		}
		return l
	})
}

func (l *stopList) add(s *stop) {
	l.all = append(l.all, s)
	f := &l.filter
	f.Hosts = with(f.Hosts, s.cover.filter().Hosts...)
	f.Homes = with(f.Homes, s.homes...)
	f.IDs = with(f.IDs, s.rooms...)
	for _, id := range with(s.duplicates, s.person) {
		l.people[id] = true
	}
	for _, id := range s.homes {
		l.homes[id] = true
	}
	for _, id := range s.rooms {
		l.rooms[id] = true
	}
}

func (d *desk) readStop(t *thread) *stop {
	s := &stop{thread: t, guests: map[core.ID]Seen{}}
	for _, x := range t.events {
		if factOf(x.entries[0]).Open != core.SwitchKept || !d.openEvent(x) || x.fields[fieldAct] != actCover {
			continue
		}
		if slices.Contains(s.hidden, x.writer) { // the person it is about could otherwise hide it from everyone
			continue
		}
		s.read = append(s.read, x)
		s.merge(x.fields)
		if d.hasCoordinated(x.by) {
			s.spare(x.fields, x.clock.Instant())
		}
		s.readGuests(x.fields)
		s.namesake = s.namesake || x.fields[fieldOrigin] == originNamesake
		if at := x.clock.Instant(); s.since.IsZero() || at < s.since {
			s.by, s.since = x.by, at
		}
	}
	s.recorded = s.person
	d.followMerges(&s.cover)
	return s
}

// Stop says that nobody may be placed with a person, or in a room that has no private host.
type Stop struct {
	Person, Room core.ID // one of them
	Name         string
	Since        core.Instant
	ByName       string
	MayResume    bool
	Namesake     bool // Settle stopped them, because they signed up with the name of someone who is stopped

	Neighbours []Neighbour // for a coordinator
}

// Subject returns the person or the room.
func (s Stop) Subject() core.ID { return cmp.Or(s.Person, s.Room) }

// Stops returns the stops in force, oldest first. It is empty for anyone but a lead or coordinator, and never includes
// one that affects the actor.
func Stops(v command.View) ([]Stop, error) {
	return withDesk(v, func(d *desk) (all []Stop, _ error) {
		for _, s := range d.stops().all {
			if !slices.ContainsFunc(all, func(other Stop) bool { return other.Subject() == s.subject() }) {
				described := d.describeStop(s)
				described.Neighbours = d.neighboursOf(s.subject())
				all = append(all, described)
			}
		}
		return all, nil
	})
}

func (d *desk) describeStop(s *stop) Stop {
	described := Stop{
		Person: s.person, Name: d.keptName(s.subject(), s.name), Since: s.since, ByName: d.personName(s.by),
		MayResume: d.isCoordinator(), Namesake: s.namesake,
	}
	if s.namesake {
		described.ByName = "Settle (same name as someone who is stopped)"
	}
	if s.person.IsZero() {
		described.Room = s.subject()
	}
	return described
}

func (d *desk) subjectName(id core.ID) string {
	if d.sys.Persons[id] != nil {
		return d.personName(id)
	}
	return d.roomTitle(id)
}

// keepName adds a member's name to a stop or report, so that erasing the member does not make it useless.
func (d *desk) keepName(content fields, subject core.ID) fields {
	if p := d.sys.Persons[subject]; p != nil {
		content[core.FieldName] = d.text(p.Name, core.FieldName)
	}
	return content
}

// keptName is subjectName, with the name from keepName for a member who has been erased.
func (d *desk) keptName(subject core.ID, kept string) string {
	if p := d.sys.Persons[subject]; p != nil && kept != "" {
		return cmp.Or(d.text(p.Name, core.FieldName), kept)
	}
	return d.subjectName(subject)
}

// StopPlacements stops all of a person's rooms and offers. Any lead or coordinator may do it. It cancels nothing.
type StopPlacements struct {
	Subject core.ID // a member, or a room: its private host if it has one
	Why     string  // optional; it opens a safety incident
}

// Decide implements [command.Command].
func (c StopPlacements) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		if !isStaff(d.me) {
			return core.Errorf(core.NotAllowed, "Only a lead or a coordinator can stop placements. "+
				"If you are worried about someone, report a problem instead.")
		}
		target, err := d.coverFor(c.Subject)
		switch {
		case err != nil:
			return err
		case slices.Contains(target.hidden, d.me.Person):
			return core.Errorf(core.Refused, "You cannot stop placements with yourself or your own household. "+
				"Pause the listings and offers instead, or ask another lead.")
		case c.Why != "":
			return d.report(matter{cover: target, org: d.me.Org, about: core.SideHost}, KindSafety, c.Why)
		case len(d.stops().about(target.subject())) == 0:
			d.stop(core.ID{}, target)
		}
		return nil
	})
}

// stop drafts a stop. id is zero unless several computers may draft the same one.
func (d *desk) stop(id core.ID, target cover) {
	d.add(&thread{id: id, topic: core.NoteStop}, 0, target.hidden, d.keepName(target.fields(), target.person))
}

// ResumePlacements ends the stops on a person or room that this computer knows of. Only a coordinator may do it.
// For a [Neighbour], it only takes that home out of the stops.
type ResumePlacements struct {
	Subject core.ID
	Note    string // only coordinators can read it
}

// Decide implements [command.Command].
func (c ResumePlacements) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		stops := d.stops().about(c.Subject)
		subject := c.Subject
		if r, err := d.Room(subject); len(stops) == 0 && d.found(err) {
			subject = r.HostPerson()
			stops = d.stops().about(subject)
		}
		nextDoor := d.roomsCoveredByOthers(c.Subject)
		switch {
		case !d.isCoordinator():
			return core.Errorf(core.NotAllowed, "Only a coordinator can resume placements. %s", d.askCoordinator())
		case d.merges().Kept(subject) == d.me.Person: // whether or not they are stopped
			return core.Errorf(core.NotAllowed, "You cannot resume placements with yourself. "+
				"Only another coordinator can do this.")
		case len(stops) == 0 && len(nextDoor) == 0:
			return notStopped()
		}
		note, err := checkText("note on why placements can resume", c.Note)
		if err != nil {
			return err
		}
		if len(stops) == 0 {
			return d.spareNeighbour(nextDoor, note)
		}
		for _, s := range stops {
			d.noteResumed(s, core.SwitchOff, s.subject(), note)
		}
		return nil
	})
}

// noteResumed drafts a coordinator's reason, which only coordinators can read.
func (d *desk) noteResumed(s *stop, open core.Switch, subject core.ID, note string) {
	coordinators := slices.DeleteFunc(d.readersFor("", nil), func(r reader) bool { return !isCoordinator(r) })
	fact := core.LeadsNoted{Topic: core.NoteStop, Thread: s.id, Open: open, Until: d.keptUntil(d.me.Org)}
	d.write(fact, coordinators, s.hidden, fields{fieldAct: actResume, fieldPerson: idLines(subject), fieldText: note})
}

func notStopped() error {
	return core.Errorf(core.Refused, "Placements with this person or room have not been stopped. "+
		"Check the list of stopped placements.")
}

// Resumption is a coordinator's decision to end a stop.
type Resumption struct {
	Subject            core.ID
	Name, ByName, Note string
	At                 core.Instant
}

// Resumptions returns the ended stops that a coordinator can read, the latest first. It is empty for anyone else.
func Resumptions(v command.View) ([]Resumption, error) {
	return withDesk(v, func(d *desk) (all []Resumption, _ error) {
		if !d.isCoordinator() {
			return nil, nil
		}
		for _, e := range slices.Backward(d.listed(ListStops, core.ID{})) {
			if factOf(e).Open != core.SwitchOff && factOf(e).Until.IsZero() { // a neighbour's does not end the stop, but has a date
				continue
			}
			f := d.open(e.Ref)
			subject := f.id(fieldPerson)
			r := Resumption{subject, d.subjectName(subject), d.personName(d.authorOf(e).Person), f[fieldText], e.Clock.Instant()}
			if f[fieldAct] == actResume && subject != d.me.Person {
				all = with(all, r) // one decision can end several stops
			}
		}
		return all, nil
	})
}

// eraseResumed erases the stops that have ended. A stop has no deletion date, because it must not lapse unnoticed.
func (d *desk) eraseResumed() {
	for _, t := range d.stops().resumedButStillStored {
		var refs []core.Ref
		for _, x := range t.events {
			for _, e := range x.entries {
				if factOf(e).Open == core.SwitchKept {
					refs = append(refs, e.Ref)
				}
			}
		}
		for some := range slices.Chunk(refs, erasedAtOnce) {
			d.drafts = append(d.drafts, core.Draft{Fact: &core.PartsErased{Refs: some}})
		}
	}
}

const erasedAtOnce = 500

func (d *desk) keptUntil(org string) core.Date {
	return min(d.today+core.Date(d.sys.Retention(org)), core.MaxDate)
}
