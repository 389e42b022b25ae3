package core

import (
	"cmp"
	"fmt"
	"slices"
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

// Time returns the instant in UTC.
func (i Instant) Time() time.Time { return time.Unix(int64(i), 0).UTC() }

// Date returns the date in the United Kingdom at the instant.
func (i Instant) Date() Date {
	// Since 1970 the clocks have been at most an hour ahead of UTC, so only a day's last hour needs the slow look-up.
	const hour, day = 3600, 86400
	if i > 0 && i%day < day-hour {
		return Date(i / day)
	}
	return DateOf(i.Time())
}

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

// JoinRanges sorts ranges and joins those that overlap or touch. Empty ones are left out.
func JoinRanges(ranges []Range) []Range {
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

// SubtractRanges returns what is left of from without the nights in take. Both are joined.
func SubtractRanges(from, take []Range) []Range {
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

func validRanges(ranges []Range) bool {
	return len(ranges) > 0 && !slices.ContainsFunc(ranges, func(r Range) bool { return !r.Valid() })
}

func compareRanges(a, b Range) int {
	return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To))
}

// RangeOrZero returns the range, or the zero range where it holds no night.
func RangeOrZero(r Range) Range {
	if r.Nights() <= 0 {
		return Range{}
	}
	return r
}
