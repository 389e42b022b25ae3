package command

import (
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

// EndOfTime is the latest possible instant, used when there is no deadline or end.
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

// ContinuedBy reports whether next is the same gap, and begins when this one ends.
func (g *Gap) ContinuedBy(next *Gap) bool {
	return g.Holds.Until == next.Holds.From && g.Kind == next.Kind && g.Cause == next.Cause && g.About == next.About && g.Nights == next.Nights && g.All == next.All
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
	return core.Range{From: max(g.Nights.From, today), To: max(g.Nights.To, today+1)}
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
