package safety

import (
	"errors"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Traceable reports whether someone who is kept from a guest would receive a new booking of hers. A host's or volunteer's
// computer only gets their own records, so that needs a full computer, or to be her pastoral contact.
func (Guards) Traceable(v command.View, guest core.ID) (bool, error) {
	return withDesk(v, func(d *desk) (bool, error) {
		return slices.ContainsFunc(d.stops().all, func(s *stop) bool {
			return s.guests[guest] != nil && (d.getsEveryRecord(s) || d.coversContact(s, guest))
		}), nil
	})
}

// getsEveryRecord reports whether anyone whom a stop covers has a full computer, or can still join with one.
func (d *desk) getsEveryRecord(s *stop) bool {
	order := d.orderOf(s, core.ID{})
	isFull := func(a core.Actor) bool { return order.Keeps(a) && a.Roles.Has(core.FullRoles) }
	return len(computersOf(d.sys, isFull)) > 0 || slices.ContainsFunc(d.sys.Invitations, func(i core.Invitation) bool {
		p := d.sys.Persons[i.Person]
		return p != nil && i.StateAt(d.now) == core.InvitationOpen && isFull(core.Actor{Person: p.ID, Roles: p.Roles})
	})
}

// coversContact reports whether a stop covers a guest's pastoral contact.
func (d *desk) coversContact(s *stop, guest core.ID) bool {
	a, err := d.Arrival(guest)
	return d.found(err) && slices.Contains(s.hidden, a.Pastoral())
}

// offerWayRoundTrace adds the way to house the guest, if a request was refused because it could be traced.
func offerWayRoundTrace(v command.View, err error) {
	refusal, _ := errors.AsType[*core.Error](err)
	x, traced := errors.AsType[bookings.TraceError](err)
	if !traced {
		return
	}
	refusal.Advice = &command.Way{Label: "Mark as arranged", Do: arrivals.Arrange{Arrival: x.Guest, Gap: core.GapBed, Nights: x.Nights}}

	onlyByContact, err := withDesk(v, func(d *desk) (bool, error) {
		return !slices.ContainsFunc(d.stops().all, func(s *stop) bool { return s.guests[x.Guest] != nil && d.getsEveryRecord(s) }), nil
	})
	if onlyByContact && err == nil { // otherwise the bed can still be marked as arranged
		refusal.Message = "You cannot request a room for this guest yet. Their pastoral contact must be kept away from them, " +
			"and could trace the booking. Remove or replace the contact, then request the room again."
		refusal.Advice = &command.Way{Label: "Change pastoral contact", Do: arrivals.NameTeam{Arrival: x.Guest, Role: core.TeamPastoral}}
	}
}
