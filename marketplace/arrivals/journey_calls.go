package arrivals

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// firstCall is how a lead learns that someone is missing or unsafe.
const firstCall = "checkin_1"

// comesWithBed is the steps that a bed of any kind starts, even if nobody has begun the journey.
var comesWithBed = []string{core.StepPack, firstCall, "checkin_28", "checkin_182"}

// HasStarted reports whether a step can be someone's task.
func (j *Journey) HasStarted(step string) bool {
	return j.Begun || !j.HostedUntil.IsZero() && slices.Contains(comesWithBed, step)
}

// showsMovingIn reports whether a bed's recorded arrival is this guest's, and is for the present landing. The store's
// stillToCome mirrors it.
func (p *planner) showsMovingIn(b JourneyBed) bool {
	if b.State != core.StateArrived || p.landing > p.Today {
		return false
	}
	isForThisLanding := b.ArrivedOn >= guests.NightOf(p.Lands)
	mayBeASharers := b.Shared && p.in.Now < p.Lands
	return isForThisLanding && !mayBeASharers
}

// canPhoneNow reports whether the first call need not wait for its day. A call before the landing would not count.
func (p *planner) canPhoneNow() bool { return p.MovedIn && p.in.Now >= core.LandsFrom(p.Lands) }

// AwaitedCall returns the first call while it is due and nobody has heard from the guest, or nil.
func (j *Journey) AwaitedCall() *PlannedStep {
	if !j.Followed || !j.Heard.IsZero() {
		return nil
	}
	s := j.Step(firstCall)
	if s == nil || s.Chased.IsZero() || s.Chased > j.Today {
		return nil
	}
	return s
}

// isStay leaves out nights that were only entered after they had passed.
func (b *JourneyBed) isStay() bool {
	return b.State == core.StateConfirmed || b.IsOccupied() || !b.Accepted.IsZero() && b.Stayed().Nights() > 0
}

// readHosting includes a room that is suspended, because the guest may still be in it.
func (p *planner) readHosting() {
	var until core.Date
	for i := range p.in.Beds {
		b := &p.in.Beds[i]
		isUnderWay := b.IsOccupied() && b.Dates.To >= p.Today
		if b.isStay() && (!p.Closed || isUnderWay && takesCalls(p.in.Arrival)) {
			until = max(until, b.Nights().To)
		}
	}
	for _, x := range p.in.Arrival.Arranged {
		wasOver := x.Days.To <= max(p.in.CallsWidened, p.log.Recorded)
		if x.Gap == core.GapBed && !wasOver && !p.Closed && !p.in.Arrival.StandsForHome(x) {
			until = max(until, x.Days.To)
		}
	}
	ends := cmp.Or(max(until, p.StayEnds), p.Wanted.To)
	p.Followed, p.isHistory = ends > p.in.Upgraded, ends <= p.in.CallsWidened
	if p.Followed {
		p.HostedUntil = until
	}
	p.LeftToOthers = p.IsHost(p.in.Reader.Person) && p.anotherLeadCanCall()
	p.MayCover = p.mayCover(p.in.Reader)
}

func (b JourneyBed) mayBeUsed() bool { return b.State == core.StateConfirmed || !b.ArrivedOn.IsZero() }

// Stays returns the bookings that are confirmed or were used, in the order of their nights. Unlike [Journey.Beds], it
// includes a room that is suspended.
func (j *Journey) Stays() []JourneyBed {
	stays := slices.DeleteFunc(slices.Clone(j.plan.beds), func(b JourneyBed) bool { return !b.mayBeUsed() })
	slices.SortStableFunc(stays, func(x, y JourneyBed) int { return cmp.Compare(x.Dates.From, y.Dates.From) })
	return stays
}

// IsHost reports whether someone is the host of any of those.
func (j *Journey) IsHost(person core.ID) bool {
	return !person.IsZero() && slices.ContainsFunc(j.plan.beds, func(b JourneyBed) bool { return b.Host == person && b.mayBeUsed() })
}

// hasLeftHost reports whether the guest stayed with someone, and now lives elsewhere.
func (j *Journey) hasLeftHost(person core.ID) bool {
	if person.IsZero() {
		return false
	}
	left := j.plan.Whereabouts().LeftHost(person)
	return !left.IsZero() && left <= j.Today
}

// HasBedOutside reports whether tonight is arranged outside Settle, and they have not left that bed for a room.
func (j *Journey) HasBedOutside() bool {
	a := j.plan.arrival
	return a != nil && slices.ContainsFunc(a.Arranged, func(x core.Arrangement) bool {
		return x.Gap == core.GapBed && !a.StandsForHome(x) && j.plan.nightsOutside(x).Overlaps(core.Range{From: j.Today, To: j.Today + 1})
	})
}

func (p *planner) anotherLeadCanCall() bool {
	sys := p.in.System
	for id, person := range sys.Persons {
		if p.mayCover(core.Actor{Person: id, Org: person.Org, Roles: person.Roles}) && sys.Reachable(id) {
			return true
		}
	}
	return false
}

func (p *planner) mayCover(who core.Actor) bool {
	return p.in.System.IsLeadAt(who, p.Org, p.Today) && !p.IsHost(who.Person) && !slices.Contains(p.in.KeptAway, who.Person)
}

// turnFor passes a call over their host, who cannot ask whether they feel safe.
func (p *planner) turnFor(s *PlannedStep) core.ID {
	for _, person := range []core.ID{p.TurnOf(s.Who), p.TurnOf("lead")} {
		if !s.IsCheckIn() || !p.IsHost(person) {
			return person
		}
	}
	return core.ID{}
}

// takesCalls reports whether a closed record is still that of someone whom a lead could phone or hear from.
func takesCalls(a *core.Arrival) bool { return !a.Erased && a.JoinedTo.IsZero() }

// isOver reports whether a step's reminders have stopped. Someone who has resigned is phoned while they have the room.
func (p *planner) isOver(step string) bool {
	isStaying := !p.HostedUntil.IsZero() && p.Today <= p.landing+guests.JourneyLasts
	return p.Stopped && !(isStaying && core.IsCheckIn(step) && slices.Contains(comesWithBed, step))
}

// refuseIfClosed allows a call to a guest who still has their room.
func refuseIfClosed(v command.View, a *core.Arrival, isCall bool) error {
	if !a.Closed {
		return nil
	}
	if today := core.DateOf(v.Now()); isCall && takesCalls(a) {
		staying, err := v.BookedElsewhere(a.ID, core.Range{From: today - 1, To: today + 1}, core.ID{})
		if err != nil || !staying.IsZero() {
			return err
		}
	}
	return guests.RefuseClosed(v, a)
}

// isRecent keeps a journey that is begun late from asking about the distant past. A guest's first call is never too late.
func (p *planner) isRecent(step string, due core.Date) bool {
	return max(due, p.landing) >= cmp.Or(p.log.Begun, p.Today)-lookBack || step == firstCall && !p.HostedUntil.IsZero()
}

// isSinceLanding goes by when a tick was recorded if it is for the day of the landing, because a tick has no time.
func (p *planner) isSinceLanding(t *core.Authored[core.StepTicked]) bool {
	return t.Fact.On > p.landing || t.Fact.On == p.landing && (p.isHistory || t.Clock.Instant() >= core.LandsFrom(p.Lands))
}

// isForEarlierLanding reports whether the first call was made before the landing moved to a later time, or before a
// landing that is now due. Neither shows that the guest has arrived.
func (p *planner) isForEarlierLanding(t *core.Authored[core.StepTicked]) bool {
	if t.Fact.Step != firstCall || t.Fact.State != core.StepDone || !p.Followed || p.isSinceLanding(t) {
		return false
	}
	recorded := t.Clock.Instant()
	return recorded <= p.in.Arrival.LandsSince || p.landing <= p.Today && (!p.isHistory || recorded.Date() < p.landing)
}

// calledOn returns the day of a call since the landing, or zero.
func (p *planner) calledOn(step string) core.Date {
	t := p.tick(step)
	if isMade := t.Fact.State == core.StepDone || step == core.DayHeard && t.Fact.State == core.StepPlanned; isMade && p.isSinceLanding(&t) {
		return t.Fact.On
	}
	return 0
}

// wasReached reports whether a later call has taken the place of the first.
func (p *planner) wasReached() bool {
	return !max(p.calledOn("checkin_7"), p.calledOn("checkin_28"), p.buddyHeardInHistory()).IsZero()
}

// buddyHeardInHistory keeps an upgrade from reviving the calls that a buddy's contact used to end.
func (p *planner) buddyHeardInHistory() (last core.Date) {
	for _, h := range p.pairings {
		if p.isHistory && h.Kind == core.OfferBuddy && h.Heard > p.landing {
			last = max(last, h.Heard)
		}
	}
	return last
}

// readWord finds the last of their own words. What a host, driver or buddy says of them does not count.
func (p *planner) readWord() {
	p.AnswersFrom = core.LandsFrom(p.Lands)
	for step := range p.ticks {
		if !core.IsCheckIn(step) && step != core.DayHeard {
			continue
		}
		p.Called = max(p.Called, p.calledOn(step))
		if t := p.tick(step); t.Fact.State == core.StepOpen && !p.isHistory {
			p.AnswersFrom = max(p.AnswersFrom, t.Clock.Instant()+1)
		}
	}
	heard := max(p.Called, p.buddyHeardInHistory())
	for _, m := range p.Messages {
		wasSentBefore := !m.Sent.IsZero() && m.Sent < core.LandsFrom(p.Lands)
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
		return h.Kind == core.OfferPickup && h.State == core.PairingNotDone && !wasForEarlierFlight
	}
	return j.Heard.IsZero() && slices.ContainsFunc(j.plan.pairings, isMissed) && j.paired("pickup", core.PairingDone) == nil
}
