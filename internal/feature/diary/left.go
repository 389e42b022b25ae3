package diary

import (
	"slices"

	"settle.example/settle/marketplace"
)

// HasLeft returns a reminder that a guest no longer lives in the room of a booking. where is such as "with Priya Nair".
// It ends automatically when their departure is recorded.
func HasLeft(guest, booking marketplace.ID, where string, today marketplace.Date) Add {
	return Add{About: guest, Text: "They said in a call that they no longer live " + where + ".", Due: today, left: booking}
}

// isRecorded reports whether a thread is such a reminder, and the booking now agrees. A later leaving date does not.
func (d *desk) isRecorded(t *thread) bool {
	booking := t.id(fieldLeft)
	if booking.IsZero() {
		return false
	}
	room, err := d.view.RoomOfBooking(booking)
	if !d.found(err) {
		return false
	}
	b, ok := room.BookingByID(booking)
	if !ok {
		return false
	}
	said := t.Clock.Instant().Date()
	hadGone := func(g marketplace.GuestLeft) bool {
		return g.On <= said && slices.Contains(d.subject(t.about).records, g.Arrival)
	}
	isOpen := b.State.In(marketplace.StateConfirmed, marketplace.StateArrived)
	return !isOpen && b.LeftOn <= said || slices.ContainsFunc(b.GuestsLeft, hadGone)
}

// LeftWay records a departure that someone has mentioned. It proposes no date, because a wrong one changes the rent.
func LeftWay(booking marketplace.ID) marketplace.Way {
	return marketplace.Way{Label: "They have left", Do: marketplace.MarkLeft{Booking: booking}, Open: true}
}

// mayEndStay leaves a shared room to its booking's page. A host who is stopped must not hear of a departure too soon.
func (d *desk) mayEndStay(booking marketplace.ID) bool {
	room, err := d.view.RoomOfBooking(booking)
	if !d.found(err) {
		return false
	}
	b, ok := room.BookingByID(booking)
	clearance, err := room.Clearance(d.view)
	return ok && d.found(err) && !clearance.Stopped && b.State == marketplace.StateArrived && len(b.Guests()) == 1
}
