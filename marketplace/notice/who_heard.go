package notice

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// hearing is what someone last heard, and the clock of the entry that shows it.
type hearing struct {
	Heard
	clock core.Clock
}

func hearingAt(clock core.Clock) hearing { return hearing{Heard{At: clock.Instant()}, clock} }

// addHeard finds what a host or volunteer last heard, if something may have changed it. moved is when a landing last did.
func (d *Desk) addHeard(g *Agreement, moved core.Instant) {
	if !g.mayDifferFromHeard(moved) || d.hasHiddenGuest(g) || d.isKeptFromAnyone(g.Person) {
		return
	}

	heard := d.lastHearing(g)
	if !g.TermsAt.IsZero() {
		d.addEarlierRent(g, &heard)
	}
	g.TermsAt = max(g.TermsAt, moved)
	if heard.Guests == nil {
		d.addEarlierLandings(g, &heard)
	}
	if heard.Exact && heard.At >= g.PromisedFrom {
		heard.FirstNight = d.store.FirstNight(g.ID, g.Dates, g.Lands, heard.clock)
	}
	if heard.Exact { // a later call by someone who had not heard of it is what made the difference
		g.TermsAt = max(g.TermsAt, heard.At)
	}

	g.Heard = heard.Heard
	if d.isSettledOldDifference(g) {
		g.Heard = Heard{}
	}
}

func (a *Agreement) mayDifferFromHeard(moved core.Instant) bool {
	hasBegun := a.Stage == Over && a.GuestCame
	isLive := a.Stage == Accepted || a.Stage == Confirmed || hasBegun
	if !isLive || a.OfTrust {
		return false
	}
	if !a.TermsAt.IsZero() {
		return true
	}
	if a.Lands.IsZero() && a.Arrives.IsZero() {
		return false
	}
	return !moved.IsZero() || a.FirstNight.ForHost() != "" || a.LacksLanding()
}

// hasHiddenGuest is true for a lead who is kept from a guest. What the host has heard since would show her new plans.
func (d *Desk) hasHiddenGuest(g *Agreement) bool {
	return d.store.IsHidden(g.Arrival) || slices.ContainsFunc(g.Sharers, func(l Landing) bool { return d.store.IsHidden(l.Guest) })
}

// lastHearing has no terms unless they were recorded.
func (d *Desk) lastHearing(g *Agreement) hearing {
	told, agreed := g.LastTold(), cmp.Or(g.AcceptedAt, g.Since)
	readsSettle := g.Delivery != nil
	switch {
	case readsSettle && max(told.At, agreed) < d.since: // their Home has had older news
		return hearingAt(core.LastClockOf(d.since))
	case told.At < agreed && (told.At.IsZero() || readsSettle):
		return hearingAt(core.LastClockOf(agreed))
	}
	heard := hearingAt(told.Clock)
	heard.Terms, heard.Exact = told.Recorded()
	return heard
}

// addEarlierLandings works out the landings that they heard, because none were recorded.
func (d *Desk) addEarlierLandings(g *Agreement, heard *hearing) {
	now := g.Terms()
	heard.Guests, heard.Starts = slices.Clone(now.Guests), now.Starts
	if g.TermsAt < heard.At {
		return
	}

	for i := range heard.Guests {
		landing := &heard.Guests[i]
		was := d.store.ArrivalAsOf(landing.Guest, heard.clock)
		if was == nil {
			continue
		}
		if !landing.At.IsZero() {
			landing.At, landing.Airport = was.Facts.At, was.Facts.Airport
		}
		if !now.Starts.IsZero() {
			heard.Starts = was.Facts.At.Date()
		}
	}
}

// addEarlierRent works out the nights and money, unless they were recorded and the host has agreed to nothing since.
func (d *Desk) addEarlierRent(g *Agreement, heard *hearing) {
	stay := d.store.Rent().AgreedStay(g.ID)
	if stay.Booking.IsZero() {
		return
	}
	g.Stay = &stay
	_, b := d.store.Booking(g.ID)
	if b == nil {
		return
	}
	hasShares := !heard.Nights.To.IsZero()
	if hasShares && b.Trail[len(b.Trail)-1].At < heard.At {
		return
	}

	entries := d.store.EntriesOf([]core.ID{g.Room})
	sawNights, sawShares := heard.clock, heard.clock
	for _, e := range entries {
		isByHost := !g.Person.IsZero() && d.authorOf(e) == g.Person
		if e.Clock <= sawNights || !b.ShowsHostTerms(e, isByHost) {
			continue
		}
		sawNights = e.Clock
		if isByHost || !b.WasAlreadyAgreed(e) || e.Clock.Instant() < g.PromisedFrom {
			sawShares, hasShares = e.Clock, false
		}
		if isByHost { // the booking's page has the landings too
			*heard = hearingAt(e.Clock)
		}
	}

	if !hasShares {
		d.priceAsOf(heard, stay, entries, sawShares)
	}
	if sawNights > sawShares {
		shares := heard.Shares
		d.priceAsOf(heard, stay, entries, sawNights)
		heard.Shares, heard.OnlyNights = shares, true
	}
}

// priceAsOf gives a hearing the nights and money of a stay, as its room's entries had them at a time.
func (d *Desk) priceAsOf(heard *hearing, stay payment.Stay, entries []*core.Entry, then core.Clock) {
	earlier := slices.DeleteFunc(slices.Clone(entries), func(e *core.Entry) bool { return e.Clock > then })
	room, _ := core.FoldRoom(d.Sys, earlier)
	if room == nil {
		return
	}
	if was, found := room.BookingByID(stay.Booking); found {
		heard.Terms = heard.Priced(stay.AsOf(then).Of(was.AsAgreed()))
		heard.Exact = false
	}
}

// isSettledOldDifference reports whether the rent has differed since before the upgrade, the stay is over and all of its
// rent has been paid.
func (d *Desk) isSettledOldDifference(g *Agreement) bool {
	if g.TermsAt >= g.ComparedFrom || !g.RentDiffers() || g.Stay.Nights().To > d.Today {
		return false
	}
	rent := d.store.Rent().HostRent(g.Room).Of(g.ID)
	return !slices.ContainsFunc(rent, func(amount payment.Amount) bool { return amount.State != payment.Paid })
}
