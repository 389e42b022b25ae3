package intake

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// timeText is a cell with a date or a time, and what tickets add to them.
type timeText struct {
	text   string
	zone   *time.Location
	later  int // days, as in 06:25+1
	flight string
}

var daysLater = regexp.MustCompile(`(?i)[ ,]*\(?(?:\+ ?([12]) ?(?:days?|d)?|⁺¹|(?:the )?(?:next|following) (?:day|morning))\)?$`)

func splitTime(cell string) (t timeText) {
	cell, t.flight = cutFlight(cell)
	if t.text, t.zone = cutZone(cell); len(t.text) > spreadsheet.MaxHeading || !strings.ContainsAny(t.text, "+⁺xXwW") {
		return t
	}
	if m := daysLater.FindStringSubmatch(t.text); m != nil {
		t.text, t.later = strings.TrimSuffix(t.text, m[0]), 1+strings.Count(m[1], "2")
	}
	return t
}

// A moment is a date as a cell has it. The time is that of a wall clock, before any zone is applied.
type moment struct {
	timeText
	at              time.Time // in UTC, which has every hour of every day
	timed, yearless bool
}

func (m moment) date() core.Date { return core.NewDate(m.at.Date()) }

// recently is where the search for the year of a date starts. Lists keep people for a while after they have landed.
func (r *reader) recently() time.Time { return r.read.today.AddDate(0, -2, 0) }

// moment reads a date with or without a time. A date without a year is the first such day on or after since.
func (r *reader) moment(field string, since time.Time) (m moment, ok bool) {
	s := r.needed(field)
	if s == "" {
		return m, false
	}
	if month, isOnlyMonth := strings.CutPrefix(s, spreadsheet.UnshownDay); isOnlyMonth {
		r.fail(field, "The spreadsheet only shows the month (“%s”). Enter the whole date, in a format that shows the day.", month)
		return m, false
	}
	order := r.orderInRow(field)
	since = time.Date(since.Year(), since.Month(), since.Day(), 0, 0, 0, 0, time.UTC)
	var err error
	m.timeText = splitTime(s)
	if m.flight != "" && field != landingDate {
		m.text = s
	}
	if m.at, m.timed, err = written.Moment(m.text, order, since); err == nil && !showsYear(m.text, m.at) {
		next, _, _ := written.Moment(m.text, order, m.at.AddDate(0, 0, 2))
		m.yearless = !next.Equal(m.at)
		if days := next.Sub(m.at).Hours() / 24; days > 0 && days < 7 {
			err = written.ErrUnread // "tomorrow" was relative to the day of writing
		}
	}
	if err == nil && westOfUTC.MatchString(m.text) { // written.Moment has applied the offset
		m.zone = time.UTC
	}
	if err != nil && (r.t.workbook || dayCount.MatchString(s)) {
		if at, timed, ok := fromDays(s, r.t.dates1904); ok {
			m.at, m.timed, err = at, timed, nil
		}
	}
	if err != nil || !m.date().Valid() {
		r.fail(field, "%s", whyNoDate(m.text, since, err))
		return m, false
	}
	if r.markup(field).HiddenTime {
		r.checkHiddenTime(field, &m)
	}
	if r.read.all[AskDates] == DatesSwapped {
		if day, real := realDay(s); real && day <= 12 {
			m.at = time.Date(m.at.Year(), time.Month(day), int(m.at.Month()), m.at.Hour(), m.at.Minute(), 0, 0, time.UTC)
		}
	}
	return m, true
}

// checkHiddenTime lets a time that the list shows replace one that its date's format hides, or else points that one out.
func (r *reader) checkHiddenTime(field string, m *moment) {
	switch _, shown := clockIn(r.text(landingTime)); {
	case field == landingDate && shown:
		m.at, m.timed = m.at.Truncate(24*time.Hour), false
	case field == landingDate, field == "date" && r.text("times") == "":
		r.warn("The spreadsheet only shows the date, but the cell also contains the time %s. Check that this time is right.", m.at.Format("15:04"))
	}
}

// showsYear reports whether a cell has all four digits of a date's year, and they cannot be its time.
func showsYear(cell string, at time.Time) bool {
	return strings.Contains(cell, strconv.Itoa(at.Year())) && at.Hour()*100+at.Minute() != at.Year()
}

// westOfUTC matches the machine-written offsets that cutZone leaves, because 06:00-07:00 may be a range of times.
var westOfUTC = regexp.MustCompile(`^\d{4}-\d\d-\d\d[T ]\d\d:[\d:.]+ ?[-+]\d\d:?\d\d`)

func (r *reader) warnOfYear(m moment) {
	if m.yearless {
		r.warn("The date “%s” does not include a year, so Settle has used %d.", spreadsheet.Short(m.text), m.at.Year())
	}
}

// dates reads the ends of a range; an empty cell gives 0. A missing year is the one that makes the range shortest.
func (r *reader) dates(toKey string) (from, to core.Date) {
	const fromKey = "from"
	read := func(key string, since time.Time) (moment, core.Date) {
		if r.text(key) != "" {
			if m, ok := r.moment(key, since); ok {
				return m, m.date()
			}
		}
		return moment{}, 0
	}
	since := r.recently()
	first, from := read(fromKey, since)
	if from != 0 && !first.yearless {
		since = first.at
	}
	last, to := read(toKey, since)
	if to != 0 && first.yearless {
		first, from = read(fromKey, last.at.AddDate(-1, 0, 1))
	}
	r.warnOfYear(first)
	r.warnOfYear(last)
	return from, to
}

// whyNoDate says why a cell is not a date, and what to do.
func whyNoDate(s string, today time.Time, err error) string {
	switch {
	case errors.Is(err, written.ErrTwoWays):
		a, _, _ := written.Moment(s, written.DayFirst, today)
		b, _, _ := written.Moment(s, written.MonthFirst, today)
		return fmt.Sprintf("“%s” could be %s or %s, because this list mixes UK and US date formats. Enter the month as a word.",
			spreadsheet.Short(s), a.Format("2 January"), b.Format("2 January"))
	case errors.Is(err, written.ErrNoSuchDay):
		return fmt.Sprintf("“%s” is not a real date. Check the day and the month.", spreadsheet.Short(s))
	case errors.Is(err, written.ErrWeekday):
		return fmt.Sprintf("In “%s”, the day of the week does not match the date. Correct the day or the date.", spreadsheet.Short(s))
	case !strings.ContainsAny(s, "0123456789"):
		return fmt.Sprintf("“%s” is not a date. Import this row again when you know the date.", spreadsheet.Short(s))
	}
	return fmt.Sprintf("“%s” is not a date between 2000 and 2199. Enter a date like 7 December 2026 or 07/12/2026 06:05.", spreadsheet.Short(s))
}

// dayCount matches a spreadsheet's serial date from 2009 to 2064. A CSV file has these if the column had no date format.
var dayCount = regexp.MustCompile(`^[45]\d{4}(\.\d+)?$`)

// fromDays reads a serial date that has lost its format. It may have lost digits too, so it is rounded to the nearest
// minute of its day. The day's last second is how exports store a date without a time.
func fromDays(s string, from1904 bool) (at time.Time, timed, ok bool) {
	f, err := strconv.ParseFloat(s, 64)
	if err != nil || math.IsNaN(f) || f < 1 || f > spreadsheet.MaxDays {
		return time.Time{}, false, false
	}
	exact := spreadsheet.AfterDays(f, from1904).Round(time.Millisecond)
	if at = exact.Round(time.Minute); at.Day() != exact.Day() {
		at = exact.Truncate(24 * time.Hour)
	}
	return at, at.Hour()+at.Minute() > 0, true
}
