package roster

import (
	"slices"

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

// helpWants is the help that someone can be waiting for.
var helpWants = []marketplace.Want{marketplace.WantPickup, marketplace.WantBuddy}

// mayWantHelp saves working out what most past arrivals lack. It must allow for all of helpWants.
func mayWantHelp(j *marketplace.Journey, now marketplace.Instant) bool {
	return marketplace.LandedBy(j.Lands) >= now || j.Answers.Buddy == marketplace.WishYes
}

// WaitsForHelp reports whether someone lacks a volunteer's help, even if one has been asked. It is overdue once they have
// landed.
func WaitsForHelp(j *marketplace.Journey, gaps []marketplace.Gap, now marketplace.Instant) (waits, overdue bool) {
	if !mayWantHelp(j, now) {
		return false, false
	}
	gaps = slices.DeleteFunc(slices.Clone(gaps), func(g marketplace.Gap) bool { return !g.OfPickup() })
	waits = slices.ContainsFunc(j.Lacks(gaps, now, 0).Lacks, func(l marketplace.Lack) bool { return slices.Contains(helpWants, l.Want) })
	return waits, waits && marketplace.LandedBy(j.Lands) < now
}
