package roster

import (
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// Soon returns today and the next 5 weeks.
func Soon(day core.Date) core.Range {
	return core.Range{From: day, To: day + arrivals.PlannedAhead + 1}
}

// Month returns the days of a date's month.
func Month(day core.Date) core.Range {
	year, month, _ := day.Time().Date()
	return core.Range{From: core.NewDate(year, month, 1), To: core.NewDate(year, month+1, 1)}
}

// settlingDays is 9 months, which covers the 6-month call and the deadline to pass the OSCE. A brief journey does not
// list steps until they are due.
const settlingDays = 274

// IsLookedAfter reports whether a call or step may still fall due in a journey under way, wherever the guest lives.
func IsLookedAfter(j *arrivals.Journey) bool {
	hasOpenStep := slices.ContainsFunc(j.Steps, func(s arrivals.PlannedStep) bool { return !s.Chased.IsZero() })
	return hasOpenStep || j.Today <= max(j.Lands.Date()+settlingDays, j.HostedUntil)
}

// isUnhoused reports whether a gap is nights without a bed that still matter. Why there is no bed makes no difference.
func isUnhoused(g command.Gap, now core.Instant) bool {
	return g.Kind == core.GapBed && g.Holds.Has(now) && now < g.Shows.Until
}

// BedNeeded returns the first gap for which no host is being asked, from today. Its Kind is zero if there is none.
func BedNeeded(gaps []command.Gap, requested []core.Range, now core.Instant) command.Gap {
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
	return command.Gap{}
}

// WithoutBed decides [guests.ArrivalFilter.WithoutBed]. That is everyone in [NoBed], whether or not a host is being
// asked. At other dates, it is anyone who has lost a bed or has none at all.
func WithoutBed(gaps []command.Gap, now core.Instant) bool {
	return slices.ContainsFunc(gaps, func(g command.Gap) bool {
		noneAtAll := g.Kind == core.GapBed && g.All && g.Holds.Has(now)
		isDue := g.Nights.From < Soon(now.Date()).To || g.Shows.Has(now)
		return noneAtAll || isDue && isUnhoused(g, now)
	})
}

// NightsToBook returns the nights for which to find the person a room.
func (p *Person) NightsToBook(day core.Date) core.Range {
	if !p.BedUntil.IsZero() {
		return core.Range{From: p.BedFrom, To: p.BedUntil}
	}
	whole := command.Gap{Nights: guests.NightsToSearch(p.Lands, p.Nights)}
	return whole.Ahead(day)
}
