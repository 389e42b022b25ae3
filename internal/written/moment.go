package written

import (
	"errors"
	"strings"
	"time"
)

// Errors of [Moment].
var (
	ErrEmpty     = errors.New("nothing is written")
	ErrUnread    = errors.New("this is not understood as a date")
	ErrNoSuchDay = errors.New("that month does not have that many days")
	ErrTwoWays   = errors.New("day and month can be read in two ways")
	ErrWeekday   = errors.New("the day of the week belongs to another date")
)

// Moment reads a day, with or without a time, in the time zone of today. A date without a year is the next such day from
// today on. Without a time, timed is false and at is midnight.
func Moment(text string, order DayOrder, today time.Time) (at time.Time, timed bool, err error) {
	text = strings.TrimSpace(text)
	if text == "" {
		return time.Time{}, false, ErrEmpty
	}
	if at, ok := withOffset(text); ok {
		return at.In(today.Location()), true, nil
	}
	all := tokens(text)
	for n := len(all); n > 0; n-- { // the longest date wins: 2027 is a year before it is 20:27
		for _, dateFirst := range []bool{true, false} {
			date, rest := all[:n], all[n:]
			if !dateFirst {
				date, rest = all[len(all)-n:], all[:len(all)-n]
			}
			day, err := readDay(date, order, today)
			if errors.Is(err, ErrUnread) {
				continue
			}
			c := clock{}
			if len(rest) > 0 {
				var ok bool
				if c, ok = readClock(rest, false); !ok {
					continue
				}
			}
			if err != nil {
				return time.Time{}, false, err
			}
			return c.on(day, len(rest) > 0)
		}
	}
	return time.Time{}, false, ErrUnread
}

// on returns the time of day on a day. Midnight to the second is how programs write a date without a time.
func (c clock) on(day time.Time, timed bool) (time.Time, bool, error) {
	y, m, d := day.Date()
	at := time.Date(y, m, d, c.hour, c.minute, 0, 0, day.Location())
	if c.zone != "" {
		utc := time.Date(y, m, d, c.hour, c.minute, 0, 0, time.UTC)
		if c.zone == "gmt" && !utc.Equal(at) { // in summer many write GMT and mean the time on the clocks
			return time.Time{}, false, ErrTwoWays
		}
		return utc.In(day.Location()), true, nil
	}
	return at, timed && (!c.seconds || c.hour+c.minute > 0), nil
}

// withOffset parses a machine-written time with a UTC offset.
func withOffset(text string) (time.Time, bool) {
	if len(text) < 17 || len(text) > 40 || text[0] < '0' || text[0] > '9' || text[4] != '-' {
		return time.Time{}, false
	}
	for _, form := range []string{time.RFC3339, "2006-01-02T15:04Z07:00", "2006-01-02T15:04:05Z0700", "2006-01-02 15:04:05Z07:00", "2006-01-02 15:04:05 -0700", "2006-01-02 15:04:05 -0700 MST"} {
		if t, err := time.Parse(form, text); err == nil && t.Year() >= minYear && t.Year() <= maxYear {
			return t, true
		}
	}
	return time.Time{}, false
}
