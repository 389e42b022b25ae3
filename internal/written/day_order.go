package written

import (
	"iter"
	"strings"
	"time"
)

// DayOrder is the order of day and month.
type DayOrder uint8

// The orders of day and month. A column is Open if every date is ambiguous, and is read day first. It is Mixed if it
// has dates in both orders; Moment then refuses the ambiguous ones.
const (
	Open DayOrder = iota
	DayFirst
	MonthFirst
	Mixed
)

// Order returns the order of day and month that a whole column has, as its dates show: there is no month 14, and 3
// February 2027 alone of the two is a Wednesday. Its heading may be among the cells: "Landing (mm/dd/yyyy)".
func Order(cells iter.Seq[string]) DayOrder {
	found := Open
	for cell := range cells {
		switch shown := shows(cell); {
		case shown == Open || shown == found:
		case found == Open:
			found = shown
		default:
			return Mixed
		}
	}
	return found
}

// shows returns the order of day and month that one cell proves.
func shows(cell string) DayOrder {
	all := tokens(cell)
	for n := len(all); n > 2; n-- { // a time may come before or after
		for _, part := range [][]token{all[:n], all[len(all)-n:]} {
			d, ok := parts(part)
			if !ok {
				continue
			}
			if r := d.readings(); len(r) > 0 && (n == len(all) || len(d.parts) == 3) {
				return d.proves(r)
			}
		}
	}
	switch folded := " " + Fold(cell) + " "; {
	case strings.Contains(folded, " mm dd "):
		return MonthFirst
	case strings.Contains(folded, " dd mm "):
		return DayFirst
	}
	return Open
}

// proves returns the order of the one reading that can be meant.
func (d date) proves(all []reading) DayOrder {
	if len(all) == 2 && d.weekday > 0 && all[0].year > 0 {
		fits := valid()
		for _, r := range all {
			if t, err := r.in(r.year, time.Time{}); err == nil && int(t.Weekday())+1 == d.weekday {
				fits = append(fits, r)
			}
		}
		all = fits
	}
	if len(all) != 1 {
		return Open
	}
	return all[0].order
}
