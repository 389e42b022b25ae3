package arrivals

import "settle.example/settle/marketplace/core"

// Providers is who a list may name beside a guest. It is zero for a reader who may not be told.
type Providers struct {
	MayName bool // also where they stay, anyone named in the guest's record, and the note and own columns there

	Driver, Buddy  core.ID // zero unless a member has agreed
	ArrangedPickup bool    // outside Settle
}

// providers names nobody to someone who has ever hosted the guest, so that their list does not change when the guest
// moves. It names nobody for a guest whom a stop protects either, because a list can be read over a shoulder.
func (p *planner) providers() (all Providers) {
	if !p.MayTick || len(p.in.KeptAway) > 0 || p.IsHost(p.in.Reader.Person) {
		return all
	}
	all.MayName, all.ArrangedPickup = true, p.told.OwnWay
	for _, h := range p.pairings {
		switch h.Pairing {
		case p.told.Pickup:
			all.Driver = h.Volunteer
		case p.told.Buddy:
			all.Buddy = h.Volunteer
		}
	}
	return all
}

// presentBed returns the bed that the guest has moved into, or else the next one that a host has accepted. It may be nil.
func (j *Journey) presentBed() (next *JourneyBed) {
	for i := range j.beds {
		switch b := &j.beds[i]; {
		case b.Stopped, !b.LeftOn.IsZero():
		case b.State == core.StateArrived:
			return b
		case next == nil && b.State.In(core.StateAccepted, core.StateConfirmed) && b.Dates.To > j.Today:
			next = b
		}
	}
	return next
}
