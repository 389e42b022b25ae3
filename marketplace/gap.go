package marketplace

import (
	"math"
	"slices"
)

// How long before a newcomer needs something its want is shown, in days. What somebody had promised, and broke, shows at
// once.
const (
	BedAhead    = 21
	PickupAhead = 14
	bedBehind   = 7 // after a landing without any bed
)

// GapKind says what a newcomer's plan lacks.
type GapKind uint8

// The kinds of gap, the worst first.
const (
	GapBed          GapKind = iota + 1 // nights without a bed
	GapDouble                          // two beds for the same nights
	GapClosed                          // will not come, and is still booked or met
	GapPickup                          // nobody to meet them
	GapAstray                          // a bed for nights on which they are not here
	GapTwoDrivers                      // somebody expects them who is not needed
	GapCountedTwice                    // noted in two rooms for one night
)

// GapCause says what broke a plan that once held.
type GapCause uint8

// The causes.
const (
	CauseNone      GapCause = iota // never arranged
	CauseCancelled                 // the host's side, or the volunteer, took it back
	CauseSuspended                 // the room is suspended
	CauseGone                      // the host or volunteer has left
	CauseMoved                     // the landing moved, and this did not
	CauseLeft                      // the guest had to leave early
	CauseNotCome                   // the guest did not come
	CauseLapsed                    // accepted, and not confirmed in time
	CauseConflict                  // the nights were given to somebody else
	CauseStaying                   // the guest came although the booking had ended
)

// Span is a time from an instant up to another one, which is not part of it.
type Span struct{ From, Until Instant }

// Has tells whether the instant lies in the span.
func (s Span) Has(at Instant) bool { return s.From <= at && at < s.Until }

func (s Span) clip(o Span) Span { return Span{max(s.From, o.From), min(s.Until, o.Until)} }

const endOfTime Instant = math.MaxInt64

// Gap is one thing that a newcomer's plan lacks, or where it no longer holds.
type Gap struct {
	Kind   GapKind
	Cause  GapCause
	About  ID    // the booking or pairing that no longer holds, or is one too many
	Nights Range // without a bed, or with two
	All    bool  // no night at all has a bed
	Holds  Span  // when it is so, as far as deadlines decide that
	Shows  Span  // when somebody should see to it
}

// PlannedBed is a booking as far as a newcomer's plan rests on it.
type PlannedBed struct {
	Booking   ID
	State     BookingState // as the entries say
	Deadline  Instant      // of an acceptance
	Dates     Range
	Room      ID
	ArrivedOn Date
	LeftOn    Date
	By        Side // who ended it
	Reason    Reason
	Ended     Instant
	Out       GapCause // why its room takes nobody, whatever was promised: suspended or gone
}

// PlannedPickup is a pairing with somebody who meets newcomers, as far as a plan rests on it.
type PlannedPickup struct {
	Pairing  ID
	State    PairingState // as the entries say
	Deadline Instant      // of a question
	At       Instant
	Asked    Instant
	By       Side // who took it back: SideHost is the volunteer's
	Gone     bool // the volunteer has left
}

// BedOf is a booking of the room as a plan rests on it.
func (r *Room) BedOf(sys *System, b *Booking) PlannedBed {
	return PlannedBed{
		Booking: b.ID, State: b.State, Deadline: b.Lapses(), Dates: b.Dates, LeftOn: b.LeftOn, By: b.By, Reason: b.Reason, Ended: b.EndedAt,
		Room: r.ID, ArrivedOn: b.ArrivedOn, Out: RoomOut(r.State, sys.HasLeft(r.Facts.Host, RoleHost)),
	}
}

// RoomOut is why a room takes nobody, whatever was promised; left tells that its host has left.
func RoomOut(state RoomState, left bool) GapCause {
	switch {
	case state == RoomSuspended:
		return CauseSuspended
	case left:
		return CauseGone
	}
	return CauseNone
}

// PickupOf is one of the offer's pairings as a plan rests on it.
func (o *Offer) PickupOf(sys *System, p *Pairing) PlannedPickup {
	return PlannedPickup{
		Pairing: p.ID, State: p.State, Deadline: p.Facts.Deadline, At: p.Facts.At, Asked: p.AskedAt, By: p.TakenBackBy, Gone: sys.HasLeft(o.Facts.Volunteer, 0),
	}
}

// Wanted is the nights for which the arrival wants a bed: from the landing on. Who lands before four in the morning needs
// the night that is under way. Where no number is recorded it is the first night.
func (f *ArrivalFacts) Wanted() Range {
	from := f.At.Date()
	if f.At.Time().In(London).Hour() < 4 {
		from--
	}
	return Range{from, from + Date(max(f.Nights, 1))}
}

// GapsOf is what an arrival's plan lacks and where it no longer holds. It is worked out from what is known alone and knows
// no time of day: each gap says when it is there.
func GapsOf(a *Arrival, beds []PlannedBed, pickups []PlannedPickup) []Gap {
	p := plan{arrival: a, beds: beds, pickups: pickups, wanted: a.Facts.Wanted()}
	// A stay that is under way says how long a bed is needed, whatever the record says.
	for _, b := range beds {
		if b.State == StateArrived && b.Out != CauseNone || a.Facts.Nights == 0 && b.State == StateEndedEarly {
			p.wanted.To = max(p.wanted.To, b.Dates.To)
		}
	}
	// A guest who found a home of their own wants no more nights from then on.
	for _, b := range beds {
		if b.Reason != ReasonFoundOwnHome {
			continue
		}
		switch {
		case b.State == StateEndedEarly:
			p.wanted.To = min(p.wanted.To, b.LeftOn)
		case b.State == StateCancelled && b.By == SideGuest:
			p.wanted.To = min(p.wanted.To, b.Dates.From)
		}
	}
	var all []Gap
	for _, s := range p.spans() {
		found := p.during(s)
		for _, g := range found {
			g.Holds, g.Shows = s, g.Shows.clip(s)
			if last := len(all) - 1; last >= 0 && len(found) == 1 && all[last].goesOn(&g) {
				all[last].Holds.Until, all[last].Shows.Until = s.Until, max(all[last].Shows.Until, g.Shows.Until)
				continue
			}
			all = append(all, g)
		}
	}
	return all
}

func (g *Gap) goesOn(next *Gap) bool {
	return g.Holds.Until == next.Holds.From && g.Kind == next.Kind && g.Cause == next.Cause && g.About == next.About && g.Nights == next.Nights && g.All == next.All
}

// plan is what an arrival counts on.
type plan struct {
	arrival *Arrival
	beds    []PlannedBed
	pickups []PlannedPickup
	wanted  Range
}

// spans is the times between the deadlines: within each the same promises hold.
func (p *plan) spans() []Span {
	ends := []Instant{endOfTime}
	for _, b := range p.beds {
		if b.State == StateAccepted {
			ends = append(ends, b.Deadline+1)
		}
	}
	for _, h := range p.pickups {
		if h.State == PairingAsked {
			ends = append(ends, h.Deadline+1)
		}
	}
	slices.Sort(ends)
	var all []Span
	from := Instant(math.MinInt64)
	for _, end := range slices.Compact(ends) {
		all = append(all, Span{from, end})
		from = end
	}
	return all
}

func (p *plan) during(s Span) []Gap {
	if p.arrival.Closed {
		return append(p.closed(s), p.countedTwice()...)
	}
	return slices.Concat(p.bedGaps(s), p.pickupGaps(s), p.countedTwice())
}

// closed is what still stands for somebody who will not come.
func (p *plan) closed(s Span) []Gap {
	for _, b := range p.beds {
		if b.State == StateArrived && b.Out != CauseNone {
			return []Gap{{Kind: GapBed, Cause: b.Out, About: b.Booking, Nights: b.Dates, Shows: Span{math.MinInt64, startOf(b.Dates.To)}}}
		}
		if b.State != StateArrived && b.promised(s) {
			return []Gap{{Kind: GapClosed, About: b.Booking, Nights: b.Dates, Shows: Span{math.MinInt64, startOf(b.Dates.To)}}}
		}
	}
	for _, h := range p.pickups {
		if h.expects(s) {
			return []Gap{{Kind: GapClosed, About: h.Pairing, Shows: Span{math.MinInt64, h.At}}}
		}
	}
	return nil
}

// startOf is the instant at which a date begins in the United Kingdom.
func startOf(d Date) Instant { return londonTime(d, 0) }
