package probable

import (
	"slices"

	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/marketplace"
)

// Settle does not try to understand an email. Any open one puts its stay in doubt, as does a guest's word that they have left.

// WordAbout returns the open reminder that puts a booking in doubt, or nil. It prefers the newest.
func (n *News) WordAbout(booking marketplace.ID) (word *diary.Note) {
	for i, note := range n.Reminders {
		if (note.Left == booking || note.Email.IsAbout(booking)) && (word == nil || note.At > word.At) {
			word = &n.Reminders[i]
		}
	}
	return word
}

// WordFrom returns an open email from a host that has no reference, or nil. It could be about any of their stays.
func (n *News) WordFrom(host marketplace.ID) *diary.Note {
	i := slices.IndexFunc(n.Reminders, func(note diary.Note) bool {
		return note.Email.Digest != "" && note.About == host && note.Email.Booking.IsZero() && note.Email.Pairing.IsZero()
	})
	if i < 0 {
		return nil
	}
	return &n.Reminders[i]
}

// InDoubt returns the bookings that have a [News.WordAbout].
func (n *News) InDoubt() (bookings []marketplace.ID) {
	for _, note := range n.Reminders {
		for _, id := range append([]marketplace.ID{note.Left, note.Email.Booking}, note.Email.Bookings...) {
			if !id.IsZero() && !slices.Contains(bookings, id) {
				bookings = append(bookings, id)
			}
		}
	}
	return bookings
}

// DoubtOf words the doubt that such a reminder raises.
func DoubtOf(word *diary.Note) string {
	switch {
	case !word.Left.IsZero():
		return "The guest has said that they no longer live there."
	case word.Email.Booking.IsZero() && word.Email.Pairing.IsZero():
		return "An email from the host needs following up."
	}
	return "An email about this booking needs following up."
}

// LeftDoubt is empty unless the guest has said that they left, and their departure is not recorded.
func (s *Stay) LeftDoubt() string {
	i := slices.IndexFunc(s.Reminders, func(n diary.Note) bool { return !n.Left.IsZero() && n.Left == s.Booking })
	if i < 0 {
		return ""
	}
	return DoubtOf(&s.Reminders[i])
}
