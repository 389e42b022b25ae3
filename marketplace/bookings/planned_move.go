package bookings

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// A request can replace a booking. In another room, that is a planned move. In the same room, it is how a guest's new
// trust takes over her stay: the first booking stands until the host agrees, and keeps the nights that are past.

// replaced returns the booking that this one was requested instead of, while that is still going ahead. It may be nil.
func replaced(v command.View, b *core.Booking) (*core.Booking, error) {
	old, err := requestedInsteadOf(v, b)
	if old == nil || !old.Promised() {
		return nil, err
	}
	return old, nil
}

func requestedInsteadOf(v command.View, b *core.Booking) (*core.Booking, error) {
	links, err := v.Index().Links(core.MovePlanned{}.Kind(), b.ID)
	for _, e := range links {
		if f := e.Fact.(*core.MovePlanned); f.Booking == b.ID && f.Org == b.Facts.GuestOrg {
			_, old, err := BookingOf(v, f.Instead)
			return old, command.UnlessMissing(err)
		}
	}
	return nil, err
}

// PlannedMove returns the bookings that a guest is moving between, if that is why she has 2 rooms. Otherwise both are nil.
func PlannedMove(v command.View, g *command.Gap, arrival core.ID) (from, to *core.Booking) {
	if g.Kind != core.GapDouble || g.Cause != command.CauseNone {
		return nil, nil
	}
	_, spare, err := BookingOf(v, g.About)
	other, _, _ := bedElsewhere(v, arrival, g.Nights, g.About)
	if err != nil || other == nil {
		return nil, nil
	}
	for _, pair := range [][2]*core.Booking{{other, spare}, {spare, other}} {
		if old, _ := replaced(v, pair[1]); old != nil && old.ID == pair[0].ID {
			return pair[0], pair[1]
		}
	}
	return nil, nil
}

// isDueToMove reports whether the next booking needs none of this one's remaining nights.
func isDueToMove(b *core.Booking, to *core.Booking, today core.Date) bool {
	return to.Dates.From <= max(b.Dates.From, today)
}

// MovesFrom returns the booking in another room that the guest can now leave for this one. It is zero if there is none.
func MovesFrom(v command.View, b *core.Booking) (core.ID, error) {
	old, err := replaced(v, b)
	if old == nil || old.State == core.StateAccepted || !isDueToMove(old, b, core.DateOf(v.Now())) {
		return core.ID{}, err
	}
	r, err := v.RoomOfBooking(b.ID)
	if err != nil {
		return core.ID{}, err
	}
	_, sameRoom := r.BookingByID(old.ID)
	if sameRoom || !slices.ContainsFunc(old.Guests(), func(guest core.ID) bool { return slices.Contains(b.Guests(), guest) }) {
		return core.ID{}, nil
	}
	return old.ID, nil
}

// finish saves all the steps of a move, or none.
func (c MoveBooking) finish(v command.View) ([]core.Draft, error) {
	v = command.WithPast(v)
	_, old, err := BookingOf(v, c.Booking)
	if err != nil {
		return nil, err
	}
	room, to, err := BookingOf(v, c.To)
	if err != nil {
		return nil, err
	}
	batch, today := command.NewBatchView(v), core.DateOf(v.Now())
	if err := batch.Follow(room.ID); err != nil {
		return nil, err
	}
	// A guest who stayed on moves after their booking has ended.
	steps := []command.Command{MoveBooking{Booking: c.Booking, To: c.To, On: min(c.On, old.Dates.To)}}
	_, leads := room.Sides(v.System(), to, v.Actor(), today)
	if leads && to.State == core.StateAccepted {
		steps = append(steps, ConfirmBooking{Booking: to.ID, KeepOthers: true})
	}
	firstNight := max(cmp.Or(c.On, today), to.Dates.From) // the new host has agreed to no earlier night
	if leads && old.State == core.StateArrived && to.ArrivedOn.IsZero() && firstNight <= today {
		steps = append(steps, MarkArrived{Booking: to.ID, On: firstNight})
	}
	for _, step := range steps {
		if err := batch.Decide(step); err != nil {
			return nil, err
		}
		batch.Cancelled = old.ID
	}
	return batch.Drafts, nil
}

// WaysToMove never ends a booking while the guest still needs its nights, or keeps it for weeks before they land.
func WaysToMove(v command.View, b *core.Booking, to *core.Booking) []command.Way {
	today, lands := core.DateOf(v.Now()), FirstLanding(v, b)
	if !b.ArrivedOn.IsZero() {
		lands = 0
	}
	confirm := command.Way{Label: "Confirm new booking", Do: ConfirmBooking{Booking: to.ID}}
	switch {
	case isDueToMove(b, to, today):
		return []command.Way{{Label: "Record move", Do: MoveBooking{Booking: b.ID, To: to.ID, On: KnownMovingDate(b, to, today)}}}
	case len(b.Guests()) > len(to.Guests()): // the others are staying
		return []command.Way{confirm}
	case lands.Date() >= to.Dates.From:
		return []command.Way{{Label: "Cancel booking", Do: CancelBooking{Booking: b.ID, Side: core.SideGuest, Reason: core.ReasonPlansChanged}}}
	}
	shorten := ProposeChange{Booking: b.ID, Side: core.SideGuest, Dates: core.Range{From: b.Dates.From, To: to.Dates.From}}
	label := "Propose the leaving date"
	if core.LandsLate(b.Dates.From, lands) {
		shorten.Dates.From, label = guests.NightOf(lands), "Propose new dates"
	}
	return []command.Way{confirm, {Label: label, Do: shorten, Replaces: b.Dates}}
}

// TakeOverWay returns how the trust that a booking's guests have moved to can take it over.
func TakeOverWay(b *core.Booking, room core.ID, today core.Date) command.Way {
	return command.Way{
		Label: "Take over booking", Say: "You can also ask the host to continue the booking with your trust.",
		Do: RequestBooking{Room: room, Arrivals: b.Guests(), Dates: core.Range{From: max(b.Dates.From, today), To: b.Dates.To}, Instead: b.ID},
	}
}

// takesOver returns the booking whose remaining nights the party is asking for under its new trust, or nil.
func (p *party) takesOver(r *core.Room, c RequestBooking, today core.Date) *core.Booking {
	request := core.BookingFacts{GuestOrg: p.facts.GuestOrg, People: p.facts.People, Dates: c.Dates}
	old, ok := r.BookingByID(c.Instead)
	if !ok || !canBeTakenOver(old, c.Dates.From) || !old.IsTakenOverBy(&request) || c.Dates != (core.Range{From: max(old.Dates.From, today), To: old.Dates.To}) {
		return nil
	}
	return old
}

// canBeTakenOver is false while an arrival has not been recorded, because the nights so far would be lost.
func canBeTakenOver(b *core.Booking, from core.Date) bool {
	return b.State == core.StateArrived || b.State == core.StateConfirmed && b.Dates.From >= from
}

// acceptTakeOver ends the first booking and accepts the second together. The keeper then passes the nights from one to
// the other in a single step.
func acceptTakeOver(v command.View, r *core.Room, old, request *core.Booking, via core.Via) ([]core.Draft, error) {
	dates := request.Facts.Dates
	ending := answerWith(r, request, true, core.InstantOf(v.Now()))
	if ending == nil {
		if !canBeTakenOver(old, dates.From) || old.Dates.To != dates.To || old.Dates.From > dates.From || old.ArrivedOn > dates.From ||
			old.State == core.StateArrived && dates.From > core.DateOf(v.Now()) {
			return nil, core.Errorf(core.Refused, "The guest’s booking has changed since this request was sent. "+
				"Decline this request, and their lead can send it again.")
		}
		ending = []core.Draft{{Subject: r.ID, Fact: &core.BookingMovedTo{Booking: old.ID, To: request.ID, On: dates.From}}}
	}
	placement := Placing(r, request, dates)
	placement.booking = old.ID
	if err := placement.refuse(v, rooms.LodgerFindings.If(old.IsJoinedBy(&request.Facts))); err != nil {
		return nil, err
	}
	private, err := rooms.WayIn(v, r, request.Facts.GuestOrg)
	return append(ending, core.Draft{
		Subject: r.ID, Fact: &core.BookingConsented{Booking: request.ID, Via: via}, Private: private, DeleteAfter: min(dates.To+core.BookingKept, core.MaxDate),
	}), err
}

// TakeOverWords explains such a request to its host.
const TakeOverWords = "Your guest now works for another trust, which would like to take over the rest of their booking. " +
	"The dates stay the same."

// takenOver returns the booking of this room that a request takes over or adds a guest to, or nil.
func takenOver(v command.View, r *core.Room, request *core.Booking) (*core.Booking, error) {
	if old := madeWayFor(r, request); old != nil {
		return old, nil
	}
	continued := func(b *core.Booking) bool { return b.IsTakenOverBy(&request.Facts) || b.IsJoinedBy(&request.Facts) }
	if !slices.ContainsFunc(r.Bookings, continued) {
		return nil, nil
	}
	old, err := requestedInsteadOf(v, request)
	if old == nil || !continued(old) {
		return nil, err
	}
	old, _ = r.BookingByID(old.ID)
	return old, nil
}

// TakeOverDue gives a stay that has been taken over the confirmation and arrival that it had before.
func TakeOverDue(v command.View, r *core.Room) ([]core.Draft, error) {
	now := core.InstantOf(v.Now())
	for _, b := range r.Bookings {
		if b.StateAt(now) != core.StateAccepted || b.Facts.Lead != v.Actor().Person {
			continue
		}
		old := madeWayFor(r, b)
		if old == nil {
			continue
		}
		due, err := ConfirmBooking{Booking: b.ID}.Decide(command.DryRun{View: v})
		if command.IsRefusal(err) { // the lead's task says why
			continue
		}
		if old.MovedTo == b.ID && !old.ArrivedOn.IsZero() && b.Dates.From <= now.Date() {
			due = append(due, core.Draft{Subject: r.ID, Fact: &core.BookingArrivedOn{Booking: b.ID, On: b.Dates.From}})
		}
		if old.Week < b.Week {
			discount, _ := ProposeChange{Booking: b.ID, Side: core.SideGuest, Week: old.Week}.Decide(command.DryRun{View: v}) // the bed matters more
			due = append(due, discount...)
		} else if old.Week > b.Week {
			corrected, _ := repricing(command.DryRun{View: v}, r, b, core.SideGuest, old.Week, core.MinDate)
			due = append(due, corrected...)
		}
		return due, err
	}
	return nil, nil
}

// refuseNewTrust explains to the lead of a guest who has changed trust why they cannot change her booking. It is nil for
// anyone else.
func refuseNewTrust(v command.View, b *core.Booking, room core.ID) error {
	if !slices.ContainsFunc(b.Guests(), func(id core.ID) bool { _, err := guests.ArrivalToChange(v, id); return err == nil }) {
		return nil
	}
	return command.SuggestInstead(v, core.Errorf(core.NotAllowed, "%s made this booking. Ask a lead there or a coordinator to do this.", command.OrgLabel(b.Facts.GuestOrg)), TakeOverWay(b, room, core.DateOf(v.Now())))
}
