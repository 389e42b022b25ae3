package written

import (
	"slices"
	"strconv"
	"strings"
	"time"
)

// The years that are read. Two digits are of this century.
const (
	minYear = 1900
	maxYear = 2199
)

// dateWords are the words that are ignored next to a date.
var dateWords = map[string]bool{
	"the": true, "of": true, "on": true, "den": true, "date": true, "arr": true, "arrival": true, "arrives": true, "arriving": true,
	"landing": true, "lands": true, "eta": true, "expected": true, "confirmed": true, "from": true, "until": true, "till": true, "by": true,
}

// relative are days that are named from today.
var relative = map[string]int{"yesterday": -1, "gestern": -1, "today": 0, "tonight": 0, "heute": 0, "tomorrow": 1, "morgen": 1}

// A part is a number of a date, or its month by name.
type part struct {
	digits string
	month  time.Month // 0 for a number
	sep    string     // before it: "-", "/", "." or a space
}

// A date as it is written.
type date struct {
	parts   []part
	weekday int // 1 for Sunday; 0 where it is not written
	shift   int // days from today, with relative set
	today   bool
}

// parts finds the numbers and the month of a date; ok is false where anything else is written.
func parts(all []token) (d date, ok bool) {
	if slices.ContainsFunc(all, func(t token) bool { return t.mark && !strings.Contains("-/.,()", t.text) }) {
		return d, false
	}
	sep := ""
	for i, t := range all {
		switch {
		case t.mark && (t.is("-") || t.is("/") || t.is(".")):
			if sep != "" || i == 0 || i+1 == len(all) && !t.is(".") {
				return d, false
			}
			sep = t.text
		case t.mark:
		case t.number:
			d.parts = append(d.parts, part{digits: t.text, sep: sep})
			sep = ""
		case i > 0 && all[i-1].number && isOrdinal(t.text):
		default:
			if !d.word(t.text, &sep) {
				return d, false
			}
		}
		if len(d.parts) > 3 {
			return d, false
		}
	}
	return d, true
}

// word takes a month, a day of the week, or a word that says nothing.
func (d *date) word(w string, sep *string) bool {
	if days, is := relative[w]; is {
		d.today, d.shift = true, days
		return len(d.parts) == 0
	}
	if m := monthNamed(w); m > 0 {
		d.parts = append(d.parts, part{month: m, sep: *sep})
		*sep = ""
		return true
	}
	if day := weekdayNamed(w); day > 0 {
		again := d.weekday != 0
		d.weekday = day
		*sep = ""
		return !again
	}
	return dateWords[w]
}

func isOrdinal(w string) bool { return w == "st" || w == "nd" || w == "rd" || w == "th" }

var (
	months = strings.Fields("january february march april may june july august september october november december " +
		"januar februar marz april mai juni juli august september oktober november dezember")
	weekdays = strings.Fields("sunday monday tuesday wednesday thursday friday saturday sonntag montag dienstag mittwoch donnerstag freitag samstag")
	german   = map[string]int{"so": 1, "mo": 2, "di": 3, "mi": 4, "do": 5, "fr": 6, "sa": 7, "weds": 4}
	misspelt = map[string]time.Month{"sept": time.September, "febuary": time.February, "maerz": time.March, "mrz": time.March, "janner": time.January}
)

// monthNamed returns the month that begins with a word of three letters or more, in English or German; 0 for none.
func monthNamed(w string) time.Month {
	if len(w) >= 3 {
		for i, name := range months {
			if strings.HasPrefix(name, w) {
				return time.Month(i%12 + 1)
			}
		}
	}
	return misspelt[w]
}

// weekdayNamed returns the day of the week that begins with a word, counted from 1 for Sunday; 0 for none.
func weekdayNamed(w string) int {
	if len(w) >= 3 {
		for i, name := range weekdays {
			if strings.HasPrefix(name, w) {
				return i%7 + 1
			}
		}
	}
	return german[w]
}

// readDay parses a date and must consume all tokens.
func readDay(all []token, order DayOrder, today time.Time) (time.Time, error) {
	d, ok := parts(all)
	if !ok {
		return time.Time{}, ErrUnread
	}
	y, m, t := today.Date()
	if d.today {
		if len(d.parts) > 0 || d.weekday > 0 {
			return time.Time{}, ErrUnread
		}
		return time.Date(y, m, t+d.shift, 0, 0, 0, 0, today.Location()), nil
	}
	readings := d.readings()
	if len(readings) == 0 {
		return time.Time{}, ErrUnread
	}
	r, err := choose(readings, order)
	if err != nil {
		return time.Time{}, err
	}
	day, err := r.day(today)
	if err == nil && d.weekday > 0 && int(day.Weekday())+1 != d.weekday {
		return time.Time{}, ErrWeekday
	}
	return day, err
}

// A reading is one way to read a date. Year is 0 where none is written.
type reading struct {
	year  int
	month time.Month
	date  int
	order DayOrder // Open where the order of day and month makes no difference
}

// readings returns the ways in which a date can be read, day first before month first.
func (d date) readings() []reading {
	p := d.parts
	if len(p) == 1 && len(p[0].digits) == 8 { // 20270114, 14012027
		s := p[0].digits
		if y := number(s[:4]); y >= minYear && y <= maxYear && number(s[4:6]) <= 12 {
			p = []part{{digits: s[:4]}, {digits: s[4:6]}, {digits: s[6:]}}
		} else {
			p = []part{{digits: s[:2]}, {digits: s[2:4]}, {digits: s[4:]}}
		}
	}
	if len(p) < 2 || len(p) == 3 && !sameMarks(p) {
		return nil
	}
	year := 0
	if len(p) == 3 {
		at := 2
		if len(p[0].digits) == 4 { // 2027-01-14
			at = 0
		}
		if year = yearOf(p[at].digits); year == 0 {
			return nil
		}
		if at == 0 {
			return valid(reading{year: year, month: monthOf(p[1]), date: dayOf(p[2])})
		}
	}
	switch a, b := p[0], p[1]; {
	case a.month > 0:
		return valid(reading{year: year, month: a.month, date: dayOf(b)})
	case b.month > 0:
		return valid(reading{year: year, month: b.month, date: dayOf(a)})
	default:
		return valid(reading{year, monthOf(b), dayOf(a), DayFirst}, reading{year, monthOf(a), dayOf(b), MonthFirst})
	}
}

// sameMarks reports whether the three parts have the same separator, so that 14 Jan-16 is not a date in 2016. A
// four-digit year may follow a space: 14/1 2027.
func sameMarks(p []part) bool {
	return p[1].sep == p[2].sep || p[2].sep == "" && len(p[2].digits) == 4 || p[2].sep == "" && p[1].sep == "."
}

func valid(all ...reading) []reading {
	kept := all[:0]
	for _, r := range all {
		if r.month > 0 && r.date > 0 {
			kept = append(kept, r)
		}
	}
	return kept
}

// choose takes the reading that an order of day and month allows.
func choose(all []reading, order DayOrder) (reading, error) {
	for _, r := range all {
		if r.order == Open || r.order == order {
			return r, nil
		}
	}
	switch {
	case order == DayFirst || order == MonthFirst:
		return reading{}, ErrUnread
	case order == Mixed && len(all) > 1 && all[0].date != all[1].date:
		return reading{}, ErrTwoWays
	}
	return all[0], nil
}

// day returns the day itself: without a year the next one from today on, at most eight years away for 29 February.
func (r reading) day(today time.Time) (time.Time, error) {
	if r.year > 0 {
		return r.in(r.year, today)
	}
	y, m, d := today.Date()
	start := time.Date(y, m, d, 0, 0, 0, 0, today.Location())
	for year := y; year <= y+8; year++ {
		if t, err := r.in(year, today); err == nil && !t.Before(start) {
			return t, nil
		}
	}
	return time.Time{}, ErrNoSuchDay
}

func (r reading) in(year int, today time.Time) (time.Time, error) {
	t := time.Date(year, r.month, r.date, 0, 0, 0, 0, today.Location())
	if t.Day() != r.date {
		return time.Time{}, ErrNoSuchDay
	}
	return t, nil
}

func monthOf(p part) time.Month {
	if p.month > 0 {
		return p.month
	}
	if n := number(p.digits); len(p.digits) <= 2 && n <= 12 {
		return time.Month(n)
	}
	return 0
}

func dayOf(p part) int {
	if n := number(p.digits); len(p.digits) <= 2 && n <= 31 {
		return n
	}
	return 0
}

func yearOf(digits string) int {
	n := number(digits)
	if len(digits) == 2 {
		return 2000 + n
	}
	if len(digits) != 4 || n < minYear || n > maxYear {
		return 0
	}
	return n
}

// number returns the number that digits write; 0 for none, and for more than nine.
func number(digits string) int {
	if len(digits) > 9 {
		return 0
	}
	n, _ := strconv.Atoi(digits)
	return n
}
