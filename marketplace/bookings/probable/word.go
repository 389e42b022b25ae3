package probable

import (
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

// Settle does not try to understand an email. Any open one puts its stay in doubt, as does a guest's word that they have left.

// WordAbout returns the open reminder that puts a booking in doubt, or nil. It prefers the newest.
func (n *News) WordAbout(booking core.ID) (word *diary.Note) {
	for i, note := range n.Reminders {
		isAboutIt := note.Left == booking || note.Email.IsAbout(booking)
		isNewest := word == nil || note.At > word.At
		if isAboutIt && isNewest {
			word = &n.Reminders[i]
		}
	}
	return word
}

// WordFrom returns an open email from someone, or nil. It could be about any of their stays, whichever one it quotes.
func (n *News) WordFrom(person core.ID) *diary.Note {
	i := slices.IndexFunc(n.Reminders, func(note diary.Note) bool {
		return note.Email.Digest != "" && note.About == person && !person.IsZero()
	})
	if i < 0 {
		return nil
	}
	return &n.Reminders[i]
}

// InDoubt returns the bookings that have a [News.WordAbout].
func (n *News) InDoubt() (bookings []core.ID) {
	for _, note := range n.Reminders {
		for _, id := range append([]core.ID{note.Left, note.Email.Booking}, note.Email.Bookings...) {
			if !id.IsZero() && !slices.Contains(bookings, id) {
				bookings = append(bookings, id)
			}
		}
	}
	return bookings
}

// Word is an open email or reminder that puts a stay in doubt.
type Word struct {
	Doubt   string // empty if there is none
	Excerpt string
	At      core.Instant
	Done    command.Way // ends the doubt
}

const (
	saidLeft  = "The guest has said that they no longer live there."
	fromGuest = "An email from the guest needs following up."
)

// Word looks for one about the booking, then from its host, then from a guest. A host finds none about their own room.
func (s *Stay) Word() Word {
	switch about := s.WordAbout(s.Booking); {
	case s.isOwn():
		return Word{}
	case about != nil && !about.Left.IsZero():
		return wordOf(about, saidLeft)
	case about != nil:
		return wordOf(about, "An email about this booking needs following up.")
	case s.WordFrom(s.Host) != nil:
		return wordOf(s.WordFrom(s.Host), "An email from the host needs following up.")
	}
	for _, j := range s.Journeys {
		if i := slices.IndexFunc(j.Messages, mayChangeStay); i >= 0 {
			done := arrivals.FollowUpMessage{Arrival: j.Arrival, Key: j.Messages[i].Key}
			return Word{Doubt: fromGuest, At: s.Now, Done: command.Way{Label: "Mark as followed up", Do: done}}
		}
		if note := s.WordFrom(j.Arrival); note != nil {
			return wordOf(note, fromGuest)
		}
	}
	return Word{}
}

func wordOf(note *diary.Note, doubt string) Word {
	return Word{doubt, note.Excerpt(), note.At, command.Way{Label: "Mark as done", Do: diary.MarkDone{Note: note.ID}}}
}

// LeftDoubt is empty unless the guest has said that they left, and their departure is not recorded.
func (s *Stay) LeftDoubt() string {
	if slices.ContainsFunc(s.Reminders, func(n diary.Note) bool { return !n.Left.IsZero() && n.Left == s.Booking }) {
		return saidLeft
	}
	return ""
}
