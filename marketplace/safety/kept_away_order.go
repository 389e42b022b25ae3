package safety

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// KeptAwayRule is what one computer knows of who is kept from whom.
//
// [Guards.KeptAway] builds it from the stops. The store asks it whenever it seals an entry (key_kept_away.go) or answers a
// query (query_mask.go), so no feature needs a check of its own.
type KeptAwayRule struct {
	Orders map[core.ID][]KeptAwayOrder // by guest
	Ended  map[core.ID]bool            // the stops that have been resumed
}

// KeptAwayOrder keeps the people whom one stop covers from one guest.
type KeptAwayOrder struct {
	Stop      core.ID
	People    []core.ID
	Computers []core.DeviceID // that they added in other names, and may be using themselves
	Seen      Seen            // what they may go on seeing
	Since     core.Instant    // when the stop was made
}

// Keeps reports whether the order applies to someone.
func (o *KeptAwayOrder) Keeps(who core.Actor) bool {
	return slices.Contains(o.People, who.Person) || slices.Contains(o.Computers, who.Device)
}

// KeepsFromAnyone reports whether any order applies to someone.
func (r *KeptAwayRule) KeepsFromAnyone(who core.Actor) bool {
	for _, orders := range r.Orders {
		if slices.ContainsFunc(orders, func(o KeptAwayOrder) bool { return o.Keeps(who) }) {
			return true
		}
	}
	return false
}

// Owns reports whether a tie is that of the people who are kept away. They still hear about their own agreement.
func (o *KeptAwayOrder) Owns(t command.Tie) bool { return slices.Contains(o.People, t.Person) }

// IsNew reports whether a change was made since the stop, and is not about the own agreement of those who are kept away.
func (o *KeptAwayOrder) IsNew(c command.GuestChange) bool {
	switch c.Fact.(type) {
	case *core.PaymentSet, *core.GuestPayerSet: // a stop made before 0.6.0 left these out of Seen
		if c.Clock.Instant() < o.Since {
			return false
		}
	}
	return !o.Seen.Has(c.Ref) && !o.Owns(c.Tie)
}

// Hides reports whether a change is kept off the pages and emails of the people who are kept away.
func (o *KeptAwayOrder) Hides(sys *core.System, c command.GuestChange) bool {
	if _, author := sys.StandingOf(c.Ref); !o.IsNew(c) || o.Keeps(author) {
		return false
	}
	switch f := c.Fact.(type) { // they must hear that their part has ended
	case *core.ArrivalClosed, *core.ArrivalErased:
		return false
	case *core.TeamNamed:
		return f.Role > core.TeamPastoral
	}
	return true
}

// HidesAgreement reports whether a whole booking or pairing is hidden, because it was requested after the stop.
func (o *KeptAwayOrder) HidesAgreement(sys *core.System, request core.Ref, t command.Tie, changes []command.GuestChange) bool {
	return o.Hides(sys, command.GuestChange{Entry: &core.Entry{Ref: request}, Tie: t}) &&
		!slices.ContainsFunc(changes, func(c command.GuestChange) bool { return c.Agreement == t.Agreement && o.Seen.Has(c.Ref) })
}

// HidesContact reports whether a guest's driver or lead is left off the plan of a host or volunteer, so that the helper
// passes nothing on to them. The contact's own household still sees them there.
func (r *KeptAwayRule) HidesContact(guest, contact, helper core.ID, reader core.Actor) bool {
	return slices.ContainsFunc(r.Orders[guest], func(o KeptAwayOrder) bool {
		return slices.Contains(o.People, contact) && !slices.Contains(o.People, helper) && !o.Keeps(reader)
	})
}

// computersOf returns the computers of the members for whom wanted is true.
func computersOf(sys *core.System, wanted func(core.Actor) bool) (all []core.DeviceID) {
	for id, d := range sys.Devices {
		if actor, member := sys.ActorOf(id); member && !d.Revoked && wanted(actor) {
			all = append(all, id)
		}
	}
	slices.SortFunc(all, func(a, b core.DeviceID) int { return slices.Compare(a[:], b[:]) })
	return all
}

// wasStaff matters because a former lead still sees the requests that they made.
func wasStaff(p *core.Person) bool { return p.EverHeld(core.RoleLead | core.RoleCoordinator) }

// NeededBy returns the computers that cannot read the stop but must apply the order. Each one is another place where the
// stop could be found, so the people's own computers are left out until there is something to hide or refuse there.
func (o *KeptAwayOrder) NeededBy(sys *core.System, today core.Date, ties []command.Tie, changed bool) []core.DeviceID {
	getsNews := slices.ContainsFunc(ties, func(t command.Tie) bool { return o.Owns(t) && !t.MovedIn })
	getsEmails := getsNews || slices.ContainsFunc(ties, func(t command.Tie) bool { return o.Owns(t) && t.Open })
	mayGrow := slices.ContainsFunc(ties, func(t command.Tie) bool { return o.Owns(t) && t.MayGrow })
	coversLead := o.coversLead(sys)
	expecting := o.helpersExpecting(ties, coversLead)

	var nodes []core.DeviceID // that would email any of them
	for _, id := range slices.Concat(o.People, expecting) {
		if p := sys.Persons[id]; p != nil && (getsEmails || slices.Contains(expecting, id)) {
			nodes = append(nodes, sys.NodeOf(p.Org, today).Device)
		}
	}

	return computersOf(sys, func(a core.Actor) bool {
		if o.Keeps(a) {
			wouldSeeChanges := getsNews || isStaff(a) || wasStaff(sys.Persons[a.Person])
			hasSomethingToHide := changed && wouldSeeChanges
			return mayGrow || hasSomethingToHide
		}
		if isStaff(a) { // they read the stop itself
			return false
		}
		// They can still write about an agreement that has ended.
		writesToLeads := slices.ContainsFunc(ties, func(t command.Tie) bool { return t.Person == a.Person })
		mayWriteToStoppedLead := coversLead && writesToLeads
		return slices.Contains(nodes, a.Device) || slices.Contains(expecting, a.Person) || mayWriteToStoppedLead
	})
}

// coversLead matters because a lead has the leads' key, and may be the contact whom the guest's helpers are given.
func (o *KeptAwayOrder) coversLead(sys *core.System) bool {
	isKeptLead := func(a core.Actor) bool { return o.Keeps(a) && isStaff(a) }
	isStillLead := func(id core.ID) bool {
		return sys.Persons[id] != nil && !sys.HasLeft(id, core.RoleLead|core.RoleCoordinator)
	}
	return len(computersOf(sys, isKeptLead)) > 0 || slices.ContainsFunc(o.People, isStillLead)
}

// helpersExpecting returns the hosts and volunteers whose plans name a driver or lead who is kept away.
func (o *KeptAwayOrder) helpersExpecting(ties []command.Tie, coversLead bool) (helpers []core.ID) {
	drives := slices.ContainsFunc(ties, func(t command.Tie) bool { return o.Owns(t) && t.Drives && t.Open })
	for _, t := range ties {
		expectsDriver := drives && t.Hosted && !t.MovedIn
		namesLead := coversLead && !t.Agreement.IsZero() && !o.Owns(t)
		if t.Open && (expectsDriver || namesLead) {
			helpers = append(helpers, t.Person)
		}
	}
	return helpers
}
