package roster

import (
	"settle.example/settle/marketplace"
)

// Soon returns today and the next 5 weeks.
func Soon(day marketplace.Date) marketplace.Range {
	return marketplace.Range{From: day, To: day + marketplace.PlannedAhead + 1}
}

// BedNeeded returns the first night from today for which someone has no bed and no host is being asked, or zero. When they
// landed does not matter. It agrees with the bed of [marketplace.Journey.Readiness], but needs no journey.
func BedNeeded(gaps []marketplace.Gap, requested []marketplace.Range, now marketplace.Instant) marketplace.Date {
	day := now.Date()
	for _, g := range gaps {
		if g.Kind != marketplace.GapBed || !g.Holds.Has(now) || now >= g.Shows.Until {
			continue
		}
		rest, open := g.Unrequested(requested, day)
		if !open {
			continue
		}
		if rest.Provided().State != marketplace.ProvisionMissing { // their dates need checking instead
			return 0
		}
		return max(rest.Nights.From, day)
	}
	return 0
}
