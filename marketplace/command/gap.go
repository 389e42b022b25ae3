package command

import (
	"cmp"
	"math"
	"slices"

	"settle.example/settle/marketplace/core"
)

// BrokenPlan is a newcomer's plan that a command broke.
type BrokenPlan struct {
	Arrival  core.ID
	Gap      Gap
	Sentence string // for the user: "Ada Nwosu, booked from 10 May 2026, needs another bed. Their leads see it."
}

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

const EndOfTime core.Instant = math.MaxInt64

// Gap is one thing that is missing or wrong in a newcomer's plan.
type Gap struct {
	Kind   core.GapKind
	Cause  GapCause
	About  core.ID    // the booking or pairing that is broken or surplus
	Nights core.Range // without a bed, or with two
	All    bool       // no night at all has a bed
	Holds  core.Span  // when the gap exists, given the deadlines
	Shows  core.Span  // when it needs attention
	Moving bool       // the 2 rooms are a [bookings.PlannedMove]; only queries set it

	Expected core.Date // the day for which a taxi or colleague was arranged, if the flight has changed since; likewise
}

// OfPickup reports whether the gap is about who meets the newcomer, not about their bed.
func (g Gap) OfPickup() bool { return g.Nights == core.Range{} }

// PlannedBed holds the fields of a booking that gaps depend on.
type PlannedBed struct {
	Booking   core.ID
	State     core.BookingState // as the entries say
	Deadline  core.Instant      // of an acceptance
	Dates     core.Range
	Room      core.ID
	ArrivedOn core.Date
	LeftOn    core.Date
	By        core.Side // who ended it
	Reason    core.Reason
	Ended     core.Instant
	Out       GapCause // why its room is unavailable: suspended, or the host has left
	Shared    bool     // other guests are on it too
}

// ContinuedBy reports whether next is the same gap, and begins when this one ends.
func (g *Gap) ContinuedBy(next *Gap) bool {
	return g.Holds.Until == next.Holds.From && g.Kind == next.Kind && g.Cause == next.Cause && g.About == next.About && g.Nights == next.Nights && g.All == next.All
}

// BeganBeforeLanding reports whether the landing has moved to after the recorded arrival, which may have been assumed.
func (b *PlannedBed) BeganBeforeLanding(a *core.Arrival) bool {
	hasMoved := !a.LandsSince.IsZero() && !a.ArrangedFor(core.GapAstray)
	return hasMoved && b.State == core.StateArrived && core.LandsLate(b.ArrivedOn, a.Facts.At)
}

// Awaited reports whether a host waits for the guest to come.
func (b *PlannedBed) Awaited(s core.Span) bool {
	return b.State != core.StateArrived && b.Promised(s) && b.Holds(s)
}

// Stayed is [core.Booking.Stay], without notes.
func (b *PlannedBed) Stayed() core.Range {
	return (&core.Booking{Dates: b.Dates, ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn}).Stay(nil)
}

// Asked reports whether the booking is an open request during s.
func (b *PlannedBed) Asked(s core.Span) bool {
	return b.State == core.StateRequested && s.From <= cmp.Or(b.Deadline, EndOfTime)
}

// Promised reports whether the booking is still agreed during s.
func (b *PlannedBed) Promised(s core.Span) bool {
	return b.State == core.StateAccepted && s.From <= b.Deadline || b.State == core.StateConfirmed || b.State == core.StateArrived
}

// Holds reports whether the booking provides, or provided, a bed.
func (b *PlannedBed) Holds(s core.Span) bool {
	return b.Promised(s) && b.Out == CauseNone || b.State == core.StateCompleted || b.State == core.StateEndedEarly || b.State == core.StateMoved
}

// IsTakenAway reports whether a booking cannot begin, although the guest's side still wanted it.
func (b *PlannedBed) IsTakenAway() bool {
	return b.State == core.StateCancelled && b.By == core.SideHost || b.State == core.StateConflict || b.State == core.StateConfirmed && b.Out != CauseNone
}

// Nights returns the nights that the booking covers, using the actual arrival and departure.
func (b *PlannedBed) Nights() core.Range {
	nights := b.Dates
	if !b.ArrivedOn.IsZero() {
		nights.From = min(nights.From, b.ArrivedOn)
	}
	if !b.LeftOn.IsZero() || b.State == core.StateMoved {
		nights.To = b.LeftOn
	}
	return nights
}

func (g Gap) misfitLabel() string {
	switch g.Cause {
	case CauseAway:
		return "Volunteer is away"
	case CauseDeclined:
		return "Volunteer declined"
	case CauseNeeds:
		return "Room may not suit"
	case CauseGone:
		return "Volunteer has left"
	case CauseLeaving:
		return "Leaving early"
	case CauseRedirected:
		return "Driver has old address"
	case CauseUnapproved:
		return g.ofRoomOrHelp("Host not approved", "Volunteer not approved")
	case CauseChanged:
		return g.ofRoomOrHelp("Room needs checking", "Help needs checking")
	}
	return g.ofRoomOrHelp("Room too small", "Car may be too small")
}

func (g Gap) ofRoomOrHelp(room, help string) string {
	if g.OfPickup() {
		return help
	}
	return room
}

// TellDriverBy returns whichever comes next of the real landing and the one in [Gap.Expected], whose time is not kept.
func (g *Gap) TellDriverBy(lands, now core.Instant) core.Instant {
	if g.Expected >= now.Date() && (g.Expected < lands.Date() || core.LandedBy(lands) < now) {
		return core.LandingOn(g.Expected)
	}
	return lands
}

// Ahead returns the gap's remaining nights, or tonight if all have passed.
func (g *Gap) Ahead(today core.Date) core.Range {
	return core.Range{max(g.Nights.From, today), max(g.Nights.To, today+1)}
}

// ToBook returns the nights for which a room is sought. For somebody with no number of nights, only the first is known
// to be missing, and a room is sought for the usual stay.
func (g *Gap) ToBook(f *core.ArrivalFacts) core.Range {
	if g.All && g.Nights == f.Wanted() {
		return f.Stay()
	}
	return g.Nights
}

// RulesOut reports whether nobody may count on an agreement until the lead has dealt with this objection to it.
func (c GapCause) RulesOut() bool { return c == CauseUnapproved || c == CauseAway }

// StillNeeded returns the nights for which the guest would need another bed. A stay lasts until its end is recorded.
func (b *PlannedBed) StillNeeded(now core.Instant) core.Range {
	tonight := now.Date()
	switch {
	case !b.ArrivedOn.IsZero() && b.LeftOn.IsZero():
		return core.Range{tonight, max(b.Dates.To, tonight+1)}
	case b.Promised(core.Span{From: now}):
		return core.Range{max(b.Dates.From, tonight), b.Dates.To}
	}
	return core.Range{}
}

func (b *PlannedBed) IsOccupied() bool { return !b.ArrivedOn.IsZero() && b.LeftOn.IsZero() }

// Unrequested narrows a bed gap to its first nights for which no host is being asked. If there are none, the person is
// waiting for a host, and no page counts them as needing a bed.
func (g Gap) Unrequested(requested []core.Range, today core.Date) (rest Gap, open bool) {
	ahead := g.Ahead(today)
	if g.Kind != core.GapBed || !slices.ContainsFunc(requested, ahead.Overlaps) {
		return g, true
	}
	left := ahead.Without(requested...)
	if len(left) > 0 {
		g.Nights, g.All = left[0], false
	}
	return g, len(left) > 0
}

// GivenUpForHome returns the night from which the guest gave up a booking for their own home, or zero.
func (b *PlannedBed) GivenUpForHome() core.Date {
	switch {
	case b.Reason != core.ReasonFoundOwnHome:
		return 0
	case b.State == core.StateCancelled && b.By == core.SideGuest:
		return b.Dates.From
	}
	return b.LeftOn
}

// Objection is something that would now count against an agreed booking or pairing, and that its lead has not accepted.
type Objection struct {
	Cause GapCause
	Words string // may be empty

	Key   string       // stored when the lead accepts it; it changes if there is something new to accept
	Arose core.Instant // if the key cannot say, because every computer can read it
}

// For returns the booking as it is for one guest. left is how they were taken off it, and may be nil.
func (b PlannedBed) For(left *core.GuestLeft) PlannedBed {
	if left == nil {
		return b
	}
	b.Shared, b.By, b.Reason, b.Deadline = false, core.SideGuest, core.ReasonOther, 0
	if left.OwnHome {
		b.Reason = core.ReasonFoundOwnHome
	}
	if left.On.IsZero() || b.ArrivedOn.IsZero() {
		b.State, b.ArrivedOn, b.LeftOn = core.StateCancelled, 0, 0
	} else {
		b.State, b.LeftOn = core.StateEndedEarly, min(left.On, cmp.Or(b.LeftOn, left.On))
	}
	return b
}
