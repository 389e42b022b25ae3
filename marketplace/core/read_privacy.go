package core

import (
	"slices"
	"strings"
)

// WithoutConcerns is [Room.WithoutConcerns] for an arrival.
func (a *Arrival) WithoutConcerns(sys *System, reader Actor, on Date) *Arrival {
	shown := *a
	if !sys.mayKnowConcerns(reader, a.Facts.Org, ID{}, on) {
		shown.Reason = a.Reason.Plain()
	}
	return &shown
}

// withoutMove removes every sign that the guest has another room. The steps are folded state, so their words never change.
func (b *Booking) withoutMove() *Booking {
	shown := *b
	if b.State == StateMoved && b.LeftOn.IsZero() {
		shown.By = SideGuest
	}
	shown.State, shown.MovedTo = b.State.ForHost(b.Dates, b.LeftOn), ID{}
	confirmed := !b.ConfirmedAt.IsZero() // until then, a host may hear that another host was quicker
	if confirmed && b.Reason == ReasonAlreadyPlaced {
		shown.Reason = ReasonOther
	}
	hide := func(what string) string {
		switch day, moved := strings.CutPrefix(what, "moved the guest to another room on "); {
		case moved && b.ArrivedOn.IsZero():
			return "cancelled"
		case moved:
			return "marked the departure on " + day
		case what == "undid the move":
			return "undid the departure"
		case confirmed:
			return strings.TrimSuffix(what, becausePlaced)
		}
		return what
	}
	shown.Trail, shown.Undo.Step.What = reworded(b.Trail, hide), hide(b.Undo.Step.What)
	return &shown
}

func reworded(trail []Step, reword func(what string) string) []Step {
	steps := slices.Clone(trail)
	for i := range steps {
		steps[i].What = reword(steps[i].What)
	}
	return steps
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

// withoutPrivate replaces a private reason with its plain code. Safety concerns have other readers: see [Room.WithoutConcerns].
func (r Reason) withoutPrivate() Reason {
	if r == ReasonSafety {
		return r
	}
	return r.Plain()
}

// WithoutConcerns is [Room.WithoutConcerns] for an offer.
func (o *Offer) WithoutConcerns(sys *System, a Actor, on Date) *Offer {
	onVolunteersSide := a.Person == o.Facts.Volunteer || sys.ActsFor(a, o.Facts.Org, on)
	return o.WithPairings(func(p *Pairing) *Pairing {
		shown := *p
		if !onVolunteersSide && !sys.ActsFor(a, p.Facts.GuestOrg, on) {
			shown.Reason = p.Reason.withoutPrivate()
		}
		if p.Reason == ReasonSafety && !sys.mayKnowConcerns(a, p.Facts.GuestOrg, o.Facts.Volunteer, on) {
			shown.Reason = ReasonOther
		}
		return &shown
	})
}

// plainSteps maps how a private reason ends a [Step] to how its plain code does.
var plainSteps = func() (pairs [][2]string) {
	for private, plain := range privateReasons {
		pairs = append(pairs, [2]string{because(private), because(plain)})
	}
	return pairs
}()

func (b *Booking) withoutPrivateReasons() *Booking {
	shown := *b
	shown.Reason = b.Reason.withoutPrivate()
	shown.Trail = reworded(b.Trail, func(what string) string {
		for _, pair := range plainSteps {
			if start, found := strings.CutSuffix(what, pair[0]); found {
				return start + pair[1]
			}
		}
		return what
	})
	return &shown
}

func (b *Booking) withoutSafetyReason() *Booking {
	shown := *b
	if b.Reason == ReasonSafety {
		shown.Reason = ReasonOther
	}
	shown.Trail = reworded(b.Trail, func(what string) string { return strings.TrimSuffix(what, becauseUnsafe) })
	return &shown
}

// WithoutConcerns returns the room without the safety reasons and private reasons that the actor may not know of. Private
// reasons are only for those on the host's side and on each guest's. It also hides moves from the host.
func (r *Room) WithoutConcerns(sys *System, a Actor, on Date) *Room {
	isHost := !a.Person.IsZero() && a.Person == r.HostPerson()
	onHostsSide := isHost || !a.Person.IsZero() && sys.ActsFor(a, r.Facts.HostOrg, on)
	shown := *r
	if !onHostsSide {
		shown.Reason = r.Reason.withoutPrivate()
	}
	if r.Reason == ReasonSafety && !sys.mayKnowConcerns(a, r.Facts.HostOrg, r.HostPerson(), on) {
		shown.Reason = ReasonOther
	}
	return shown.WithBookings(func(b *Booking) *Booking {
		if !onHostsSide && !sys.ActsFor(a, b.Facts.GuestOrg, on) {
			b = b.withoutPrivateReasons()
		}
		if isHost {
			b = b.withoutMove()
		}
		_, given := b.SafetyStep()
		if (given || b.Reason == ReasonSafety) && !sys.mayKnowConcerns(a, b.Facts.GuestOrg, r.HostPerson(), on) {
			b = b.withoutSafetyReason()
		}
		return b
	})
}

// Older versions wrote "a safety concern" as a plain reason. The WithoutConcerns methods hide it from people who could not
// read the incident that it opens today.

// mayKnowConcerns reports whether the actor may know of a safety concern about a guest of org, who was placed with a
// host or volunteer.
func (s *System) mayKnowConcerns(a Actor, org string, placedWith ID, on Date) bool {
	return !a.Person.IsZero() && a.Person != placedWith && s.ActsFor(a, org, on)
}
