package diary

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

// Email marks a reminder to deal with an email from a host or volunteer. All the trust's leads are reminded at once.
type Email struct {
	Digest           string    // the same in every import; empty for any other note
	Undated          string    // the Digest of a copy that has no date
	Booking, Pairing core.ID   // what it is about, if that is known
	Bookings         []core.ID // all its bookings, if it is about several records
}

// IsAbout reports whether the email refers to a booking.
func (e Email) IsAbout(booking core.ID) bool {
	return e.Booking == booking || slices.Contains(e.Bookings, booking)
}

// Reminder returns the command that adds it. sender is as in [Quote]. It goes to the guest's trust if the user acts for it.
func (e Email) Reminder(sender core.ID, name, guestOrg, text string, today core.Date) Add {
	return Add{About: sender, Text: text, Due: today, quotes: name, email: e, guestOrg: guestOrg}
}

func (l *Line) email() Email {
	return Email{l.Fields[fieldDigest], l.Fields[fieldUndated], l.id(fieldBooking), l.id(fieldPairing), l.ids(fieldBookings)}
}
