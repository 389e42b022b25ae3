package safety

import (
	"cmp"
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Every computer holds every booking's plain facts. copiesOf says what that gives the people whom a stop covers, and
// each warning and task about their computers follows from its answer.

// copies is what the people whom one stop covers still receive, and what they may hold already.
type copies struct {
	computers   []core.DeviceID
	invitations []core.Invitation // that can still be used
	ended       []ending
	invitedAt   core.Instant // the last time
}

// ending is a removal, or the withdrawal or expiry of an invitation.
type ending struct {
	person core.ID
	entry  core.Ref // zero for an expiry
	at     core.Instant
	known  map[core.DeviceID]uint64 // where in its log each computer is known to have had the entry
}

// spreadDays is how long a computer may be in use without hearing of a removal.
const spreadDays = 60

func (c *copies) stillReceive() bool { return len(c.computers)+len(c.invitations) > 0 }

// receivers returns the people who still receive.
func (c *copies) receivers(sys *core.System) (people []core.ID) {
	for _, id := range c.computers {
		people = with(people, sys.Devices[id].Person)
	}
	for _, i := range c.invitations {
		people = with(people, i.Person)
	}
	return people
}

// holders returns the people who may hold a booking.
func (c *copies) holders(sys *core.System, b *core.Booking) []core.ID {
	people := c.receivers(sys)
	for _, e := range c.ended {
		if !e.precedes(b) {
			people = with(people, e.person)
		}
	}
	return people
}

// precedes reports whether a booking is sure to be too late for that copy. A later time is not enough, because a lead
// who has not heard of a removal still shares with the removed computer.
func (e *ending) precedes(b *core.Booking) bool {
	began := b.RequestedAt
	if len(b.Trail) > 0 { // a draft names the room too
		began = b.Trail[0].At
	}
	if e.entry.IsZero() {
		return began > e.at
	}
	seq, known := e.known[b.Began.Device]
	return known && seq < b.Began.Seq && began >= e.at || began > e.at+spreadDays*day
}

func (c *copies) endedAt() (last core.Instant) {
	for _, e := range c.ended {
		last = max(last, e.at)
	}
	return last
}

func (d *desk) copiesOf(s *stop) *copies {
	type key struct{ stop core.ID }
	c := cached(d, key{s.id}, func() (c copies) {
		d.addComputers(&c, s)
		d.addInvitations(&c, s)
		return c
	})
	unused := c.invitations // they expire during the day, so this part is not cached
	c.invitations = nil
	for _, i := range unused {
		if i.StateAt(d.now) == core.InvitationRunOut {
			c.ended = append(slices.Clip(c.ended), ending{person: i.Person, at: i.Until})
		} else {
			c.invitations = append(c.invitations, i)
		}
	}
	return &c
}

func (d *desk) addComputers(c *copies, s *stop) {
	order := d.orderOf(s, core.ID{})
	c.computers = order.ActiveComputers(d.sys)
	for _, r := range d.sys.Removals() {
		device := d.sys.Devices[r.Device]
		if i := slices.IndexFunc(d.sys.Gone, func(x core.Device) bool { return x.ID == r.Device }); i >= 0 {
			device = &d.sys.Gone[i]
		}
		if device == nil {
			continue
		}
		holder := device.Person
		if p := d.sys.Persons[holder]; p != nil && isStaff(core.Actor{Roles: p.Roles}) && r.At >= s.since {
			holder = cmp.Or(d.adderAmong(s.hidden, r.Device, s.events[0]), holder) // see UnconfirmedComputers
		}
		if slices.Contains(s.hidden, holder) {
			c.ended = append(c.ended, s.ending(holder, r.Ref, r.At))
		}
	}
}

// addInvitations counts an invitation as a copy, because its file can include the records.
func (d *desk) addInvitations(c *copies, s *stop) {
	withdrawn := map[core.Ref]core.ID{}
	for _, i := range d.sys.Invitations {
		if !slices.Contains(s.hidden, i.Person) {
			continue
		}
		c.invitedAt = max(c.invitedAt, i.At)
		if i.Withdrawn {
			withdrawn[i.Ref] = i.Person
		} else if i.StateAt(d.now) != core.InvitationUsed {
			c.invitations = append(c.invitations, i)
		}
	}
	if len(withdrawn) == 0 {
		return
	}
	rows, err := d.index.Membership()
	d.found(err)
	for _, row := range rows {
		if f, ok := row.Fact.(*core.MemberUninvited); ok && !row.Void && !withdrawn[f.Invitation].IsZero() {
			c.ended = append(c.ended, s.ending(withdrawn[f.Invitation], row.Ref, row.Clock.Instant()))
		}
	}
}

func (s *stop) ending(person core.ID, entry core.Ref, at core.Instant) ending {
	known := map[core.DeviceID]uint64{entry.Device: entry.Seq}
	for _, x := range s.read {
		note := x.entries[0]
		if note.Subject == x.id && slices.Contains(x.ids(fieldHeard), core.SubjectOf(entry)) {
			known[note.Ref.Device] = cmp.Or(known[note.Ref.Device], note.Ref.Seq)
		}
	}
	return ending{person, entry, at, known}
}

// noteEndings is a duty. It records that this computer has heard of the removals, so that colleagues can tell that its
// later bookings are safe.
func (d *desk) noteEndings(s *stop) {
	c := d.copiesOf(s)
	var heard []core.ID
	for _, e := range c.ended {
		if !e.entry.IsZero() && e.known[d.me.Device] == 0 && d.now <= e.at+spreadDays*day {
			heard = append(heard, core.SubjectOf(e.entry))
		}
	}
	mayBook := func(guest core.ID) bool {
		a, err := d.Arrival(guest)
		return d.found(err) && d.actsFor(d.me, a.Facts.Org)
	}
	if len(heard) > 0 && len(c.computers) == 0 && slices.ContainsFunc(slices.Collect(maps.Keys(s.guests)), mayBook) {
		d.addToStop(s, fields{fieldHeard: idLines(heard...)})
	}
}

// Traceable reports whether someone who is kept from a guest would receive a new booking of hers.
func (Guards) Traceable(v command.View, guest core.ID) (bool, error) {
	return withDesk(v, func(d *desk) (bool, error) { return d.traceable(guest), nil })
}

func (d *desk) traceable(guest core.ID) bool {
	return slices.ContainsFunc(d.stops().all, func(s *stop) bool { return s.guests[guest] != nil && d.copiesOf(s).stillReceive() })
}

// MayInvite refuses to make a guest traceable, by giving a computer to someone who is kept from her. Leads and
// coordinators need one for their job.
func (Guards) MayInvite(v command.View, p *core.Person) error {
	exposes, err := withDesk(v, func(d *desk) (bool, error) {
		return !isStaff(core.Actor{Roles: p.Roles}) && slices.ContainsFunc(d.stops().all, func(s *stop) bool {
			return len(s.guests) > 0 && slices.Contains(s.hidden, p.ID) && len(d.copiesOf(s).computers) == 0
		}), nil
	})
	if exposes {
		return core.Errorf(core.Refused, "Placements with this person have been stopped, and Settle on their "+
			"computer could reveal where a guest lives now. You can invite them once placements are resumed.")
	}
	return err
}
