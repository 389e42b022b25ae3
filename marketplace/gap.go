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
}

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
	p := plan{arrival: a, beds: beds, pickups: pickups, wanted: a.Facts.Wanted()}
	// A stay that is under way says how long a bed is needed, whatever the record says. If the record has no number
	// of nights, so does a booking that the guest has lost.
	for _, b := range beds {
		lost := b.State == StateEndedEarly || b.isTakenAway() && b.Dates.Overlaps(a.Facts.Stay())
		if b.State == StateArrived && b.Out != CauseNone || a.Facts.Nights == 0 && lost {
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
	wanted  Range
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
		if p.followsSharers(&b) {
			shows := Span{math.MinInt64, startOf(p.wanted.From + bedBehind)}
			all = append(all, Gap{Kind: GapAstray, Cause: CauseMoved, About: b.Booking, Nights: b.Dates, Shows: shows})
		}
	}
	return all
}

// followsSharers reports whether a shared stay has begun without this guest, who lands later.
func (p *plan) followsSharers(b *PlannedBed) bool {
	return b.Shared && b.State == StateArrived && b.ArrivedOn < NightOf(p.arrival.Facts.At) && p.early(b)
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
		!p.arrival.ArrangedFor(GapAstray)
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
		if b.awaited(s) && (missing.From == p.wanted.From || missing.From == b.Dates.To && p.early(&b)) {
			return CauseMoved, b.Booking
		}
	}
	if about = p.declined(missing); !about.IsZero() {
		return CauseDeclined, about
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

const (
	landingTolerance = Instant(15 * 60)     // how far a landing may move before the volunteer must be told
	pickupWindow     = Instant(2 * 60 * 60) // how long after a landing a pickup still matches it
)

func (p *plan) pickupGaps(s Span) []Gap {
	f := &p.arrival.Facts
	g := Gap{Kind: GapPickup, Shows: Span{startOf(f.At.Date() - PickupAhead), LandedBy(f.At)}}
	var meets *PlannedPickup
	for i := range p.pickups {
		switch h := &p.pickups[i]; {
		case h.State == PairingDone && (h.At >= f.At || !p.elsewhere(h)):
			return nil
		case h.expects(s) && !p.elsewhere(h):
			if meets == nil || meets.State != PairingAccepted {
				meets = h
			}
		case h.expects(s):
			g.Cause, g.About = CauseMoved, h.Pairing
		case g.Cause != CauseNone:
		case h.State == PairingAccepted:
			g.Cause, g.About = CauseGone, h.Pairing
		case h.State == PairingWithdrawn && h.By == SideHost:
			g.Cause, g.About = CauseCancelled, h.Pairing
		}
	}
	switch {
	case p.arrival.ArrangedFor(GapPickup):
		return p.replacedDrivers(s)
	case meets != nil:
		return p.spareDrivers(meets)
	case g.Cause != CauseNone:
		g.Shows.From = math.MinInt64
	case f.Airport == "" || f.Route == RouteDomestic:
		return nil
	}
	return []Gap{g}
}

// spareDrivers returns a gap for each accepted pickup other than meets.
func (p *plan) spareDrivers(meets *PlannedPickup) (all []Gap) {
	for i := range p.pickups {
		if h := &p.pickups[i]; h != meets && h.State == PairingAccepted && !h.Gone {
			all = append(all, Gap{Kind: GapTwoDrivers, About: h.Pairing, Shows: Span{math.MinInt64, LandedBy(h.At)}})
		}
	}
	return all
}

// expects reports whether the volunteer has accepted or still can.
func (h *PlannedPickup) expects(s Span) bool {
	return !h.Gone && (h.State == PairingAccepted || h.State == PairingAsked && s.From <= h.Deadline)
}

// elsewhere reports whether a pickup was requested for another time or airport than the current landing.
func (p *plan) elsewhere(h *PlannedPickup) bool {
	after, since := h.At-p.arrival.Facts.At, p.arrival.LandsSince
	switch {
	case h.Asked < p.arrival.AirportSince:
		return true
	case after != 0 && h.Asked <= since && (MayLackTime(h.At) || MayLackTime(p.arrival.Facts.At)):
		return true // the time has become known, or is no longer known
	case MayLackTime(p.arrival.Facts.At):
		return h.At.Date() != p.arrival.Facts.At.Date()
	case since.IsZero():
		return max(after, -after) > clash
	case h.Asked <= since:
		return max(after, -after) > landingTolerance
	}
	return MissesLanding(h.At, p.arrival.Facts.At) // the lead may not have known of the change
}

// MissesLanding reports whether a pickup at this time is too early or too late for the landing.
func MissesLanding(pickup, lands Instant) bool {
	if MayLackTime(lands) {
		return pickup.Date() != lands.Date()
	}
	return pickup-lands < -landingTolerance || pickup-lands > pickupWindow
}

// Ways returns the commands with which the user can close a gap, the best first. It omits those that would be refused.
func (g *Gap) Ways(v View, arrival ID) []Way {
	a, err := v.Arrival(arrival)
	if err != nil {
		return nil
	}
	return slices.DeleteFunc(g.candidates(v, a), func(w Way) bool { return !w.passes(v) })
}

// Ahead returns the gap's remaining nights, or tonight if all have passed.
func (g *Gap) Ahead(today Date) Range {
	return Range{max(g.Nights.From, today), max(g.Nights.To, today+1)}
}

func (g *Gap) candidates(v View, a *Arrival) []Way {
	if from, to := g.PlannedMove(v, a.ID); to != nil {
		return from.waysToMove(to, DateOf(v.Now()))
	}
	if g.Cause == CauseArranged {
		if ways := g.startLater(v, a); ways != nil {
			return ways
		}
	}
	if ways := g.sharedWays(v, a); ways != nil {
		return ways
	}
	giveBack := func(why Reason) []Way {
		if _, b, err := bookingOf(v, g.About); err == nil && b.State == StateRequested {
			return []Way{{Label: "Withdraw request", Do: WithdrawBooking{Booking: b.ID}}}
		}
		return []Way{
			{Label: "Cancel booking", Do: CancelBooking{Booking: g.About, Side: SideGuest, Reason: why}},
			{Label: "Tell the volunteer", Do: TakeBackPairing{Pairing: g.About, Reason: why}},
		}
	}
	arranged := Way{Label: "Mark as arranged", Do: Arrange{Arrival: a.ID, Gap: g.Kind, Nights: g.Nights}}
	switch g.Kind {
	case GapClosed:
		return giveBack(ReasonArrivalCancelled)
	case GapDouble, GapTwoDrivers:
		return append(giveBack(ReasonAlreadyPlaced), g.keepBooking(a)...)
	case GapMisfit:
		return g.misfitWays(v, a)
	case GapCountedTwice:
		return []Way{{Label: "Mark as left on " + g.Nights.From.Long(), Do: MarkLeft{Booking: g.About, On: g.Nights.From}}}
	case GapAstray:
		arranged.Label = "Keep these dates"
		return append(append(g.proposal(v, a), giveBack(ReasonPlansChanged)...), arranged)
	case GapPickup:
		ways := []Way{{Label: "Ask a volunteer", Do: AskVolunteer{Arrival: a.ID, Wanted: OfferPickup}, Open: true}, arranged}
		if g.Cause == CauseMoved && g.About.IsZero() { // a taxi
			return []Way{arranged, {Label: "Remove arrangement", Do: Unarrange{Arrival: a.ID, Gap: GapPickup}}}
		}
		if g.Cause == CauseMoved {
			ways = slices.Insert(ways, 0, Way{Label: "Ask the driver again", Do: AskVolunteer{Arrival: a.ID, Instead: g.About}})
			ways = append(ways, Way{Label: "Driver can still go", Do: StillGo{Pairing: g.About, Lands: a.Facts.At, Airport: a.Facts.Airport}})
		}
		return ways
	}
	toBook := g.Ahead(DateOf(v.Now()))
	if g.All && g.Nights.Nights() == 1 && a.Facts.Nights == 0 {
		toBook.To = max(toBook.To, a.Facts.Stay().To)
	}
	ways := []Way{findRoom("Find a room", []ID{a.ID}, toBook), arranged}
	switch g.Cause {
	case CauseNotCome:
		return []Way{
			{Label: "View arrival", Do: ChangeArrival{Arrival: a.ID}, Open: true},
			{Label: "Mark as not coming", Do: CloseArrival{Arrival: a.ID, Reason: ReasonArrivalCancelled}},
			arranged,
		}
	case CauseStaying:
		if r, b, err := bookingOf(v, g.About); err == nil && b.Dispute() == nil {
			on := RequestBooking{Room: r.ID, Arrivals: b.Guests(), Dates: Range{DateOf(v.Now()), b.Dates.To}}
			return append([]Way{{Label: "Request longer stay", Do: on}}, ways...)
		}
	case CauseMoved:
		return append(g.proposal(v, a), ways...)
	}
	return ways
}

func findRoom(label string, people []ID, dates Range) Way {
	return Way{Label: label, Do: RequestBooking{Arrivals: people, Dates: dates}, Open: true}
}

// proposal suggests moving the gap's booking to the landing: the whole stay or, if that fails, only its start.
func (g *Gap) proposal(v View, a *Arrival) []Way {
	_, b, err := bookingOf(v, g.About)
	if err != nil || b.AwaitsCalendar() || !b.landTogether(v, a) {
		return nil
	}
	from := max(a.Facts.Wanted().From, DateOf(v.Now()))
	ends := []Date{from + Date(b.Dates.Nights()), b.Dates.To}
	if g.Kind == GapAstray { // no night is missing
		ends = []Date{min(b.Dates.To, ends[0])}
		if b.Dates.From > from {
			return nil
		}
	}
	for _, to := range ends {
		if slices.ContainsFunc(b.Changes, func(c BookingChange) bool { return c.State == ChangeRefused && c.Facts.Dates.From == from }) {
			break
		}
		if w := (Way{Label: "Propose new dates", Do: ProposeChange{Booking: b.ID, Side: SideGuest, Dates: Range{from, to}}, Replaces: b.Dates}); w.passes(v) {
			return []Way{w}
		}
	}
	return nil
}

// Label returns the gap as a mark in a list; empty for the zero Gap. Scripts compare it, so it cannot be reworded.
func (g Gap) Label() string {
	label, _ := g.names()
	return label
}

// Words is [Gap.Label] as people read it.
func (g Gap) Words() string {
	label, words := g.names()
	return cmp.Or(words, label)
}

// names returns empty words where the label reads well.
func (g Gap) names() (label, words string) {
	switch {
	case g.Kind == 0:
		return "", ""
	case g.Kind == GapMisfit:
		return g.misfitLabel(), ""
	case g.Kind == GapClosed:
		return "Still expected", "Needs cancelling"
	case g.Kind == GapDouble && g.Moving:
		return "Two rooms", "Move planned"
	case g.Kind == GapDouble:
		return "Two rooms", "2 rooms booked"
	case g.Kind == GapCountedTwice:
		return "Counted twice", "Stays overlap"
	case g.Kind == GapTwoDrivers:
		return "Two drivers", "Extra driver not cancelled"
	case g.Kind == GapPickup && g.Cause == CauseMoved:
		return "Pickup: other time", "Flight changed"
	case g.Kind == GapPickup:
		return "No pickup", ""
	case g.Kind == GapAstray, g.Cause == CauseMoved:
		return "Other dates", "Dates do not match"
	case g.Cause == CauseSuspended:
		return "Room suspended", ""
	case g.Cause == CauseUnavailable:
		return "Room not available", ""
	case g.Cause == CauseGone:
		return "Host has left", ""
	case g.Cause == CauseCancelled:
		return "Host cancelled", ""
	case g.Cause == CauseNotCome:
		return "Did not come", "Did not arrive"
	case g.Cause == CauseStaying:
		return "Staying, not booked", "Needs rebooking"
	case g.All:
		return "No bed", ""
	}
	day := g.Nights.From.Time().Format("2 Jan")
	if g.Nights.Nights() == 1 {
		return "No bed " + day, "No bed on " + day
	}
	return "No bed " + day, "No bed from " + day
}

// OfPickup reports whether the gap is about who meets the newcomer, not about their bed.
func (g Gap) OfPickup() bool { return g.Nights == Range{} }
