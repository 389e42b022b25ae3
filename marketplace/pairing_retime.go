package marketplace

// StillGo records that a driver can meet a landing that has changed since they accepted.
type StillGo struct {
	Pairing ID
	Lands   Instant // with Airport, the landing that they were shown
	Airport string
}

// Decide implements [Command].
func (c StillGo) Decide(v View) ([]Draft, error) { return c.decide(v, PairingAccepted) }

func (c StillGo) decide(v View, expected PairingState) ([]Draft, error) {
	o, p, err := partyTo(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	if !o.MayChange(v.System(), v.Actor(), DateOf(v.Now())) {
		return nil, Errorf(NotAllowed, "Only the volunteer or a lead at %s can answer this request.", OrgLabel(o.Facts.Org))
	}
	a, err := v.Arrival(p.Facts.Arrival)
	switch {
	case err != nil:
		return nil, err
	case o.Facts.Kind != OfferPickup || p.State != expected || a.Closed || LandedBy(a.Facts.At) <= InstantOf(v.Now()):
		return nil, Errorf(Invalid, "You can only do this for an accepted airport pickup, before the flight lands.")
	case c.Lands != a.Facts.At || c.Airport != a.Facts.Airport:
		return nil, Errorf(Changed, "The flight has changed again. Check the new time and airport, then answer again.")
	}
	fact := &PairingRetimed{Offer: o.ID, Pairing: p.ID, At: c.Lands, Airport: c.Airport, LandsSince: a.LandsSince, AirportSince: a.AirportSince}
	if p.Retimed != nil && *p.Retimed == *fact || max(a.LandsSince, a.AirportSince).IsZero() && !a.Outdates(p) {
		return nil, nil
	}
	if err := o.checkRetimed(v, *p, c.Lands); err != nil {
		return nil, err
	}
	return []Draft{{Fact: fact}}, nil
}

// NewLanding returns the landing that has replaced the one that a pickup is for. Its time is zero if none is known.
func NewLanding(v View, pairing ID) (lands Instant, airport string) {
	o, p, err := pairingOf(v, pairing)
	if err != nil || o.Facts.Kind != OfferPickup || p.State != PairingAsked && p.State != PairingAccepted {
		return 0, ""
	}
	a, err := v.Arrival(p.Facts.Arrival)
	if err != nil || a.Closed || !a.Outdates(p) {
		return 0, ""
	}
	return a.Facts.At, a.Facts.Airport
}

// withNewLanding moves a pickup as it is accepted. An answer that waits for the keeper cannot be moved yet.
func (c AcceptPairing) withNewLanding(v View, answer []Draft) ([]Draft, error) {
	o, _, err := pairingOf(v, c.Pairing)
	if err != nil || o.Keeper != v.Actor().Device || LandedBy(c.Lands) <= InstantOf(v.Now()) {
		return answer, err
	}
	moved, err := StillGo{Pairing: c.Pairing, Lands: c.Lands, Airport: c.Airport}.decide(v, PairingAsked)
	return append(answer, moved...), err
}

// checkRetimed applies the checks of an acceptance to a new time.
func (o *Offer) checkRetimed(v View, p Pairing, at Instant) error {
	if err := refuseAnswerFor(v, o.Facts.Volunteer); err != nil {
		return err
	}
	if o.Facts.Volunteer != v.Actor().Person {
		if err := o.refuseBarred(v); err != nil {
			return err
		}
	}
	p.Facts.At = at
	clash, _, err := o.clashOf(v, &p)
	if err != nil || clash == NoClash {
		return err
	}
	return Errorf(Refused, "The new time clashes with other help that has already been agreed.").
		Instead(v, Way{Label: "Stop helping", Say: "Stop this pickup, so that Settle can look for another driver.", Do: StopHelping{Pairing: p.ID}})
}
