package marketplace

import (
	"cmp"
	"slices"
)

// firstCall is how a lead learns that someone is missing or unsafe.
const firstCall = "checkin_1"

// comesWithBed is the steps that a confirmed bed starts, even if nobody has begun the journey.
var comesWithBed = []string{StepPack, firstCall, "checkin_28", "checkin_182"}

// HasStarted reports whether a step can be someone's task.
func (j *Journey) HasStarted(step string) bool {
	return j.Begun || !j.HostedUntil.IsZero() && slices.Contains(comesWithBed, step)
}

// isStay leaves out nights that were only entered after they had passed.
func (b *JourneyBed) isStay() bool {
	return b.State == StateConfirmed || b.isOccupied() || !b.Accepted.IsZero() && b.stayed().Nights() > 0
}

func (b *PlannedBed) isOccupied() bool { return !b.ArrivedOn.IsZero() && b.LeftOn.IsZero() }

// readHosting includes a room that is suspended, because the guest may still be in it.
func (p *planner) readHosting() {
	var until Date
	for i := range p.in.Beds {
		b := &p.in.Beds[i]
		isUnderWay := b.isOccupied() && b.Dates.To >= p.Today
		if b.isStay() && (!p.Closed || isUnderWay && p.in.Arrival.takesCalls()) {
			until = max(until, b.nights().To)
		}
	}
	p.Followed = cmp.Or(max(until, p.StayEnds), p.wanted.To) > p.in.Upgraded
	if p.Followed {
		p.HostedUntil = until
	}
}

// takesCalls reports whether a closed record is still that of someone whom a lead could phone.
func (a *Arrival) takesCalls() bool { return !a.Erased && a.JoinedTo.IsZero() }

// isOver reports whether a step's reminders have stopped. Someone who has resigned is phoned while they have the room.
func (p *planner) isOver(step string) bool {
	isStaying := !p.HostedUntil.IsZero() && p.Today <= p.landing+JourneyLasts
	return p.Stopped && !(isStaying && isCheckIn(step) && slices.Contains(comesWithBed, step))
}

// refuseIfClosed allows a call to a guest who still has their room.
func (a *Arrival) refuseIfClosed(v View, isCall bool) error {
	if !a.Closed {
		return nil
	}
	if today := DateOf(v.Now()); isCall && a.takesCalls() {
		staying, err := v.BookedElsewhere(a.ID, Range{today - 1, today + 1}, ID{})
		if err != nil || !staying.IsZero() {
			return err
		}
	}
	return a.refuseClosed(v)
}

// isRecent keeps a journey that is begun late from asking about the distant past. A guest's first call is never too late.
func (p *planner) isRecent(step string, due Date) bool {
	return max(due, p.landing) >= cmp.Or(p.log.begun, p.Today)-lookBack || step == firstCall && !p.HostedUntil.IsZero()
}

// isForEarlierLanding reports whether the first call was recorded before the landing moved to a later day, or before a
// landing that is now due. Neither shows that the guest has arrived.
func (p *planner) isForEarlierLanding(t *signed[StepTicked]) bool {
	isMade := t.fact.Step == firstCall && t.fact.State == StepDone
	recorded := t.clock.Instant()
	isEarly := recorded <= p.in.Arrival.LandsSince || recorded.Date() < p.landing && p.landing <= p.Today
	return isMade && p.Followed && t.fact.On < p.landing && isEarly
}

// readWord finds the last of their own words. What a host or driver says of them does not count.
func (p *planner) readWord() {
	heard := p.Days[DayHeard]
	for step := range p.ticks {
		if isCheckIn(step) {
			heard = max(heard, p.doneOn(step))
		}
	}
	for _, h := range p.pairings {
		if h.Kind == OfferBuddy && h.Heard > p.landing {
			heard = max(heard, h.Heard)
		}
	}
	for _, m := range p.Messages {
		wasSentBefore := !m.Sent.IsZero() && m.Sent < LandsFrom(p.Lands)
		if m.Topic != MessageFlight && !wasSentBefore { // a new flight means that they are not here
			heard = max(heard, m.On)
		}
	}
	if heard >= p.landing {
		p.Heard = heard
	}
}

// MissedPickup reports whether a driver did not find them, and nobody has heard from them since.
func (j *Journey) MissedPickup() bool {
	isMissed := func(h JourneyPairing) bool {
		wasForEarlierFlight := !h.At.IsZero() && h.At.Date() < j.Lands.Date()
		return h.Kind == OfferPickup && h.State == PairingNotDone && !wasForEarlierFlight
	}
	return j.Heard.IsZero() && slices.ContainsFunc(j.plan.pairings, isMissed) && j.paired("pickup", PairingDone) == nil
}
