package marketplace

import "math"

const (
	landingTolerance = Instant(15 * 60)     // how far a landing may move before the volunteer must be told
	pickupWindow     = Instant(2 * 60 * 60) // how long after a landing a pickup still matches it
)

func (p *plan) pickupGaps(s Span) []Gap {
	f := &p.arrival.Facts
	g := Gap{Kind: GapPickup, Shows: Span{startOf(f.At.Date() - PickupAhead), LandedBy(f.At)}}
	var meets *PlannedPickup
	for i := range p.pickups {
		switch h := &p.pickups[i]; {
		case h.State == PairingDone && (h.At >= f.At || !p.elsewhere(h)):
			return nil
		case h.expects(s) && !p.elsewhere(h):
			if meets == nil || meets.State != PairingAccepted {
				meets = h
			}
		case h.expects(s):
			g.Cause, g.About = CauseMoved, h.Pairing
		case g.Cause != CauseNone:
		case h.State == PairingAccepted:
			g.Cause, g.About = CauseGone, h.Pairing
		case h.State == PairingWithdrawn && h.By == SideHost:
			g.Cause, g.About = CauseCancelled, h.Pairing
		}
	}
	switch {
	case p.arrival.ArrangedFor(GapPickup):
		return p.replacedDrivers(s)
	case meets != nil:
		return p.spareDrivers(meets)
	case g.Cause != CauseNone:
		g.Shows.From = math.MinInt64
	case f.Airport == "" || f.Route == RouteDomestic:
		return nil
	}
	return []Gap{g}
}

// spareDrivers returns a gap for each accepted pickup other than meets.
func (p *plan) spareDrivers(meets *PlannedPickup) (all []Gap) {
	for i := range p.pickups {
		if h := &p.pickups[i]; h != meets && h.State == PairingAccepted && !h.Gone {
			all = append(all, Gap{Kind: GapTwoDrivers, About: h.Pairing, Shows: Span{math.MinInt64, LandedBy(h.At)}})
		}
	}
	return all
}

// expects reports whether the volunteer has accepted or still can.
func (h *PlannedPickup) expects(s Span) bool {
	return !h.Gone && (h.State == PairingAccepted || h.State == PairingAsked && s.From <= h.Deadline)
}

// elsewhere reports whether a pickup was requested for another time or airport than the current landing.
func (p *plan) elsewhere(h *PlannedPickup) bool {
	after, since := h.At-p.arrival.Facts.At, p.arrival.LandsSince
	switch {
	case h.Asked < p.arrival.AirportSince:
		return true
	case after != 0 && h.Asked <= since && (MayLackTime(h.At) || MayLackTime(p.arrival.Facts.At)):
		return true // the time has become known, or is no longer known
	case MayLackTime(p.arrival.Facts.At):
		return h.At.Date() != p.arrival.Facts.At.Date()
	case since.IsZero():
		return max(after, -after) > clash
	case h.Asked <= since:
		return max(after, -after) > landingTolerance
	}
	return MissesLanding(h.At, p.arrival.Facts.At) // the lead may not have known of the change
}

// MissesLanding reports whether a pickup at this time is too early or too late for the landing.
func MissesLanding(pickup, lands Instant) bool {
	if MayLackTime(lands) {
		return pickup.Date() != lands.Date()
	}
	return pickup-lands < -landingTolerance || pickup-lands > pickupWindow
}

// TellDriverBy returns whichever comes next of the real landing and the one in [Gap.Expected], whose time is not kept.
func (g *Gap) TellDriverBy(lands, now Instant) Instant {
	if g.Expected >= now.Date() && (g.Expected < lands.Date() || LandedBy(lands) < now) {
		return LandingOn(g.Expected)
	}
	return lands
}
