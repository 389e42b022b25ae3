package standing

import (
	"cmp"
	"time"

	"settle.example/settle/app/look"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// HowAccepted describes how an agreed booking was accepted: "Accepted by phone or email".
func HowAccepted(b bookings.BookingRow) string {
	switch {
	case !b.Agreed():
		return ""
	case b.Via == core.ViaPhone:
		return "Accepted by phone or email"
	case b.Via == core.ViaRules:
		return "Auto-accepted"
	}
	return "Accepted in Settle"
}

// NextStep returns what happens next with a booking in as few words as a tag holds, such as "Answer: 2 days" or "Arrives in
// 16 days", and its tone: red where it is late or less than a day is left, yellow where the user has to act or it is
// close, grey otherwise. It says nothing of a booking that has ended.
func NextStep(b bookings.BookingRow, now time.Time) (string, look.Tone) {
	today := core.DateOf(now)
	if b.HasChange {
		return remains(now, b.Deadline) + " to accept the change", deadlineTone(b, now, true)
	}
	mine := b.Side == core.SideHost
	switch b.State {
	case core.StateDraft:
		return "Not sent yet", look.Neutral
	case core.StateRequested:
		b.Deadline = b.AnswerBy(core.InstantOf(now))
		switch {
		case b.Deadline.IsZero(): // the host accepted on a computer that is not the keeper
			return "Waiting for another computer", look.Neutral
		case mine:
			return remains(now, b.Deadline) + " to answer", deadlineTone(b, now, true)
		}
		return "Host has " + remains(now, b.Deadline) + " left", deadlineTone(b, now, false)
	case core.StateAccepted:
		if b.Side == core.SideGuest {
			return remains(now, b.Deadline) + " to confirm", deadlineTone(b, now, true)
		}
		return "Lead has " + remains(now, b.Deadline) + " left", deadlineTone(b, now, false)
	case core.StateConfirmed:
		if b.DueOn() < today {
			return arrivals.DidTheyArrive, look.Danger
		}
		return "Arrives " + Day(today, b.DueOn()), dateTone(b.DueOn() - today)
	case core.StateArrived:
		if b.Dates.To < today {
			return "Did they leave?", look.Danger
		}
		return "Leaves " + Day(today, b.Dates.To), dateTone(b.Dates.To - today)
	case core.StateConflict:
		return "Find another room", look.Danger
	default:
		return "", look.Neutral
	}
}

// deadlineTone returns the colour of a deadline.
func deadlineTone(b bookings.BookingRow, now time.Time, mine bool) look.Tone {
	switch left := b.Deadline.Time().Sub(now); {
	case left < 24*time.Hour:
		return look.Danger
	case mine:
		return look.Warning
	}
	return look.Neutral
}

func dateTone(days core.Date) look.Tone {
	if days <= 1 {
		return look.Warning
	}
	return look.Neutral
}

// BookingTag returns a booking's tag: its state, or why the guest cannot count on it.
func BookingTag(b bookings.BookingRow) (look.Tone, string) {
	switch {
	case b.Gap.Moving:
		return look.Warning, b.Words()
	case b.Problem() != "":
		return look.Danger, b.Words()
	}
	return Tone(b.State), b.Words()
}

// GuestName names a booking's guest, if the name can be read here, and counts their companions.
func GuestName(b bookings.BookingRow) string {
	name := cmp.Or(b.Guest, "A colleague")
	if b.People > 1 {
		name += " and " + plural.Count(b.People-1, "other", "others")
	}
	return name
}

// Clashed explains a booking that is [core.Booking.Clashed].
const Clashed = "This request was accepted, but the nights had already been taken on the computer that manages the room’s calendar."

// LeadsNote introduces the note that came with a request.
const LeadsNote = "Note from the recruitment lead: "
