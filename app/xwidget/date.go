package xwidget

import (
	"errors"
	"strconv"
	"time"

	"settle.example/settle/internal/written"
)

// The years that a date field takes.
const (
	minYear = 1900
	maxYear = 2199
)

// Errors of a [DateField]; their text is shown to the user.
var (
	ErrNoDay   = errors.New("Enter a date, such as 7 December 2026.")                                 //nolint:staticcheck // shown as it is
	ErrBadDay  = errors.New("Enter a date as day, month and year, such as 7 12 2026.")                //nolint:staticcheck // shown as it is
	ErrUnreal  = errors.New("Enter a real date. That month does not have that many days.")            //nolint:staticcheck // shown as it is
	ErrWeekday = errors.New("The day of the week does not match the date. Check both and try again.") //nolint:staticcheck // shown as it is
)

// Day returns a date as this package understands it: midnight UTC.
func Day(year int, month time.Month, day int) time.Time {
	return time.Date(year, month, day, 0, 0, 0, 0, time.UTC)
}

// DayOf returns t's date in t's time zone.
func DayOf(t time.Time) time.Time {
	y, m, d := t.Date()
	return Day(y, m, d)
}

// Nights returns how many nights lie in [from, to).
func Nights(from, to time.Time) int {
	return int(DayOf(to).Sub(DayOf(from)) / (24 * time.Hour))
}

// FormatDay writes a date in full: 7 December 2026. The zero time is "".
func FormatDay(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return strconv.Itoa(t.Day()) + " " + t.Month().String() + " " + strconv.Itoa(t.Year())
}

// FormatDayLong writes a date with its weekday: Monday 7 December 2026.
func FormatDayLong(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.Weekday().String() + " " + FormatDay(t)
}

func dayOrError(at time.Time, err error) (time.Time, error) {
	switch {
	case errors.Is(err, written.ErrEmpty):
		return time.Time{}, ErrNoDay
	case errors.Is(err, written.ErrNoSuchDay):
		return time.Time{}, ErrUnreal
	case errors.Is(err, written.ErrWeekday):
		return time.Time{}, ErrWeekday
	case err != nil:
		return time.Time{}, ErrBadDay
	}
	return DayOf(at), nil
}
