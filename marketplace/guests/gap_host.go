package guests

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// ProblemForHost returns what is wrong with one guest's bed, as far as that booking and the landing decide. It takes no
// account of other beds, because a problem that went away would tell the host that the guest has one.
func ProblemForHost(guest *core.Arrival, bed command.PlannedBed, now core.Instant) (none command.Gap) {
	// Once her booking has ended, she is not told if the guest's record is closed.
	alone := core.Arrival{Facts: guest.Facts, Closed: guest.Closed && bed.State.Open(), LandsSince: guest.LandsSince}
	alone.Arranged = slices.DeleteFunc(slices.Clone(guest.Arranged), func(x core.Arrangement) bool { return x.Gap != core.GapAstray })
	p := Plan{Arrival: &alone, Beds: []command.PlannedBed{bed}, BedNeed: BedNeed{Wanted: bed.Dates}}
	for _, g := range p.During(core.Span{From: now}) {
		if g.Kind == core.GapBed { // after her nights, it depends on a landing that she may no longer be told
			g.Shows.Until = core.StartOf(g.Nights.To)
		}
		if g.About == bed.Booking && g.Shows.Has(now) {
			return g
		}
	}
	return none
}
