package marketplace

import (
	"slices"
	"sync"
	"time"
)

// ParseDate reads YYYY-MM-DD.
func ParseDate(s string) (Date, error) {
	t, err := time.Parse(time.DateOnly, s)
	if err != nil {
		return 0, Errorf(Invalid, "%q is not a valid date. Enter the year, month and day, like 2026-12-07.", clip(s))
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

// monthIndex returns the month of a date within bounds, counted from that of MinDate.
func monthIndex(d Date) int {
	starts := monthStarts()
	i := min(int(d-starts[0])/30, len(starts)-1) // never too small
	for starts[i] > d {
		i--
	}
	return i
}

// monthStart returns the first day of the i-th month.
func monthStart(i int) Date { return monthStarts()[i] }

// monthOf returns the month of a date.
func monthOf(d Date) Range {
	i := monthIndex(max(MinDate, min(d, MaxDate)))
	return Range{monthStart(i), monthStart(i + 1)}
}

// taxYearOf returns the tax year of a date.
func taxYearOf(d Date) Range {
	starts, y := RuleOn("tax_year_starts", d), d.Time().Year()
	if d < DateOf(starts.In(y)) {
		y--
	}
	return Range{DateOf(starts.In(y)), DateOf(starts.In(y + 1))}
}

// splitRanges splits joined ranges into ones short enough for an entry; see Range.Valid.
func splitRanges(joined []Range) []Range {
	var split []Range
	for _, r := range joined {
		for ; r.Nights() > maxNights; r.From += maxNights {
			split = append(split, Range{r.From, r.From + maxNights})
		}
		split = append(split, r)
	}
	return split
}

func overlapsAny(ranges []Range, r Range) bool {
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
