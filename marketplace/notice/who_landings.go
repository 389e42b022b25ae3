package notice

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// When a flight moves:
//
//   - A host who has accepted hears of it, unless the guest sleeps somewhere else first. The host of a shared booking hears
//     of each guest's. One who has since agreed new dates for it in Settle needs no telling.
//   - A driver who has accepted hears of it, and is asked whether they can still go.
//   - A volunteer whose help goes on, such as a buddy or mentor, only hears if the day changes: see
//     [Agreement.startDiffers]. Anyone else who helps once ([core.OfferKind.OneOff]) is not told.
//   - Someone who is stopped hears nothing: see [Desk.applyStop]. A room without a host has nobody to tell.
//   - Settle cannot tell a taxi firm or a named colleague, so Home asks the lead to (today/gaps.go).
//
// This file decides whose landing counts, and leaves it in Agreement.Lands and Moved. [news.addMovedLanding] turns that
// into a notice. A lead must phone if it cannot be emailed or comes at short notice: see [Notice.reasonToCall].

// addHostsLandings finds the landings that affect a host.
func (d *Desk) addHostsLandings(g *Agreement, seesGuests bool) {
	g.Lands = d.landingForHost(g.ID, g.Arrival, g.Lands, g.Dates.From)
	if seesGuests && !g.Moved.IsZero() && d.hasAgreedDatesForLanding(g) {
		g.Moved = 0
	}

	if g.People > 1 {
		party := d.store.PartyOf(g.ID)
		if g.Stage == Accepted || g.Stage == Confirmed {
			d.takeLatestLanding(g, party)
		}
		g.Sharers = d.sharersLandings(g, party)
	}
	g.FirstNight = d.store.FirstNight(g.ID, g.Dates, g.Lands, 0)
}

// landingForHost returns zero instead of a landing that does not affect a host, because the guest stays somewhere else
// first or it is only her first working day.
func (d *Desk) landingForHost(booking, guest core.ID, lands core.Instant, firstNight core.Date) core.Instant {
	if lands.IsZero() || d.store.OnlyStartsWork(guest, lands) {
		return 0
	}
	mayNeedEarlierBed := guests.NightOf(lands) < firstNight
	if mayNeedEarlierBed && d.sleepsElsewhereFirst(booking, guest, firstNight) {
		return 0
	}
	return lands
}

func (d *Desk) sleepsElsewhereFirst(booking, guest core.ID, firstNight core.Date) bool {
	copied := d.store.OwnPlanCopy(booking, guest)
	if copied == nil {
		return d.store.PublicPlan(guest).SleepsElsewhereFirst(firstNight)
	}
	hasLapsed := !copied.GoingUntil.IsZero() && d.Now > copied.GoingUntil
	return copied.Elsewhere && !hasLapsed
}

func (d *Desk) hasAgreedDatesForLanding(g *Agreement) bool {
	_, b := d.store.Booking(g.ID)
	return b != nil && b.AgreedDatesSince(g.Person, g.Moved) && b.Dates.From == guests.NightOf(g.Lands)
}

// takeLatestLanding gives a shared booking the landing that changed last, so that its host hears about every guest's.
func (d *Desk) takeLatestLanding(g *Agreement, party []GuestRow) {
	moved := slices.DeleteFunc(slices.Clone(party), func(guest GuestRow) bool {
		return !guest.HasRecord || guest.moved() < g.AcceptedAt
	})
	if len(moved) == 0 {
		return
	}
	rank := func(guest GuestRow) int { // someone who has landed must not hide another's news
		if guest.Lands >= d.Now && guest.moved() >= g.Since {
			return 1
		}
		return 0
	}
	latest := slices.MaxFunc(moved, func(x, y GuestRow) int {
		return cmp.Or(cmp.Compare(rank(x), rank(y)), cmp.Compare(x.moved(), y.moved()))
	})

	if g.Lands.IsZero() { // the first guest is not coming from the airport, but another may be
		latest.Lands = d.landingForHost(g.ID, latest.Arrival, latest.Lands, g.Dates.From)
	}
	if !latest.Lands.IsZero() {
		g.takeLanding(&latest)
	}
}

func (a *Agreement) takeLanding(guest *GuestRow) {
	a.Arrival = guest.Arrival
	a.Lands, a.Airport = guest.Lands, guest.Airport
	a.Moved = guest.moved()
}

func (d *Desk) sharersLandings(g *Agreement, party []GuestRow) (all []Landing) {
	for _, guest := range party {
		landing := Landing{Guest: guest.Arrival, At: d.landingForHost(g.ID, guest.Arrival, guest.Lands, g.Dates.From)}
		if !landing.At.IsZero() {
			landing.Airport = guest.Airport
		}
		all = append(all, landing)
	}
	return all
}

// takeVolunteersLanding gives a driver the landing, and someone who gives ongoing help its day.
func (a *Agreement) takeVolunteersLanding(p *PairingRow) {
	a.takeLanding(&p.Guest)
	switch {
	case p.Help == core.OfferPickup:
		if !p.CalledOffAt.IsZero() && a.Moved > a.Since { // the driver never heard of the new flight
			a.Lands, a.Moved = p.Meeting, 0
		}
	case !p.Help.OneOff() && !a.Lands.IsZero():
		a.Arrives, a.Lands = a.Lands.Date(), 0
	default:
		a.Lands = 0
	}
}

func (d *Desk) addFlightAskedIfChanged(g *Agreement) {
	movedSinceRequest := g.Moved >= g.AskedAt
	leadHadNotHeard := !g.Moved.IsZero() && g.Meeting != g.Lands
	if !g.Lands.IsZero() && (movedSinceRequest || leadHadNotHeard) {
		d.addFlightAsked(g)
	}
}

// addFlightAsked adds the landing that a driver last agreed to, or was asked about.
func (d *Desk) addFlightAsked(g *Agreement) {
	_, p := d.pairing(g.ID)
	if p == nil {
		return
	}
	if agreed := p.Retimed; agreed != nil {
		g.WasLanding, g.WasAirport = agreed.At, agreed.Airport
		isSameFlight := agreed.At == g.Lands && agreed.Airport == g.Airport
		if isSameFlight && g.Moved <= max(agreed.LandsSince, agreed.AirportSince) {
			g.Moved = 0
		}
		return
	}
	if was := d.store.ArrivalAsOf(g.Arrival, d.store.ClockOf(p.Asked)); was != nil {
		g.WasLanding, g.WasAirport = was.Facts.At, was.Facts.Airport
	}
}

// keepLandingNews keeps a change of landing that came after the latest stage, or that the lead had not heard of.
// Versions before 0.6.0 did not record the landing that they gave, so their notices and keys stay as they were.
func (d *Desk) keepLandingNews(g *Agreement) {
	mayHaveMoved := !g.Lands.IsZero() && (!g.Moved.IsZero() || g.People > 1)
	d.orderEvents(g)
	if !mayHaveMoved || !g.Moved.IsZero() || g.Stage != Confirmed {
		return
	}

	for _, given := range d.store.LandingsGiven(g.ID) {
		now := core.ArrivalFacts{At: given.Guest.Lands, Airport: given.Guest.Airport}
		if guests.GaveOtherLanding(given.Said, given.Guest.Arrival, &now) {
			g.takeLanding(&given.Guest)
			g.Crossed = true
		}
	}
	if g.Crossed && g.Room.IsZero() { // the driver may have agreed to it since
		d.addFlightAsked(g)
	}
}

// orderEvents compares the latest stage with the naming of the node, and with the last move of the landing. A move that
// came first is no news. Rows have whole seconds, so clocks decide a tie.
func (d *Desk) orderEvents(g *Agreement) {
	named := g.Node.Since
	g.BeforeNode = g.Since < named.Instant()
	if g.Moved < g.Since {
		g.Moved = 0
	}
	if g.Since != named.Instant() && g.Since != g.Moved {
		return
	}

	first, last := d.store.ClocksOf(g.ID)
	g.BeforeNode = g.BeforeNode || last < named
	if g.Since == g.Moved && d.store.LastChange(g.Arrival) < first {
		g.Moved = 0
	}
}
