package marketplace

import (
	"fmt"
	"slices"
	"time"
)

// How far a clock may be off until its owner is told, and until acts with a deadline ask first.
const (
	clockTold  = 5 * time.Minute
	clockAsked = time.Hour
)

// ClockOff says how this computer's clock differs from those of others. The zero value is a clock that is right.
type ClockOff struct {
	Ahead time.Duration // negative: behind
	Sure  bool          // at least two others agree; otherwise the other's clock may be the wrong one
}

// JudgeClock takes how far this clock is ahead of each of some others.
func JudgeClock(ahead []time.Duration) ClockOff {
	near := func(to time.Duration) (n int) {
		for _, a := range ahead {
			if (a - to).Abs() <= clockTold {
				n++
			}
		}
		return n
	}
	var off ClockOff
	most := near(0)
	for _, a := range slices.Sorted(slices.Values(ahead)) {
		if n := near(a); n > most && a.Abs() > clockTold {
			most, off = n, ClockOff{Ahead: a.Round(time.Minute), Sure: n > near(0)+1}
		}
	}
	return off
}

// Sentence tells the computer's owner; empty for a clock that is right.
func (c ClockOff) Sentence() string {
	is, stands := "fast", "ahead of"
	if c.Ahead < 0 {
		is, stands = "slow", "behind"
	}
	switch {
	case c.Ahead == 0:
		return ""
	case c.Sure:
		return fmt.Sprintf("This computer's clock is %s %s: put it right.", roughly(c.Ahead.Abs()), is)
	}
	return fmt.Sprintf("This computer's clock is %s %s another's: look which is right.", roughly(c.Ahead.Abs()), stands)
}

// roughly is a duration in the largest unit of which it has about two or more.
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

// Endangers tells whether the clock is far enough off to matter to a command: one that sets a deadline or has to meet one.
func (c ClockOff) Endangers(command Command) bool {
	switch command := command.(type) {
	case RequestBooking, AcceptBooking, ConfirmBooking, ProposeChange, AnswerChange, AskVolunteer, AnswerPairing:
		return c.Ahead.Abs() > clockAsked
	case Batch:
		return slices.ContainsFunc(command.Commands, c.Endangers)
	}
	return false
}
