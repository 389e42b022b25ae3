package marketplace

import "time"

// UsualNights is the stay of an arrival for whom no number of nights is recorded.
const UsualNights = 28

// Stay returns the nights to book for the arrival: those wanted, or the usual number.
func (f *ArrivalFacts) Stay() Range {
	stay := f.Wanted()
	if f.Nights == 0 {
		stay.To = stay.From + UsualNights
	}
	return stay
}

// Tasks about calls, both a lead's.
const (
	TaskSeeCall      TaskKind = "see_call"      // a room went to somebody else, or no reserve is left
	TaskConfirmCalls TaskKind = "confirm_calls" // many hosts have said yes
)

// CallState is the state of a call.
type CallState string

// The states of a call.
const (
	CallAsking   CallState = "asking"
	CallAccepted CallState = "accepted" // a host's yes waits for the lead
	CallBooked   CallState = "booked"
	CallRanOut   CallState = "ran_out" // every host said no or nothing; a late yes still counts
	CallStopped  CallState = "stopped"
)

// StepFreeCaution is what a lead reads before confirming for somebody who cannot take steps.
const StepFreeCaution = "This guest needs a step-free home. Do not confirm the booking until the host has told you that " +
	"their home is step-free."

// CallRow is a call in a list.
type CallRow struct {
	Arrival   ID
	With      []ID // who share the room
	Name      string
	Nights    Range
	State     CallState
	Booking   ID // the most relevant request
	Room      ID
	RoomTitle string
	Words     string    // what happened, and what happens next
	Check     string    // why a yes is not confirmed together with others
	Warnings  []string  // everything to read before confirming it
	Lacks     RoomLacks // of the room that was accepted
	Clearance Clearance // likewise
	Tenancy   bool      // likewise: see [Room.ProbablyTenancy]
	Question  string    // likewise: see [Needs.Question]
	NextBest  Command   // asks for the best room that is left, once the call has run out
}

// afterWorkingHours adds hours that pass on working days only.
func afterWorkingHours(at Instant, hours int) Instant {
	left := Instant(hours) * callHour
	for d := at.Date(); ; d++ {
		end := startOf(d + 1)
		if workingDay(d) {
			if left <= end-at {
				return at + left
			}
			left -= end - at
		}
		at = end
	}
}

// workingDay reports whether a day is neither a weekend nor one of England's eight regular bank holidays.
func workingDay(d Date) bool {
	year, month, day := d.Time().Date()
	weekday, easter := d.Time().Weekday(), easterSunday(year)
	switch {
	case weekday == time.Saturday, weekday == time.Sunday, d == easter-2, d == easter+1:
		return false
	case month == time.January:
		return day > 3 || day > 1 && weekday != time.Monday
	case month == time.May:
		return weekday != time.Monday || day > 7 && day < 25
	case month == time.August:
		return weekday != time.Monday || day < 25
	case month == time.December:
		return day < 25 || day > 28 || day > 26 && weekday > time.Tuesday
	}
	return true
}

// IsWorkingDay reports whether the day is neither a weekend nor one of England's eight regular bank holidays.
func (d Date) IsWorkingDay() bool { return workingDay(d) }

// easterSunday returns the Sunday after the paschal full moon, for the years 1900 to 2199.
func easterSunday(year int) Date {
	moon := (19*(year%19) + 24) % 30
	if moon >= 28 {
		moon--
	}
	full := NewDate(year, time.March, 21) + Date(moon)
	return full + 7 - Date(full.Time().Weekday())
}
