package intake

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/written"
)

// A reader reads the cells of one row and keeps the first thing that is wrong with it.
type reader struct {
	t       *Table
	m       Mapping
	read    *Reading
	columns []Column
	row     *Row
	field   string // that is wrong
	reason  string // in a sentence; empty while all is well
	remarks []string
	kept    []string // what is not understood, for the note
}

func newReader(t *Table, read *Reading, columns []Column, row *Row) reader {
	return reader{t: t, m: read.Mapping, read: read, columns: columns, row: row, reason: row.Problem}
}

// text returns the row's value for a field, or the answer for all rows.
func (r *reader) text(key string) string {
	if all := r.read.all[key]; all != "" {
		return all
	}
	s := r.m.cell(r.row, key)
	switch {
	case isError(s):
		return ""
	case strings.ContainsAny(s, "\n\r\t") && !paragraphs[fieldOf(key)]:
		return strings.Join(strings.Fields(s), " ")
	}
	return s
}

// paragraphs are the fields that may contain line breaks.
var paragraphs = map[string]bool{"note": true, "need": true, "description": true, "house_rules": true}

// texts joins the values of all columns of a field.
func (r *reader) texts(field string) string {
	text := r.text(field)
	for n := 2; ; n++ {
		key := keyOf(field, strconv.Itoa(n))
		if !r.m.has(key) {
			return text
		}
		if more := r.text(key); more != "" {
			text = strings.TrimPrefix(text+"\n"+more, "\n")
		}
	}
}

// fail notes what is wrong with a field, unless something was before.
func (r *reader) fail(field, format string, args ...any) {
	if r.reason == "" {
		r.field, r.reason = field, fmt.Sprintf(format, args...)
	}
}

// keep puts a value that is not understood into the note and says so.
func (r *reader) keep(field, value string) {
	label := labelOf(r.columns, field)
	r.kept = append(r.kept, label+": "+value)
	r.remarks = append(r.remarks, fmt.Sprintf("%s: %q is not known to Settle. It is kept in the note.", label, short(value)))
}

// needed reads a cell that must not be empty.
func (r *reader) needed(field string) string {
	s := r.text(field)
	if wrong := r.m.cell(r.row, field); s == "" && wrong != "" {
		r.fail(field, "%s: “%s” is an error of the spreadsheet. Write the value itself.", labelOf(r.columns, field), short(wrong))
	}
	if s == "" {
		r.fail(field, "%s is empty. Fill it in.", labelOf(r.columns, field))
	}
	return s
}

// org returns the code of the row's organisation, or the importer's if the list has none. An unrecognised name never
// falls back to the importer's.
func (r *reader) org(field, fallback string, trust func(string) (string, bool)) string {
	if !r.read.says(field) && fallback != "" {
		return fallback
	}
	s := r.needed(field)
	if trust != nil && s != "" {
		if code, ok := trust(s); ok {
			return code
		}
	}
	if s != "" && !looksLikeACode(s) {
		r.fail(field, "“%s” is not an organisation that Settle knows. Write its name in full, or its ODS code, such as RA2.", short(s))
	}
	return strings.ToUpper(s)
}

// importKey returns a row's import key, or zero without a reference. An empty source defaults to the organisation.
func importKey(of marketplace.AggregateKind, source, org, ref string) [16]byte {
	if ref == "" {
		return [16]byte{}
	}
	if source == "" {
		source = org
	}
	return marketplace.ImportKey(of, source, ref)
}

// countWords may accompany a number of people or things.
var countWords = wordSet("person persons people guest guests adult adults bed beds max maximum up to only no of colleagues")

// whole returns a whole number from low to high; 0 where the cell is empty.
func (r *reader) whole(field string, low, high int) int {
	s := r.text(field)
	if s == "" {
		return 0
	}
	f, err := strconv.ParseFloat(wholeNumber(withoutWords(s, countWords)), 64)
	if err != nil || f != math.Trunc(f) || f < float64(low) || f > float64(high) {
		r.fail(field, "%s: %q is not a whole number from %d to %d. Correct it, or leave it empty.", labelOf(r.columns, field), short(s), low, high)
		return 0
	}
	return int(f)
}

// nights returns a length of stay in nights, up to high; 0 where the cell is empty.
func (r *reader) nights(field string, from time.Time, high int) int {
	s := r.text(field)
	if s == "" {
		return 0
	}
	n, ok := written.Nights(wholeNumber(s), r.read.units[field], from)
	if !ok || n < 0 || n > high {
		r.fail(field, "%s: %q is not a whole number from %d to %d. Correct it, or leave it empty.", labelOf(r.columns, field), short(s), 0, high)
		return 0
	}
	return n
}

// degrees returns a number of degrees within ±bound; ok is false where the cell is empty.
func (r *reader) degrees(field string, bound float64) (f float64, ok bool) {
	s := r.text(field)
	if s == "" {
		return 0, false
	}
	f, err := strconv.ParseFloat(plainNumber(s), 64)
	if err != nil || math.IsNaN(f) || math.Abs(f) > bound {
		r.fail(field, "%s: %q is not a number of degrees. Write it like 51.2362, or leave it empty.", labelOf(r.columns, field), short(s))
		return 0, false
	}
	return f, true
}

// flag returns a yes or no; said is false where the cell is empty, or says something else, which is kept as text.
func (r *reader) flag(field string) (yes, said bool) {
	s := r.text(field)
	if s == "" {
		return false, false
	}
	if yes, ok := written.YesNo(plainNumber(s)); ok {
		return yes, true
	}
	first, rest, _ := strings.Cut(strings.NewReplacer(",", " ", "(", " ", ";", " ", "-", " ", "–", " ").Replace(s), " ")
	if yes, ok := written.YesNo(first); ok && len(first) > 1 && strings.TrimSpace(rest) != "" {
		r.kept = append(r.kept, labelOf(r.columns, field)+": "+s)
		return yes, true
	}
	r.keep(field, s)
	return false, false
}

// maxRent is the highest weekly rent in pence. More suggests a missing decimal point.
const maxRent = 10_000_00

// money returns an amount in pounds a week as people write it: 85, £85.50, "£425 pcm". ok is false where the cell is empty.
func (r *reader) money(field string) (p marketplace.Pence, ok bool) {
	s := r.text(field)
	if s == "" {
		return 0, false
	}
	pence, ok := written.Rent(s, r.read.units[field])
	if !ok || pence < 0 || pence > maxRent {
		r.fail(field, "%s: %q is not an amount in pounds. Write it like 110 or 110.50.", labelOf(r.columns, field), short(s))
		return 0, false
	}
	return marketplace.Pence(pence), true
}

// date returns a date as people write it.
func (r *reader) date(field string) marketplace.Date {
	t, _, ok := r.moment(field)
	if !ok {
		return 0
	}
	return marketplace.NewDate(t.Date())
}

// moment returns a local date and time in the United Kingdom; timed is false where only the date is said.
func (r *reader) moment(field string) (at time.Time, timed, ok bool) {
	s := r.needed(field)
	if s == "" {
		return time.Time{}, false, false
	}
	at, timed, err := written.Moment(s, r.read.Order, r.read.today)
	if !strings.ContainsAny(s, "0123456789") {
		err = written.ErrUnread // "tomorrow" was relative to the day of writing
	}
	if err != nil && (r.t.workbook || dayCount.MatchString(s)) {
		if t, clock, ok := fromDays(s, r.t.dates1904); ok {
			at, timed, err = t, clock, nil
		}
	}
	if err == nil && !marketplace.DateOf(at).Valid() {
		err = written.ErrUnread
	}
	if err != nil {
		r.fail(field, "%s", whyNoDate(s, r.read.today, err, field))
		return time.Time{}, false, false
	}
	if day, real := realDay(s); real && day <= 12 && r.read.all[AskDates] == DatesSwapped {
		at = time.Date(at.Year(), time.Month(at.Day()), int(at.Month()), at.Hour(), at.Minute(), 0, 0, at.Location())
	}
	return at, timed, true
}

// whyNoDate says why a cell is no date, and what to do.
func whyNoDate(s string, today time.Time, err error, field string) string {
	switch {
	case errors.Is(err, written.ErrTwoWays):
		a, _, _ := written.Moment(s, written.DayFirst, today)
		b, _, _ := written.Moment(s, written.MonthFirst, today)
		return fmt.Sprintf("“%s” can be %s or %s, and this column has both orders. Write the month as a word.", short(s), a.Format("2 January"), b.Format("2 January"))
	case errors.Is(err, written.ErrNoSuchDay):
		return fmt.Sprintf("“%s” is no date: that month does not have that many days. Correct it.", short(s))
	case errors.Is(err, written.ErrWeekday):
		return fmt.Sprintf("“%s” is no date: the day of the week belongs to another. Correct one of them.", short(s))
	case daysOnly(s):
		return fmt.Sprintf("“%s” is a date as a spreadsheet counts days. Show the column as dates there, and save the list again.", short(s))
	case field == "arrival_local" && !strings.ContainsAny(s, "0123456789"):
		return fmt.Sprintf("“%s” is no date. Bring this row again when the landing is known.", short(s))
	}
	return fmt.Sprintf("“%s” is no date from 2000 to 2199. Write it like 7 December 2026, or 2026-12-07T06:05 with the time.", short(s))
}

// dayCount matches a spreadsheet's serial date from 2009 to 2064. A CSV file has these if the column had no date format.
var dayCount = regexp.MustCompile(`^[45]\d{4}(\.\d+)?$`)

// fromDays reads a serial date: days since 30 December 1899 or 1 January 1904, with the time as the fraction, rounded
// to the minute. The 1900 system is wrong only before March 1900.
func fromDays(s string, from1904 bool) (at time.Time, timed, ok bool) {
	f, err := strconv.ParseFloat(s, 64)
	if err != nil || math.IsNaN(f) || f < 1 || f > 200_000 {
		return time.Time{}, false, false
	}
	epoch := time.Date(1899, time.December, 30, 0, 0, 0, 0, time.UTC)
	if from1904 {
		epoch = time.Date(1904, time.January, 1, 0, 0, 0, 0, time.UTC)
	}
	minutes := int(math.Round(f * 24 * 60))
	y, m, d := epoch.AddDate(0, 0, minutes/(24*60)).Date()
	rest := minutes % (24 * 60)
	return time.Date(y, m, d, rest/60, rest%60, 0, 0, marketplace.London), rest != 0, true
}

// daysOnly reports whether a cell is a bare number of days that would be a date of these years.
func daysOnly(s string) bool {
	f, err := strconv.ParseFloat(s, 64)
	return err == nil && f > 40_000 && f < 60_000
}

func short(s string) string {
	if start := clip(s, 30); start != s {
		return start + "…"
	}
	return s
}
