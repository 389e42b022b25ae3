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
