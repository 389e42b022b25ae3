package marketplace

import (
	"cmp"
	"math"
	"slices"
)

// GuestPlan is where one guest sleeps each night and who helps them, as far as one reader may know. Every page reads it.
// The stored gaps are an index of the plans that any computer can work out: see [GapsOf].
type GuestPlan struct {
	arrival  *Arrival
	now      Instant
	beds     []JourneyBed
	pairings []JourneyPairing
	imported []Range
	misfits  []Gap

	meeterLeft bool
}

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
func (p *GuestPlan) IsRuledOut(agreement ID) bool {
	return slices.ContainsFunc(p.misfits, func(g Gap) bool { return g.About == agreement && g.Cause.rulesOut() })
}

// rulesOut reports whether nobody may count on an agreement until the lead has dealt with this objection to it.
func (c GapCause) rulesOut() bool { return c == CauseUnapproved || c == CauseAway }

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

// Run is nights in a row that a guest spends in one place, or has no bed for.
type Run struct {
	Nights   Range
	Bed      *JourneyBed  // in Settle
	Outside  *Arrangement // such as a hotel
	Imported bool         // a finished stay from a list
	Why      GapCause     // there is no bed
	OwnHome  bool         // Outside is set too, if an earlier version stored the home as a bed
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
		if g.Kind == GapBed && g.Holds.Has(p.now) {
			all = addRun(all, Run{Nights: g.Nights, Why: g.Cause})
		}
	}
	return all
}

// addRun adds those of a run's nights that are not accounted for yet.
func addRun(all []Run, run Run) []Run {
	taken := make([]Range, len(all))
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
			all = addRun(all, Run{Nights: b.nights().Clip(Range{MinDate, tonight}), Bed: &beds[i]})
		}
	}
	for _, nights := range p.imported {
		all = addRun(all, Run{Nights: nights, Imported: true})
	}
	for i, x := range slices.Backward(p.arrival.Arranged) {
		if x.Gap == GapBed {
			all = addRun(all, Run{Nights: p.nightsOutside(x), Outside: &p.arrival.Arranged[i], OwnHome: p.arrival.standsForHome(x)})
		}
	}
	for i, b := range beds {
		if !b.Stopped {
			all = addRun(all, Run{Nights: p.nightsIn(&b, beds), Bed: &beds[i]})
		}
	}
	home := p.need().homeFrom
	for _, b := range p.beds {
		if b.Stopped && !p.arrival.Closed {
			nights := b.stillNeeded(p.now)
			if home > b.Dates.From && home >= tonight {
				nights.To = min(nights.To, home)
			}
			if b.ArrivedOn.IsZero() {
				nights = some(nights.Clip(Range{NightOf(p.arrival.Facts.At), MaxDate}))
			}
			all = addRun(all, Run{Nights: nights, Why: CauseUnavailable})
		}
	}
	if !home.IsZero() {
		all = addRun(all, Run{Nights: Range{max(home, p.arrival.Facts.Wanted().From), MaxDate}, OwnHome: true})
	}
	return joinRuns(all)
}

func (p *GuestPlan) need() need { return needOf(p.arrival, p.plannedBeds()) }

func (p *GuestPlan) plannedBeds() (all []PlannedBed) {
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
func (p *GuestPlan) nightsIn(b *JourneyBed, beds []JourneyBed) Range {
	nights := b.nights()
	if b.ArrivedOn.IsZero() {
		nights.From = max(nights.From, NightOf(p.arrival.Facts.At))
	}
	for _, next := range beds {
		if next.State == StateConfirmed && !next.Stopped && next.Dates.From > b.Dates.From && next.Dates.To >= b.Dates.To {
			nights.To = min(nights.To, next.Dates.From)
		}
	}
	return nights
}

// nightsOutside ends an arrangement when the guest moved from it into a room.
func (p *GuestPlan) nightsOutside(x Arrangement) Range {
	for _, b := range p.beds {
		staying := b.State == StateArrived && (b.Stopped || b.Out == CauseNone && x.Days.To <= b.Dates.To)
		if staying && x.LeftFor(b.ArrivedOn, cmp.Or(b.StoppedOn, MaxDate)) {
			x.Days.To = b.ArrivedOn
		}
	}
	return x.Days
}

// LeftFor reports whether a guest moved into a room during the arrangement. One that starts on or after the day on which
// that room was stopped is where they went instead.
func (a Arrangement) LeftFor(arrived, stopped Date) bool {
	return a.Days.From <= arrived && arrived < a.Days.To && a.Days.From < stopped
}

// stillNeeded returns the nights for which the guest would need another bed. A stay lasts until its end is recorded.
func (b *PlannedBed) stillNeeded(now Instant) Range {
	tonight := now.Date()
	switch {
	case !b.ArrivedOn.IsZero() && b.LeftOn.IsZero():
		return Range{tonight, max(b.Dates.To, tonight+1)}
	case b.promised(Span{From: now}):
		return Range{max(b.Dates.From, tonight), b.Dates.To}
	}
	return Range{}
}

// heldBeds returns the bookings that provide or provided a bed, in the order of their nights. Some may be stopped.
func (p *GuestPlan) heldBeds() []JourneyBed {
	beds := slices.DeleteFunc(slices.Clone(p.beds), func(b JourneyBed) bool { return !b.holds(Span{From: p.now}) })
	slices.SortStableFunc(beds, func(x, y JourneyBed) int { return cmp.Compare(x.Dates.From, y.Dates.From) })
	return beds
}

// OpenBeds returns the requests and bookings that can still go ahead.
func (p *GuestPlan) OpenBeds() (all []JourneyBed) {
	for _, b := range p.beds {
		now := Span{From: p.now}
		if (b.asked(now) || b.promised(now)) && b.Out == CauseNone && !b.Stopped {
			all = append(all, b)
		}
	}
	return all
}

// OtherBed returns the last bed outside a room that the guest has for any of some nights. It is zero if there is none.
func (p *GuestPlan) OtherBed(room ID, nights Range) (last Run) {
	consider := func(r Run) {
		if r.Nights.Clip(nights).Nights() > 0 && r.Nights.From >= last.Nights.From {
			last = r
		}
	}
	for i, b := range p.beds {
		if isUsed := b.State == StateConfirmed || !b.ArrivedOn.IsZero(); isUsed && b.Room != room {
			consider(Run{Nights: Range{cmp.Or(b.ArrivedOn, b.Dates.From), cmp.Or(b.LeftOn, b.Dates.To)}, Bed: &p.beds[i]})
		}
	}
	if p.arrival == nil {
		return last
	}
	for i, x := range p.arrival.Arranged {
		if x.Gap == GapBed {
			consider(Run{Nights: p.nightsOutside(x), Outside: &p.arrival.Arranged[i]})
		}
	}
	return last
}

// IsBeingMoved reports whether the guest has a bed in a room that they must not use, and so may need 2 rooms for a while.
func (p *GuestPlan) IsBeingMoved() bool {
	return slices.ContainsFunc(p.beds, func(b JourneyBed) bool { return b.Stopped && b.promised(Span{From: p.now}) })
}

// Destination returns where a volunteer takes the guest at a time. In the early hours, that may be the next night's bed.
func (p *GuestPlan) Destination(at Instant) Run {
	nights := Range{NightOf(at), at.Date() + 1}
	for _, r := range p.agreedRuns() {
		if r.Nights.Overlaps(nights) {
			return r
		}
	}
	return Run{}
}

// Redirected returns when another bed replaced a pickup's destination, if that was since the driver agreed.
func (p *GuestPlan) Redirected(at, agreed Instant) (changed Instant) {
	going := p.Destination(at)
	bed := cmp.Or(going.Bed, &JourneyBed{})
	for _, old := range p.beds {
		wasFirst := !old.Accepted.IsZero() && old.Dates.Overlaps(Range{NightOf(at), at.Date() + 1})
		if going.HasBed() && wasFirst && old.Ended > agreed && old.Room != bed.Room {
			changed = max(changed, old.Ended, bed.Accepted)
		}
	}
	return changed
}

// SleepsElsewhereFirst reports whether the guest has another bed between the landing and a booking's first night. If so,
// the landing does not affect its host.
func (p *GuestPlan) SleepsElsewhereFirst(firstNight Date) bool {
	livedAtHome := min(p.need().wanted.From, firstNight) > p.arrival.Facts.Wanted().From // until it fell through
	return livedAtHome || slices.ContainsFunc(p.agreedRuns(), func(r Run) bool {
		stayed := r.Bed != nil && !r.Bed.ArrivedOn.IsZero()
		return r.HasBed() && r.Nights.From < firstNight && (stayed || r.Nights.To > p.arrival.Facts.Wanted().From)
	})
}

// help returns the pairings that hold, were done or wait for an answer. Some may be stopped.
func (p *GuestPlan) help() (all []JourneyPairing) {
	landing := plan{arrival: p.arrival}
	for _, h := range p.pairings {
		outdated := h.Kind == OfferPickup && landing.elsewhere(&h.PlannedPickup)
		if h.State == PairingDone || h.State == PairingEnded || h.expects(Span{From: p.now}) && !outdated {
			all = append(all, h)
		}
	}
	return all
}

// Helps reports whether the guest can count on a pairing.
func (p *GuestPlan) Helps(pairing ID) bool {
	return slices.ContainsFunc(p.help(), func(h JourneyPairing) bool {
		return h.Pairing == pairing && h.State != PairingAsked && !h.Stopped
	})
}

// IsPickup reports whether a pairing is with a driver who has accepted.
func (p *GuestPlan) IsPickup(pairing ID) bool {
	return slices.ContainsFunc(p.pairings, func(h JourneyPairing) bool {
		return h.Pairing == pairing && h.Kind == OfferPickup && h.State == PairingAccepted
	})
}

// HasHelp reports whether a kind of help is taken care of.
func (p *GuestPlan) HasHelp(kind OfferKind) bool {
	taxi := kind == OfferPickup && p.arrival.ArrangedFor(GapPickup) && !p.meeterLeft
	return taxi || slices.ContainsFunc(p.help(), func(h JourneyPairing) bool {
		return h.Kind == kind && h.State == PairingAccepted && !h.Stopped
	})
}

// Gaps returns what is missing or wrong. It only differs from [GapsOf] by what the reader knows besides.
func (p *GuestPlan) Gaps() []Gap {
	all := slices.Clone(p.misfits)
	for _, r := range p.agreedRuns() {
		if !r.HasBed() {
			until := Span{math.MinInt64, startOf(r.Nights.To)}
			all = append(all, Gap{Kind: GapBed, Cause: r.Why, Nights: r.Nights, Holds: until, Shows: until})
		}
	}
	lost, moving := slices.Clone(all), p.IsBeingMoved()
	for _, g := range p.plainGaps() {
		repeats := slices.ContainsFunc(lost, func(l Gap) bool { return l.Kind == GapBed && l.Nights == g.Ahead(p.now.Date()) })
		if g.Kind == GapDouble && moving || g.Kind == GapBed && repeats {
			continue
		}
		if driver := p.laterDriver(g); driver != nil {
			if driver.State != PairingAccepted { // the other transport is needed until they do
				continue
			}
			g.Cause = CauseReplaced
		}
		if g.Kind == GapPickup && g.Cause == CauseNone && slices.ContainsFunc(p.pairings, p.isLostDriver) {
			g.Cause, g.Shows.From = CauseUnavailable, g.Holds.From
		}
		if g.Kind == GapPickup && g.Cause == CauseGone && g.Holds.Has(p.now) { // finding another driver comes first
			all = slices.DeleteFunc(all, func(other Gap) bool { return other.Kind == GapMisfit && other.About == g.About })
		}
		all = append(all, g)
	}
	return p.withTaxi(all)
}

// laterDriver returns the spare driver of a gap, if they were asked for this landing after other transport was arranged.
func (p *GuestPlan) laterDriver(g Gap) *PlannedPickup {
	if g.Kind != GapTwoDrivers || g.Cause != CauseArranged {
		return nil
	}
	for _, h := range p.pairings {
		if h.Pairing == g.About && h.Asked > p.arrival.taxiSince && !(&plan{arrival: p.arrival}).elsewhere(&h.PlannedPickup) {
			return &h.PlannedPickup
		}
	}
	return nil
}

// isSpareDriver reports whether the lead is asked to cancel a pickup.
func (p *GuestPlan) isSpareDriver(pairing ID) bool {
	return slices.ContainsFunc(p.plainGaps(), func(g Gap) bool { return g.Kind == GapTwoDrivers && g.About == pairing })
}

func (p *GuestPlan) isLostDriver(h JourneyPairing) bool {
	return h.Kind == OfferPickup && h.Stopped && h.expects(Span{From: p.now})
}

// plainGaps is [GapsOf] with the imported stays, and without drivers or colleagues who cannot be counted on.
func (p *GuestPlan) plainGaps() []Gap {
	arrival := *p.arrival
	if p.meeterLeft {
		arrival.Arranged = slices.DeleteFunc(slices.Clone(arrival.Arranged), func(x Arrangement) bool { return x.Gap == GapPickup })
	}
	for _, nights := range p.imported {
		arrival.Arranged = append(slices.Clip(arrival.Arranged), Arrangement{Gap: GapBed, Days: nights})
	}
	var pickups []PlannedPickup
	for _, h := range p.pairings {
		if h.Kind == OfferPickup && !p.isLostDriver(h) {
			pickups = append(pickups, h.PlannedPickup)
		}
	}
	return GapsOf(&arrival, p.plannedBeds(), pickups)
}

// withTaxi asks at once about transport that was arranged outside Settle for an earlier flight, or with a leaver.
func (p *GuestPlan) withTaxi(gaps []Gap) []Gap {
	hasDriver := slices.ContainsFunc(p.help(), func(h JourneyPairing) bool { return h.Kind == OfferPickup && !h.Stopped })
	lands, expected := p.arrival.Facts.At, p.arrival.taxiDay()
	goesInVain := expected != lands.Date() && expected >= p.now.Date() // whoever else is asked, and even once the guest has landed
	if p.arrival.Closed || hasDriver && !goesInVain || !p.arrival.outdatesTaxi() && !p.meeterLeft {
		return gaps
	}
	cause := CauseMoved
	if p.meeterLeft {
		cause, expected = CauseGone, 0
	}
	gaps = slices.DeleteFunc(gaps, func(g Gap) bool { return g.Kind == GapPickup && (g.Cause == CauseNone || p.meeterLeft) })
	until := Span{math.MinInt64, LandedBy(lands)}
	if expected > lands.Date() {
		until.Until = startOf(expected + 1)
	}
	return append(gaps, Gap{Kind: GapPickup, Cause: cause, Holds: until, Shows: until, Expected: expected})
}

// Misdirected returns a gap for each driver whose own computer or emails give a room that the guest must not use. They
// cannot know of a stop, so a lead has to tell them.
func (p *GuestPlan) Misdirected(v View) (all []Gap, _ error) {
	for _, h := range p.help() {
		if h.Kind != OfferPickup || h.State != PairingAccepted || h.Stopped || !p.IsBeingMoved() {
			continue
		}
		given, actual := p.Public().Destination(h.At).Bed, p.Destination(h.At).Bed
		if given == nil || actual != nil && actual.Room == given.Room {
			continue
		}
		if told, err := wasRedirected(v, h.Pairing, given.Accepted); err != nil {
			return nil, err
		} else if !told {
			all = append(all, misfit(CauseRedirected, h.Pairing, Range{}, LandedBy(h.At)))
		}
	}
	return all, nil
}
