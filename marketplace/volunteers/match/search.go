package match

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// When time is short, rushAsks volunteers are asked at once and have rushTurn to answer.
const (
	rushAsks = 3
	rushTurn = 3 * hour
)

// consentHours is how many working hours an acceptance may wait for the computer that keeps the offer.
const consentHours = 72

// ReplacedWithin is how long after a volunteer stops Settle goes on looking for a replacement.
const ReplacedWithin = 60 * day

// search is a call for help with its current state.
type search struct {
	*seeker
	call     *core.Call
	state    bookings.CallState
	requests []request
	turnEnds core.Instant // when the next volunteer can be asked
	since    core.Instant // of the last thing that happened
	next     *offer
	over     bool

	wishIsNew bool // so the rest of the list is not asked
}

// request is a pairing that a call asked for.
type request struct {
	pairing
	event core.TurnEvent
	drop  core.TurnEvent // why it is to be withdrawn
}

func lastCall(a *core.Arrival, kind core.OfferKind) *core.Call {
	for i := range slices.Backward(a.HelpCalls) {
		if a.HelpCalls[i].Facts.Help == kind.String() {
			return &a.HelpCalls[i]
		}
	}
	return nil
}

func (s *seeker) wasCalled(p pairing) bool {
	return slices.ContainsFunc(s.HelpCalls, func(c core.Call) bool {
		return slices.ContainsFunc(c.Asks, func(x core.CallAsk) bool { return x.Request == p.ID })
	})
}

// TurnEnd returns when a volunteer's turn ends. at is the time of one-off help.
func TurnEnd(asked core.Instant, hours int, at core.Instant) core.Instant {
	return min(max(command.EndOfTurn(asked, hours, neededBy(at)), asked+rushTurn), cmp.Or(at, never))
}

func (r *roster) searchOf(a *core.Arrival, call *core.Call) *search {
	s := &search{call: call, state: bookings.CallAsking, since: max(call.At, a.LandsSince, a.AirportSince)}
	var at core.Instant
	pairings := r.pairingsOf(a.ID)
	for _, asked := range call.Asks {
		if i := slices.IndexFunc(pairings, func(p pairing) bool { return p.ID == asked.Request }); i >= 0 {
			p := pairings[i]
			s.requests, at = append(s.requests, request{pairing: p, event: asked.Event}), p.Facts.At
			s.since = max(s.since, p.AnsweredAt, p.StoppedAt)
		}
	}
	kind, _ := core.ParseOfferKind(call.Facts.Help) // the fold has checked it
	s.seeker = r.newSeeker(a, kind, at)
	switch {
	case len(r.inState(s.seeker, core.PairingAccepted)) > 0, slices.ContainsFunc(s.requests, s.wasGiven):
		s.state, s.over = bookings.CallAccepted, true
	case call.Ended, s.whyNotNeeded() != "" && !s.needsNewTime(), s.wasWithdrawnByHand(), checkKind(kind) != nil:
		s.state, s.over = bookings.CallStopped, true
	case s.needsNewTime(): // only a lead can choose one
		s.state = bookings.CallRanOut
	case len(s.requests) < max(len(call.Asks), 1) && r.now < TurnEnd(call.At, call.Facts.Hours, s.latest()):
		// It waits for a log, but only for one turn, since the offer may be void.
		return s
	}
	for i := range s.requests {
		s.requests[i].drop = r.whyDrop(s, i)
	}
	if s.state == bookings.CallAsking {
		r.findNext(s)
	}
	return s
}

func (s *search) wasGiven(x request) bool {
	return x.State == core.PairingDone || x.State == core.PairingEnded && !s.wasCutShort(x.pairing)
}

// wasCutShort reports whether a volunteer stopped while their help was still needed.
func (s *seeker) wasCutShort(p pairing) bool {
	lastWeek := max(s.Facts.At, p.AnsweredAt) + (volunteers.BuddyDays-7)*day
	return !p.StoppedAt.IsZero() && (s.kind != core.OfferBuddy || p.StoppedAt < lastWeek)
}

func (s *search) wasWithdrawnByHand() bool {
	if len(s.requests) == 0 {
		return false
	}
	last := s.requests[len(s.requests)-1]
	return last.event == core.TurnAsked && last.State == core.PairingWithdrawn && last.TakenBackBy == core.SideGuest
}

func (r *roster) whyDrop(s *search, i int) core.TurnEvent {
	x := s.requests[i]
	twice := func(y request) bool {
		earlier := slices.ContainsFunc(s.requests[:i], func(z request) bool { return z.ID == y.ID })
		stands := y.State == core.PairingDeclined || y.StateAt(r.now) == core.PairingAsked && (earlier || !y.ConsentAt.IsZero())
		return y.offer.Facts.Volunteer == x.offer.Facts.Volunteer && y.Facts.At == x.Facts.At && y.drop == 0 && stands && !s.isOutdated(y.pairing)
	}
	switch {
	case x.StateAt(r.now) != core.PairingAsked || !x.Claim.IsZero():
		return 0
	case s.over && !s.asksAgainAfterEnd(x):
		return core.TurnSpare
	case s.isOutdated(x.pairing), s.needsNewTime(), s.kind != core.OfferPickup && x.Facts.At != s.at:
		return core.TurnMoved
	case !x.ConsentAt.IsZero():
		return 0
	case slices.ContainsFunc(s.requests, twice):
		return core.TurnSpare
	}
	o := r.offerByID(x.offer.ID)
	found := s.obstacleInTerms(o)
	full := s.helping(o, o.by.Accepted(x.ID)).Check(volunteers.Busy) != 0
	if found != volunteers.None || full || slices.Contains(o.by.excess, x.ID) {
		return core.TurnTaken
	}
	return 0
}

// asksAgainAfterEnd reports whether a request for a new flight came from a computer that had not heard that the search
// had ended with a yes. It replaced that yes, so is not spare.
func (s *search) asksAgainAfterEnd(x request) bool {
	replaced := func(y request) bool {
		return !y.AnsweredAt.IsZero() && y.CalledOff == x.AskedAt && s.isOutdated(y.pairing)
	}
	return s.state == bookings.CallStopped && s.call.At <= x.AskedAt && s.whyNotNeeded() == "" &&
		slices.ContainsFunc(s.requests, replaced)
}

func (s *search) turnEndOf(x request) core.Instant {
	if !x.ConsentAt.IsZero() {
		return TurnEnd(x.ConsentAt, consentHours, s.latest())
	}
	return TurnEnd(x.AskedAt, s.call.Facts.Hours, s.latest())
}

func (r *roster) findNext(s *search) {
	waiting, consented := 0, false
	for _, x := range s.requests {
		if end := s.turnEndOf(x); x.drop == 0 && x.StateAt(r.now) == core.PairingAsked && !r.isStopped(x.offer) {
			if s.turnEnds = max(s.turnEnds, end); end > r.now {
				waiting, consented = waiting+1, consented || !x.ConsentAt.IsZero()
			}
		}
	}
	for _, id := range s.call.Facts.List {
		// A request that this call withdrew is sent again only for a new time, or once it no longer counts as recent.
		dropped := slices.ContainsFunc(s.requests, func(x request) bool {
			return x.offer.ID == id && x.event == core.TurnTaken && x.AskedAt > r.now-askWindow
		})
		if o := r.offerByID(id); o != nil && !dropped && s.obstacleTo(o) == volunteers.None {
			s.next = o
			break
		}
	}
	if s.next != nil && r.wishCameAfter(s.seeker, s.call) {
		s.next, s.wishIsNew = nil, true
	}
	switch rushed := command.EndOfTurn(r.now, 1, neededBy(s.at)) == r.now && !s.at.IsZero(); {
	case s.next == nil && waiting == 0:
		s.state = bookings.CallRanOut
	case s.next != nil && rushed && waiting < rushAsks && !consented:
		s.turnEnds = 0
	}
}

func (r *roster) isStopped(o *core.Offer) bool {
	clearance, err := command.OfferClearance(r.View, o)
	return r.succeeded(err) && clearance.Stopped
}

// vacancy is a need whose volunteer has stopped or left, and for which no search has begun since.
type vacancy struct {
	*seeker
	left pairing
}

func (r *roster) vacanciesOf(a *core.Arrival) (all []vacancy) {
	for _, p := range r.pairingsOf(a.ID) {
		if r.wasDroppedUnawares(a, p) {
			stopped := *p.Pairing
			stopped.StoppedAt, p.Pairing = p.CalledOff, &stopped
		}
		kind := p.offer.Facts.Kind
		gone := p.State == core.PairingAccepted && r.System().HasLeft(p.offer.Facts.Volunteer, 0)
		handled := slices.ContainsFunc(a.HelpCalls, func(c core.Call) bool {
			return c.Facts.Help == kind.String() && (!c.Ended || slices.Contains(c.Facts.With, p.ID) || !gone && r.hasFollowedUp(a, &c, p))
		})
		listed := slices.ContainsFunc(all, func(v vacancy) bool { return v.kind == kind })
		if !gone && p.StoppedAt < r.now-ReplacedWithin || handled || listed || checkKind(kind) != nil {
			continue
		}
		s := r.newSeeker(a, kind, p.Facts.At)
		early := s.wasCutShort(p) || gone && s.wasCalled(p) && volunteers.CommitmentFor(a, kind, s.at, p.AskedAt).Span.Until > r.now
		if early && s.whyNotNeeded() == "" && r.whyCovered(s) == "" {
			all = append(all, vacancy{s, p})
		}
	}
	return all
}

// wasDroppedUnawares reports whether a search has lost every volunteer who said yes, including this one, to computers that
// withdrew requests before they heard the answers. Another computer may have ended the search because of that yes.
func (r *roster) wasDroppedUnawares(a *core.Arrival, p pairing) bool {
	call := lastCall(a, p.offer.Facts.Kind)
	if p.CalledOff.IsZero() || call == nil {
		return false
	}
	s := r.searchOf(a, call)
	if s.state != bookings.CallStopped {
		return false
	}
	askedTwice := slices.ContainsFunc(s.requests, func(x request) bool {
		return x.ID != p.ID && x.offer.Facts.Volunteer == p.offer.Facts.Volunteer && x.Facts.At == p.Facts.At
	})
	calledOff := slices.DeleteFunc(slices.Clone(s.requests), func(x request) bool { return x.CalledOff.IsZero() })
	i := slices.IndexFunc(calledOff, func(x request) bool { return x.ID == p.ID })
	byHand := slices.ContainsFunc(calledOff, func(x request) bool { return x.event == core.TurnAsked })
	if byHand {
		return false
	}
	if i < 0 {
		return s.mayHaveEndedFor(p)
	}
	// A request that was spare without any rival means that a lead stopped the search.
	why, hadRival := calledOff[i].event, askedTwice || len(calledOff) > 1
	return why == core.TurnTaken || why == core.TurnSpare && hadRival
}

// mayHaveEndedFor reports whether a yes to a request outside the search seemed to stand while the search was open. It is
// false if a lead withdrew that request after it was accepted.
func (s *search) mayHaveEndedFor(p pairing) bool {
	bySettle := slices.ContainsFunc(s.HelpCalls, func(c core.Call) bool {
		return slices.ContainsFunc(c.Asks, func(x core.CallAsk) bool { return x.Request == p.ID && x.Event != core.TurnAsked })
	})
	overlapped := cmp.Or(p.AnsweredAt, p.CalledOff) <= s.call.At && p.CalledOff >= s.call.Began
	return p.TakenBackBy == core.SideGuest && (bySettle || p.AnsweredAt.IsZero()) && overlapped && !s.wasWithdrawnByHand()
}

// hasFollowedUp reports whether an ended call dealt with a volunteer's stop. A later entry alone does not show that: it
// may withdraw a spare request, or come from a computer that had not heard of the stop.
func (r *roster) hasFollowedUp(a *core.Arrival, c *core.Call, p pairing) bool {
	if c.Began > p.StoppedAt || c.At <= p.StoppedAt {
		return c.Began > p.StoppedAt
	}
	s := r.searchOf(a, c)
	return s.state == bookings.CallAccepted || s.wasWithdrawnByHand()
}
