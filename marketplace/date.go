package marketplace

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"time"
	_ "time/tzdata" // the time zone of the United Kingdom, also on machines that bring no zone data
)

// Date is a local calendar date in the United Kingdom: days since 1 January 1970. The zero Date means none.
type Date int32

// London is the time zone of every date in Settle.
var London = mustLondon()

func mustLondon() *time.Location {
	loc, err := time.LoadLocation("Europe/London")
	if err != nil {
		panic("time/tzdata is linked in and has Europe/London: " + err.Error())
	}
	return loc
}

// DateOf returns the date in the United Kingdom at the instant t.
func DateOf(t time.Time) Date {
	y, m, d := t.In(London).Date()
	return NewDate(y, m, d)
}

// NewDate returns the date of a year, month and day.
func NewDate(year int, month time.Month, day int) Date {
	return Date(time.Date(year, month, day, 0, 0, 0, 0, time.UTC).Unix() / 86400)
}

// The first and last dates that Settle accepts: 2000 to 2199. Bounds on what a file or a peer may bring.
var (
	MinDate = NewDate(2000, time.January, 1)
	MaxDate = NewDate(2199, time.December, 31)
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

// Valid reports whether the date is set and within MinDate and MaxDate.
func (d Date) Valid() bool { return d >= MinDate && d <= MaxDate }

// IsZero reports whether no date was set.
func (d Date) IsZero() bool { return d == 0 }

// Time returns midnight UTC of the date, for calendars and formatting.
func (d Date) Time() time.Time { return time.Unix(int64(d)*86400, 0).UTC() }

// String is YYYY-MM-DD, or nothing for no date.
func (d Date) String() string {
	if d == 0 {
		return ""
	}
	return d.Time().Format(time.DateOnly)
}

// Long returns the date as people write it: 7 December 2026.
func (d Date) Long() string {
	if d == 0 {
		return "no date"
	}
	return d.Time().Format("2 January 2006")
}

// Short returns the date in short form: 7 Dec 2026.
func (d Date) Short() string {
	if d == 0 {
		return ""
	}
	return d.Time().Format("2 Jan 2006")
}

// MarshalText is String, for JSON.
func (d Date) MarshalText() ([]byte, error) { return []byte(d.String()), nil }

// Range is a half-open range of dates [From, To): the nights from the evening of From to the morning of To.
type Range struct {
	From Date `cbor:"1,keyasint" json:"from"`
	To   Date `cbor:"2,keyasint" json:"to"`
}

// Nights returns the number of nights in the range.
func (r Range) Nights() int { return int(r.To) - int(r.From) }

// Valid reports whether both ends are dates and the range holds at least one night and at most 1,200 (over three years).
func (r Range) Valid() bool {
	return r.From.Valid() && r.To.Valid() && r.To > r.From && r.Nights() <= 1200
}

// Overlaps reports whether the two ranges share a night. A range that ends on the day on which another starts does not.
func (r Range) Overlaps(o Range) bool { return r.From < o.To && o.From < r.To }

// Clip returns the part of r within o; it may be empty (Nights() ≤ 0).
func (r Range) Clip(o Range) Range {
	return Range{From: max(r.From, o.From), To: min(r.To, o.To)}
}

// String is "7 December 2026 to 4 January 2027".
func (r Range) String() string { return fmt.Sprintf("%s to %s", r.From.Long(), r.To.Long()) }

// Instant is a moment in time: seconds since 1970 in UTC. Zero means none.
type Instant int64

// InstantOf returns t, truncated to whole seconds.
func InstantOf(t time.Time) Instant { return Instant(t.Unix()) }

// Time returns the instant in UTC.
func (i Instant) Time() time.Time { return time.Unix(int64(i), 0).UTC() }

// Date returns the date in the United Kingdom at the instant.
func (i Instant) Date() Date { return DateOf(i.Time()) }

// IsZero reports whether no instant was set.
func (i Instant) IsZero() bool { return i == 0 }

// Valid reports whether the instant is set and its date lies within bounds.
func (i Instant) Valid() bool { return i > 0 && i.Date().Valid() }

// String returns the instant as people in the United Kingdom write it: 7 December 2026, 06:05.
func (i Instant) String() string {
	if i == 0 {
		return "no time"
	}
	return i.Time().In(London).Format("2 January 2006, 15:04")
}

// MarshalText returns the instant as RFC 3339 in UTC, for JSON.
func (i Instant) MarshalText() ([]byte, error) {
	if i == 0 {
		return nil, nil
	}
	return []byte(i.Time().Format(time.RFC3339)), nil
}

func clip(s string) string {
	if len(s) > 40 {
		return s[:40] + "…"
	}
	return s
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

// joinRanges sorts ranges and joins those that overlap or touch. Empty ones are left out.
func joinRanges(ranges []Range) []Range {
	sorted := make([]Range, 0, len(ranges))
	for _, r := range ranges {
		if r.Nights() > 0 {
			sorted = append(sorted, r)
		}
	}
	slices.SortFunc(sorted, compareRanges)
	joined := sorted[:0]
	for _, r := range sorted {
		if n := len(joined); n > 0 && r.From <= joined[n-1].To {
			joined[n-1].To = max(joined[n-1].To, r.To)
			continue
		}
		joined = append(joined, r)
	}
	return joined
}

// subtractRanges returns what is left of from without the nights in take. Both are joined.
func subtractRanges(from, take []Range) []Range {
	var left []Range
	i := 0
	for _, r := range from {
		for i < len(take) && take[i].To <= r.From {
			i++
		}
		at := r.From
		for j := i; j < len(take) && take[j].From < r.To; j++ {
			if take[j].From > at {
				left = append(left, Range{at, take[j].From})
			}
			at = max(at, take[j].To)
		}
		if at < r.To {
			left = append(left, Range{at, r.To})
		}
	}
	return left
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

func validRanges(ranges []Range) bool {
	return len(ranges) > 0 && !slices.ContainsFunc(ranges, func(r Range) bool { return !r.Valid() })
}

func compareRanges(a, b Range) int {
	return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To))
}
