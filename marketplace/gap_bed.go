package marketplace

import (
	"math"
	"slices"
)

func (p *plan) bedGaps(s Span) []Gap {
	var held []Range
	var all []Gap
	for i, b := range p.beds {
		if !b.holds(s) {
			if !b.LeftOn.IsZero() {
				held = append(held, b.stayed())
			}
			continue
		}
		held = append(held, b.nights())
		for _, other := range p.beds[:i] {
			if both := b.Dates.Clip(other.Dates); both.Nights() > 0 && b.promised(s) && other.promised(s) && other.holds(s) {
				spare := b
				if other.State < b.State { // the one that has got less far
					spare = other
				}
				if spare.State != StateArrived { // else see countedTwice
					all = append(all, Gap{Kind: GapDouble, About: spare.Booking, Nights: both, Shows: Span{math.MinInt64, startOf(both.To)}})
				}
			}
		}
	}
	for _, x := range p.arrival.Arranged {
		if x.Gap == GapBed {
			held = append(held, x.Days)
		}
	}
	held = joinRanges(held)
	for _, missing := range subtractRanges([]Range{p.wanted}, held) {
		g := Gap{Kind: GapBed, Nights: missing, All: missing == p.wanted, Shows: Span{math.MinInt64, startOf(missing.To)}}
		if g.Cause, g.About = p.broke(missing, s); g.Cause == CauseNone {
			g.Shows.From = startOf(missing.From - BedAhead)
		}
		if g.All && !overlapsAny(held, Range{missing.To, missing.To + bedBehind}) {
			g.Shows.Until = max(g.Shows.Until, p.arrival.Facts.At+bedBehind*24*60*60)
		}
		all = append(all, g)
	}
	for _, b := range p.beds {
		if b.awaited(s) && !slices.ContainsFunc(all, func(g Gap) bool { return g.About == b.Booking }) && (p.early(&b) || p.stranded(&b, held)) {
			all = append(all, Gap{Kind: GapAstray, Cause: CauseMoved, About: b.Booking, Nights: b.Dates, Shows: Span{math.MinInt64, startOf(b.Dates.To)}})
		}
	}
	return all
}

// awaited tells whether a host waits for the guest to come.
func (b *PlannedBed) awaited(s Span) bool {
	return b.State != StateArrived && b.promised(s) && b.holds(s)
}

// early tells whether a bed begins before the landing. One night ahead counts as meant unless the landing has moved.
func (p *plan) early(b *PlannedBed) bool {
	first := NightOf(p.arrival.Facts.At)
	if p.arrival.LandsSince.IsZero() {
		first--
	}
	return b.Dates.From < first && !p.arrival.ArrangedFor(GapAstray)
}

// stranded tells whether a bed lies after all nights wanted and goes on from no other.
func (p *plan) stranded(b *PlannedBed, held []Range) bool {
	return p.arrival.Facts.Nights > 0 && b.Dates.From > p.wanted.To+bedBehind && !overlapsAny(held, Range{b.Dates.From - 1, b.Dates.From}) &&
		!p.arrival.ArrangedFor(GapAstray)
}

// countedTwice is the nights for which the guest is noted in two rooms. Each gap is about the stay that began first.
func (p *plan) countedTwice() (all []Gap) {
	for i, b := range p.beds {
		for _, first := range p.beds[:i] {
			both := b.stayed().Clip(first.stayed())
			if both.Nights() <= 0 || b.Room == first.Room {
				continue
			}
			if b.ArrivedOn < first.ArrivedOn {
				first = b
			}
			all = append(all, Gap{Kind: GapCountedTwice, About: first.Booking, Nights: both, Shows: Span{math.MinInt64, startOf(both.From + notedBack)}})
		}
	}
	return all
}

func (b *PlannedBed) stayed() Range {
	return (&Booking{Dates: b.Dates, ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn}).stay(nil)
}

// broke is what was to give the nights a bed and does not, the last of several.
func (p *plan) broke(missing Range, s Span) (cause GapCause, about ID) {
	var last Instant
	for _, b := range p.beds {
		c := b.broke(missing, s)
		if c == CauseNotCome && p.arrival.LandsSince > b.Ended {
			continue // the new landing is recorded
		}
		if c != CauseNone && (cause == CauseNone || b.Ended >= last) {
			cause, about, last = c, b.Booking, b.Ended
		}
	}
	if cause != CauseNone {
		return cause, about
	}
	for _, b := range p.beds {
		if b.awaited(s) && (missing.From == p.wanted.From || missing.From == b.Dates.To && p.early(&b)) {
			return CauseMoved, b.Booking
		}
	}
	return CauseNone, ID{}
}

// promised tells whether the guest still counts on the booking.
func (b *PlannedBed) promised(s Span) bool {
	return b.State == StateAccepted && s.From <= b.Deadline || b.State == StateConfirmed || b.State == StateArrived
}

// holds tells whether its nights have a bed.
func (b *PlannedBed) holds(s Span) bool {
	return b.promised(s) && b.Out == CauseNone || b.State == StateCompleted || b.State == StateEndedEarly || b.State == StateMoved
}

// nights is those that had or have a bed.
func (b *PlannedBed) nights() Range {
	nights := b.Dates
	if !b.ArrivedOn.IsZero() {
		nights.From = min(nights.From, b.ArrivedOn)
	}
	if !b.LeftOn.IsZero() || b.State == StateMoved {
		nights.To = b.LeftOn
	}
	return nights
}

func (b *PlannedBed) broke(missing Range, s Span) GapCause {
	if !b.Dates.Overlaps(missing) {
		return CauseNone
	}
	switch {
	case b.promised(s):
		return b.Out
	case b.State == StateConflict:
		return CauseConflict
	case !b.ArrivedOn.IsZero() && b.LeftOn.IsZero():
		return CauseStaying
	case b.State == StateNoShow && b.ArrivedOn.IsZero():
		return CauseNotCome
	case b.State == StateCancelled && b.By == SideHost:
		return CauseCancelled
	case b.State == StateEndedEarly:
		return CauseLeft
	case b.State == StateAccepted, b.State == StateExpired:
		return CauseLapsed
	}
	return CauseNone
}
