package safety

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Duties returns what a computer writes by itself after some changes. Most are for a lead's or coordinator's.
func (Guards) Duties(v command.View, changes *Changes) ([]core.Draft, error) {
	changed := map[command.SafetyList][]core.ID{}
	for _, key := range changes.Lists {
		changed[key.List] = append(changed[key.List], key.About)
	}
	return decide(v, func(d *desk) error {
		if changes.Members || len(changed[ListLeads])+len(changed[ListStops]) > 0 {
			d.sendHeldReports()
		}
		if !isStaff(d.me) {
			return nil
		}
		d.announce(changes)
		d.keepApprovals(changed)
		d.keepStops(changes, changed[ListStops])
		if len(changed[ListMerges])+len(changed[ListStops]) > 0 {
			d.stopOtherRecords()
		}
		if changes.Members || len(changed[ListStops]) > 0 {
			d.stopNamesakes()
		}
		if changes.Members || len(changed[ListIncidents]) > 0 {
			d.passOnIncidents(changed[ListIncidents])
		}
		d.copyLeads(changes, len(changed[ListIncidents])+len(changed[ListMerges]) > 0)
		answered := changes.Answered
		if changes.Members {
			answered = d.complainedOf()
		}
		for _, booking := range ids(answered...) {
			d.passOnComplaints(booking)
		}
		if changes.Members || changes.PlainConcern {
			d.raiseOlderConcerns()
		}
		return nil
	})
}

func (d *desk) keepApprovals(changed map[command.SafetyList][]core.ID) {
	people := changed[ListApprovals]
	if len(changed[ListPolicies]) > 0 {
		for _, e := range d.listed(ListApprovals, core.ID{}) {
			people = append(people, e.Fact.(*core.MemberChecked).Person)
		}
	}
	slices.SortFunc(people, compareIDs)
	for _, person := range slices.Compact(people) {
		d.restate(person)
	}
}

// keepStops passes the stops on to new leads, widens them to other homes at the same address, and erases ended ones.
func (d *desk) keepStops(changes *Changes, changed []core.ID) {
	if !changes.Members && len(changed)+len(changes.Rooms)+len(changes.Homes) == 0 {
		return
	}
	if d.isCoordinator() {
		d.eraseResumed()
	}
	if len(d.stops().all) == 0 {
		return
	}
	rooms := d.rooms(command.RoomSet{IDs: changes.Rooms, Homes: changes.Homes})
	for _, s := range d.stops().all {
		wider, isNew := s.cover, slices.Contains(changed, s.id)
		for _, r := range rooms {
			d.takeIn(&wider, r)
		}
		if isNew || wider.size() > s.size() {
			wider = d.widened(wider)
		}
		wasCovered := slices.Contains(s.sparedHosts, d.me.Person) // so a new reader would not believe their copies
		if (changes.Members || isNew) && !wasCovered {
			d.copyForNewReaders(s.thread, s.read, wider.hidden)
		}
		if wider.size() > s.size() {
			d.add(s.thread, 0, wider.hidden, wider.fields())
		}
		if len(wider.hidden) > len(s.hidden) {
			d.hideIncidents(&wider)
		}
	}
}

// hideIncidents hides the incidents about someone from hosts who turn out to live with them.
func (d *desk) hideIncidents(c *cover) {
	for _, x := range d.incidents() {
		if x.place() == c.subject() && !x.reporterOnly && len(with(x.hidden, c.hidden...)) > len(x.hidden) {
			d.add(x.thread, x.keptUntil(), with(x.hidden, c.hidden...), fields{fieldAct: actHide, fieldHidden: idLines(c.hidden...)})
		}
	}
}

// eachUnsharedIncident visits the incidents that some reader lacks.
func (d *desk) eachUnsharedIncident(visit func(*incident)) {
	for _, t := range d.threads(core.NoteIncident, core.ID{}) {
		if !d.actsFor(d.me, t.org) || !d.anyLacking(t) {
			continue
		}
		if x := d.readIncident(t); x != nil && !x.reporterOnly {
			visit(x)
		}
	}
}

// Changes is what has changed since the duties were last done.
type Changes struct {
	Acted        bool // the user has saved something
	NewRoles     bool // this computer has just joined, or its user's roles have changed
	Members      bool
	Lists        []command.SafetyKey
	Answered     []core.ID // bookings, which Lists leaves out
	Rooms, Homes []core.ID
	Listers      map[core.ID]bool // the hosts of those rooms, and the volunteers whose offers have changed
	Offers       []core.ID
	Labelled     bool // an entry has arrived that a stop kept from a lead
	PlainConcern bool // a room has a booking whose plain reason is a safety concern
}

// NoteRoom records that a room was folded.
func (c *Changes) NoteRoom(r *core.Room) {
	c.Rooms = append(c.Rooms, r.ID)
	c.noteLister(r.HostPerson())
	for _, b := range r.Bookings {
		c.PlainConcern = c.PlainConcern || b.Reason == core.ReasonSafety
	}
}

// NoteOffer records that an offer was folded.
func (c *Changes) NoteOffer(o *core.Offer) {
	if len(o.Pairings) > 0 {
		c.Offers = append(c.Offers, o.ID)
		c.noteLister(o.Facts.Volunteer)
	}
}

func (c *Changes) noteLister(person core.ID) {
	if c.Listers == nil {
		c.Listers = map[core.ID]bool{}
	}
	c.Listers[person] = true
}
