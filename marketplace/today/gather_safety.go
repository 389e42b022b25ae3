package today

import (
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// addSafety adds what needs attention, the agreements that stops affect, and the nights that they leave without a bed.
func (g *gatherer) addSafety() {
	attention, err := safety.AttentionOf(g.View, g.trusts)
	g.store.Keep(err)
	g.rows.Safety = attention

	plans := g.store.ChangedPlans()
	g.rows.Unhoused = map[core.ID][]core.Range{}
	for guest, plan := range plans {
		if plan.IsBeingMoved() && !plan.IsClosed() {
			g.rows.Unhoused[guest] = nightsInStoppedRooms(plan)
		}
	}

	for _, x := range g.store.Displaced() {
		if x.Booking != nil {
			g.rows.Stopped = append(g.rows.Stopped, x.Booking.ID)
			continue
		}
		g.rows.Stopped = append(g.rows.Stopped, x.Pairing.ID)
		if plan := plans[x.Guests[0]]; plan != nil && plan.HasHelp(x.Offer.Facts.Kind) {
			g.rows.Replaced = append(g.rows.Replaced, x.Pairing.ID)
		}
	}

	g.rows.Rehousing = map[core.ID]Rehousing{}
	for _, x := range attention.Displaced {
		if x.Booking != nil {
			g.rows.Rehousing[x.Booking.ID] = g.rehousing(&x)
		}
	}
}

func nightsInStoppedRooms(plan *arrivals.GuestPlan) (nights []core.Range) {
	for _, run := range plan.Runs() {
		if run.Why == command.CauseUnavailable {
			nights = append(nights, run.Nights)
		}
	}
	return nights
}

// rehousing returns the next step for the guests of a booking. If sharers are moving separately, it is for those who
// are furthest from having another bed.
func (g *gatherer) rehousing(x *safety.Displaced) (r Rehousing) {
	guests := slices.DeleteFunc(slices.Clone(x.Guests), func(id core.ID) bool { return len(g.rows.Unhoused[id]) == 0 })
	if len(guests) == 0 {
		guests = x.Guests
	}
	var leastFirm command.PlannedBed
	for i, guest := range guests {
		next := g.firmestOtherBed(guest, x)
		if i == 0 || next.State < leastFirm.State {
			leastFirm, r.Guests = next, nil
		}
		if next.Booking == leastFirm.Booking {
			r.Guests = append(r.Guests, guest)
		}
	}

	switch {
	case leastFirm.State >= core.StateConfirmed:
		r.Confirmed = leastFirm.Booking
	case !leastFirm.Booking.IsZero():
		r.Asked = leastFirm.Booking
	default:
		rest := &core.Booking{Dates: x.Nights, Facts: core.BookingFacts{People: r.Guests}}
		search, _ := bookings.AlternativeSearch(x.Room, rest, g.Today)
		r.Rooms = bookings.RankAlternatives(x.Room, x.Booking, g.store.FindRooms(search))
		return r
	}
	warning, err := safety.KnownRoomWarning(g.View, leastFirm.Booking)
	g.store.Keep(err)
	r.Warning = warning
	return r
}

// firmestOtherBed is zero if no other room has been asked for any of the nights.
func (g *gatherer) firmestOtherBed(guest core.ID, x *safety.Displaced) (firmest command.PlannedBed) {
	for _, b := range g.store.PlanOf(guest).OpenBeds() {
		if b.Booking != x.Booking.ID && b.Dates.Overlaps(x.Nights) && b.State >= firmest.State {
			firmest = b.PlannedBed
		}
	}
	return firmest
}
