package guests

import (
	"cmp"
	"math"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// How many days in advance a missing bed or pickup is shown. A broken agreement is shown at once.
const (
	BedAhead    = 21
	PickupAhead = 14
	BedBehind   = 7 // after a landing without any bed
)

// BedOf converts a booking of the room to a PlannedBed.
func BedOf(r *core.Room, sys *core.System, b *core.Booking) command.PlannedBed {
	return command.PlannedBed{
		Booking: b.ID, State: b.State, Deadline: b.Lapses(), Dates: b.Dates, LeftOn: b.LeftOn, By: b.By, Reason: b.Reason, Ended: b.EndedAt,
		Room: r.ID, ArrivedOn: b.ArrivedOn, Out: RoomOut(r.State, sys.HasLeft(r.HostPerson(), core.RoleHost)),
		Shared: len(b.Guests()) > 1, Host: r.HostPerson(), Accepted: max(b.AcceptedAt, b.ConsentAt),
		FirstLeft: b.FirstDeparture(core.ID{}), ArrivalPutOff: b.ArrivalWasPutOff(),
	}
}

// RoomOut returns why a room is unavailable even to booked guests. left means that its host has left.
func RoomOut(state core.RoomState, left bool) command.GapCause {
	switch {
	case state == core.RoomSuspended:
		return command.CauseSuspended
	case left:
		return command.CauseGone
	}
	return command.CauseNone
}

// NightsToSearch returns the nights that a search for a room starts with: those to book and, for a landing from 04:00
// to 06:00, the night in progress as well.
func NightsToSearch(lands core.Instant, nights int) core.Range {
	return core.Range{From: NightOf(lands), To: (&core.ArrivalFacts{At: lands, Nights: nights}).Stay().To}
}

// Plan is the input for computing an arrival's gaps.
type Plan struct {
	Arrival *core.Arrival
	Beds    []command.PlannedBed
	Pickups []core.PlannedPickup
	BedNeed
}

// Spans splits time at the deadlines, so that no agreement changes within a span.
func (p *Plan) Spans() []core.Span {
	ends := []core.Instant{command.EndOfTime}
	for _, b := range p.Beds {
		if b.State == core.StateAccepted || p.Arrival.Closed && b.State == core.StateRequested && !b.Deadline.IsZero() {
			ends = append(ends, b.Deadline+1)
		}
	}
	for _, h := range p.Pickups {
		if h.State == core.PairingAsked {
			ends = append(ends, h.Deadline+1)
		}
	}
	slices.Sort(ends)
	var all []core.Span
	from := core.Instant(math.MinInt64)
	for _, end := range slices.Compact(ends) {
		all = append(all, core.Span{From: from, Until: end})
		from = end
	}
	return all
}

// During returns the gaps in one of the [Plan.Spans].
func (p *Plan) During(s core.Span) []command.Gap {
	if p.Arrival.Closed {
		return append(p.closed(s), p.countedTwice()...)
	}
	return slices.Concat(p.bedGaps(s), p.replacedBeds(s), p.pickupGaps(s), p.countedTwice())
}

// closed returns a gap for a booking or pickup that is still active for a closed arrival.
func (p *Plan) closed(s core.Span) []command.Gap {
	for _, b := range p.Beds {
		if b.State == core.StateArrived && b.Out != command.CauseNone {
			return []command.Gap{{Kind: core.GapBed, Cause: b.Out, About: b.Booking, Nights: b.Dates, Shows: core.Span{From: math.MinInt64, Until: core.StartOf(b.Dates.To)}}}
		}
		if (b.State != core.StateArrived || b.Shared) && b.Promised(s) || b.Asked(s) {
			return []command.Gap{{Kind: core.GapClosed, About: b.Booking, Nights: b.Dates, Shows: core.Span{From: math.MinInt64, Until: core.StartOf(b.Dates.To)}}}
		}
	}
	for _, h := range p.Pickups {
		if h.Expects(s) {
			return []command.Gap{{Kind: core.GapClosed, About: h.Pairing, Shows: core.Span{From: math.MinInt64, Until: core.LandedBy(h.At)}}}
		}
	}
	return nil
}

func (p *Plan) bedGaps(s core.Span) []command.Gap {
	var held []core.Range
	var all []command.Gap
	for i, b := range p.Beds {
		if !b.Holds(s) {
			if !b.LeftOn.IsZero() {
				held = append(held, b.Stayed())
			}
			continue
		}
		held = append(held, b.Nights())
		for _, other := range p.Beds[:i] {
			if both := b.Dates.Clip(other.Dates); both.Nights() > 0 && b.Promised(s) && other.Promised(s) && other.Holds(s) {
				spare := b
				if other.State < b.State { // the one in the earlier state
					spare = other
				}
				if spare.State != core.StateArrived { // else see countedTwice
					all = append(all, command.Gap{Kind: core.GapDouble, About: spare.Booking, Nights: both, Shows: core.Span{From: math.MinInt64, Until: core.StartOf(both.To)}})
				}
			}
		}
	}
	for _, x := range p.Arrival.Arranged {
		if x.Gap == core.GapBed {
			held = append(held, x.Days)
		}
	}
	for _, missing := range p.Wanted.Without(held...) {
		g := command.Gap{Kind: core.GapBed, Nights: missing, All: missing == p.Wanted && p.isWholeStay(), Shows: core.Span{From: math.MinInt64, Until: core.StartOf(missing.To)}}
		if g.Cause, g.About = p.broke(missing, s); g.Cause == command.CauseNone {
			g.Shows.From = core.StartOf(missing.From - BedAhead)
		}
		if g.All && !core.OverlapsAny(held, core.Range{From: missing.To, To: missing.To + BedBehind}) {
			g.Shows.Until = max(g.Shows.Until, p.Arrival.Facts.At+BedBehind*24*60*60)
			if p.Arrival.Facts.Nights == 0 && !p.hasSettled() { // nobody has said how long they need
				g.Shows.Until = p.Arrival.Facts.At + core.UsualNights*24*60*60
			}
		}
		all = append(all, g)
	}
	for _, b := range p.Beds {
		if b.Awaited(s) && !slices.ContainsFunc(all, func(g command.Gap) bool { return g.About == b.Booking }) && (p.early(&b) || p.stranded(&b, held)) {
			until := b.Dates.To
			if !p.early(&b) && p.Arrival.ArrangedFor(core.GapBed) { // by then, they have stayed there
				until = p.Wanted.To
			}
			all = append(all, command.Gap{Kind: core.GapAstray, Cause: command.CauseMoved, About: b.Booking, Nights: b.Dates, Shows: core.Span{From: math.MinInt64, Until: core.StartOf(until)}})
		}
		if p.followsSharers(&b) || b.BeganBeforeLanding(p.Arrival) {
			until := p.Wanted.From + BedBehind
			if !b.Shared { // nobody may have been there, so its rent is in doubt to the end
				until = max(until, b.Dates.To)
			}
			shows := core.Span{From: math.MinInt64, Until: core.StartOf(until)}
			all = append(all, command.Gap{Kind: core.GapAstray, Cause: command.CauseMoved, About: b.Booking, Nights: b.Dates, Shows: shows})
		}
	}
	return all
}

// isWholeStay is false if an own home has taken the place of the first nights or the last.
func (p *Plan) isWholeStay() bool {
	if p.HomeFrom.IsZero() && p.LostFrom.IsZero() {
		return true
	}
	stay := p.Arrival.Facts.Stay()
	return p.Wanted.From == stay.From && cmp.Or(p.HomeFrom, core.MaxDate) >= stay.To
}

// hasSettled reports whether the guest has lived somewhere, so that later stays have nothing to do with the landing.
func (p *Plan) hasSettled() bool {
	return !p.HomeFrom.IsZero() || !p.LostFrom.IsZero() || p.hasStayed()
}

func (p *Plan) hasStayed() bool {
	return slices.ContainsFunc(p.Beds, func(b command.PlannedBed) bool { return !b.ArrivedOn.IsZero() })
}

// followsSharers reports whether a shared stay has begun without this guest, who lands later.
func (p *Plan) followsSharers(b *command.PlannedBed) bool {
	return b.Shared && b.State == core.StateArrived && b.ArrivedOn < NightOf(p.Arrival.Facts.At) && p.early(b)
}

// early reports whether a bed starts before the landing. One night early counts as intended unless the landing moved.
func (p *Plan) early(b *command.PlannedBed) bool {
	first := NightOf(p.Arrival.Facts.At)
	if p.Arrival.LandsSince.IsZero() {
		first--
	}
	return b.Dates.From < first && !p.Arrival.ArrangedFor(core.GapAstray)
}

// stranded reports whether a bed starts well after the nights wanted and does not continue another.
func (p *Plan) stranded(b *command.PlannedBed, held []core.Range) bool {
	return p.Arrival.Facts.Nights > 0 && b.Dates.From > p.Wanted.To+BedBehind && !core.OverlapsAny(held, core.Range{From: b.Dates.From - 1, To: b.Dates.From}) &&
		!p.Arrival.ArrangedFor(core.GapAstray) && !p.hasSettled()
}

// countedTwice returns the nights for which the guest is noted in two rooms. Each gap is about the stay that began first.
func (p *Plan) countedTwice() (all []command.Gap) {
	for i, b := range p.Beds {
		for _, first := range p.Beds[:i] {
			both := b.Stayed().Clip(first.Stayed())
			if both.Nights() <= 0 || b.Room == first.Room {
				continue
			}
			if b.ArrivedOn < first.ArrivedOn {
				first = b
			}
			all = append(all, command.Gap{Kind: core.GapCountedTwice, About: first.Booking, Nights: both, Shows: core.Span{From: math.MinInt64, Until: core.StartOf(both.From + core.MaxNoteAge)}})
		}
	}
	return all
}

// broke returns the latest booking that should have covered the missing nights, and why it does not.
func (p *Plan) broke(missing core.Range, s core.Span) (cause command.GapCause, about core.ID) {
	var last core.Instant
	for _, b := range p.Beds {
		c := broke(&b, missing, s)
		if c == command.CauseNotCome && p.Arrival.LandsSince > b.Ended {
			continue // the new landing is recorded
		}
		if c != command.CauseNone && (cause == command.CauseNone || b.Ended >= last) {
			cause, about, last = c, b.Booking, b.Ended
		}
	}
	if cause != command.CauseNone {
		return cause, about
	}
	for _, b := range p.Beds {
		if b.Awaited(s) && !p.hasStayed() && (missing.From == p.Arrival.Facts.Wanted().From || missing.From == b.Dates.To && p.early(&b)) {
			return command.CauseMoved, b.Booking
		}
	}
	if about = p.declined(missing); !about.IsZero() {
		return command.CauseDeclined, about
	}
	if !p.LostFrom.IsZero() && missing.To > p.LostFrom {
		return command.CauseHomeLost, core.ID{}
	}
	return command.CauseNone, core.ID{}
}

func broke(b *command.PlannedBed, missing core.Range, s core.Span) command.GapCause {
	if !b.Dates.Overlaps(missing) {
		return command.CauseNone
	}
	switch {
	case b.Promised(s):
		return b.Out
	case b.State == core.StateConflict:
		return command.CauseConflict
	case !b.ArrivedOn.IsZero() && b.LeftOn.IsZero():
		return command.CauseStaying
	case b.State == core.StateNoShow && b.ArrivedOn.IsZero():
		return command.CauseNotCome
	case b.State == core.StateCancelled && b.By == core.SideHost:
		return command.CauseCancelled
	case b.State == core.StateEndedEarly:
		return command.CauseLeft
	case b.State == core.StateAccepted, b.State == core.StateExpired:
		return command.CauseLapsed
	}
	return command.CauseNone
}

// nightEnds is the hour until which a time belongs to the previous night.
const nightEnds = 6

// NightOf returns the night that a time belongs to, by the date of its evening. Before 06:00 that is the previous day,
// so a person who lands then needs a bed from that date.
func NightOf(at core.Instant) core.Date {
	if local := at.Time().In(core.London); local.Hour() < nightEnds {
		return at.Date() - 1
	}
	return at.Date()
}

// BedNeed is the nights on which a guest needs a bed.
type BedNeed struct {
	Wanted   core.Range
	HomeFrom core.Date // the first night in their own home, or zero
	LostFrom core.Date // the first night without a home that fell through, or zero
}
