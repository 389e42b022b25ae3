package computer

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

// Tracker judges how far changes have got towards people.
type Tracker struct {
	Standing
	Computers map[core.ID][]Computer // of each other person, apart from those that nobody sits at

	self core.DeviceID
}

// NewTracker is for the computer self.
func NewTracker(s Standing, sys *core.System, self core.DeviceID) *Tracker {
	t := &Tracker{Standing: s, Computers: map[core.ID][]Computer{}, self: self}
	if s.Since.IsZero() { // there are no receipts
		return t
	}

	me, _ := sys.ActorOf(self)
	for _, c := range s.Others {
		isUnattended := c.AlwaysOn && sys.WasNamed(c.Device)
		if c.Person != me.Person && !isUnattended {
			t.Computers[c.Person] = append(t.Computers[c.Person], c)
		}
	}
	return t
}

// Follows reports whether a change at a time is worth looking up for a person.
func (t *Tracker) Follows(person core.ID, at core.Instant) bool {
	return t.Tracks(at, t.Computers[person])
}

// Progress judges some entries that were written at a time. holds reports whether a computer is known to have them all.
func (t *Tracker) Progress(person core.ID, at core.Instant, entries []core.Ref, holds func(core.DeviceID, []core.Ref) bool) Delivery {
	change := Change{At: at}
	for _, e := range entries {
		if e.Device == t.self {
			change.Own = max(change.Own, e.Seq)
		}
	}
	theirs := t.Computers[person]
	change.Held = slices.ContainsFunc(theirs, func(c Computer) bool { return holds(c.Device, entries) })
	return t.DeliveryOf(change, theirs)
}
