package diary

import (
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// HasLeft returns a reminder that a guest no longer lives in the room of a booking. where is such as "with Priya Nair".
// It ends automatically when their departure is recorded.
func HasLeft(guest, booking core.ID, where string, today core.Date) Add {
	return Add{About: guest, Text: "They said in a call that they no longer live " + where + ".", Due: today, left: booking}
}

// isRecorded reports whether a thread is such a reminder, or one [FromList] or [ToBook], and the records now agree with it.
// A later leaving date does not.
func (d *desk) isRecorded(t *thread) bool {
	if t.Fields[fieldListed] != "" {
		guest := d.subject(t.about).guest
		return guest != nil && (guest.Closed || guest.LastClosed > t.Clock)
	}
	if t.Fields[fieldBed] != "" {
		return !d.awaitsBooking(t)
	}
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
	hadGone := func(g core.GuestLeft) bool {
		return g.On <= said && slices.Contains(d.subject(t.about).records, g.Arrival)
	}
	isOpen := b.State.In(core.StateConfirmed, core.StateArrived)
	return !isOpen && b.LeftOn <= said || slices.ContainsFunc(b.GuestsLeft, hadGone)
}

// Stay is a booking whose guest is said to have left.
type Stay struct {
	Booking                   core.ID
	UnderWay, Shared, Stopped bool
}

// StayOf returns a booking as a [Stay].
func StayOf(b *core.Booking, host command.Clearance) Stay {
	return Stay{b.ID, b.State == core.StateArrived, len(b.Guests()) > 1, host.Stopped}
}

// LeftWay records the departure, if it may be offered. A shared room is left to its booking's page, and a host who is stopped
// must not hear of a departure too soon. It proposes no date, because a wrong one changes the rent.
func (s Stay) LeftWay() (_ command.Way, isOffered bool) {
	way := command.Way{Label: "They have left", Do: bookings.MarkLeft{Booking: s.Booking}, Open: true}
	return way, s.UnderWay && !s.Shared && !s.Stopped
}

// stay is zero if the booking cannot be read.
func (d *desk) stay(booking core.ID) Stay {
	room, err := d.view.RoomOfBooking(booking)
	if !d.found(err) {
		return Stay{}
	}
	b, ok := room.BookingByID(booking)
	clearance, err := command.RoomClearance(d.view, room)
	if !ok || !d.found(err) {
		return Stay{}
	}
	return StayOf(b, clearance)
}
