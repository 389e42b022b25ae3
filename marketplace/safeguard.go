package marketplace

import (
	"slices"
	"strings"
)

// Clearance says whether guests may be placed in a room or with a volunteer, as far as the actor may know.
type Clearance struct {
	Stopped    bool   // always false for the person whom the stop is about
	Unapproved string // a sentence, if the host or volunteer is not approved
	Required   bool   // nobody may be placed without approval
	MayRequest bool   // a room that is not approved can still be requested, but its booking cannot be confirmed

	// ApprovedUntil is when the last approval of someone who is Unapproved ended, or will end for another home. It is
	// zero if they never had one.
	ApprovedUntil Instant
}

// NotAvailable is all that a lead is told about a stop.
const NotAvailable = "Not available. Ask a coordinator."

// AskBeforeContact replaces any advice to contact someone who is stopped.
const AskBeforeContact = "Before you contact them, ask a coordinator who is not involved."

// Barred reports whether the room or volunteer must not be proposed or confirmed.
func (c Clearance) Barred() bool { return c.Stopped || c.Required && c.Unapproved != "" }

// Warning returns what a lead must know before placing someone. It may be empty.
func (c Clearance) Warning() string {
	switch {
	case c.Stopped:
		return NotAvailable
	case c.Barred() && c.MayRequest:
		return c.Unapproved + " The room can be requested, but the booking cannot be confirmed until the host is approved. " +
			"A lead at their trust records the checks under Approvals on the People page."
	case c.Barred():
		return c.Unapproved + " You cannot place anyone with them until a lead at their trust records the checks. " +
			"To do this, go to Approvals on the People page."
	}
	return c.Unapproved
}

// refusal returns an error if the room or volunteer is barred.
func (c Clearance) refusal() error {
	if !c.Barred() {
		return nil
	}
	return Errorf(Refused, "%s", c.Warning())
}

// Safeguards lets commands apply the rules of package safety, which imports this one.
type Safeguards interface {
	RoomClearance(v View, r *Room) (Clearance, error)
	OfferClearance(v View, o *Offer) (Clearance, error)
	// ConfirmCautions returns what else a lead must check before confirming a booking, in sentences.
	ConfirmCautions(v View, r *Room, b *Booking) ([]string, error)
	// Resembles compares someone who is only known by a name and number with the people who are stopped.
	Resembles(v View, name, phone string) ([]string, error)

	// These know what has happened to guests. Package safety describes each.
	Avoided(v View) (map[ID][]ID, error)
	Traceable(v View, guest ID) (bool, error)
	Reported(v View, guest ID) (bool, error)
	LastIncidents(v View) (map[ID]Instant, error)
	MayInvite(v View, p *Person) error
	KeptFromGuests(v View) []ID
	BooksLate(v View, guests []ID, nights Range) (bool, error)
}

// Clearance returns whether guests may be placed in the room.
func (r *Room) Clearance(v View) (Clearance, error) {
	return v.Index().Safeguards().RoomClearance(v, r)
}

// Clearance returns whether the volunteer may be asked.
func (o *Offer) Clearance(v View) (Clearance, error) {
	return v.Index().Safeguards().OfferClearance(v, o)
}

func (o *Offer) refuseBarred(v View) error {
	c, err := o.Clearance(v)
	if err != nil {
		return err
	}
	return c.refusal()
}

// RefuseStopped returns an error if placements with a member are stopped, so that they cannot be given a guest to look after.
func RefuseStopped(v View, person ID, field string) error {
	c, err := (&Offer{Facts: OfferFacts{Volunteer: person}}).Clearance(v)
	if c.Stopped {
		return Errorf(Refused, "This person is not available. Choose someone else, or ask a coordinator.").On(field)
	}
	return err
}

// Older versions wrote "a safety concern" as a plain reason. The functions below hide it from people who could not read
// the incident that it opens today.

// mayKnowConcerns reports whether the actor may know of a safety concern about a guest of org, who was placed with a
// host or volunteer.
func (s *System) mayKnowConcerns(a Actor, org string, placedWith ID, on Date) bool {
	return !a.Person.IsZero() && a.Person != placedWith && s.actsFor(a, org, on)
}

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

// HideConcerns is [Room.HideConcerns] for an offer.
func (o *Offer) HideConcerns(sys *System, a Actor, on Date) {
	o.hidePrivateReasons(sys, a, on)
	for _, p := range o.Pairings {
		if p.Reason == ReasonSafety && !sys.mayKnowConcerns(a, p.Facts.GuestOrg, o.Facts.Volunteer, on) {
			p.Reason = ReasonOther
		}
	}
}

// HideConcerns is [Room.HideConcerns] for an arrival.
func (a *Arrival) HideConcerns(sys *System, reader Actor, on Date) {
	if !sys.mayKnowConcerns(reader, a.Facts.Org, ID{}, on) {
		a.Reason = a.Reason.Plain()
	}
}
