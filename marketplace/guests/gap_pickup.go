package guests

import (
	"math"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

const (
	landingTolerance = core.Instant(15 * 60)     // how far a landing may move before the volunteer must be told
	pickupWindow     = core.Instant(2 * 60 * 60) // how long after a landing a pickup still matches it
)

func (p *Plan) pickupGaps(s core.Span) []command.Gap {
	f := &p.Arrival.Facts
	g := command.Gap{Kind: core.GapPickup, Shows: core.Span{From: core.StartOf(f.At.Date() - PickupAhead), Until: core.LandedBy(f.At)}}
	var meets *core.PlannedPickup
	for i := range p.Pickups {
		switch h := &p.Pickups[i]; {
		case h.State == core.PairingDone && (h.At >= f.At || !p.Elsewhere(h)):
			return nil
		case h.Expects(s) && !p.Elsewhere(h):
			if meets == nil || meets.State != core.PairingAccepted {
				meets = h
			}
		case h.Expects(s):
			g.Cause, g.About = command.CauseMoved, h.Pairing
		case g.Cause != command.CauseNone:
		case h.State == core.PairingAccepted:
			g.Cause, g.About = command.CauseGone, h.Pairing
		case h.State == core.PairingWithdrawn && h.By == core.SideHost:
			g.Cause, g.About = command.CauseCancelled, h.Pairing
		}
	}
	switch {
	case p.Arrival.ArrangedFor(core.GapPickup):
		return p.replacedDrivers(s)
	case meets != nil:
		return p.spareDrivers(meets)
	case g.Cause != command.CauseNone:
		g.Shows.From = math.MinInt64
	case f.Airport == "" || f.Route == core.RouteDomestic:
		return nil
	}
	return []command.Gap{g}
}

// spareDrivers returns a gap for each accepted pickup other than meets.
func (p *Plan) spareDrivers(meets *core.PlannedPickup) (all []command.Gap) {
	for i := range p.Pickups {
		if h := &p.Pickups[i]; h != meets && h.State == core.PairingAccepted && !h.Gone {
			all = append(all, command.Gap{Kind: core.GapTwoDrivers, About: h.Pairing, Shows: core.Span{From: math.MinInt64, Until: core.LandedBy(h.At)}})
		}
	}
	return all
}

// Elsewhere reports whether a pickup was requested for another time or airport than the current landing.
func (p *Plan) Elsewhere(h *core.PlannedPickup) bool {
	after, since := h.At-p.Arrival.Facts.At, p.Arrival.LandsSince
	eitherLacksTime := core.MayLackTime(h.At) || core.MayLackTime(p.Arrival.Facts.At)
	switch {
	case h.Asked < p.Arrival.AirportSince:
		return true
	case after != 0 && h.Asked <= since && eitherLacksTime:
		return true // the time has become known, or is no longer known
	case core.MayLackTime(p.Arrival.Facts.At):
		return h.At.Date() != p.Arrival.Facts.At.Date()
	case since.IsZero():
		return max(after, -after) > PairingsApart
	case h.Asked <= since:
		return max(after, -after) > landingTolerance
	}
	return MissesLanding(h.At, p.Arrival.Facts.At) // the lead may not have known of the change
}

// MissesLanding reports whether a pickup at this time is too early or too late for the landing.
func MissesLanding(pickup, lands core.Instant) bool {
	if core.MayLackTime(lands) {
		return pickup.Date() != lands.Date()
	}
	return pickup-lands < -landingTolerance || pickup-lands > pickupWindow
}

// SameTrip is how close in time 2 of a volunteer's pickups must be to share a car.
const SameTrip = PairingsApart

// OtherPassengers counts the people who share the car of a pickup, with their families where this computer can read them.
func OtherPassengers(v command.View, o *core.Offer, p *core.Pairing) (n int, _ error) {
	for _, other := range o.Pairings {
		apart := other.Facts.At - p.Facts.At
		if other.State != core.PairingAccepted || other.Facts.Arrival == p.Facts.Arrival || max(apart, -apart) >= SameTrip {
			continue
		}
		needs, err := NeedsNow(v, other.Facts.Arrival)
		if command.UnlessMissing(err) != nil {
			return 0, err
		}
		n += needs.Heads(1)
	}
	return n, nil
}

// PairingsApart is the minimum time between two one-off pairings that share a slot.
const PairingsApart = core.Instant(4 * 60 * 60)
