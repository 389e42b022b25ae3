package marketplace

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/fit"
)

// A request can replace a booking. In another room, that is a planned move. In the same room, it is how a guest's new
// trust takes over her stay: the first booking stands until the host agrees, and keeps the nights that are past.

// replaced returns the booking that this one was requested instead of, while that is still going ahead. It may be nil.
func (b *Booking) replaced(v View) (*Booking, error) {
	old, err := b.requestedInsteadOf(v)
	if old == nil || !old.promised() {
		return nil, err
	}
	return old, nil
}

func (b *Booking) requestedInsteadOf(v View) (*Booking, error) {
	links, err := v.Index().Links(MovePlanned{}.Kind(), b.ID)
	for _, e := range links {
		if f := e.Fact.(*MovePlanned); f.Booking == b.ID && f.Org == b.Facts.GuestOrg {
			_, old, err := bookingOf(v, f.Instead)
			return old, unlessMissing(err)
		}
	}
	return nil, err
}

// PlannedMove returns the bookings that a guest is moving between, if that is why she has 2 rooms. Otherwise both are nil.
func (g *Gap) PlannedMove(v View, arrival ID) (from, to *Booking) {
	if g.Kind != GapDouble || g.Cause != CauseNone {
		return nil, nil
	}
	_, spare, err := bookingOf(v, g.About)
	other, _, _ := bedElsewhere(v, arrival, g.Nights, g.About)
	if err != nil || other == nil {
		return nil, nil
	}
	for _, pair := range [][2]*Booking{{other, spare}, {spare, other}} {
		if old, _ := pair[1].replaced(v); old != nil && old.ID == pair[0].ID {
			return pair[0], pair[1]
		}
	}
	return nil, nil
}

// isDueToMove reports whether the next booking needs none of this one's remaining nights.
func (b *Booking) isDueToMove(to *Booking, today Date) bool {
	return to.Dates.From <= max(b.Dates.From, today)
}

// MovesFrom returns the booking in another room that the guest can now leave for this one. It is zero if there is none.
func (b *Booking) MovesFrom(v View) (ID, error) {
	old, err := b.replaced(v)
	if old == nil || old.State == StateAccepted || !old.isDueToMove(b, DateOf(v.Now())) {
		return ID{}, err
	}
	r, err := v.RoomOfBooking(b.ID)
	if err != nil {
		return ID{}, err
	}
	_, sameRoom := r.BookingByID(old.ID)
	if sameRoom || !slices.ContainsFunc(old.Guests(), func(guest ID) bool { return slices.Contains(b.Guests(), guest) }) {
		return ID{}, nil
	}
	return old.ID, nil
}

// finish saves all the steps of a move, or none.
func (c MoveBooking) finish(v View) ([]Draft, error) {
	v = withPast(v)
	_, old, err := bookingOf(v, c.Booking)
	if err != nil {
		return nil, err
	}
	room, to, err := bookingOf(v, c.To)
	if err != nil {
		return nil, err
	}
	batch, today := newBatchView(v), DateOf(v.Now())
	if err := batch.follow(room.ID); err != nil {
		return nil, err
	}
	// A guest who stayed on moves after their booking has ended.
	steps := []Command{MoveBooking{Booking: c.Booking, To: c.To, On: min(c.On, old.Dates.To)}}
	_, leads := room.Sides(v.System(), to, v.Actor(), today)
	if leads && to.State == StateAccepted {
		steps = append(steps, ConfirmBooking{Booking: to.ID, KeepOthers: true})
	}
	firstNight := max(cmp.Or(c.On, today), to.Dates.From) // the new host has agreed to no earlier night
	if leads && old.State == StateArrived && to.ArrivedOn.IsZero() && firstNight <= today {
		steps = append(steps, MarkArrived{Booking: to.ID, On: firstNight})
	}
	for _, step := range steps {
		if err := batch.decide(step); err != nil {
			return nil, err
		}
		batch.cancelled = old.ID
	}
	return batch.drafts, nil
}

// waysToMove never ends a booking while the guest still needs its nights, or keeps it for weeks before they land.
func (b *Booking) waysToMove(v View, to *Booking) []Way {
	today, lands := DateOf(v.Now()), b.FirstLanding(v)
	if !b.ArrivedOn.IsZero() {
		lands = 0
	}
	confirm := Way{Label: "Confirm new booking", Do: ConfirmBooking{Booking: to.ID}}
	switch {
	case b.isDueToMove(to, today):
		return []Way{{Label: "Record move", Do: MoveBooking{Booking: b.ID, To: to.ID}}}
	case len(b.Guests()) > len(to.Guests()): // the others are staying
		return []Way{confirm}
	case lands.Date() >= to.Dates.From:
		return []Way{{Label: "Cancel booking", Do: CancelBooking{Booking: b.ID, Side: SideGuest, Reason: ReasonPlansChanged}}}
	}
	shorten := ProposeChange{Booking: b.ID, Side: SideGuest, Dates: Range{b.Dates.From, to.Dates.From}}
	label := "Propose the leaving date"
	if landsLate(b.Dates.From, lands) {
		shorten.Dates.From, label = NightOf(lands), "Propose new dates"
	}
	return []Way{confirm, {Label: label, Do: shorten, Replaces: b.Dates}}
}

// TakeOverWay returns how the trust that a booking's guests have moved to can take it over.
func (b *Booking) TakeOverWay(room ID, today Date) Way {
	return Way{
		Label: "Take over booking", Say: "You can also ask the host to continue the booking with your trust.",
		Do: RequestBooking{Room: room, Arrivals: b.Guests(), Dates: Range{max(b.Dates.From, today), b.Dates.To}, Instead: b.ID},
	}
}

// isTakenOverBy reports whether a request in the same room continues the booking under another trust.
func (b *Booking) isTakenOverBy(request *BookingFacts) bool {
	return b.Facts.GuestOrg != request.GuestOrg && slices.Equal(b.Guests(), request.People) && b.Dates.Overlaps(request.Dates)
}

// takesOver returns the booking whose remaining nights the party is asking for under its new trust, or nil.
func (p *party) takesOver(r *Room, c RequestBooking, today Date) *Booking {
	request := BookingFacts{GuestOrg: p.facts.GuestOrg, People: p.facts.People, Dates: c.Dates}
	old, ok := r.BookingByID(c.Instead)
	if !ok || !old.canBeTakenOver(c.Dates.From) || !old.isTakenOverBy(&request) || c.Dates != (Range{max(old.Dates.From, today), old.Dates.To}) {
		return nil
	}
	return old
}

// canBeTakenOver is false while an arrival has not been recorded, because the nights so far would be lost.
func (b *Booking) canBeTakenOver(from Date) bool {
	return b.State == StateArrived || b.State == StateConfirmed && b.Dates.From >= from
}

// acceptTakeOver ends the first booking and accepts the second together. The keeper then passes the nights from one to
// the other in a single step.
func (r *Room) acceptTakeOver(v View, old, request *Booking, via Via) ([]Draft, error) {
	dates := request.Facts.Dates
	ending := r.answerWith(request, true, InstantOf(v.Now()))
	if ending == nil {
		if !old.canBeTakenOver(dates.From) || old.Dates.To != dates.To || old.Dates.From > dates.From || old.ArrivedOn > dates.From ||
			old.State == StateArrived && dates.From > DateOf(v.Now()) {
			return nil, Errorf(Refused, "The guest’s booking has changed since this request was sent. "+
				"Decline this request, and their lead can send it again.")
		}
		ending = []Draft{{Subject: r.ID, Fact: &BookingMovedTo{Booking: old.ID, To: request.ID, On: dates.From}}}
	}
	placement := r.placing(request, dates)
	placement.booking = old.ID
	if err := placement.refuse(v, fit.Lodgers.If(old.isJoinedBy(&request.Facts))); err != nil {
		return nil, err
	}
	private, err := r.wayIn(v, request.Facts.GuestOrg)
	return append(ending, Draft{
		Subject: r.ID, Fact: &BookingConsented{Booking: request.ID, Via: via}, Private: private, DeleteAfter: min(dates.To+BookingKept, MaxDate),
	}), err
}

// Continues reports whether a booking is another trust's request to take over one of the room's stays.
func (r *Room) Continues(booking ID) bool {
	request, ok := r.BookingByID(booking)
	return ok && slices.ContainsFunc(r.Bookings, func(b *Booking) bool { return b.promised() && b.isTakenOverBy(&request.Facts) })
}

// TakeOverWords explains such a request to its host.
const TakeOverWords = "Your guest now works for another trust, which would like to take over the rest of their booking. " +
	"The dates stay the same."

// rentToContinue returns the rent for a request that continues a booking. Only a rent that has been listed can be
// requested, so any discount is proposed again once the host has accepted.
func (r *Room) rentToContinue(old *Booking) Pence {
	if _, listed := r.capOf(old.Week); listed {
		return old.Week
	}
	return old.Facts.Week
}

// takenOver returns the booking of this room that a request takes over or adds a guest to, or nil.
func (r *Room) takenOver(v View, request *Booking) (*Booking, error) {
	if old := r.madeWayFor(request); old != nil {
		return old, nil
	}
	continued := func(b *Booking) bool { return b.isTakenOverBy(&request.Facts) || b.isJoinedBy(&request.Facts) }
	if !slices.ContainsFunc(r.Bookings, continued) {
		return nil, nil
	}
	old, err := request.requestedInsteadOf(v)
	if old == nil || !continued(old) {
		return nil, err
	}
	old, _ = r.BookingByID(old.ID)
	return old, nil
}

// takeOverDue gives a stay that has been taken over the confirmation and arrival that it had before.
func (r *Room) takeOverDue(v View) ([]Draft, error) {
	now := InstantOf(v.Now())
	for _, b := range r.Bookings {
		if b.StateAt(now) != StateAccepted || b.Facts.Lead != v.Actor().Person {
			continue
		}
		old := r.madeWayFor(b)
		if old == nil {
			continue
		}
		due, err := ConfirmBooking{Booking: b.ID}.Decide(dryRun{v})
		if isRefusal(err) { // the lead's task says why
			continue
		}
		if old.MovedTo == b.ID && !old.ArrivedOn.IsZero() && b.Dates.From <= now.Date() {
			due = append(due, Draft{Subject: r.ID, Fact: &BookingArrivedOn{Booking: b.ID, On: b.Dates.From}})
		}
		if old.Week < b.Week {
			discount, _ := ProposeChange{Booking: b.ID, Side: SideGuest, Week: old.Week}.Decide(dryRun{v}) // the bed matters more
			due = append(due, discount...)
		} else if old.Week > b.Week {
			corrected, _ := r.repricing(dryRun{v}, b, SideGuest, old.Week, MinDate)
			due = append(due, corrected...)
		}
		return due, err
	}
	return nil, nil
}

// refuseNewTrust explains to the lead of a guest who has changed trust why they cannot change her booking. It is nil for
// anyone else.
func (b *Booking) refuseNewTrust(v View, room ID) error {
	if !slices.ContainsFunc(b.Guests(), func(id ID) bool { _, err := arrivalToChange(v, id); return err == nil }) {
		return nil
	}
	return Errorf(NotAllowed, "%s made this booking. Ask a lead there or a coordinator to do this.", OrgLabel(b.Facts.GuestOrg)).
		Instead(v, b.TakeOverWay(room, DateOf(v.Now())))
}
