package volunteers

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
)

// StillGo records that a driver can meet a landing that has changed since they accepted.
type StillGo struct {
	Pairing core.ID
	Lands   core.Instant // with Airport, the landing that they were shown
	Airport string
}

// Decide implements [command.Command].
func (c StillGo) Decide(v command.View) ([]core.Draft, error) {
	return c.decide(v, core.PairingAccepted)
}

func (c StillGo) decide(v command.View, expected core.PairingState) ([]core.Draft, error) {
	o, p, err := PartyTo(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	if !o.MayChange(v.System(), v.Actor(), core.DateOf(v.Now())) {
		return nil, core.Errorf(core.NotAllowed, "Only the volunteer or a lead at %s can answer this request.", command.OrgLabel(o.Facts.Org))
	}
	a, err := v.Arrival(p.Facts.Arrival)
	switch {
	case err != nil:
		return nil, err
	case o.Facts.Kind != core.OfferPickup || p.State != expected || a.Closed || core.LandedBy(a.Facts.At) <= core.InstantOf(v.Now()):
		return nil, core.Errorf(core.Invalid, "You can only do this for an accepted airport pickup, before the flight lands.")
	case c.Lands != a.Facts.At || c.Airport != a.Facts.Airport:
		return nil, core.Errorf(core.Changed, "The flight has changed again. Check the new time and airport, then answer again.")
	}
	fact := &core.PairingRetimed{Offer: o.ID, Pairing: p.ID, At: c.Lands, Airport: c.Airport, LandsSince: a.LandsSince, AirportSince: a.AirportSince}
	if p.Retimed != nil && *p.Retimed == *fact || max(a.LandsSince, a.AirportSince).IsZero() && !IsPickupOutdated(a, p) {
		return nil, nil
	}
	if err := checkRetimed(v, o, *p, c.Lands); err != nil {
		return nil, err
	}
	return []core.Draft{{Fact: fact}}, nil
}

// NewLanding returns the landing that has replaced the one that a pickup is for. Its time is zero if none is known.
func NewLanding(v command.View, pairing core.ID) (lands core.Instant, airport string) {
	o, p, err := PairingOf(v, pairing)
	if err != nil || o.Facts.Kind != core.OfferPickup || p.State != core.PairingAsked && p.State != core.PairingAccepted {
		return 0, ""
	}
	a, err := v.Arrival(p.Facts.Arrival)
	if err != nil || a.Closed || !IsPickupOutdated(a, p) {
		return 0, ""
	}
	return a.Facts.At, a.Facts.Airport
}

// withNewLanding moves a pickup as it is accepted. An answer that waits for the keeper cannot be moved yet.
func (c AcceptPairing) withNewLanding(v command.View, answer []core.Draft) ([]core.Draft, error) {
	o, _, err := PairingOf(v, c.Pairing)
	if err != nil || o.Keeper != v.Actor().Device || core.LandedBy(c.Lands) <= core.InstantOf(v.Now()) {
		return answer, err
	}
	moved, err := StillGo{Pairing: c.Pairing, Lands: c.Lands, Airport: c.Airport}.decide(v, core.PairingAsked)
	return append(answer, moved...), err
}

// checkRetimed applies the checks of an acceptance to a new time.
func checkRetimed(v command.View, o *core.Offer, p core.Pairing, at core.Instant) error {
	if err := members.RefuseAnswerFor(v, o.Facts.Volunteer); err != nil {
		return err
	}
	if o.Facts.Volunteer != v.Actor().Person {
		if err := command.RefuseBarredOffer(v, o); err != nil {
			return err
		}
	}
	p.Facts.At = at
	clash, _, err := clashOf(v, o, &p)
	if err != nil || clash == NoClash {
		return err
	}
	return command.SuggestInstead(v, core.Errorf(core.Refused, "The new time clashes with other help that has already been agreed."), command.Way{Label: "Stop helping", Say: "Stop this pickup, so that Settle can look for another driver.", Do: StopHelping{Pairing: p.ID}})
}

// IsPickupOutdated reports whether a pickup was requested for another time or airport than the arrival's landing now.
func IsPickupOutdated(a *core.Arrival, p *core.Pairing) bool {
	return (&guests.Plan{Arrival: a}).Elsewhere(&core.PlannedPickup{At: p.Facts.At, Asked: p.AskedAt})
}
