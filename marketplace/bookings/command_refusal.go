package bookings

import (
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// refuseInState returns stateError with a suggestion of what to do instead.
func refuseInState(v command.View, b *core.Booking, r *core.Room) *core.Error {
	now := core.InstantOf(v.Now())
	e := stateError(b, now)
	_, guest := r.Sides(v.System(), b, v.Actor(), now.Date())
	ahead := core.Range{From: max(b.Dates.From, now.Date()), To: b.Dates.To}
	switch state := b.StateAt(now); {
	case state == core.StateDraft:
		return command.SuggestInstead(v, e, command.Way{Label: "Send request", Say: "Send the request first.", Do: RequestBooking{Booking: b.ID}})
	case state == core.StateRequested && b.Answered():
		if cover := rooms.CoverWay(v, r); cover.Do != nil || cover.Open {
			cover.Say = strings.TrimSpace("The host has agreed, but the nights are not held yet. " + cover.Say)
			return command.SuggestInstead(v, e, cover)
		}
		return command.SuggestInstead(v, e, command.Way{Say: "The host has agreed. Wait for the computer that manages the room’s calendar to connect.", Open: true})
	case state == core.StateRequested:
		return command.SuggestInstead(v, e, command.Way{Say: "The host needs to answer first.", Open: true})
	case state.Open() || state == core.StateCompleted || state == core.StateMoved && guest || ahead.Nights() <= 0:
		return e
	case !guest:
		return command.SuggestInstead(v, e, command.Way{Say: "The guest’s lead can request the room again.", Open: true})
	}
	another := FindRoomWay("Find another room", b.Guests(), ahead)
	another.Say = "Request another room."
	again := command.Way{Label: "Request again", Say: "Request the room again.", Do: RequestBooking{Room: r.ID, Arrivals: b.Guests(), Dates: ahead}}
	if b.IsCalledOff() { // a plain request would lose its terms
		again = command.Way{Label: "Correct this booking", Say: "If that was a mistake, reinstate it.", Do: CorrectBooking{Booking: b.ID, Reinstate: true}}
	}
	return command.SuggestInstead(v, e, again, another)
}

// endings returns the ways to end a booking. Its state decides which of them is allowed.
func endings(b *core.Booking, why core.Reason) []command.Way {
	return []command.Way{
		{Label: "Cancel booking", Say: "Cancel the booking instead.", Do: CancelBooking{Booking: b.ID, Reason: why}},
		{Label: "Withdraw request", Say: "Withdraw the request instead.", Do: WithdrawBooking{Booking: b.ID}},
		{Label: "Decline request", Say: "Decline the request instead.", Do: DeclineBooking{Booking: b.ID, Reason: why}},
	}
}

// RefuseEnd returns a refusal that suggests the allowed way to end the booking.
func RefuseEnd(v command.View, b *core.Booking, why core.Reason) *core.Error {
	if b.ArrivedOn.IsZero() || !b.LeftOn.IsZero() || b.State == core.StateConflict {
		return command.SuggestInstead(v, stateError(b, core.InstantOf(v.Now())), endings(b, why)...)
	}
	// The arrival may only have been assumed, and a departure would keep its rent.
	refusal := core.Errorf(core.Refused, "The guest is recorded as arriving on %s. If they never came, use “Change” to "+
		"undo the arrival, then try again.", b.ArrivedOn.Long())
	if NeverCame(why) {
		return command.AttachWay(v, refusal, CorrectionWay(b.ID))
	}
	return command.SuggestInstead(v, refusal, command.Way{Label: "Record departure", Say: "Otherwise, record the date they leave.", Do: MarkLeft{Booking: b.ID}})
}

// stateError returns the refusal for a command that the booking's state does not allow.
func stateError(b *core.Booking, now core.Instant) *core.Error {
	switch state := b.StateAt(now); {
	case state == core.StateExpired && b.State == core.StateRequested:
		return core.Errorf(core.Refused, "The host did not answer by %s, so the request has expired.", b.Facts.Deadline)
	case state == core.StateExpired && b.State == core.StateAccepted:
		return core.Errorf(core.Refused, "The booking was not confirmed by %s, so it has expired.", b.ConfirmBy)
	case state == core.StateDraft:
		return core.Errorf(core.Refused, "This request has not been sent yet.")
	default: // the host may be the one who reads it
		return core.Errorf(core.Refused, "You cannot do this now because the booking’s status is “%s”.", state.ForHost(b.Dates, b.LeftOn).Label())
	}
}

// FindRoomWay returns the way that opens a search for a room for some people.
func FindRoomWay(label string, people []core.ID, dates core.Range) command.Way {
	return command.Way{Label: label, Do: RequestBooking{Arrivals: people, Dates: dates}, Open: true}
}
