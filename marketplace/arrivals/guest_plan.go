package arrivals

import (
	"cmp"
	"math"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
)

// GuestPlan is where one guest sleeps each night and who helps them, as far as one reader may know. Every page reads it.
// The stored gaps are an index of the plans that any computer can work out: see [GapsOf].
type GuestPlan struct {
	arrival  *core.Arrival
	now      core.Instant
	beds     []JourneyBed
	pairings []JourneyPairing
	imported []core.Range
	misfits  []command.Gap

	meeterLeft bool
}

// IsClosed reports whether the guest's record is.
func (p *GuestPlan) IsClosed() bool { return p.arrival.Closed }

// PlanOf works out a guest's plan. It is pure, and only uses the arrival, the time and what has been arranged.
func PlanOf(in JourneyInput) GuestPlan {
	p := GuestPlan{arrival: in.Arrival, now: in.Now, beds: in.Beds, pairings: in.Pairings, imported: in.Imported, misfits: in.Misfits}
	p.meeterLeft = in.MeeterLeft
	if len(in.Misfits) == 0 {
		return p
	}
	p.beds, p.pairings = slices.Clone(p.beds), slices.Clone(p.pairings)
	for i, b := range p.beds {
		p.beds[i].Stopped = b.Stopped || b.ArrivedOn.IsZero() && p.IsRuledOut(b.Booking)
	}
	for i, h := range p.pairings {
		p.pairings[i].Stopped = h.Stopped || p.IsRuledOut(h.Pairing)
	}
	return p
}

// IsRuledOut reports whether an objection keeps a booking or pairing out of the plan.
func (p *GuestPlan) IsRuledOut(agreement core.ID) bool {
	return slices.ContainsFunc(p.misfits, func(g command.Gap) bool { return g.About == agreement && g.Cause.RulesOut() })
}

// Public returns the plan as a host's or volunteer's computer works it out, without stops or objections.
func (p *GuestPlan) Public() *GuestPlan {
	public := GuestPlan{arrival: p.arrival, now: p.now, beds: slices.Clone(p.beds), pairings: slices.Clone(p.pairings)}
	for i := range public.beds {
		public.beds[i].Stopped, public.beds[i].StoppedOn = false, 0
	}
	for i := range public.pairings {
		public.pairings[i].Stopped = false
	}
	return &public
}

// Whereabouts returns the places in the plan. It ignores stops and objections.
func (p *GuestPlan) Whereabouts() guests.Whereabouts {
	return guests.Whereabouts{Arrival: p.arrival, Beds: p.plannedBeds()}
}

// Run is nights in a row that a guest spends in one place, or has no bed for.
type Run struct {
	Nights   core.Range
	Bed      *JourneyBed       // in Settle
	Outside  *core.Arrangement // such as a hotel
	Imported bool              // a finished stay from a list
	Why      command.GapCause  // there is no bed
	OwnHome  bool              // Outside is set too, if an earlier version stored the home as a bed
}

// HasBed reports whether the guest has somewhere to sleep.
func (r Run) HasBed() bool { return r.Bed != nil || r.Outside != nil || r.Imported || r.OwnHome }

// Runs accounts for each night from the landing on, in order. The guest's own home has no last night.
func (p *GuestPlan) Runs() []Run {
	if p.arrival == nil {
		return nil
	}
	all := p.agreedRuns()
	for _, g := range p.plainGaps() {
		if g.Kind == core.GapBed && g.Holds.Has(p.now) {
			all = addRun(all, Run{Nights: g.Nights, Why: g.Cause})
		}
	}
	return all
}

// addRun adds those of a run's nights that are not accounted for yet.
func addRun(all []Run, run Run) []Run {
	taken := make([]core.Range, len(all))
	for i := range all {
		taken[i] = all[i].Nights
	}
	for _, nights := range run.Nights.Without(taken...) {
		run.Nights = nights
		all = append(all, run)
	}
	slices.SortFunc(all, func(x, y Run) int { return cmp.Compare(x.Nights.From, y.Nights.From) })
	return all
}

// agreedRuns decides between beds for the same night. Where the guest has slept comes first, then what the lead has
// arranged outside Settle, then the firmest booking.
func (p *GuestPlan) agreedRuns() (all []Run) {
	if p.arrival == nil {
		return nil
	}
	beds, tonight := p.heldBeds(), p.now.Date()
	slices.SortStableFunc(beds, func(x, y JourneyBed) int {
		return cmp.Or(cmp.Compare(y.ArrivedOn, x.ArrivedOn), cmp.Compare(y.State, x.State), cmp.Compare(y.Accepted, x.Accepted))
	})
	for i, b := range beds {
		if !b.ArrivedOn.IsZero() {
			all = addRun(all, Run{Nights: b.Nights().Clip(core.Range{From: core.MinDate, To: tonight}), Bed: &beds[i]})
		}
	}
	for _, nights := range p.imported {
		all = addRun(all, Run{Nights: nights, Imported: true})
	}
	for i, x := range slices.Backward(p.arrival.Arranged) {
		if x.Gap == core.GapBed {
			all = addRun(all, Run{Nights: p.nightsOutside(x), Outside: &p.arrival.Arranged[i], OwnHome: p.arrival.StandsForHome(x)})
		}
	}
	for i, b := range beds {
		if !b.Stopped {
			all = addRun(all, Run{Nights: p.nightsIn(&b, beds), Bed: &beds[i]})
		}
	}
	home := p.need().HomeFrom
	for _, b := range p.beds {
		if b.Stopped && !p.arrival.Closed {
			nights := b.StillNeeded(p.now)
			if home > b.Dates.From && home >= tonight {
				nights.To = min(nights.To, home)
			}
			if b.ArrivedOn.IsZero() {
				nights = core.RangeOrZero(nights.Clip(core.Range{From: guests.NightOf(p.arrival.Facts.At), To: core.MaxDate}))
			}
			all = addRun(all, Run{Nights: nights, Why: command.CauseUnavailable})
		}
	}
	if !home.IsZero() {
		all = addRun(all, Run{Nights: core.Range{From: max(home, p.arrival.Facts.Wanted().From), To: core.MaxDate}, OwnHome: true})
	}
	return joinRuns(all)
}

func (p *GuestPlan) need() guests.BedNeed { return needOf(p.arrival, p.plannedBeds()) }

func (p *GuestPlan) plannedBeds() (all []command.PlannedBed) {
	for _, b := range p.beds {
		all = append(all, b.PlannedBed)
	}
	return all
}

func joinRuns(runs []Run) (all []Run) {
	for _, r := range runs {
		if last := len(all) - 1; last >= 0 && r.Bed != nil && all[last].Bed == r.Bed && all[last].Nights.To == r.Nights.From {
			all[last].Nights.To = r.Nights.To
		} else {
			all = append(all, r)
		}
	}
	return all
}

// nightsIn leaves out the nights of a booking before the guest lands, and after a confirmed move.
func (p *GuestPlan) nightsIn(b *JourneyBed, beds []JourneyBed) core.Range {
	nights := b.Nights()
	if b.ArrivedOn.IsZero() {
		nights.From = max(nights.From, guests.NightOf(p.arrival.Facts.At))
	}
	for _, next := range beds {
		if next.State == core.StateConfirmed && !next.Stopped && next.Dates.From > b.Dates.From && next.Dates.To >= b.Dates.To {
			nights.To = min(nights.To, next.Dates.From)
		}
	}
	return nights
}

// nightsOutside ends an arrangement when the guest moved from it into a room.
func (p *GuestPlan) nightsOutside(x core.Arrangement) core.Range {
	for _, b := range p.beds {
		outlastsIt := b.Out == command.CauseNone && x.Days.To <= b.Dates.To
		staying := b.State == core.StateArrived && (b.Stopped || outlastsIt)
		if staying && x.LeftFor(b.ArrivedOn, cmp.Or(b.StoppedOn, core.MaxDate)) && !p.leftRoomFor(b.Booking, x) {
			x.Days.To = b.ArrivedOn
		}
	}
	return x.Days
}

func (p *GuestPlan) leftRoomFor(booking core.ID, x core.Arrangement) bool {
	return slices.ContainsFunc(p.Whereabouts().Elsewhere(booking), func(away guests.Away) bool { return away.Said == x.Said && !x.Said.IsZero() })
}

// LeftForGood returns the night since which the guest has lived elsewhere, if they left a booking early and will not be back
// before it ends. Otherwise it is zero.
func (p *GuestPlan) LeftForGood(booking core.ID, ends core.Date) core.Date {
	tonight := p.now.Date()
	var absence core.Range
	for _, away := range p.Whereabouts().Elsewhere(booking) {
		switch {
		case away.Nights.From <= absence.To:
			absence.To = max(absence.To, away.Nights.To)
		case away.Nights.From <= tonight:
			absence = away.Nights
		}
	}
	isEarly, isForGood := absence.From < ends, absence.To > tonight && absence.To >= ends
	if !isEarly || !isForGood {
		return 0
	}
	return absence.From
}

// heldBeds returns the bookings that provide or provided a bed, in the order of their nights. Some may be stopped.
func (p *GuestPlan) heldBeds() []JourneyBed {
	beds := slices.DeleteFunc(slices.Clone(p.beds), func(b JourneyBed) bool { return !b.Holds(core.Span{From: p.now}) })
	slices.SortStableFunc(beds, func(x, y JourneyBed) int { return cmp.Compare(x.Dates.From, y.Dates.From) })
	return beds
}

// OpenBeds returns the requests and bookings that can still go ahead.
func (p *GuestPlan) OpenBeds() (all []JourneyBed) {
	for _, b := range p.beds {
		now := core.Span{From: p.now}
		isOpen := b.Asked(now) || b.Promised(now)
		if isOpen && b.Out == command.CauseNone && !b.Stopped {
			all = append(all, b)
		}
	}
	return all
}

// OtherBed returns the last bed outside a room that the guest has for any of some nights. It is zero if there is none.
func (p *GuestPlan) OtherBed(room core.ID, nights core.Range) (last Run) {
	consider := func(r Run) {
		if r.Nights.Clip(nights).Nights() > 0 && r.Nights.From >= last.Nights.From {
			last = r
		}
	}
	for i, b := range p.beds {
		if isUsed := b.State == core.StateConfirmed || !b.ArrivedOn.IsZero(); isUsed && b.Room != room {
			consider(Run{Nights: core.Range{From: cmp.Or(b.ArrivedOn, b.Dates.From), To: cmp.Or(b.LeftOn, b.Dates.To)}, Bed: &p.beds[i]})
		}
	}
	if p.arrival == nil {
		return last
	}
	for i, x := range p.arrival.Arranged {
		if x.Gap == core.GapBed {
			consider(Run{Nights: p.nightsOutside(x), Outside: &p.arrival.Arranged[i]})
		}
	}
	return last
}

// IsBeingMoved reports whether the guest has a bed in a room that they must not use, and so may need 2 rooms for a while.
func (p *GuestPlan) IsBeingMoved() bool {
	return slices.ContainsFunc(p.beds, func(b JourneyBed) bool { return b.Stopped && b.Promised(core.Span{From: p.now}) })
}

// Destination returns where a volunteer takes the guest at a time. In the early hours, that may be the next night's bed.
func (p *GuestPlan) Destination(at core.Instant) Run {
	nights := core.Range{From: guests.NightOf(at), To: at.Date() + 1}
	for _, r := range p.agreedRuns() {
		if r.Nights.Overlaps(nights) {
			return r
		}
	}
	return Run{}
}

// Redirected returns when another bed replaced a pickup's destination, if that was since the driver agreed.
func (p *GuestPlan) Redirected(at, agreed core.Instant) (changed core.Instant) {
	going := p.Destination(at)
	bed := cmp.Or(going.Bed, &JourneyBed{})
	for _, old := range p.beds {
		wasFirst := !old.Accepted.IsZero() && old.Dates.Overlaps(core.Range{From: guests.NightOf(at), To: at.Date() + 1})
		if going.HasBed() && wasFirst && old.Ended > agreed && old.Room != bed.Room {
			changed = max(changed, old.Ended, bed.Accepted)
		}
	}
	return changed
}

// SleepsElsewhereFirst reports whether the guest has another bed between the landing and a booking's first night. If so,
// the landing does not affect its host.
func (p *GuestPlan) SleepsElsewhereFirst(firstNight core.Date) bool {
	elsewhere, _ := p.EarlierBed(firstNight)
	return elsewhere
}

// EarlierBed is SleepsElsewhereFirst with the time at which that bed lapses. That is zero unless it has yet to be confirmed.
func (p *GuestPlan) EarlierBed(firstNight core.Date) (elsewhere bool, lapses core.Instant) {
	if min(p.need().Wanted.From, firstNight) > p.arrival.Facts.Wanted().From { // at home, until it fell through
		return true, 0
	}
	for _, r := range p.agreedRuns() {
		stayed := r.Bed != nil && !r.Bed.ArrivedOn.IsZero()
		endsBeforeLanding := !stayed && r.Nights.To <= p.arrival.Facts.Wanted().From
		switch {
		case !r.HasBed(), r.Nights.From >= firstNight, endsBeforeLanding:
		case r.Bed == nil || r.Bed.State != core.StateAccepted:
			return true, 0
		default:
			elsewhere, lapses = true, max(lapses, r.Bed.Deadline)
		}
	}
	return elsewhere, lapses
}

// help returns the pairings that hold, were done or wait for an answer. Some may be stopped.
func (p *GuestPlan) help() (all []JourneyPairing) {
	landing := guests.Plan{Arrival: p.arrival}
	for _, h := range p.pairings {
		outdated := h.Kind == core.OfferPickup && landing.Elsewhere(&h.PlannedPickup)
		wasGiven := h.State == core.PairingDone || h.State == core.PairingEnded
		isToCome := h.Expects(core.Span{From: p.now}) && !outdated
		if wasGiven || isToCome {
			all = append(all, h)
		}
	}
	return all
}

// Helps reports whether the guest can count on a pairing.
func (p *GuestPlan) Helps(pairing core.ID) bool {
	return slices.ContainsFunc(p.help(), func(h JourneyPairing) bool {
		return h.Pairing == pairing && h.State != core.PairingAsked && !h.Stopped
	})
}

// IsPickup reports whether a pairing is with a driver who has accepted.
func (p *GuestPlan) IsPickup(pairing core.ID) bool {
	return slices.ContainsFunc(p.pairings, func(h JourneyPairing) bool {
		return h.Pairing == pairing && h.Kind == core.OfferPickup && h.State == core.PairingAccepted
	})
}

// HasHelp reports whether a kind of help is taken care of.
func (p *GuestPlan) HasHelp(kind core.OfferKind) bool {
	taxi := kind == core.OfferPickup && p.arrival.ArrangedFor(core.GapPickup) && !p.meeterLeft
	return taxi || slices.ContainsFunc(p.help(), func(h JourneyPairing) bool {
		return h.Kind == kind && h.State == core.PairingAccepted && !h.Stopped
	})
}

// Gaps returns what is missing or wrong. It only differs from [GapsOf] by what the reader knows besides.
func (p *GuestPlan) Gaps() []command.Gap {
	all := slices.Clone(p.misfits)
	for _, r := range p.agreedRuns() {
		if !r.HasBed() {
			until := core.Span{From: math.MinInt64, Until: core.StartOf(r.Nights.To)}
			all = append(all, command.Gap{Kind: core.GapBed, Cause: r.Why, Nights: r.Nights, Holds: until, Shows: until})
		}
	}
	lost, moving := slices.Clone(all), p.IsBeingMoved()
	for _, g := range p.plainGaps() {
		repeats := slices.ContainsFunc(lost, func(l command.Gap) bool { return l.Kind == core.GapBed && l.Nights == g.Ahead(p.now.Date()) })
		isPartOfMove := g.Kind == core.GapDouble && moving
		isListedAlready := g.Kind == core.GapBed && repeats
		if isPartOfMove || isListedAlready {
			continue
		}
		if driver := p.laterDriver(g); driver != nil {
			if driver.State != core.PairingAccepted { // the other transport is needed until they do
				continue
			}
			g.Cause = command.CauseReplaced
		}
		if g.Kind == core.GapPickup && g.Cause == command.CauseNone && slices.ContainsFunc(p.pairings, p.isLostDriver) {
			g.Cause, g.Shows.From = command.CauseUnavailable, g.Holds.From
		}
		if g.Kind == core.GapPickup && g.Cause == command.CauseGone && g.Holds.Has(p.now) { // finding another driver comes first
			all = slices.DeleteFunc(all, func(other command.Gap) bool { return other.Kind == core.GapMisfit && other.About == g.About })
		}
		all = append(all, g)
	}
	return p.withTaxi(all)
}

// laterDriver returns the spare driver of a gap, if they were asked for this landing after other transport was arranged.
func (p *GuestPlan) laterDriver(g command.Gap) *core.PlannedPickup {
	if g.Kind != core.GapTwoDrivers || g.Cause != command.CauseArranged {
		return nil
	}
	for _, h := range p.pairings {
		if h.Pairing == g.About && p.arrival.AskedAfterTaxi(&h.PlannedPickup) && !(&guests.Plan{Arrival: p.arrival}).Elsewhere(&h.PlannedPickup) {
			return &h.PlannedPickup
		}
	}
	return nil
}

// isSpareDriver reports whether the lead is asked to cancel a pickup.
func (p *GuestPlan) isSpareDriver(pairing core.ID) bool {
	return slices.ContainsFunc(p.plainGaps(), func(g command.Gap) bool { return g.Kind == core.GapTwoDrivers && g.About == pairing })
}

func (p *GuestPlan) isLostDriver(h JourneyPairing) bool {
	return h.Kind == core.OfferPickup && h.Stopped && h.Expects(core.Span{From: p.now})
}

// plainGaps is [GapsOf] with the imported stays, and without drivers or colleagues who cannot be counted on.
func (p *GuestPlan) plainGaps() []command.Gap {
	arrival := *p.arrival
	if p.meeterLeft {
		arrival.Arranged = slices.DeleteFunc(slices.Clone(arrival.Arranged), func(x core.Arrangement) bool { return x.Gap == core.GapPickup })
	}
	for _, nights := range p.imported {
		arrival.Arranged = append(slices.Clip(arrival.Arranged), core.Arrangement{Gap: core.GapBed, Days: nights})
	}
	var pickups []core.PlannedPickup
	for _, h := range p.pairings {
		if h.Kind == core.OfferPickup && !p.isLostDriver(h) {
			pickups = append(pickups, h.PlannedPickup)
		}
	}
	return GapsOf(&arrival, p.plannedBeds(), pickups)
}

// withTaxi asks at once about transport that was arranged outside Settle for an earlier flight, or with a leaver.
func (p *GuestPlan) withTaxi(gaps []command.Gap) []command.Gap {
	hasDriver := slices.ContainsFunc(p.help(), func(h JourneyPairing) bool { return h.Kind == core.OfferPickup && !h.Stopped })
	lands, expected := p.arrival.Facts.At, p.arrival.TaxiDay()
	goesInVain := expected != lands.Date() && expected >= p.now.Date() // whoever else is asked, and even once the guest has landed
	driverTakesOver := hasDriver && !goesInVain
	stillStands := !p.arrival.OutdatesTaxi() && !p.meeterLeft
	if p.arrival.Closed || driverTakesOver || stillStands {
		return gaps
	}
	cause := command.CauseMoved
	if p.meeterLeft {
		cause, expected = command.CauseGone, 0
	}
	gaps = slices.DeleteFunc(gaps, func(g command.Gap) bool {
		return g.Kind == core.GapPickup && (g.Cause == command.CauseNone || p.meeterLeft)
	})
	until := core.Span{From: math.MinInt64, Until: core.LandedBy(lands)}
	if expected > lands.Date() {
		until.Until = core.StartOf(expected + 1)
	}
	return append(gaps, command.Gap{Kind: core.GapPickup, Cause: cause, Holds: until, Shows: until, Expected: expected})
}

// Misdirected returns a gap for each driver whose own computer or emails give a room that the guest must not use. They
// cannot know of a stop, so a lead has to tell them.
func (p *GuestPlan) Misdirected(v command.View) (all []command.Gap, _ error) {
	for _, h := range p.help() {
		if h.Kind != core.OfferPickup || h.State != core.PairingAccepted || h.Stopped || !p.IsBeingMoved() {
			continue
		}
		given, actual := p.Public().Destination(h.At).Bed, p.Destination(h.At).Bed
		if given == nil || actual != nil && actual.Room == given.Room {
			continue
		}
		if told, err := volunteers.WasRedirected(v, h.Pairing, given.Accepted); err != nil {
			return nil, err
		} else if !told {
			all = append(all, guests.MisfitGap(command.CauseRedirected, h.Pairing, core.Range{}, core.LandedBy(h.At)))
		}
	}
	return all, nil
}

// GapsOf returns what is missing or wrong in an arrival's plan. It is pure and does not use the current time: each gap
// carries the interval in which it exists.
func GapsOf(a *core.Arrival, beds []command.PlannedBed, pickups []core.PlannedPickup) []command.Gap {
	p := guests.Plan{Arrival: a, Beds: beds, Pickups: pickups, BedNeed: needOf(a, beds)}
	var all []command.Gap
	for _, s := range p.Spans() {
		found := p.During(s)
		for _, g := range found {
			g.Holds, g.Shows = s, g.Shows.Clip(s)
			if last := len(all) - 1; last >= 0 && len(found) == 1 && all[last].ContinuedBy(&g) {
				all[last].Holds.Until, all[last].Shows.Until = s.Until, max(all[last].Shows.Until, g.Shows.Until)
				continue
			}
			all = append(all, g)
		}
	}
	return all
}
