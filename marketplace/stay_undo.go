package marketplace

import (
	"cmp"

	"settle.example/settle/internal/fit"
)

// undoPatience is how long an undoing waits for the keeper. By then the guest's lead has made other plans.
const undoPatience = Instant(14 * 24 * 60 * 60)

// UndoDeparture reopens a booking whose departure, move or no-show was recorded by mistake. If the nights were released,
// it takes effect when the keeper has held them again. Guests who were taken off a shared booking stay off it.
type UndoDeparture struct {
	Booking ID
}

// Decide implements [Command].
func (c UndoDeparture) Decide(v View) ([]Draft, error) {
	r, b, err := onSide(v, c.Booking, SideNone)
	if err != nil {
		return nil, err
	}
	now := InstantOf(v.Now())
	_, guest := r.Sides(v.System(), b, v.Actor(), now.Date())
	switch {
	case b.undoWaits(now):
		return nil, nil
	case !b.reopens(b.State):
		return nil, b.refuseReopening(v)
	case b.undo.byLead && !guest:
		return nil, errLeadUndoes()
	}
	nights := Range{cmp.Or(b.LeftOn, b.Dates.From), b.Dates.To}
	if !b.covers() && !r.freeBut(b.Dates, b.ID) || r.checkNobodyElse(b.ID, nights) != nil {
		return nil, Errorf(NotFree, "You cannot undo this because some of the booking’s nights are now blocked or booked "+
			"for someone else. Ask for those nights to be made available, then try again. "+
			"If the guest left on another date, correct the leaving date instead.")
	}
	if err := r.checkGuestsReturn(v, b, nights); err != nil {
		if !guest && CodeOf(err) == Refused { // only a lead may learn why
			return nil, errLeadUndoes()
		}
		return nil, err
	}
	return []Draft{{Fact: &StayUndone{Room: r.ID, Booking: b.ID}}}, nil
}

func errLeadUndoes() error {
	return Errorf(NotAllowed, "Only the guest’s lead can undo this. Send them a message from the booking.")
}

func (b *Booking) refuseReopening(v View) error {
	if !b.LeftOn.IsZero() {
		return Errorf(Refused, "You cannot reopen this stay because the room was not booked for it. Correct the leaving "+
			"date instead. If the guest is still there, their lead can request the room.")
	}
	var ways []Way
	for _, left := range b.GuestsLeft {
		ways = append(ways, Way{
			Label: "Put guest back", Say: "If one guest was removed by mistake, put them back on the booking.",
			Do: RestoreGuest{Booking: b.ID, Arrival: left.Arrival},
		})
	}
	return Errorf(Refused, "There is nothing to undo because this booking has no departure or no-show.").Instead(v, ways...)
}

// checkGuestsReturn checks that the guests can have the nights again.
func (r *Room) checkGuestsReturn(v View, b *Booking, nights Range) error {
	ahead := Range{max(nights.From, DateOf(v.Now())), nights.To}
	for _, id := range b.Guests() {
		other, _, err := bedElsewhere(v, id, some(nights), b.ID)
		if err != nil {
			return err
		}
		if other != nil {
			return Errorf(Refused, "This guest has another room on some of these nights. Cancel or shorten that booking first.")
		}
		switch a, err := v.Arrival(id); {
		case err != nil && CodeOf(err) != NotFound:
			return err
		case err == nil && a.Closed && ahead.Nights() > 0:
			return a.refuseClosed(v)
		}
	}
	if ahead.Nights() <= 0 {
		return nil
	}
	return r.placing(b, ahead).refuse(v, fit.Resuming)
}

// UndoArrival makes a booking confirmed again, after an arrival was recorded by mistake. Its nights stay held.
type UndoArrival struct {
	Booking ID
}

// Decide implements [Command].
func (c UndoArrival) Decide(v View) ([]Draft, error) {
	r, b, err := onSide(v, c.Booking, SideNone)
	switch {
	case err != nil:
		return nil, err
	case b.ArrivedOn.IsZero():
		return nil, Errorf(Refused, "There is nothing to undo because the guest’s arrival has not been recorded.")
	case b.State != StateArrived:
		return nil, Errorf(Refused, "You cannot undo the arrival because this booking has ended.").Instead(v,
			Way{Label: "Undo departure", Say: "Undo the departure first.", Do: UndoDeparture(c)},
			Way{
				Label: "Count no nights", Say: "If the guest never stayed, record that they left on the day they arrived.",
				Do: MarkLeft{Booking: b.ID, On: b.ArrivedOn},
			})
	}
	return []Draft{{Fact: &StayUndone{Room: r.ID, Booking: b.ID, Arrival: true}}}, nil
}

func (b *Booking) undoWaits(now Instant) bool {
	return !b.undo.ask.IsZero() && now <= b.undo.step.At+undoPatience
}

// Reopening returns the released nights that an undoing has asked the keeper to hold again, and when it stops waiting.
// Both are zero if there is no such undoing.
func (b *Booking) Reopening() (nights Range, until Instant) {
	nights = Range{cmp.Or(b.LeftOn, b.Dates.From), b.Dates.To}
	if b.undo.ask.IsZero() || nights.Nights() <= 0 {
		return Range{}, 0
	}
	return nights, b.undo.step.At + undoPatience
}

// undoDue returns the keeper's answer to an undoing that waits. A booking without any nights cannot be changed, so it
// is accepted again.
func (r *Room) undoDue(b *Booking, now Instant) (Draft, bool) {
	switch {
	case !b.undoWaits(now) || b.covers():
		return Draft{}, false
	case !r.freeBut(b.Dates, b.ID):
		return Draft{Fact: &KeeperRefusedUndo{Room: r.ID, Booking: b.ID}}, true
	case b.Held.Nights() > 0:
		return Draft{Subject: r.ID, Fact: &KeeperChanged{Change: b.undo.ask, Booking: b.ID, Dates: b.Dates}}, true
	}
	return Draft{Subject: r.ID, Fact: &KeeperAccepted{Booking: b.ID, By: b.AcceptedBy, Deadline: b.ConfirmBy, Dates: b.Dates}}, true
}

// undoActions returns what one side may undo.
func (b *Booking) undoActions(now Instant, side Side) []BookingAction {
	switch {
	case b.State == StateArrived:
		return []BookingAction{ActUndoArrived}
	case !b.reopens(b.State) || b.undoWaits(now) || b.undo.byLead && side != SideGuest:
		return nil
	case b.State == StateNoShow:
		return []BookingAction{ActUndoNoShow}
	}
	return []BookingAction{ActUndoLeft}
}

// NotReopened says why an undone departure or no-show has not reopened the booking. It is empty if there is none.
func (b *Booking) NotReopened(now Instant) string {
	switch {
	case b.undo.refused:
		return "The booking could not be reopened because some of its nights were blocked or booked for someone else. " +
			"If the guest still needs a bed, they need another room."
	case b.undoWaits(now):
		return "The booking will reopen when the computer that manages this room’s calendar connects. " +
			"Until then, the nights are not held."
	case !b.undo.ask.IsZero():
		return "The booking was not reopened because the computer that manages this room’s calendar did not answer " +
			"within 14 days. Try again, or request the room again."
	}
	return ""
}

// EndedIn returns the entry that ended the booking, which holds a private reason. It is zero for an open booking.
func (b *Booking) EndedIn() Ref { return b.ending }

// ArrivalWasUndone reports whether an arrival was recorded and then taken back, even if it has been recorded again.
func (b *Booking) ArrivalWasUndone() bool { return !b.undo.came.IsZero() }

// EndWasUndone reports whether a departure, move or no-show was recorded and then taken back.
func (b *Booking) EndWasUndone() bool { return !b.undo.step.At.IsZero() && !b.ArrivalWasUndone() }
