package diary

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// ToBook returns a reminder to book a bed that could only be marked as arranged. It ends automatically once the stay is
// booked, or the bed is no longer arranged.
func ToBook(guest core.ID, firstNight, today core.Date) Add {
	text := "Book their stay from " + firstNight.Long() + " so that its host is paid. " +
		"If the booking could still be traced, ask your Settle registrar to remove the role that allows that. " +
		"If the bed is not a room in Settle, mark this reminder as done."
	return Add{About: guest, Text: text, Due: today, bed: firstNight}
}

// HasArrangedBed reports whether a guest has a bed outside Settle that begins on a night.
func HasArrangedBed(guest *core.Arrival, firstNight core.Date) bool {
	return slices.ContainsFunc(guest.Arranged, func(x core.Arrangement) bool { return x.Gap == core.GapBed && x.Days.From == firstNight })
}

// awaitsBooking reports whether such a reminder is still needed.
func (d *desk) awaitsBooking(t *thread) bool {
	about := d.subject(t.about)
	firstNight, err := core.ParseDate(t.Fields[fieldBed])
	if err != nil || about.guest == nil {
		return true
	}
	if !HasArrangedBed(about.guest, firstNight) {
		return false
	}
	ties, err := d.index.Ties(about.records)
	d.found(err)
	return !slices.ContainsFunc(ties, func(tie command.Tie) bool {
		return !tie.Room.ID.IsZero() && d.isBookedSince(tie.Agreement, firstNight, t.Clock.Instant())
	})
}

// isBookedSince reports whether a booking gives its guest a night, and is not the one that she had to leave.
func (d *desk) isBookedSince(booking core.ID, night core.Date, since core.Instant) bool {
	room, err := d.view.RoomOfBooking(booking)
	if !d.found(err) {
		return false
	}
	b, ok := room.BookingByID(booking)
	if !ok {
		return false
	}
	made := cmp.Or(b.RequestedAt, b.Facts.Deadline) // a finished stay has no request
	hasBed := b.State == core.StateConfirmed || !b.ArrivedOn.IsZero()
	hasNight := cmp.Or(b.ArrivedOn, b.Dates.From) <= night && night < cmp.Or(b.LeftOn, b.Dates.To)
	return made >= since && hasBed && hasNight && !d.stay(booking).Stopped
}
