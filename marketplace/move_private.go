package marketplace

import "strings"

// ForHost returns the state that a booking's host is shown. Every move looks like a departure or a cancellation, so
// that a move for safety does not stand out.
func (s BookingState) ForHost(dates Range, leftOn Date) BookingState {
	switch {
	case s != StateMoved:
		return s
	case leftOn.IsZero():
		return StateCancelled
	case leftOn < dates.To:
		return StateEndedEarly
	}
	return StateCompleted
}

// hideMove removes every sign that the guest has another room. The steps are folded state, so their words never change.
func (b *Booking) hideMove() {
	if b.State == StateMoved && b.LeftOn.IsZero() {
		b.By = SideGuest
	}
	b.State, b.MovedTo = b.State.ForHost(b.Dates, b.LeftOn), ID{}
	confirmed := !b.ConfirmedAt.IsZero() // until then, a host may hear that another host was quicker
	if confirmed && b.Reason == ReasonAlreadyPlaced {
		b.Reason = ReasonOther
	}
	hide := func(step *Step) {
		switch day, moved := strings.CutPrefix(step.What, "moved the guest to another room on "); {
		case moved && b.ArrivedOn.IsZero():
			step.What = "cancelled"
		case moved:
			step.What = "marked the departure on " + day
		case step.What == "undid the move":
			step.What = "undid the departure"
		case confirmed:
			step.What = strings.TrimSuffix(step.What, becausePlaced)
		}
	}
	for i := range b.Trail {
		hide(&b.Trail[i])
	}
	hide(&b.undo.step)
}

var becausePlaced = because(ReasonAlreadyPlaced)
