package computer

import (
	"fmt"
	"slices"
	"time"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/volunteers"
)

// ClockOff says how this computer's clock differs from those of others. The zero value is a clock that is right.
type ClockOff struct {
	Ahead time.Duration // negative: behind
	Sure  bool          // at least two others agree; otherwise the other's clock may be the wrong one
}

// JudgeClock estimates this clock's error from its offsets to several peers.
func JudgeClock(ahead []time.Duration) ClockOff {
	near := func(to time.Duration) (n int) {
		for _, a := range ahead {
			if (a - to).Abs() <= ClockWarnAbove {
				n++
			}
		}
		return n
	}
	var off ClockOff
	most := near(0)
	for _, a := range slices.Sorted(slices.Values(ahead)) {
		if a.Abs() <= ClockWarnAbove {
			continue
		}
		if n := near(a); n > most {
			most, off = n, ClockOff{Ahead: a.Round(time.Minute), Sure: n > near(0)+1}
		}
	}
	return off
}

// Sentence returns the warning for the user, or "" if the clock is right.
func (c ClockOff) Sentence() string {
	is, relation := "fast", "ahead of"
	if c.Ahead < 0 {
		is, relation = "slow", "behind"
	}
	switch {
	case c.Ahead == 0:
		return ""
	case c.Sure:
		return fmt.Sprintf("This computer's clock is %s %s. Set it to the correct time.", roughly(c.Ahead.Abs()), is)
	}
	return fmt.Sprintf("The time on this computer is %s %s the time on another computer. Check which one is correct.", roughly(c.Ahead.Abs()), relation)
}

// Consequence says why the difference matters, or "" if the clock is right.
func (c ClockOff) Consequence() string {
	switch {
	case c.Ahead == 0:
		return ""
	case c.Ahead > ClockHeldAbove:
		return "Until the date is corrected, your changes may not count on other computers. This includes safety reports, " +
			"so phone about anything urgent. Some details may also be hidden."
	}
	return "Settle uses this computer’s clock to work out deadlines."
}

// Endangers reports whether the clock is far enough off to matter to a command: one that sets a deadline or has to meet one.
// A clock that is over a day fast endangers every command.
func (c ClockOff) Endangers(cmd command.Command) bool {
	if c.Ahead > ClockHeldAbove {
		return true
	}
	switch cmd := cmd.(type) {
	case bookings.RequestBooking, bookings.AddGuest, bookings.AcceptBooking, bookings.ConfirmBooking, bookings.ProposeChange, bookings.AnswerChange, bookings.CallHosts, bookings.AcceptExpired, bookings.BookOwnRoom,
		bookings.BookByPhone, bookings.BookCurrentStay, bookings.CorrectBooking, volunteers.AskVolunteer, volunteers.AnswerPairing, volunteers.AcceptPairing, interface{ SetsDeadline() }:
		return c.Ahead.Abs() > ClockAskAbove
	case command.Batch:
		return slices.ContainsFunc(cmd.Commands, c.Endangers)
	}
	return false
}

// The clock offsets above which the user is warned, and above which commands with a deadline ask first.
const (
	ClockWarnAbove = 5 * time.Minute
	ClockAskAbove  = time.Hour
	ClockHeldAbove = 24 * time.Hour // other computers hold back entries that are further ahead
)

// roughly returns a duration in the largest unit of which it has about two or more.
func roughly(d time.Duration) string {
	const day = 24 * time.Hour
	unit, name := time.Minute, "minutes"
	switch {
	case d >= 700*day:
		unit, name = 365*day, "years"
	case d >= 2*day:
		unit, name = day, "days"
	case d >= 2*time.Hour:
		unit, name = time.Hour, "hours"
	}
	return fmt.Sprintf("%d %s", d.Round(unit)/unit, name)
}
