package marketplace

import (
	"cmp"
	"math"
	"slices"
)

// How many days in advance a missing bed or pickup is shown. A broken agreement is shown at once.
const (
	BedAhead    = 21
	PickupAhead = 14
	bedBehind   = 7 // after a landing without any bed
)

// GapCause is what broke a plan that was complete.
type GapCause uint8

// The causes.
const (
	CauseNone        GapCause = iota // never arranged
	CauseCancelled                   // the host's side or the volunteer cancelled
	CauseSuspended                   // the room is suspended
	CauseGone                        // the host or volunteer has left
	CauseMoved                       // the landing moved, and this did not
	CauseLeft                        // the guest had to leave early
	CauseNotCome                     // the guest did not come
	CauseLapsed                      // accepted, and not confirmed in time
	CauseConflict                    // the nights were given to somebody else
	CauseStaying                     // the guest came although the booking had ended
	CauseDeclined                    // the host or volunteer declined, and nobody else has been asked
	CauseArranged                    // something else was arranged outside Settle
	CauseTooSmall                    // more people are coming than the room or car takes
	CauseNeeds                       // the listing does not meet a need
	CauseAway                        // the volunteer is away that day
	CauseUnavailable                 // the room can no longer be used, for a reason that is not given
	CauseUnapproved                  // the host or volunteer lacks an approval that is required
	CauseChanged                     // there is some other [Objection]
	CauseRedirected                  // the driver has not been told that the guest is going somewhere else
	CauseLeaving                     // the guest has somewhere else to live well before the stay ends
	CauseHomeLost                    // the guest's own home fell through
	CauseReplaced                    // a volunteer has taken over from the transport that was arranged outside Settle
)

// Span is the half-open time interval [From, Until).
type Span struct{ From, Until Instant }

// Has reports whether the instant lies in the span.
func (s Span) Has(at Instant) bool { return s.From <= at && at < s.Until }

func (s Span) clip(o Span) Span { return Span{max(s.From, o.From), min(s.Until, o.Until)} }

const endOfTime Instant = math.MaxInt64

// Gap is one thing that is missing or wrong in a newcomer's plan.
type Gap struct {
	Kind   GapKind
	Cause  GapCause
	About  ID    // the booking or pairing that is broken or surplus
	Nights Range // without a bed, or with two
	All    bool  // no night at all has a bed
	Holds  Span  // when the gap exists, given the deadlines
	Shows  Span  // when it needs attention
	Moving bool  // the 2 rooms are a [Gap.PlannedMove]; only queries set it

	Expected Date // the day for which a taxi or colleague was arranged, if the flight has changed since; likewise
}

// OfPickup reports whether the gap is about who meets the newcomer, not about their bed.
func (g Gap) OfPickup() bool { return g.Nights == Range{} }

// PlannedBed holds the fields of a booking that gaps depend on.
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
	Out       GapCause // why its room is unavailable: suspended, or the host has left
	Shared    bool     // other guests are on it too
}

// PlannedPickup holds the fields of a pickup's pairing that gaps depend on.
type PlannedPickup struct {
	Pairing  ID
	State    PairingState // as the entries say
	Deadline Instant      // of a request
	At       Instant
	Asked    Instant
	By       Side // who withdrew it; SideHost is the volunteer
	Gone     bool // the volunteer has left
}

// BedOf converts a booking of the room to a PlannedBed.
func (r *Room) BedOf(sys *System, b *Booking) PlannedBed {
	return PlannedBed{
		Booking: b.ID, State: b.State, Deadline: b.Lapses(), Dates: b.Dates, LeftOn: b.LeftOn, By: b.By, Reason: b.Reason, Ended: b.EndedAt,
		Room: r.ID, ArrivedOn: b.ArrivedOn, Out: RoomOut(r.State, sys.HasLeft(r.HostPerson(), RoleHost)),
		Shared: len(b.Guests()) > 1,
	}
}

// RoomOut returns why a room is unavailable even to booked guests. left means that its host has left.
func RoomOut(state RoomState, left bool) GapCause {
	switch {
	case state == RoomSuspended:
		return CauseSuspended
	case left:
		return CauseGone
	}
	return CauseNone
}

// PickupOf converts a pairing of the offer to a PlannedPickup.
func (o *Offer) PickupOf(sys *System, p *Pairing) PlannedPickup {
	return PlannedPickup{
		Pairing: p.ID, State: p.State, Deadline: p.Facts.Deadline, At: p.Facts.At, Asked: p.AskedAt, By: p.TakenBackBy, Gone: sys.HasLeft(o.Facts.Volunteer, 0),
	}
}

// NightsToSearch returns the nights that a search for a room starts with: those to book and, for a landing from 04:00
// to 06:00, the night in progress as well.
func NightsToSearch(lands Instant, nights int) Range {
	return Range{NightOf(lands), (&ArrivalFacts{At: lands, Nights: nights}).Stay().To}
}

// GapsOf returns what is missing or wrong in an arrival's plan. It is pure and does not use the current time: each gap
// carries the interval in which it exists.
func GapsOf(a *Arrival, beds []PlannedBed, pickups []PlannedPickup) []Gap {
	p := plan{arrival: a, beds: beds, pickups: pickups, need: needOf(a, beds)}
	var all []Gap
	for _, s := range p.spans() {
		found := p.during(s)
		for _, g := range found {
			g.Holds, g.Shows = s, g.Shows.clip(s)
			if last := len(all) - 1; last >= 0 && len(found) == 1 && all[last].continuedBy(&g) {
				all[last].Holds.Until, all[last].Shows.Until = s.Until, max(all[last].Shows.Until, g.Shows.Until)
				continue
			}
			all = append(all, g)
		}
	}
	return all
}

func (g *Gap) continuedBy(next *Gap) bool {
	return g.Holds.Until == next.Holds.From && g.Kind == next.Kind && g.Cause == next.Cause && g.About == next.About && g.Nights == next.Nights && g.All == next.All
}

// plan is the input for computing an arrival's gaps.
type plan struct {
	arrival *Arrival
	beds    []PlannedBed
	pickups []PlannedPickup
	need
}

// spans splits time at the deadlines, so that no agreement changes within a span.
func (p *plan) spans() []Span {
	ends := []Instant{endOfTime}
	for _, b := range p.beds {
		if b.State == StateAccepted || p.arrival.Closed && b.State == StateRequested && !b.Deadline.IsZero() {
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
	return slices.Concat(p.bedGaps(s), p.replacedBeds(s), p.pickupGaps(s), p.countedTwice())
}

// closed returns a gap for a booking or pickup that is still active for a closed arrival.
func (p *plan) closed(s Span) []Gap {
	for _, b := range p.beds {
		if b.State == StateArrived && b.Out != CauseNone {
			return []Gap{{Kind: GapBed, Cause: b.Out, About: b.Booking, Nights: b.Dates, Shows: Span{math.MinInt64, startOf(b.Dates.To)}}}
		}
		if (b.State != StateArrived || b.Shared) && b.promised(s) || b.asked(s) {
			return []Gap{{Kind: GapClosed, About: b.Booking, Nights: b.Dates, Shows: Span{math.MinInt64, startOf(b.Dates.To)}}}
		}
	}
	for _, h := range p.pickups {
		if h.expects(s) {
			return []Gap{{Kind: GapClosed, About: h.Pairing, Shows: Span{math.MinInt64, LandedBy(h.At)}}}
		}
	}
	return nil
}

// startOf returns the instant at which a date begins in the United Kingdom.
func startOf(d Date) Instant { return londonTime(d, 0) }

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
				if other.State < b.State { // the one in the earlier state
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
	for _, missing := range p.wanted.Without(held...) {
		g := Gap{Kind: GapBed, Nights: missing, All: missing == p.wanted && p.isWholeStay(), Shows: Span{math.MinInt64, startOf(missing.To)}}
		if g.Cause, g.About = p.broke(missing, s); g.Cause == CauseNone {
			g.Shows.From = startOf(missing.From - BedAhead)
		}
		if g.All && !overlapsAny(held, Range{missing.To, missing.To + bedBehind}) {
			g.Shows.Until = max(g.Shows.Until, p.arrival.Facts.At+bedBehind*24*60*60)
			if p.arrival.Facts.Nights == 0 && !p.hasSettled() { // nobody has said how long they need
				g.Shows.Until = p.arrival.Facts.At + UsualNights*24*60*60
			}
		}
		all = append(all, g)
	}
	for _, b := range p.beds {
		if b.awaited(s) && !slices.ContainsFunc(all, func(g Gap) bool { return g.About == b.Booking }) && (p.early(&b) || p.stranded(&b, held)) {
			until := b.Dates.To
			if !p.early(&b) && p.arrival.ArrangedFor(GapBed) { // by then, they have stayed there
				until = p.wanted.To
			}
			all = append(all, Gap{Kind: GapAstray, Cause: CauseMoved, About: b.Booking, Nights: b.Dates, Shows: Span{math.MinInt64, startOf(until)}})
		}
		if p.followsSharers(&b) || b.beganBeforeLanding(p.arrival) {
			until := p.wanted.From + bedBehind
			if !b.Shared { // nobody may have been there, so its rent is in doubt to the end
				until = max(until, b.Dates.To)
			}
			shows := Span{math.MinInt64, startOf(until)}
			all = append(all, Gap{Kind: GapAstray, Cause: CauseMoved, About: b.Booking, Nights: b.Dates, Shows: shows})
		}
	}
	return all
}

// isWholeStay is false if an own home has taken the place of the first nights or the last.
func (p *plan) isWholeStay() bool {
	if p.homeFrom.IsZero() && p.lostFrom.IsZero() {
		return true
	}
	stay := p.arrival.Facts.Stay()
	return p.wanted.From == stay.From && cmp.Or(p.homeFrom, MaxDate) >= stay.To
}

// hasSettled reports whether the guest has lived somewhere, so that later stays have nothing to do with the landing.
func (p *plan) hasSettled() bool {
	return !p.homeFrom.IsZero() || !p.lostFrom.IsZero() || p.hasStayed()
}

func (p *plan) hasStayed() bool {
	return slices.ContainsFunc(p.beds, func(b PlannedBed) bool { return !b.ArrivedOn.IsZero() })
}

// followsSharers reports whether a shared stay has begun without this guest, who lands later.
func (p *plan) followsSharers(b *PlannedBed) bool {
	return b.Shared && b.State == StateArrived && b.ArrivedOn < NightOf(p.arrival.Facts.At) && p.early(b)
}

// beganBeforeLanding reports whether the landing has moved to after the recorded arrival, which may have been assumed.
func (b *PlannedBed) beganBeforeLanding(a *Arrival) bool {
	hasMoved := !a.LandsSince.IsZero() && !a.ArrangedFor(GapAstray)
	return hasMoved && b.State == StateArrived && landsLate(b.ArrivedOn, a.Facts.At)
}

// awaited reports whether a host waits for the guest to come.
func (b *PlannedBed) awaited(s Span) bool {
	return b.State != StateArrived && b.promised(s) && b.holds(s)
}

// early reports whether a bed starts before the landing. One night early counts as intended unless the landing moved.
func (p *plan) early(b *PlannedBed) bool {
	first := NightOf(p.arrival.Facts.At)
	if p.arrival.LandsSince.IsZero() {
		first--
	}
	return b.Dates.From < first && !p.arrival.ArrangedFor(GapAstray)
}

// stranded reports whether a bed starts well after the nights wanted and does not continue another.
func (p *plan) stranded(b *PlannedBed, held []Range) bool {
	return p.arrival.Facts.Nights > 0 && b.Dates.From > p.wanted.To+bedBehind && !overlapsAny(held, Range{b.Dates.From - 1, b.Dates.From}) &&
		!p.arrival.ArrangedFor(GapAstray) && !p.hasSettled()
}

// countedTwice returns the nights for which the guest is noted in two rooms. Each gap is about the stay that began first.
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
			all = append(all, Gap{Kind: GapCountedTwice, About: first.Booking, Nights: both, Shows: Span{math.MinInt64, startOf(both.From + maxNoteAge)}})
		}
	}
	return all
}

func (b *PlannedBed) stayed() Range {
	return (&Booking{Dates: b.Dates, ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn}).stay(nil)
}

// broke returns the latest booking that should have covered the missing nights, and why it does not.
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
		if b.awaited(s) && !p.hasStayed() && (missing.From == p.arrival.Facts.Wanted().From || missing.From == b.Dates.To && p.early(&b)) {
			return CauseMoved, b.Booking
		}
	}
	if about = p.declined(missing); !about.IsZero() {
		return CauseDeclined, about
	}
	if !p.lostFrom.IsZero() && missing.To > p.lostFrom {
		return CauseHomeLost, ID{}
	}
	return CauseNone, ID{}
}

// asked reports whether the booking is an open request during s.
func (b *PlannedBed) asked(s Span) bool {
	return b.State == StateRequested && s.From <= cmp.Or(b.Deadline, endOfTime)
}

// promised reports whether the booking is still agreed during s.
func (b *PlannedBed) promised(s Span) bool {
	return b.State == StateAccepted && s.From <= b.Deadline || b.State == StateConfirmed || b.State == StateArrived
}

// holds reports whether the booking provides, or provided, a bed.
func (b *PlannedBed) holds(s Span) bool {
	return b.promised(s) && b.Out == CauseNone || b.State == StateCompleted || b.State == StateEndedEarly || b.State == StateMoved
}

// isTakenAway reports whether a booking cannot begin, although the guest's side still wanted it.
func (b *PlannedBed) isTakenAway() bool {
	return b.State == StateCancelled && b.By == SideHost || b.State == StateConflict || b.State == StateConfirmed && b.Out != CauseNone
}

// nights returns the nights that the booking covers, using the actual arrival and departure.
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
