package bookings

import (
	"cmp"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// UndoDeparture reopens a booking whose departure, move or no-show was recorded by mistake. If the nights were released,
// it takes effect when the keeper has held them again. Guests who were taken off a shared booking stay off it.
type UndoDeparture struct {
	Booking core.ID
}

// Decide implements [command.Command].
func (c UndoDeparture) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := OnSide(v, c.Booking, core.SideNone)
	if err != nil {
		return nil, err
	}
	now := core.InstantOf(v.Now())
	_, guest := r.Sides(v.System(), b, v.Actor(), now.Date())
	switch {
	case b.UndoWaits(now):
		return nil, nil
	case !b.Reopens(b.State):
		return nil, refuseReopening(v, b)
	case b.OnlyLeadsUndoEnd() && !guest:
		return nil, errLeadUndoes()
	}
	nights := core.Range{From: cmp.Or(b.LeftOn, b.Dates.From), To: b.Dates.To}
	if !b.Covers() && !r.FreeBut(b.Dates, b.ID) || CheckNobodyElse(r, b.ID, nights) != nil {
		return nil, core.Errorf(core.NotFree, "You cannot undo this because some of the booking’s nights are now blocked or booked "+
			"for someone else. Ask for those nights to be made available, then try again. "+
			"If the guest left on another date, correct the leaving date instead.")
	}
	if err := checkGuestsReturn(v, r, b, nights); err != nil {
		if !guest && core.CodeOf(err) == core.Refused { // only a lead may learn why
			return nil, errLeadUndoes()
		}
		return nil, err
	}
	return []core.Draft{{Fact: &core.StayUndone{Room: r.ID, Booking: b.ID}}}, nil
}

func errLeadUndoes() error {
	return core.Errorf(core.NotAllowed, "Only the guest’s lead can undo this. Send them a message from the booking.")
}

func refuseReopening(v command.View, b *core.Booking) error {
	if !b.LeftOn.IsZero() {
		return core.Errorf(core.Refused, "You cannot reopen this stay because the room was not booked for it. Correct the leaving "+
			"date instead. If the guest is still there, their lead can request the room.")
	}
	var ways []command.Way
	for _, left := range b.GuestsLeft {
		ways = append(ways, command.Way{
			Label: "Put guest back", Say: "If one guest was removed by mistake, put them back on the booking.",
			Do: RestoreGuest{Booking: b.ID, Arrival: left.Arrival},
		})
	}
	return command.SuggestInstead(v, core.Errorf(core.Refused, "There is nothing to undo because this booking has no departure or no-show."), ways...)
}

// checkGuestsReturn checks that the guests can have the nights again.
func checkGuestsReturn(v command.View, r *core.Room, b *core.Booking, nights core.Range) error {
	ahead := core.Range{From: max(nights.From, core.DateOf(v.Now())), To: nights.To}
	for _, id := range b.Guests() {
		other, _, err := bedElsewhere(v, id, core.RangeOrZero(nights), b.ID)
		if err != nil {
			return err
		}
		if other != nil {
			return core.Errorf(core.Refused, "This guest has another room on some of these nights. Cancel or shorten that booking first.")
		}
		switch a, err := v.Arrival(id); {
		case err != nil && core.CodeOf(err) != core.NotFound:
			return err
		case err == nil && a.Closed && ahead.Nights() > 0:
			return guests.RefuseClosed(v, a)
		}
	}
	if ahead.Nights() <= 0 {
		return nil
	}
	return Placing(r, b, ahead).refuse(v, rooms.WhenResuming)
}

// UndoArrival makes a booking confirmed again, after an arrival was recorded by mistake. Its nights stay held.
type UndoArrival struct {
	Booking core.ID
}

// Decide implements [command.Command].
func (c UndoArrival) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := OnSide(v, c.Booking, core.SideNone)
	switch {
	case err != nil:
		return nil, err
	case b.ArrivedOn.IsZero():
		return nil, core.Errorf(core.Refused, "There is nothing to undo because the guest’s arrival has not been recorded.")
	case b.State != core.StateArrived:
		return nil, command.SuggestInstead(v, core.Errorf(core.Refused, "You cannot undo the arrival because this booking has ended."),
			command.Way{Label: "Undo departure", Say: "Undo the departure first.", Do: UndoDeparture(c)},
			command.Way{
				Label: "Count no nights", Say: "If the guest never stayed, record that they left on the day they arrived.",
				Do: MarkLeft{Booking: b.ID, On: b.ArrivedOn},
			})
	}
	return []core.Draft{{Fact: &core.StayUndone{Room: r.ID, Booking: b.ID, Arrival: true}}}, nil
}

// undoDue returns the keeper's answer to an undoing that waits. A booking without any nights cannot be changed, so it
// is accepted again.
func undoDue(r *core.Room, b *core.Booking, now core.Instant) (core.Draft, bool) {
	switch {
	case !b.UndoWaits(now) || b.Covers():
		return core.Draft{}, false
	case !r.FreeBut(b.Dates, b.ID):
		return core.Draft{Fact: &core.KeeperRefusedUndo{Room: r.ID, Booking: b.ID}}, true
	case b.Held.Nights() > 0:
		return core.Draft{Subject: r.ID, Fact: &core.KeeperChanged{Change: b.Undo.Ask, Booking: b.ID, Dates: b.Dates}}, true
	}
	return core.Draft{Subject: r.ID, Fact: &core.KeeperAccepted{Booking: b.ID, By: b.AcceptedBy, Deadline: b.ConfirmBy, Dates: b.Dates}}, true
}
