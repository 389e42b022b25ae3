package pack

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// readStopped finds the people with whom placements are stopped, or whom the guest has reported. A row's clearance covers
// only what is still to come, while a pack also gives the numbers of past helpers and of the team.
func (p *Pack) readStopped(ctx context.Context, from Source) error {
	stops, err := safety.ReadAll(ctx, from, safety.Stops)
	if err != nil {
		return err
	}
	for _, s := range stops {
		if !s.Person.IsZero() {
			p.stopped = append(p.stopped, s.Person)
		}
	}
	avoided, err := safety.ReadAll(ctx, from, safety.AvoidedMembers)
	p.avoided = avoided[p.Arrival.Arrival]
	return err
}

// isAvoided spares a driver who is still coming, because the guest has to know who will be at the airport.
func (p *Pack) isAvoided(h volunteers.PairingRow) bool {
	return slices.Contains(p.avoided, h.VolunteerID) && (h.Kind != core.OfferPickup || p.hasArrived())
}

func (p *Pack) isStopped(h volunteers.PairingRow) bool {
	return h.Clearance.Stopped || slices.Contains(p.stopped, h.VolunteerID)
}

// canContact reports whether the pack may name a member of the team.
func (p *Pack) canContact(m core.TeamMember) bool {
	return !m.Gone && !p.isUnsafe(m) && !p.isHost(m)
}

func (p *Pack) isUnsafe(m core.TeamMember) bool {
	return !m.Person.IsZero() && (slices.Contains(p.stopped, m.Person) || slices.Contains(p.avoided, m.Person))
}

const notAvailable = " is not available, and has been left out of the pack. Ask a coordinator."

// whyNoBed tells the lead why some nights have no bed.
func (p *Pack) whyNoBed(nights core.Range) string {
	for _, s := range p.stoppedStays {
		if s.Dates.Overlaps(nights) && p.Journey.Plan().IsRuledOut(s.Booking) {
			return "The pack has no address for " + nights.String() + ", because the host of “" + s.RoomTitle + "” is not approved."
		}
		if s.Dates.Overlaps(nights) {
			return "The pack has no address for " + nights.String() + ". “" + s.RoomTitle + "”" + notAvailable
		}
	}
	return "No bed has been confirmed from " + nights.String() + ", so the pack has no address for these dates."
}

// whyNoPickup tells the lead why the pack names no driver.
func (p *Pack) whyNoPickup() string {
	if slices.ContainsFunc(p.agreedHelpers(), p.isAway) {
		return "The driver is away on that day, and has been left out of the pack. Find another driver."
	}
	if slices.ContainsFunc(p.agreedHelpers(), func(h volunteers.PairingRow) bool { return h.Kind == core.OfferPickup }) {
		return "The driver" + notAvailable
	}
	return "Nobody has agreed to meet them at the airport yet."
}

// missingPeople lists the volunteers and contacts who are left out and have not been replaced. It gives no reason.
func (p *Pack) missingPeople() (all missingList) {
	helpers := p.helpers()
	for _, h := range p.agreedHelpers() {
		replaced := slices.ContainsFunc(helpers, func(other volunteers.PairingRow) bool { return other.Kind == h.Kind })
		all.add(!replaced && h.State == core.PairingAccepted && h.Kind != core.OfferPickup,
			"volunteer", "Volunteer", "The volunteer for “"+h.Kind.Label()+"”"+notAvailable)
	}
	for role, m := range p.Journey.Team {
		label := core.TeamRole(role).Label()
		all.add(!m.Gone && p.isUnsafe(m), "contact", label, "The contact for “"+label+"”"+notAvailable)
	}
	return all
}

// leftOut counts the beds and people that the plan has and the pack does not.
func (p *Pack) leftOut() int {
	n := len(p.stoppedStays) + len(p.agreedHelpers()) - len(p.helpers())
	for _, m := range p.Journey.Team {
		if !m.Gone && p.isUnsafe(m) {
			n++
		}
	}
	return n
}
