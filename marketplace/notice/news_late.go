package notice

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// A landing that no longer fits its booking puts the host's rent in doubt, until a lead agrees new dates or keeps the old ones.

const aboutTheDates = "We will contact you about the dates."

// withholdsTerms reports whether the booked dates and total would mislead. Other news of the rent still has to give them.
func (n *Notice) withholdsTerms() bool {
	hasMoved := n.Key.Kind == kindMoved || n.Key.Kind == kindDayBefore || !n.Moved.IsZero() || n.firstNightDiffers()
	return n.FirstNight.Undecided && hasMoved && !n.NeedsAnswer() && !n.RentDiffers() && !n.hasPayerNews()
}

func (n *Notice) whenRentStarts() []string {
	words := n.FirstNight.ForHost()
	replacesKept := n.FirstNight.Kept && n.change.Dates.From > n.Dates.From
	switch {
	case words == "" || replacesKept || n.Stage == Cancelled || n.Stage == Withdrawn:
		return nil
	case n.withholdsTerms() && len(n.Changes) == 0:
		words += " " + aboutTheDates
	}
	return []string{words}
}

// NeedsNewDates reports whether a call about a landing should also settle the booking's dates.
func (n *Notice) NeedsNewDates() bool {
	if n.Room.IsZero() || n.Call == "" || n.Key.Kind != kindMoved || len(n.Changes) > 0 || len(n.landings()) > 1 {
		return false
	}
	return n.FirstNight.Undecided || n.Lands.Date() < n.Dates.From
}

// DatesScript asks a host for dates that have not been saved, or to keep the present ones.
func (a Agreement) DatesScript(dates core.Range, now core.Instant) Script {
	a.Stay = new(a.stay().AsRecorded()) // the answer decides the first night
	n := Notice{Agreement: &a, Key: core.NoticeKey{Kind: command.TaskAnswerChange}, change: Change{Dates: dates, Asked: now}}
	question, rows := n.changeQuestion(GivenName(a.Guest)), n.rows()
	also := n.amendAgreement()
	if dates.From != a.Dates.From && dates.To == a.Dates.To { // or 2 choices would have the same question
		question = strings.TrimSuffix(question, "?") + ", and leave as booked?"
	}
	if dates == a.Dates {
		question = "Can you keep the room for " + GivenName(a.Guest) + "?"
		also = []string{bookings.FirstNight{On: dates.From, Kept: true}.ForHost()}
	}
	s := Script{Opening: "Ask: “" + question + "”"}
	s.add("Arrives", weekday(a.Lands.Date()), a.besideArrival(a.Lands.Date()))
	s.add("Leaves", weekday(dates.To), "")
	rows.Trust.Note = ""
	if rows.NoPayer != (payment.Row{}) {
		s.Rows = append(s.Rows, rows.Total)
	}
	s.Rows = append(s.Rows, rows.Payers()...)
	s.add("Also", strings.Join(append(also, n.laterCheck()...), " "), "")
	return s
}

// changeQuestion asks for a change by what matters most in it.
func (n *Notice) changeQuestion(who string) string {
	was, next := n.Dates, cmp.Or(n.change.Dates, n.Dates)
	switch later := int(next.From - was.From); {
	case next == was:
		return "Can we change the rent?"
	case cmp.Or(n.change.Week, n.Week) != n.Week:
		return "Can we change the dates and the rent?"
	case later > 0:
		return "Can " + who + " come " + plural.Of(later, "day") + " later?"
	case later < 0:
		return "Can " + who + " come " + plural.Of(-later, "day") + " sooner?"
	case next.To > was.To:
		return "Can " + who + " stay " + plural.Of(int(next.To-was.To), "more night") + "?"
	}
	return "Can the stay end on " + weekday(next.To) + "?"
}

func (a *Agreement) yourGuests() string {
	if a.People > 1 {
		return "your guests"
	}
	return "your guest"
}

// laterCheck is for news that could make a right to rent check too early.
func (n *Notice) laterCheck() []string {
	b, movesIn := n.folded(), max(cmp.Or(n.change.Dates, n.Dates).From, n.FirstNight.AtDoor)
	if !n.needsCheck || n.Stage != Confirmed || movesIn <= cmp.Or(n.Heard.Nights.From, n.Dates.From) {
		return nil
	}
	from := movesIn - bookings.RightToRentWindow(movesIn)
	if cmp.Or(b.OldestCheck(), b.ConfirmedAt.Date()) >= from {
		return nil
	}
	return []string{"Do the right to rent check on or after " + from.DayAndMonth() + "."}
}

// ToldTerms is [Agreement.Told] for a call that gave only the dates and money, and perhaps the landing.
func (a *Agreement) ToldTerms(now core.Instant, withLanding bool) bookings.RecordNotices {
	return slices.DeleteFunc(a.Told(now), func(g core.NoticeGiven) bool {
		return g.Key.Kind != kindTerms && (g.Key.Kind != kindMoved || !withLanding)
	})
}
