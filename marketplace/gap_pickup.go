package marketplace

import "math"

const (
	late      = Instant(15 * 60)     // how far a landing may move before whoever meets it has to know
	atTheGate = Instant(2 * 60 * 60) // how long after a landing a pickup may be meant
)

func (p *plan) pickupGaps(s Span) []Gap {
	f := &p.arrival.Facts
	g := Gap{Kind: GapPickup, Shows: Span{startOf(f.At.Date() - PickupAhead), f.At}}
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
	case meets != nil || p.arrival.ArrangedFor(GapPickup):
		return p.spareDrivers(meets)
	case g.Cause != CauseNone:
		g.Shows.From = math.MinInt64
	case f.Airport == "" || f.Route == RouteDomestic:
		return nil
	}
	return []Gap{g}
}

// spareDrivers is those who have said yes beside the one who is to come.
func (p *plan) spareDrivers(meets *PlannedPickup) (all []Gap) {
	for i := range p.pickups {
		if h := &p.pickups[i]; h != meets && h.State == PairingAccepted && !h.Gone {
			all = append(all, Gap{Kind: GapTwoDrivers, About: h.Pairing, Shows: Span{math.MinInt64, h.At}})
		}
	}
	return all
}

// expects tells whether the volunteer has said yes, or still may.
func (h *PlannedPickup) expects(s Span) bool {
	return !h.Gone && (h.State == PairingAccepted || h.State == PairingAsked && s.From <= h.Deadline)
}

// elsewhere tells whether somebody was asked to be at another time or airport than that of the landing now.
func (p *plan) elsewhere(h *PlannedPickup) bool {
	after, since := h.At-p.arrival.Facts.At, p.arrival.LandsSince
	switch {
	case h.Asked < p.arrival.AirportSince:
		return true
	case since.IsZero():
		return max(after, -after) > clash
	case h.Asked <= since:
		return max(after, -after) > late
	}
	return after < -late || after > atTheGate // whoever asked may not have heard of the move
}
