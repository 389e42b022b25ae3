package report

import (
	"math"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/internal/plural"
)

// Kind says what a Cell holds.
type Kind int

// The kinds of cell.
const (
	KindText Kind = iota
	KindInt
	KindPence
	KindDate
	KindSuppressed
	KindPercent
	KindTenths // of a per cent
)

// Tone is the colour of a rating. The words of its cell must say the same, for readers who cannot see it.
type Tone string

// The tones. The zero Tone has no colour.
const (
	Red   Tone = "red"
	Amber Tone = "amber"
	Green Tone = "green"
)

// tints are the backgrounds of the tones, as RRGGBB.
var tints = map[Tone]string{Red: "F7D4D1", Amber: "FFEDC6", Green: "CCE5D8"}

// Star is what a suppressed figure prints as.
const Star = "*"

// NotKnown is shown instead of a figure that cannot be worked out.
const NotKnown = "Not known"

// Cell is one value of a table. The zero Cell is an empty text.
type Cell struct {
	kind Kind
	text string
	n    int64
	day  time.Time
	tone Tone

	estimate bool
}

// Text returns a cell that holds words. Control characters are taken out when it is written.
func Text(s string) Cell { return Cell{kind: KindText, text: s} }

// Int returns a cell that holds a whole number.
func Int(n int64) Cell { return Cell{kind: KindInt, n: n} }

// Pence returns a cell that holds an amount of money in pence.
func Pence(n int64) Cell { return Cell{kind: KindPence, n: n} }

// Estimate returns a cell that holds an amount of money to the nearest £10.
func Estimate(pence int64) Cell {
	const tenPounds = 1000
	return Cell{kind: KindPence, n: int64(math.Round(float64(pence)/tenPounds)) * tenPounds, estimate: true}
}

// Percent returns a cell that holds a whole percentage.
func Percent(n int) Cell { return Cell{kind: KindPercent, n: int64(n)} }

// Tenths returns a cell that holds a percentage to one decimal place: 235 is 23.5%.
func Tenths(n int) Cell { return Cell{kind: KindTenths, n: int64(n)} }

// Rated returns a cell that holds words on a colour.
func Rated(s string, tone Tone) Cell { return Cell{kind: KindText, text: s, tone: tone} }

// Tone returns the colour of the cell.
func (c Cell) Tone() Tone { return c.tone }

// Date returns a cell that holds a day; the zero time is an empty cell.
func Date(day time.Time) Cell {
	if day.IsZero() {
		return Cell{}
	}
	return Cell{kind: KindDate, day: day}
}

// Suppressed returns a cell of which the figure is withheld.
func Suppressed() Cell { return Cell{kind: KindSuppressed} }

// Kind returns what the cell holds.
func (c Cell) Kind() Kind { return c.kind }

// Number returns the number or the pence of the cell, and whether it has one.
func (c Cell) Number() (int64, bool) { return c.n, c.kind == KindInt || c.kind == KindPence }

// String returns the cell as people read it: "1,234", "£118.52",
// "7 December 2026", "*".
func (c Cell) String() string {
	switch c.kind {
	case KindInt:
		return plural.Number(int(c.n))
	case KindPence:
		if c.estimate {
			return strings.TrimSuffix(plural.Pounds(c.n), ".00")
		}
		return plural.Pounds(c.n)
	case KindDate:
		return longDate(c.day)
	case KindSuppressed:
		return Star
	case KindPercent:
		return strconv.FormatInt(c.n, 10) + "%"
	case KindTenths:
		return strconv.FormatFloat(float64(c.n)/10, 'f', -1, 64) + "%"
	default:
		return c.text
	}
}

// plain returns the cell as a machine reads it: "1234", "118.52",
// "2026-12-07", "*".
func (c Cell) plain() string {
	switch c.kind {
	case KindInt:
		return strconv.FormatInt(c.n, 10)
	case KindPence:
		return plural.PlainPounds(c.n)
	case KindDate:
		return c.day.Format(time.DateOnly)
	default:
		return c.String()
	}
}

// longDate writes a day as "7 December 2026".
func longDate(day time.Time) string { return day.Format("2 January 2006") }
