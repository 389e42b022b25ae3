package roster

import (
	"slices"

	"settle.example/settle/marketplace"
)

// Soon returns today and the next 5 weeks.
func Soon(day marketplace.Date) marketplace.Range {
	return marketplace.Range{From: day, To: day + marketplace.PlannedAhead + 1}
}

// Month returns the days of a date's month.
func Month(day marketplace.Date) marketplace.Range {
	year, month, _ := day.Time().Date()
	return marketplace.Range{From: marketplace.NewDate(year, month, 1), To: marketplace.NewDate(year, month+1, 1)}
}

// settlingDays is 9 months, which covers the 6-month call and the deadline to pass the OSCE. A brief journey does not
// list steps until they are due.
const settlingDays = 274

// IsLookedAfter reports whether a call or step may still fall due in a journey under way, wherever the guest lives.
func IsLookedAfter(j *marketplace.Journey) bool {
	hasOpenStep := slices.ContainsFunc(j.Steps, func(s marketplace.PlannedStep) bool { return !s.Chased.IsZero() })
	return hasOpenStep || j.Today <= max(j.Lands.Date()+settlingDays, j.HostedUntil)
}

// isUnhoused reports whether a gap is nights without a bed that still matter. Why there is no bed makes no difference.
func isUnhoused(g marketplace.Gap, now marketplace.Instant) bool {
	return g.Kind == marketplace.GapBed && g.Holds.Has(now) && now < g.Shows.Until
}

// BedNeeded returns the first gap for which no host is being asked, from today. Its Kind is zero if there is none.
func BedNeeded(gaps []marketplace.Gap, requested []marketplace.Range, now marketplace.Instant) marketplace.Gap {
	day := now.Date()
	for _, g := range gaps {
		if !isUnhoused(g, now) {
			continue
		}
		if rest, open := g.Unrequested(requested, day); open {
			rest.Nights = rest.Ahead(day)
			return rest
		}
	}
	return marketplace.Gap{}
}

// WithoutBed decides [marketplace.ArrivalFilter.WithoutBed]. That is everyone in [NoBed], whether or not a host is being
// asked. At other dates, it is anyone who has lost a bed or has none at all.
func WithoutBed(gaps []marketplace.Gap, now marketplace.Instant) bool {
	return slices.ContainsFunc(gaps, func(g marketplace.Gap) bool {
		noneAtAll := g.Kind == marketplace.GapBed && g.All && g.Holds.Has(now)
		isDue := g.Nights.From < Soon(now.Date()).To || g.Shows.Has(now)
		return noneAtAll || isDue && isUnhoused(g, now)
	})
}

// NightsToBook returns the nights for which to find the person a room.
func (p *Person) NightsToBook(day marketplace.Date) marketplace.Range {
	if !p.BedUntil.IsZero() {
		return marketplace.Range{From: p.BedFrom, To: p.BedUntil}
	}
	whole := marketplace.Gap{Nights: marketplace.NightsToSearch(p.Lands, p.Nights)}
	return whole.Ahead(day)
}
