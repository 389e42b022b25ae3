package guests

import (
	"cmp"
	"math"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// declined returns the request that a host last declined for the missing nights, unless another host has been asked since.
func (p *Plan) declined(missing core.Range) (about core.ID) {
	var last core.Instant
	for _, b := range p.Beds {
		if b.State == core.StateDeclined && b.Dates.Overlaps(missing) && b.Ended >= last {
			about, last = b.Booking, b.Ended
		}
	}
	if slices.ContainsFunc(p.Beds, func(b command.PlannedBed) bool {
		return b.State == core.StateRequested && b.Dates.Overlaps(missing) && (b.Deadline.IsZero() || b.Deadline > last)
	}) {
		return core.ID{}
	}
	return about
}

// replacedBeds returns a gap for each booking whose first nights, or all of them, have been arranged outside Settle.
func (p *Plan) replacedBeds(s core.Span) (all []command.Gap) {
	for _, b := range p.Beds {
		nights := core.Range{From: b.Dates.From, To: b.Dates.From}
		for _, x := range p.Arrival.Arranged {
			if ReplacesBed(x, core.Range{From: b.Dates.From, To: b.Dates.From + 1}) {
				nights.To = max(nights.To, min(x.Days.To, b.Dates.To))
			}
		}
		if b.Awaited(s) && p.Arrival.HomeDuring(b.Dates) == b.Dates {
			nights = b.Dates
		}
		if b.Awaited(s) && (nights == b.Dates || nights.Nights() > 0 && !p.Arrival.ArrangedFor(core.GapAstray)) {
			shows := core.Span{From: math.MinInt64, Until: core.StartOf(nights.To)}
			all = append(all, command.Gap{Kind: core.GapDouble, Cause: command.CauseArranged, About: b.Booking, Nights: nights, Shows: shows})
		}
	}
	return all
}

// ReplacesBed reports whether a bed arranged outside Settle covers all the nights.
func ReplacesBed(a core.Arrangement, nights core.Range) bool {
	return a.Gap == core.GapBed && a.Days.Clip(nights) == nights
}

// replacedDrivers returns a gap for each volunteer who expects, or has been asked, to meet someone who has other transport.
func (p *Plan) replacedDrivers(s core.Span) (all []command.Gap) {
	for _, h := range p.Pickups {
		if h.Expects(s) {
			all = append(all, command.Gap{Kind: core.GapTwoDrivers, Cause: command.CauseArranged, About: h.Pairing, Shows: core.Span{From: math.MinInt64, Until: core.LandedBy(h.At)}})
		}
	}
	return all
}

// Shortfall is what a room lacks for its guests that it did not lack when the lead chose it.
type Shortfall struct {
	Arrival        core.ID // the guest whom it concerns most
	People, Sleeps int
	TooSmall       bool
	Needs          core.Needs
}

// ShortfallOf compares the guests and the listing now with both as they were when the host was asked. So it does not
// repeat a caution that the lead has already seen. It is zero for someone who cannot read the guests' needs.
func ShortfallOf(v command.View, r *core.Room, b *core.Booking) (s Shortfall, err error) {
	sent, err := v.Opened(b.NamesIn())
	if err != nil || len(sent) == 0 {
		return s, err
	}
	then := b.ListingThen()
	known, guests := core.NeedsOf(sent), b.Guests()
	var all core.Needs
	for _, id := range guests {
		needs, err := NeedsNow(v, id)
		if err != nil {
			return Shortfall{}, command.UnlessMissing(err)
		}
		lacks := needs.Unsaid(&r.Facts) &^ known.Unsaid(then) &^ (core.NeedsOfSize | core.NeedQuiet)
		if s.Arrival.IsZero() && (lacks != 0 || needs.Heads(1) > known.Heads(1)) {
			s.Arrival = id
		}
		all, s.Needs = all|needs, s.Needs|lacks
	}
	s.Arrival, s.People, s.Sleeps = cmp.Or(s.Arrival, guests[0]), all.Heads(len(guests)), r.Facts.Capacity()
	s.TooSmall = s.People-s.Sleeps > max(0, known.Heads(len(guests))-then.Capacity())
	return s, nil
}

// Affected returns the guests whose bed is in doubt. That is all of them if the room is too small.
func (s Shortfall) Affected(v command.View, b *core.Booking) (all []core.ID, _ error) {
	for _, id := range b.Guests() {
		needs, err := NeedsNow(v, id)
		if command.UnlessMissing(err) != nil {
			return nil, err
		}
		if s.TooSmall || needs&s.Needs != 0 {
			all = append(all, id)
		}
	}
	return all, nil
}

// Gap returns the shortfall as a gap of a booking. Its Kind is zero if the room still fits.
func (s Shortfall) Gap(b *core.Booking) command.Gap {
	switch {
	case s.TooSmall:
		return MisfitGap(command.CauseTooSmall, b.ID, b.Dates, core.StartOf(b.Dates.To))
	case s.Needs != 0:
		return MisfitGap(command.CauseNeeds, b.ID, b.Dates, core.StartOf(b.Dates.To))
	}
	return command.Gap{}
}

// MisfitGap returns the gap for an arrangement that no longer fits. Where every full computer can tell, [arrivals.GapsOf]
// includes it. Needs and family size are encrypted and days away are a statement, so the gaps that depend on those are
// worked out when read.
func MisfitGap(cause command.GapCause, about core.ID, nights core.Range, until core.Instant) command.Gap {
	during := core.Span{From: math.MinInt64, Until: until}
	return command.Gap{Kind: core.GapMisfit, Cause: cause, About: about, Nights: nights, Holds: during, Shows: during}
}

// RefuseKeepingRoom refuses a room that would still be missing from the guest's plan.
func RefuseKeepingRoom(v command.View, r *core.Room, b *core.Booking) error {
	c, err := command.RoomClearance(v, r)
	switch out := BedOf(r, v.System(), b).Out; {
	case err != nil:
		return err
	case c.Stopped || out == command.CauseSuspended:
		return core.Errorf(core.Refused, "You cannot keep this room, because it is not available. Find another room, or speak to your coordinator.")
	case out == command.CauseGone:
		return core.Errorf(core.Refused, "You cannot keep this room, because its host has left the scheme. Find another room. "+
			"If the host and guest agree to continue outside Settle, mark the bed as arranged.")
	}
	return nil
}
