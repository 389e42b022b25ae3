package command

import "settle.example/settle/marketplace/core"

// Clearance says whether guests may be placed in a room or with a volunteer, as far as the actor may know.
type Clearance struct {
	Stopped    bool   // always false for the person whom the stop is about
	Unapproved string // a sentence, if the host or volunteer is not approved
	Required   bool   // nobody may be placed without approval
	MayRequest bool   // a room that is not approved can still be requested, but its booking cannot be confirmed

	// ApprovedUntil is when the last approval of someone who is Unapproved ended, or will end for another home. It is
	// zero if they never had one.
	ApprovedUntil core.Instant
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

// Refusal returns an error if the room or volunteer is barred.
func (c Clearance) Refusal() error {
	if !c.Barred() {
		return nil
	}
	return core.Errorf(core.Refused, "%s", c.Warning())
}

// Safeguards lets commands apply the rules of package safety, which imports this one.
type Safeguards interface {
	RoomClearance(v View, r *core.Room) (Clearance, error)
	OfferClearance(v View, o *core.Offer) (Clearance, error)
	// ConfirmCautions returns what else a lead must check before confirming a booking, in sentences.
	ConfirmCautions(v View, r *core.Room, b *core.Booking) ([]string, error)
	// Resembles compares someone who is only known by a name and number with the people who are stopped.
	Resembles(v View, name, phone string) ([]string, error)

	// These know what has happened to guests. Package safety describes each.
	Avoided(v View) (map[core.ID][]core.ID, error)
	Traceable(v View, guest core.ID) (bool, error)
	Reported(v View, guest core.ID) (bool, error)
	LastIncidents(v View) (map[core.ID]core.Instant, error)
	KeptFromGuests(v View) []core.ID
}

// RoomClearance returns whether guests may be placed in the room.
func RoomClearance(v View, r *core.Room) (Clearance, error) {
	return v.Index().Safeguards().RoomClearance(v, r)
}

// OfferClearance returns whether the volunteer may be asked.
func OfferClearance(v View, o *core.Offer) (Clearance, error) {
	return v.Index().Safeguards().OfferClearance(v, o)
}

// RefuseBarredOffer returns an error if the volunteer may not be asked.
func RefuseBarredOffer(v View, o *core.Offer) error {
	c, err := OfferClearance(v, o)
	if err != nil {
		return err
	}
	return c.Refusal()
}

// RefuseStopped returns an error if placements with a member are stopped, so that they cannot be given a guest to look after.
func RefuseStopped(v View, person core.ID, field string) error {
	c, err := OfferClearance(v, &core.Offer{Facts: core.OfferFacts{Volunteer: person}})
	if c.Stopped {
		return core.Errorf(core.Refused, "This person is not available. Choose someone else, or ask a coordinator.").On(field)
	}
	return err
}
