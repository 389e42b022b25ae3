package intake

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// columnFormat is what a column's heading and other cells say about a value that does not say it itself.
type columnFormat struct {
	dateOrder
	zone           *time.Location
	unit           written.Unit
	period         period
	note           string // the title or footnote that gave the period
	revision       int
	pence, foreign bool // amounts are not in pounds
	midnight       bool // every date has 00:00, which is then no time
	familyFirst    bool // "Name (surname first)"
}

// dateOrder is the order of day and month in a column.
type dateOrder struct {
	order     written.DayOrder
	proof     string // a date or heading that shows it
	borrowed  bool   // the proof is in another column
	ambiguous bool   // some date could be read either way
}

// format returns the format of the column that this row takes a key's value from.
func (r *reader) format(key string) columnFormat {
	if i, ok := r.column(key); ok && r.read.all[key] == "" {
		return r.read.formats[i]
	}
	return columnFormat{dateOrder: dateOrder{order: chosenOrder(r.read.all)}, period: periodNamed(r.read.all[AskRentPeriod])}
}

func chosenOrder(all map[string]string) written.DayOrder {
	switch all[AskDates] {
	case DatesDayFirst, DatesSwapped:
		return written.DayFirst
	case DatesMonthFirst:
		return written.MonthFirst
	}
	return written.Open
}

func formatOf(t *Table, column int, k valueKind, samples []*sample, a Answers) columnFormat {
	heading, upper := t.Header[column], t.upper[column]
	f := columnFormat{unit: t.unitOf(column), revision: t.revisionOf(column)}
	switch k {
	case isPerson:
		words := foldedWords(heading)
		family := slices.IndexFunc(words, func(w string) bool { return w == "surname" || w == "family" || w == "last" })
		f.familyFirst = family >= 0 && family < slices.IndexFunc(words, func(w string) bool { return givenWords[w] })
	case isMoney:
		f.period = cmp.Or(periodIn(heading), periodIn(upper))
		if f.period.unit == written.Unsaid {
			f.period = cmp.Or(periodNamed(a.All[AskRentPeriod]), f.period)
		}
		if note := strings.Join(t.notesAbout(rentWords), " "); f.period == (period{}) && statesPeriod.MatchString(note) {
			f.period, f.note = periodIn(strings.Join(statesPeriod.FindAllString(note, -1), " ")), spreadsheet.Clip(note, spreadsheet.MaxHeading)
		}
		f.pence, f.foreign = slices.Contains(foldedWords(heading), "pence"), otherCurrency.MatchString(heading+" "+upper)
	case isMoment, isClock:
		for _, text := range append([]string{heading, upper}, t.notesAbout(wordSet("time"))...) {
			_, zone := cutZone(strings.ReplaceAll(text, "_", " "))
			f.zone = cmp.Or(f.zone, zone)
		}
		cells := samples[column].cells
		f.midnight = len(cells) > 1 && !slices.ContainsFunc(cells, func(c string) bool {
			at, _, _ := written.Moment(splitTime(c).text, written.Open, a.Today)
			return !strings.Contains(c, ":") || at.Hour()+at.Minute() > 0
		})
		if k == isMoment {
			f.dateOrder = orderOf(t, column, samples, a)
		}
	}
	return f
}

// statesPeriod finds the period in "All rents are per month", but not in "Rents for the year 2027".
var statesPeriod = regexp.MustCompile(`(?i)\b(per (calendar )?(night|week|fortnight|month|quarter|term|year|annum)|pcm|pw|(night|week|month)ly (rent|price|rate|charge|cost)s?|(are|is) (night|week|month)ly)\b`)

var givenWords = wordSet("first given forename forenames firstname")

// orderOf returns a column's own order of day and month. If it proves none, it has that of the other columns, provided
// they agree. The user's answer overrides both, except where columns prove different orders.
func orderOf(t *Table, column int, samples []*sample, a Answers) dateOrder {
	own, chosen := samples[column].ownOrder(t, column), chosenOrder(a.All)
	if chosen == written.Open && (own.order != written.Open || !own.ambiguous) {
		return own
	}
	proofs := map[written.DayOrder]string{}
	for i, s := range samples {
		if s.share(isMoment) >= 0.5 && !hasWord(foldedWords(t.Header[i]), stampWords) && !strings.EqualFold(t.Header[i], "start time") {
			if other := s.ownOrder(t, i); other.proof != "" {
				proofs[other.order] = other.proof
			}
		}
	}
	switch {
	case chosen != written.Open && (len(proofs) < 2 || own.proof == ""):
		own.order, own.proof = chosen, ""
	case len(proofs) == 1:
		for own.order, own.proof = range proofs {
			own.borrowed = true
		}
	}
	return own
}

// stampWords head dates that a program wrote, which say nothing about how people typed theirs.
var stampWords = wordSet("timestamp stamp completion modified created submitted exported")

// ownOrder looks at all dates of the sample's column, and at its heading.
func (s *sample) ownOrder(t *Table, column int) dateOrder {
	if s.order != nil {
		return *s.order
	}
	s.order = &dateOrder{}
	for _, text := range append([]string{t.Header[column], t.upper[column]}, t.notesAbout(wordSet("dates"))...) {
		if order := orderNamed(text); order != written.Open && s.order.proof == "" {
			s.order.order, s.order.proof = order, text
		}
	}
	seen := map[string]bool{}
	for i := range t.Rows {
		cell := t.Rows[i].Cells[column]
		if day, clock, _ := strings.Cut(cell, " "); strings.Count(day, "/") == 2 && strings.Trim(clock, "0123456789:") == "" { // many times share one day
			cell = day
		}
		if len(cell) > spreadsheet.MaxHeading || len(cell) > 4 && cell[4] == '-' && cell[2] != '-' && cell[1] != '-' || seen[cell] { // 2027-01-14
			continue
		}
		seen[cell] = true
		s.order.vote(cell, s.today)
	}
	return *s.order
}

func (o *dateOrder) vote(cell string, today time.Time) {
	text := splitTime(cell).text
	a, _, notDayFirst := written.Moment(text, written.DayFirst, today)
	b, _, notMonthFirst := written.Moment(text, written.MonthFirst, today)
	shown := written.DayFirst
	if notDayFirst != nil {
		shown = written.MonthFirst
	}
	switch {
	case (notDayFirst == nil) == (notMonthFirst == nil):
		o.ambiguous = o.ambiguous || !a.Equal(b)
	case o.order == written.Open:
		o.order, o.proof = shown, cell
	case o.order != shown:
		o.order, o.proof = written.Mixed, ""
	}
}

// orderNamed returns the order that a heading or title states.
func orderNamed(text string) written.DayOrder {
	said := " " + written.Fold(text) + " "
	has := func(phrases ...string) bool {
		return slices.ContainsFunc(phrases, func(p string) bool { return strings.Contains(said, " "+p+" ") })
	}
	switch {
	case has("yyyy mm dd"):
	case has("mm dd", "m d", "mdy", "mmddyyyy", "month day", "month first", "us format"):
		return written.MonthFirst
	case has("dd mm", "d m", "dmy", "ddmmyyyy", "day month", "day first", "uk format"):
		return written.DayFirst
	}
	return written.Open
}

// swapped reports whether a column mixes real dates, all up to the 12th, with texts, all from the 13th on. That happens
// when a spreadsheet with American settings reads 03/04 as 4 March and leaves 14/04 as text.
func swapped(samples []*sample, m Mapping) bool {
	i, ok := m["arrival_local"]
	if !ok || i < 0 || i >= len(samples) {
		return false
	}
	early, late := 0, 0
	for _, c := range samples[i].cells {
		switch day, real := realDay(c); {
		case real && day <= 12:
			early++
		case !real && written.Order(slices.Values([]string{c})) == written.DayFirst:
			late++
		default:
			return false
		}
	}
	return early > 1 && late > 1
}

// realDay returns the day of the month of a cell that a spreadsheet took for a date.
func realDay(cell string) (int, bool) {
	var y, m, d int
	n, err := fmt.Sscanf(cell, "%4d-%2d-%2d", &y, &m, &d)
	return d, n == 3 && err == nil && len(cell) >= len(time.DateOnly) && cell[4] == '-'
}
