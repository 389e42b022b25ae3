package intake

import (
	"maps"
	"slices"
	"strings"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// Answers are settings for a whole list, which override its columns. The zero value is valid.
type Answers struct {
	// Org is the code of the importer's own organisation: that of the rows where no column names one.
	Org string
	// Today is the reference for dates without a year; the zero time means now.
	Today time.Time
	// All is one answer for all rows, by field, such as "trust_ods": "RA2". AskDates, AskMarked and
	// AskRentPeriod are fields of it too.
	All map[string]string
	// Columns holds the headings that the user chose, by field. Headings that the file lacks are ignored.
	Columns map[string]string
	// Reference helps to recognise columns of local employers and workplaces; nil is the built-in data.
	Reference *assets.Reference
}

// AskDates is the field of Answers.All that says how the dates of the list are written: DatesDayFirst, DatesMonthFirst, or
// DatesSwapped where a spreadsheet with American settings has exchanged day and month of those that it took for dates.
const (
	AskDates        = "dates"
	DatesDayFirst   = "day first"
	DatesMonthFirst = "month first"
	DatesSwapped    = "swapped"
)

// AskMarked is the field of Answers.All that says what to do with every row that is crossed out, hidden or has a status
// such as "Withdrawn": MarkedImport or MarkedSkip. By default, only rows that are clearly unwanted are left out.
const (
	AskMarked    = "marked"
	MarkedImport = "import"
	MarkedSkip   = "skip"
)

// AskRentPeriod is the field of Answers.All that gives the period of amounts for which the list has none: "month".
// In a list of stays it can also be "stay".
const AskRentPeriod = "rent_per"

// The fields of Answers.All for a list of stays. Each is "yes" or "no".
const (
	AskAgreed  = "agreed"  // the hosts have agreed to the stays that are not marked as confirmed
	AskReplace = "replace" // corrected and cancelled rows replace the list's earlier stays
)

// The columns of a list of rooms that Settle asks about if they are missing, as fields of Answers.All. Each is "yes" or "no".
const (
	AskSharedSpace = "shared_space"
	AskFurnished   = "furnished"
	AskPermission  = "consents"
)

// AskSupply is the field of Answers.All that gives the type of every room: "home", "trust" or "university".
const AskSupply = "supply"

// AskRenew is the field of Answers.All that says whether newer safety check dates replace a room's own: "yes" or "no".
const AskRenew = "renew"

// AskChecked is the field of Answers.All that says whether the trust made the checks of hosts that a list dates: "yes" or "no".
const AskChecked = "checked"

// AskRename is the field of Answers.All that says whether a list's spelling of a host's name replaces Settle's: "yes" or "no".
const AskRename = "rename"

// AskSamePerson is the field of Answers.All that says whether a row with an arrival's reference and contact details, but
// another name, is about that arrival: "yes" or "no". It is also asked of a row with only the name of a member who has checks.
const AskSamePerson = "same_person"

// Reading is the interpretation of a table.
type Reading struct {
	Mapping Mapping
	Columns []Taken // one for each column of the table, in its order
	// Order is the order of day and month in the main date column; others may have their own.
	// Shown is a date of the list that proves it; where it is empty and Matters is
	// set, no date does, and the day was taken first.
	Order   written.DayOrder
	Shown   string
	Matters bool
	// Swapped means that a spreadsheet with American settings has probably exchanged day and month of some dates. They
	// are corrected only if Answers.All asks for it.
	Swapped bool
	// Title is the line above the table from which the profession of all was taken, where no column says it.
	Title string

	today        time.Time
	all          map[string]string
	samples      []*sample
	formats      []columnFormat    // by column
	alternatives map[string][]int  // the columns of keys that have several
	empty        map[string]bool   // the fields whose column is empty
	mixed        map[string]string // the other end of each range whose rows differ in date order
	rows         bool              // the references only number the rows

	reference *assets.Reference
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
	samples := samplesOf(t, a.Today, a.Reference)
	if isDirectoryList(columns) { // every member reads the result, so no column is guessed from its values
		return describe(t, mapByName(t.Header, columns), samples, a).chosen(t, samples, a)
	}
	m, points := v.match(t, samples)
	m.reconcile(t, samples, a)
	m.addLegs(v, t, samples, points)
	m.addHostColumns(v.list, t, samples, points)
	r := describe(t, m, samples, a)
	for i := range r.Columns {
		r.Columns[i].Sure = points[i] >= sure || t.emailed && r.Columns[i].Field == "rent_week" || // even if the answer is "not sure"
			isOwnHeading(t.Header, i, r.Columns[i].Field) ||
			r.Columns[i].Field == "" && (points[i] > enough || t.NeverKept(i) != "")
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
	if err := checkAnswers(a.All); err != nil {
		return nil, err
	}
	if err := a.checkNeverKept(t); err != nil {
		return nil, err
	}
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
	return describe(t, m, samplesOf(t, a.Today, a.Reference), a)
}

// dayOf returns the moment from which dates without a year are read, as clocks in the United Kingdom have it.
func dayOf(at time.Time) time.Time {
	if at.IsZero() {
		at = time.Now()
	}
	return at.In(core.London)
}

func samplesOf(t *Table, today time.Time, ref *assets.Reference) []*sample {
	t.upper = spreadsheet.Padded(t.upper, len(t.Header))
	samples, n := make([]*sample, len(t.Header)), namesIn(ref)
	for i := range samples {
		samples[i] = sampleOf(t, i, today, n)
	}
	return samples
}

func describe(t *Table, m Mapping, samples []*sample, a Answers) *Reading {
	if a.Reference == nil {
		a.Reference = builtinNames().ref
	}
	m = m.withoutNeverKept(t)
	r := &Reading{
		reference: a.Reference,
		Mapping:   m, Columns: make([]Taken, len(t.Header)), today: a.Today, all: a.All, samples: samples,
		formats: make([]columnFormat, len(t.Header)), alternatives: map[string][]int{}, empty: map[string]bool{},
	}
	for i, h := range t.Header {
		r.Columns[i] = Taken{Heading: h, Sure: true}
	}
	for _, key := range slices.Sorted(maps.Keys(m)) { // the landing and "from" sort before other dates
		i := m[key]
		if i < 0 || i >= len(t.Header) {
			continue
		}
		key, _, fallback := strings.Cut(key, ":else")
		if fallback {
			r.alternatives[key] = m.columnsOf(key)
		}
		f := formatOf(t, i, kindOfKey[key], samples, a)
		r.Columns[i].Field, r.formats[i] = fieldOf(key), f
		r.empty[key] = !samples[i].filled && (!fallback || r.empty[key])
		if !r.Matters {
			r.Order, r.Shown, r.Matters = f.order, f.proof, f.order != written.Open || f.ambiguous
		}
		r.rows = r.rows || key == "ref" && samples[i].counts()
	}
	r.alignRanges()
	r.Swapped = swapped(samples, m)
	return r
}

// says reports whether the list has any value for a field.
func (r *Reading) says(field string) bool {
	return r.all[field] != "" || r.Mapping.has(field) && !r.empty[field]
}

// LeavingDate is the part of an arrival's nights that a column of dates gives.
const LeavingDate = "nights_wanted:last"

// Choose assigns a column to a field, or to none if field is empty. If the column holds times and another holds that
// field's dates, it becomes the time part. Nothing changes if the field may not read the column: see [Table.MayRead].
func (r *Reading) Choose(t *Table, column int, field string) {
	if field != "" && !t.MayRead(column, field) {
		return
	}
	for key := range revisable {
		r.Mapping.setColumns(key, slices.DeleteFunc(r.Mapping.columnsOf(key), func(i int) bool { return i == column })...)
	}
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
	case slices.Contains(amountKeys, field) && s.share(isUnit) >= 0.5:
		field += ":unit"
	case field == landingDate && s.share(isZone) >= 0.5:
		field += ":zone"
	case field == "arrival_local" && s.share(isClock) >= 0.5 && s.share(isMoment) < 0.5:
		field = "arrival_local:time"
	case field == "nights_wanted" && s.share(isMoment) >= 0.5 && s.share(isNights) < 0.5:
		field = LeavingDate
	}
	r.Mapping.setColumns(field, column)
}

// ColumnNamed returns the number of the column with a heading, whatever its case and marks.
func (t *Table) ColumnNamed(heading string) (int, error) {
	if i := slices.Index(t.Header, heading); i >= 0 {
		return i, nil
	}
	said := written.Fold(heading)
	for i, h := range t.Header {
		if said != "" && (written.Fold(h) == said || written.Fold(unbracketed(h)) == said) {
			return i, nil
		}
	}
	return 0, invalid("%s has no column called “%s”. The columns are: %s.", t.Name, spreadsheet.Short(heading), headingsFound(t.Header))
}

// isOwnHeading reports whether a column is headed as in Settle's exports. Elsewhere, "title" could mean Mr or Mrs.
func isOwnHeading(header []string, column int, field string) bool {
	return field != "" && header[column] == strings.TrimSuffix(field, "_postcode") &&
		(slices.Contains(header, "trust_ods") || slices.Contains(header, "host_org"))
}
