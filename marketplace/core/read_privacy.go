package core

import (
	"slices"
	"strings"
)

// HideConcerns is [Room.HideConcerns] for an arrival.
func (a *Arrival) HideConcerns(sys *System, reader Actor, on Date) {
	if !sys.mayKnowConcerns(reader, a.Facts.Org, ID{}, on) {
		a.Reason = a.Reason.Plain()
	}
}

// hideMove removes every sign that the guest has another room. The steps are folded state, so their words never change.
func (b *Booking) hideMove() {
	if b.State == StateMoved && b.LeftOn.IsZero() {
		b.By = SideGuest
	}
	b.State, b.MovedTo = b.State.ForHost(b.Dates, b.LeftOn), ID{}
	confirmed := !b.ConfirmedAt.IsZero() // until then, a host may hear that another host was quicker
	if confirmed && b.Reason == ReasonAlreadyPlaced {
		b.Reason = ReasonOther
	}
	hide := func(step *Step) {
		switch day, moved := strings.CutPrefix(step.What, "moved the guest to another room on "); {
		case moved && b.ArrivedOn.IsZero():
			step.What = "cancelled"
		case moved:
			step.What = "marked the departure on " + day
		case step.What == "undid the move":
			step.What = "undid the departure"
		case confirmed:
			step.What = strings.TrimSuffix(step.What, becausePlaced)
		}
	}
	for i := range b.Trail {
		hide(&b.Trail[i])
	}
	hide(&b.Undo.Step)
}

var becausePlaced = because(ReasonAlreadyPlaced)

// SafetyStep returns the last step of the booking's history that gives a safety concern as its reason.
func (b *Booking) SafetyStep() (Step, bool) {
	for _, step := range slices.Backward(b.Trail) {
		if strings.HasSuffix(step.What, becauseUnsafe) {
			return step, true
		}
	}
	return Step{}, false
}

// becauseUnsafe is part of folded state, so it can never be reworded.
var becauseUnsafe = because(ReasonSafety)

// ForHost returns the state that a booking's host is shown. Every move looks like a departure or a cancellation, so
// that a move for safety does not stand out.
func (s BookingState) ForHost(dates Range, leftOn Date) BookingState {
	switch {
	case s != StateMoved:
		return s
	case leftOn.IsZero():
		return StateCancelled
	case leftOn < dates.To:
		return StateEndedEarly
	}
	return StateCompleted
}

// privateReasons say something about a person's health, home, money or conduct. Each has the code that facts hold
// instead. Reasons share a code so that it gives none of them away, which is why repairs and distance are here too.
var privateReasons = map[Reason]Reason{
	ReasonHostUnwell:    ReasonHostUnavailable,
	ReasonHomeRepairs:   ReasonHostUnavailable,
	ReasonPrice:         ReasonOther,
	ReasonNotSuitable:   ReasonOther,
	ReasonNotRecognised: ReasonOther,
	ReasonTooFar:        ReasonOther,
}

// Plain returns what every member may know of a reason. It is the reason itself, unless that is private or a safety
// concern.
func (r Reason) Plain() Reason {
	if plain, private := privateReasons[r]; private || r == ReasonSafety {
		return plain
	}
	return r
}

// hide replaces a private reason with its plain code. Safety concerns have other readers: see [Room.HideConcerns].
func (r *Reason) hide() {
	if *r != ReasonSafety {
		*r = r.Plain()
	}
}

func (o *Offer) hidePrivateReasons(sys *System, a Actor, on Date) {
	if a.Person == o.Facts.Volunteer || sys.ActsFor(a, o.Facts.Org, on) {
		return
	}
	for _, p := range o.Pairings {
		if !sys.ActsFor(a, p.Facts.GuestOrg, on) {
			p.Reason.hide()
		}
	}
}

// HideConcerns is [Room.HideConcerns] for an offer.
func (o *Offer) HideConcerns(sys *System, a Actor, on Date) {
	o.hidePrivateReasons(sys, a, on)
	for _, p := range o.Pairings {
		if p.Reason == ReasonSafety && !sys.mayKnowConcerns(a, p.Facts.GuestOrg, o.Facts.Volunteer, on) {
			p.Reason = ReasonOther
		}
	}
}

// plainSteps maps how a private reason ends a [Step] to how its plain code does.
var plainSteps = func() (pairs [][2]string) {
	for private, plain := range privateReasons {
		pairs = append(pairs, [2]string{because(private), because(plain)})
	}
	return pairs
}()

// hidePrivateReasons leaves private reasons only to those on the host's side and on each guest's.
func (r *Room) hidePrivateReasons(sys *System, a Actor, on Date) {
	if !a.Person.IsZero() && (a.Person == r.HostPerson() || sys.ActsFor(a, r.Facts.HostOrg, on)) {
		return
	}
	r.Reason.hide()
	for _, b := range r.Bookings {
		if sys.ActsFor(a, b.Facts.GuestOrg, on) {
			continue
		}
		b.Reason.hide()
		for i, step := range b.Trail {
			for _, pair := range plainSteps {
				if start, found := strings.CutSuffix(step.What, pair[0]); found {
					b.Trail[i].What = start + pair[1]
				}
			}
		}
	}
}

// HideConcerns removes the safety reasons and private reasons that the actor may not know of from a freshly folded room.
// It also hides moves from the host.
func (r *Room) HideConcerns(sys *System, a Actor, on Date) {
	r.hidePrivateReasons(sys, a, on)
	if r.Reason == ReasonSafety && !sys.mayKnowConcerns(a, r.Facts.HostOrg, r.HostPerson(), on) {
		r.Reason = ReasonOther
	}
	for _, b := range r.Bookings {
		if !a.Person.IsZero() && a.Person == r.HostPerson() {
			b.hideMove()
		}
		if _, given := b.SafetyStep(); !given && b.Reason != ReasonSafety ||
			sys.mayKnowConcerns(a, b.Facts.GuestOrg, r.HostPerson(), on) {
			continue
		}
		if b.Reason == ReasonSafety {
			b.Reason = ReasonOther
		}
		for i := range b.Trail {
			b.Trail[i].What = strings.TrimSuffix(b.Trail[i].What, becauseUnsafe)
		}
	}
}

// Older versions wrote "a safety concern" as a plain reason. The HideConcerns methods hide it from people who could not
// read the incident that it opens today.

// mayKnowConcerns reports whether the actor may know of a safety concern about a guest of org, who was placed with a
// host or volunteer.
func (s *System) mayKnowConcerns(a Actor, org string, placedWith ID, on Date) bool {
	return !a.Person.IsZero() && a.Person != placedWith && s.ActsFor(a, org, on)
}
