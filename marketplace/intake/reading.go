package intake

import (
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/written"
)

// Answers are settings for a whole list, which override its columns. The zero value is valid.
type Answers struct {
	// Org is the code of the importer's own organisation: that of the rows where no column names one.
	Org string
	// Today is the reference for dates without a year; the zero time means now.
	Today time.Time
	// All is one answer for all rows, by field, such as "trust_ods": "RA2". AskDates is a field of it too.
	All map[string]string
	// Columns holds the headings that the user chose, by field. Headings that the file lacks are ignored.
	Columns map[string]string
}

// AskDates is the field of Answers.All that says how the dates of the list are written: DatesDayFirst, DatesMonthFirst, or
// DatesSwapped where a spreadsheet with American settings has exchanged day and month of those that it took for dates.
const (
	AskDates        = "dates"
	DatesDayFirst   = "day first"
	DatesMonthFirst = "month first"
	DatesSwapped    = "swapped"
)

// Reading is the interpretation of a table.
type Reading struct {
	Mapping Mapping
	Columns []Taken // one for each column of the table, in its order
	// Order is the order of day and month. Shown is a date of the list that proves it; where it is empty and Matters is
	// set, no date does, and the day was taken first.
	Order   written.DayOrder
	Shown   string
	Matters bool
	// Swapped means that a spreadsheet with American settings has probably exchanged day and month of some dates. They
	// are corrected only if Answers.All asks for it.
	Swapped bool
	// Title is the line above the table from which the profession of all was taken, where no column says it.
	Title string

	today time.Time
	all   map[string]string
	units map[string]written.Unit // of bare numbers, by field
	empty map[string]bool         // the fields whose column is empty
	rows  bool                    // the references only number the rows
}

// Taken is the interpretation of one column.
type Taken struct {
	Heading string
	Field   string // empty where it is not read
	Sure    bool   // else a person should look at it
}

// Understand detects a table's columns, by their headings and up to 300 values, and the order of day and month. If the
// user corrects the Mapping, [Describe] returns the new Reading.
func Understand(t *Table, columns []Column, a Answers) *Reading {
	a.Today = dayOf(a.Today)
	v := listsOf(columns)[0]
	samples := samplesOf(t, a.Today)
	m, points := v.match(t, samples)
	order, _ := orderOf(t, samples, a)
	m.reconcile(t, order, a.Today)
	r := describe(t, m, samples, a)
	for i := range r.Columns {
		r.Columns[i].Sure = points[i] >= sure || r.Columns[i].Field == "" && points[i] > enough
	}
	return r.chosen(t, samples, a)
}

// chosen returns the reading with the columns that a person has chosen.
func (r *Reading) chosen(t *Table, samples []*sample, a Answers) *Reading {
	var columns []int
	for _, field := range slices.Sorted(maps.Keys(a.Columns)) {
		if i, err := t.ColumnNamed(a.Columns[field]); err == nil {
			r.Choose(t, i, field)
			columns = append(columns, i)
		}
	}
	if len(columns) == 0 {
		return r
	}
	next := describe(t, r.Mapping, samples, a)
	for i := range next.Columns {
		next.Columns[i].Sure = r.Columns[i].Sure || slices.Contains(columns, i)
	}
	return next
}

// readingFor interprets a table with a mapping, or detects one if m is nil. It fails if a required field has no column.
func readingFor(t *Table, columns []Column, m Mapping, a Answers) (*Reading, error) {
	read := Understand
	if m != nil {
		read = func(t *Table, _ []Column, a Answers) *Reading { return Describe(t, m, a) }
	}
	if err := m.check(t, columns, a.All); m != nil && err != nil {
		return nil, err
	}
	r := read(t, columns, a)
	return r, r.Mapping.check(t, columns, a.All)
}

// Describe interprets a table with a mapping that the user has chosen.
func Describe(t *Table, m Mapping, a Answers) *Reading {
	a.Today = dayOf(a.Today)
	return describe(t, m, samplesOf(t, a.Today), a)
}

// dayOf returns the moment from which dates without a year are read, as clocks in the United Kingdom have it.
func dayOf(at time.Time) time.Time {
	if at.IsZero() {
		at = time.Now()
	}
	return at.In(marketplace.London)
}

func samplesOf(t *Table, today time.Time) []*sample {
	samples, n := make([]*sample, len(t.Header)), builtinNames()
	for i := range samples {
		samples[i] = sampleOf(t, i, today, n)
	}
	return samples
}

func describe(t *Table, m Mapping, samples []*sample, a Answers) *Reading {
	r := &Reading{Mapping: m, Columns: make([]Taken, len(t.Header)), today: a.Today, all: a.All, units: map[string]written.Unit{}, empty: map[string]bool{}}
	for i, h := range t.Header {
		r.Columns[i] = Taken{Heading: h, Sure: true}
	}
	for key, i := range m {
		if i >= 0 && i < len(t.Header) {
			r.Columns[i].Field = fieldOf(key)
			r.empty[key] = len(samples[i].cells) == 0
			r.units[key] = written.UnitIn(t.upper[i] + " " + t.Header[i])
		}
	}
	r.Order, r.Shown = orderOf(t, samples, a)
	r.Matters = r.Order != written.Open || ambiguous(samples, a.Today)
	r.Swapped = swapped(samples, m)
	if i, ok := m["ref"]; ok && i >= 0 && i < len(samples) {
		r.rows = samples[i].counts()
	}
	return r
}

// says reports whether the list has any value for a field.
func (r *Reading) says(field string) bool {
	return r.all[field] != "" || r.Mapping.has(field) && !r.empty[field]
}

// Choose assigns a column to a field, or to none if field is empty. If the column holds times and another holds that
// field's dates, it becomes the time part.
func (r *Reading) Choose(t *Table, column int, field string) {
	for key, i := range r.Mapping {
		if i == column {
			delete(r.Mapping, key)
		}
	}
	if field == "" {
		return
	}
	s := sampleOf(t, column, dayOf(r.today), builtinNames())
	switch {
	case field == "arrival_local" && s.share(isClock) >= 0.5 && s.share(isMoment) < 0.5:
		field = "arrival_local:time"
	case field == "nights_wanted" && s.share(isMoment) >= 0.5 && s.share(isNights) < 0.5:
		field = "nights_wanted:last"
	}
	r.Mapping[field] = column
}

// ColumnNamed returns the number of the column with a heading, whatever its case and marks.
func (t *Table) ColumnNamed(heading string) (int, error) {
	said := written.Fold(heading)
	for i, h := range t.Header {
		if h == heading || said != "" && (written.Fold(h) == said || written.Fold(unbracketed(h)) == said) {
			return i, nil
		}
	}
	return 0, invalid("%s has no column “%s”. It has: %s.", t.Name, short(heading), found(t.Header))
}

// orderOf returns the order of day and month that all dates of a list show together, and one that proves it.
func orderOf(t *Table, samples []*sample, a Answers) (written.DayOrder, string) {
	switch a.All[AskDates] {
	case DatesDayFirst, DatesSwapped:
		return written.DayFirst, ""
	case DatesMonthFirst:
		return written.MonthFirst, ""
	}
	for _, h := range t.Header {
		said := " " + written.Fold(h) + " "
		switch {
		case strings.Contains(said, " mm dd "):
			return written.MonthFirst, h
		case strings.Contains(said, " dd mm "):
			return written.DayFirst, h
		}
	}
	var dates []int
	for i, s := range samples {
		if s.share(isMoment) >= 0.5 {
			dates = append(dates, i)
		}
	}
	order := written.Order(cellsOf(t, dates))
	if order == written.Open || order == written.Mixed {
		return order, ""
	}
	for c := range cellsOf(t, dates) {
		if written.Order(slices.Values([]string{c})) == order {
			return order, c
		}
	}
	return order, ""
}

func cellsOf(t *Table, columns []int) iter.Seq[string] {
	return func(yield func(string) bool) {
		for i := range t.Rows {
			for _, c := range columns {
				if cell := t.Rows[i].Cells[c]; cell != "" && !yield(cell) {
					return
				}
			}
		}
	}
}

// ambiguous reports whether any date means another day where the month comes first.
func ambiguous(samples []*sample, today time.Time) bool {
	for _, s := range samples {
		if s.share(isMoment) < 0.5 {
			continue
		}
		for _, c := range s.cells {
			a, _, err := written.Moment(c, written.DayFirst, today)
			b, _, err2 := written.Moment(c, written.MonthFirst, today)
			if err == nil && err2 == nil && !a.Equal(b) {
				return true
			}
		}
	}
	return false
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

// remarks returns the warnings about how the list was read, each once.
func (r *Reading) remarks(t *Table, columns []Column) []Remark {
	var all []Remark
	say := func(format string, args ...any) {
		all = append(all, Remark{0, fmt.Sprintf(format, args...)})
	}
	for _, warning := range t.warnings {
		say("%s", warning)
	}
	for _, o := range t.Others {
		say("Sheet %s was read; %s holds a table too.", t.Sheet, o)
	}
	for _, l := range grouped(t.LeftOut) {
		say("%s", l)
	}
	switch {
	case r.Swapped && r.all[AskDates] == "":
		say("Excel has probably exchanged day and month of the dates up to the 12th, since those from the 13th on are text. Check them, or say that they are swapped.")
	case r.Order == written.MonthFirst && r.Shown != "":
		say("The dates have the month first, as “%s” shows.", short(r.Shown))
	case r.Order == written.Open && r.Matters:
		say("No date shows whether the day or the month comes first; the day was taken first.")
	}
	if r.Title != "" {
		say("No column says the profession; it was taken from “%s”.", short(r.Title))
	}
	for i, c := range r.Columns {
		if c.Field != "" && !c.Sure {
			name := "column “" + short(c.Heading) + "”"
			if c.Heading == "" {
				name = ordinal(i+1) + " column"
			}
			say("The %s was taken for %s. Check it.", name, strings.ToLower(labelOf(columns, c.Field)))
		}
	}
	return all
}

// grouped describes the skipped lines, with one sentence for each reason.
func grouped(lines []LeftOut) []string {
	var reasons []string
	at := map[string][]string{}
	for _, l := range lines {
		if at[l.Why] == nil {
			reasons = append(reasons, l.Why)
		}
		at[l.Why] = append(at[l.Why], fmt.Sprintf("%d (“%s”)", l.Line, short(l.Text)))
	}
	var all []string
	for _, why := range reasons {
		lines := at[why]
		switch n := len(lines); {
		case n == 1:
			all = append(all, fmt.Sprintf("Line %s was left out: %s.", lines[0], why))
		case n <= 5:
			all = append(all, fmt.Sprintf("Lines %s and %s were left out: %s each.", strings.Join(lines[:n-1], ", "), lines[n-1], why))
		default:
			all = append(all, fmt.Sprintf("Lines %s and %d more were left out: %s each.", strings.Join(lines[:4], ", "), n-4, why))
		}
	}
	return all
}
