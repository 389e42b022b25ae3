package notice

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// A subject gives the event and its date, so that no 2 about a stay are alike. It has no name or typed text, and never
// the day on which a guest left early.

func (n *Notice) subject() string { return n.tag().Subject(n.Event()) }

// Event returns the subject without its tag.
func (n *Notice) Event() string {
	event, asks := strings.CutSuffix(n.wording().subject, "?")
	if event = n.withDate(event); asks {
		event += "?"
	}
	return event
}

func (n *Notice) withDate(event string) string {
	switch n.Key.Kind {
	case command.TaskAnswerChange:
		return event + n.changeInSubject()
	case kindChangeMade:
		return event + ": " + n.Dates.From.DayAndMonth() + " to " + n.Dates.To.DayAndMonth() + n.ifRepeated()
	case kindMoved:
		return event + ": " + core.LandingWords(n.Lands, "2 January") + n.ifRepeated()
	case command.TaskAnswerRequest, command.TaskAnswerPairing:
		if !n.Meeting.IsZero() {
			return event + " on " + n.firstDay().DayAndMonth()
		}
		return event + " from " + n.firstDay().DayAndMonth()
	case kindConfirmed, kindCancelled, kindWithdrawn, kindIntroduction:
		if !n.endsMovedPickup() {
			return event + ": " + n.firstDay().DayAndMonth() + n.ifRepeated()
		}
	case kindTerms:
		if n.Room.IsZero() {
			return event + " to " + n.Arrives.DayAndMonth() + n.ifRepeated()
		}
	}
	return event + cmp.Or(n.ifRepeated(), ", updated "+n.arose.Date().DayAndMonth())
}

func (n *Notice) changeInSubject() string {
	switch next := cmp.Or(n.change.Dates, n.Dates); {
	case next.From != n.Dates.From:
		return " to start on " + next.From.DayAndMonth()
	case next.To != n.Dates.To:
		return " to end on " + next.To.DayAndMonth()
	}
	return "'s rent from " + max(n.Dates.From, cmp.Or(n.change.RentFrom, n.change.Asked.Date())).DayAndMonth()
}

// ifRepeated tells a notice from an earlier one of its kind.
func (n *Notice) ifRepeated() string {
	if !slices.ContainsFunc(n.Given, func(g Given) bool { return g.Key.Kind == n.Key.Kind && g.Key != n.Key }) {
		return ""
	}
	return ", updated " + n.arose.Time().In(core.London).Format("2 January at 15:04")
}

func (n *Notice) firstDay() core.Date {
	switch {
	case !n.Room.IsZero():
		return bookings.BookingRow{Dates: n.Dates, ArrivedOn: n.arrived}.WholeStay().From
	case !n.Meeting.IsZero():
		return n.pickupDay()
	}
	return max(n.Arrives, cmp.Or(n.AskedAt, n.Since).Date())
}
