package notice

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Request returns the question that began the agreement, whatever has become of it. It is never current.
func (a Agreement) Request() Notice {
	a.Stage = Asked
	a.Introduction = Introduction{}
	a.Replaced = false

	key := core.NoticeKey{Person: a.Person, Kind: command.TaskAnswerRequest, About: a.ID}
	if a.Room.IsZero() {
		key.Kind = command.TaskAnswerPairing
	}
	return Notice{Agreement: &a, Key: key, Due: a.Deadline}
}

// MailToHost returns the request among a booking's notices, for the lead's own email program. If the user cannot see
// that notice, it returns the letter, which has no reference.
func MailToHost(all []Notice, letter bookings.MailRequest, now core.Instant) (link, text string) {
	for _, n := range all {
		if n.Current && n.Key.Kind == command.TaskAnswerRequest {
			addressed := *n.Agreement
			if n.Agreement = &addressed; n.Email == "" {
				n.Email = letter.To
			}
			return n.Mailto(now)
		}
	}
	return bookings.MailtoRequest(letter), letter.Text()
}
