package notice

import (
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
)

// newPayers returns the stays whose payer has changed recently, and after the host agreed, with the time of the change.
// A finished stay counts if it was given its own terms after the day on which it was entered, or if a backdated default
// means that its host could be paid twice.
func (d *Desk) newPayers() map[core.ID]core.Instant {
	direct := d.store.StaysWithNewTerms(d.since)
	accepted := d.finishedUnderNewDefaults()
	maps.Copy(accepted, direct)
	if len(accepted) == 0 {
		return nil
	}

	rent, changed := d.store.Rent(), map[core.ID]core.Instant{}
	for _, stay := range rent.WhoPaysEach(slices.Collect(maps.Keys(accepted))) {
		at := stay.PayerChanged()
		if at <= max(accepted[stay.Booking], d.since) {
			continue
		}
		wasOnlyNoted := accepted[stay.Booking].IsZero()
		if wasOnlyNoted && at.Date() <= d.store.Entered(stay.Booking).Date() { // its host has heard of no other payer
			continue
		}
		_, isDirect := direct[stay.Booking]
		if isDirect || rent.WhoPays(stay.Booking).PaidAlreadyForHost() != "" {
			changed[stay.Booking] = at
		}
	}
	return changed
}

// finishedUnderNewDefaults returns the finished stays that a recent default may reach, with when each was accepted.
func (d *Desk) finishedUnderNewDefaults() map[core.ID]core.Instant {
	accepted := map[core.ID]core.Instant{}
	for _, e := range d.store.NewDefaults(d.since) {
		if usual, ok := e.Fact.(*core.PaymentDefaultSet); ok {
			maps.Copy(accepted, d.store.FinishedStays(usual.From, core.StartOf(e.Clock.Instant().Date())))
		}
	}
	return accepted
}

// restatedStays returns when a copy last changed what the guests of each unfinished stay have had, if that was recently.
// On a partial computer, it is the only sign that their other stays have changed who pays.
func (d *Desk) restatedStays() map[core.ID]core.Instant {
	restated := map[core.ID]core.Instant{}
	if !d.View.Index().IsPartial() {
		return restated
	}

	last := map[core.ID]*core.RentStated{}
	for _, e := range d.store.StatedRents() {
		now, ok := e.Fact.(*core.RentStated)
		if !ok {
			continue
		}
		was, at := last[now.Booking], e.Clock.Instant()
		if was != nil && !slices.Equal(was.Guests, now.Guests) && at > d.since {
			restated[now.Booking] = at
		}
		last[now.Booking] = now
	}
	return restated
}

// addEmailTerms adds the terms that take time to read: where a driver is going, or who pays a host.
func (d *Desk) addEmailTerms(g *Agreement) {
	switch {
	case g.isOpenPickup():
		g.Going = d.store.Destination(g.ID, g.Arrival)
	case !g.Room.IsZero():
		d.addWhoPays(g)
	}
}

// addWhoPays lets a host know who pays before she accepts, and whenever that may have changed.
func (d *Desk) addWhoPays(g *Agreement) {
	stay := d.store.Rent().AgreedStay(g.ID)
	if g.Stopped { // they are not told of new plans
		stay = stay.AsRecorded()
	}

	isAgreeing := g.Stage == Asked || g.Stage == Confirmed || g.Unconfirmed
	hasNewTerms := !g.TermsAt.IsZero() && !stay.HasLeft()
	mayHaveChanged := !g.PayerAt.IsZero() || g.RentDiffers() || hasNewTerms
	if isAgreeing || mayHaveChanged {
		g.Pays = strings.Join(stay.ForReader(true), " ")
	}
	if !stay.Booking.IsZero() {
		g.Stay = &stay
	}
	g.OnlyRoom = d.isOnlyRoom(g.Room, g.Person)
}

// isOnlyRoom is false for a host who is not a member, because her other rooms are not known.
func (d *Desk) isOnlyRoom(room, host core.ID) bool {
	return !host.IsZero() && !d.store.HasOtherRoom(host, room)
}
