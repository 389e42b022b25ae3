package core

import (
	"slices"
	"sync"
	"time"
)

// ParseDate reads YYYY-MM-DD.
func ParseDate(s string) (Date, error) {
	t, err := time.Parse(time.DateOnly, s)
	if err != nil {
		return 0, Errorf(Invalid, "%q is not a valid date. Enter the year, month and day, like 2026-12-07.", Excerpt(s))
	}
	d := Date(t.Unix() / 86400)
	if !d.Valid() {
		return 0, Errorf(Invalid, "The date %s is too early or too late. Enter a date from 2000 to 2199.", s)
	}
	return d, nil
}

// Short returns the date in short form: 7 Dec 2026.
func (d Date) Short() string {
	if d == 0 {
		return ""
	}
	return d.Time().Format("2 Jan 2006")
}

// DayAndMonth returns the date without its year: 7 December.
func (d Date) DayAndMonth() string { return d.Time().Format("2 January") }

// MarshalText is String, for JSON.
func (d Date) MarshalText() ([]byte, error) { return []byte(d.String()), nil }

// InstantOf returns t, truncated to whole seconds.
func InstantOf(t time.Time) Instant { return Instant(t.Unix()) }

// MarshalText returns the instant as RFC 3339 in UTC, for JSON.
func (i Instant) MarshalText() ([]byte, error) {
	if i == 0 {
		return nil, nil
	}
	return []byte(i.Time().Format(time.RFC3339)), nil
}

// monthStarts is the first day of every month from that of MinDate to the one after that of MaxDate.
var monthStarts = sync.OnceValue(func() []Date {
	y, m, _ := MinDate.Time().Date()
	var starts []Date
	for n := 0; ; n++ {
		d := NewDate(y, m+time.Month(n), 1)
		starts = append(starts, d)
		if d > MaxDate {
			return starts
		}
	}
})

// MonthIndex returns the month of a date within bounds, counted from that of MinDate.
func MonthIndex(d Date) int {
	starts := monthStarts()
	i := min(int(d-starts[0])/30, len(starts)-1) // never too small
	for starts[i] > d {
		i--
	}
	return i
}

// MonthStart returns the first day of the i-th month.
func MonthStart(i int) Date { return monthStarts()[i] }

// MonthOf returns the month of a date.
func MonthOf(d Date) Range {
	i := MonthIndex(max(MinDate, min(d, MaxDate)))
	return Range{MonthStart(i), MonthStart(i + 1)}
}

// SplitRanges splits joined ranges into ones short enough for an entry; see Range.Valid.
func SplitRanges(joined []Range) []Range {
	var split []Range
	for _, r := range joined {
		for ; r.Nights() > MaxNights; r.From += MaxNights {
			split = append(split, Range{r.From, r.From + MaxNights})
		}
		split = append(split, r)
	}
	return split
}

// OverlapsAny reports whether r shares a night with one of the ranges.
func OverlapsAny(ranges []Range, r Range) bool {
	return slices.ContainsFunc(ranges, r.Overlaps)
}

// FinancialYear returns the NHS financial year that the day is in. It starts on 1 April.
func (d Date) FinancialYear() Range {
	year, month, _ := d.Time().Date()
	if month < time.April {
		year--
	}
	return Range{NewDate(year, time.April, 1), NewDate(year+1, time.April, 1)}
}

// IsWorkingDay reports whether the day is neither a weekend nor one of England's eight regular bank holidays.
func (d Date) IsWorkingDay() bool {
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

// easterSunday returns the Sunday after the paschal full moon, for the years 1900 to 2199.
func easterSunday(year int) Date {
	moon := (19*(year%19) + 24) % 30
	if moon >= 28 {
		moon--
	}
	full := NewDate(year, time.March, 21) + Date(moon)
	return full + 7 - Date(full.Time().Weekday())
}

// Without returns the range's nights that are in none of the others.
func (r Range) Without(others ...Range) []Range {
	if r.Nights() <= 0 {
		return nil
	}
	return SubtractRanges([]Range{r}, JoinRanges(others))
}

// LondonTime returns the instant at a time of day in the United Kingdom.
func LondonTime(d Date, ofDay time.Duration) Instant {
	y, m, day := d.Time().Date()
	h := int(ofDay / time.Hour)
	mi := int(ofDay / time.Minute % 60)
	s := int(ofDay / time.Second % 60)
	return InstantOf(time.Date(y, m, day, h, mi, s, 0, London))
}

// Span is the half-open time interval [From, Until).
type Span struct{ From, Until Instant }

// Has reports whether the instant lies in the span.
func (s Span) Has(at Instant) bool { return s.From <= at && at < s.Until }

// Clip returns the time in both spans. If there is none, Until is not after From.
func (s Span) Clip(o Span) Span { return Span{max(s.From, o.From), min(s.Until, o.Until)} }

// Overlaps reports whether two spans share a moment.
func (s Span) Overlaps(o Span) bool { return s.From < o.Until && o.From < s.Until }

// StartOf returns the instant at which a date begins in the United Kingdom.
func StartOf(d Date) Instant { return LondonTime(d, 0) }
