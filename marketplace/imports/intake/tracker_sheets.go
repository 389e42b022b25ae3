package intake

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/guests"
)

// TrackerFile is the tables in a lead's tracker.
type TrackerFile struct {
	Name   string
	Tables []*Table
}

// ReadTracker is [ReadList] for every sheet that has a table, or only for the named one.
func ReadTracker(name string, data []byte, sheet string) (*TrackerFile, error) {
	first, err := ReadList(name, data, sheet, TrackerColumns)
	if err != nil {
		return nil, err
	}
	if first.emailed {
		return nil, invalid("%s is an email. Choose your tracker, saved as .xlsx or CSV.", first.Name)
	}

	file := &TrackerFile{Name: first.Name, Tables: []*Table{first}}
	for _, other := range first.Others {
		t, err := ReadList(name, data, other, TrackerColumns)
		if err != nil {
			return nil, err
		}
		file.Tables = append(file.Tables, t)
	}
	first.Others = nil
	return file, nil
}

// ReadTrackerFile is [ReadTracker] for a file on disk.
func ReadTrackerFile(path, sheet string) (*TrackerFile, error) {
	data, err := readFile(path)
	if err != nil {
		return nil, err
	}
	return ReadTracker(path, data, sheet)
}

// CheckHeading refuses a heading that no sheet has.
func (f *TrackerFile) CheckHeading(heading string) (err error) {
	for _, t := range slices.Backward(f.Tables) {
		if _, err = t.ColumnNamed(heading); err == nil {
			return nil
		}
	}
	return err
}

// trackerSheet is a table of guests or of hosts, and how its columns are read.
type trackerSheet struct {
	table   *Table // a copy, with separate columns for dates that share a cell
	width   int    // without those
	reading *Reading
	own     []ownColumn
	label   string // its name, unless it is the first sheet of guests
}

type ownColumn struct {
	column  int
	heading string
}

// origin is a row of a sheet.
type origin struct {
	sheet *trackerSheet
	row   *Row
}

func (o origin) String() string {
	if o.sheet.label == "" {
		return fmt.Sprint("line ", o.row.Line)
	}
	return fmt.Sprintf("line %d of “%s”", o.row.Line, o.sheet.label)
}

// field returns the field of [Answers.All] that answers a question for this row.
func (o origin) field(question string) string {
	return question + ":" + strings.TrimPrefix(o.sheet.label+"!", "!") + strconv.Itoa(o.row.Line)
}

func (o origin) reader() *reader {
	return new(newReader(o.sheet.table, o.sheet.reading, TrackerColumns, o.row))
}

var (
	namesHostsSheet = anyWord(`hosts?|rooms?|landlords?|homes|providers|properties`)
	namesOtherSheet = regexp.MustCompile(`\b(budd(y|ies)|volunteers?|drivers?|mentors?|lookups?|lists|summary|instructions)\b`)
)

// readSheets decides what each table holds.
func (t *Tracker) readSheets(file *TrackerFile) error {
	var unused []string
	for _, table := range file.Tables {
		sheet := t.mapSheet(table, false)
		m, name := sheet.reading.Mapping, written.Fold(table.Sheet)
		hasGuests := m.has("name") || m.has("given_name") || m.has("family_name")
		hasDates := slices.ContainsFunc([]string{landingDate, "from", "hotel_from", "first_day"}, m.has)
		isOneOfSeveral := len(file.Tables) > 1
		isNamedHosts := isOneOfSeveral && namesHostsSheet.MatchString(name) && !(hasGuests && m.has("host") && hasDates)

		switch {
		case isOneOfSeveral && (setbackOf(name) == withdrawn || namesOtherSheet.MatchString(name)):
			unused = append(unused, "“"+table.Sheet+"”")
		case isNamedHosts, m.has("host") && !hasDates && isOneOfSeveral:
			sheet = t.mapSheet(table, true)
			sheet.label = table.Sheet
			t.hostSheets = append(t.hostSheets, sheet)
		case hasGuests && hasDates:
			if len(t.sheets) > 0 {
				sheet.label = table.Sheet
			}
			t.sheets = append(t.sheets, sheet)
		case !isOneOfSeveral && !hasGuests:
			return missingColumn(table, "name")
		default:
			unused = append(unused, "“"+table.Sheet+"”")
		}
	}

	if len(t.sheets) == 0 {
		return missingColumn(file.Tables[0], landingDate)
	}
	if len(unused) > 0 {
		t.note("Settle has not used these sheets: %s.", plural.And(unused))
	}
	if !slices.ContainsFunc(t.sheets, (*trackerSheet).hasPlaces) {
		t.note("Settle cannot find a column that says where people are staying. If there is one, select it under “Columns”.")
	}
	for _, sheet := range t.sheets {
		t.describeColumns(sheet)
	}
	for _, sheet := range t.hostSheets {
		t.describeHostColumns(sheet)
	}
	return nil
}

func (s *trackerSheet) hasPlaces() bool {
	return slices.ContainsFunc([]string{"host", "place", "address", "hotel_place"}, s.reading.Mapping.has)
}

// mapSheet finds a table's columns, and then applies the user's choices.
func (t *Tracker) mapSheet(source *Table, ofHosts bool) *trackerSheet {
	a := t.cellAnswers()
	table := source.without(func(int) bool { return false })
	for i := range table.Rows {
		table.Rows[i].fromText()
	}
	samples := samplesOf(table, a.Today, a.Reference)

	m := mapStayColumns(table, samples)
	if ofHosts {
		m.addByRules(table, samples, hostRules)
	} else {
		m.addStartBesideEnd(table)
		m.addHostsContact(table, samples)
		m.addByRules(table, samples, guestRules)
		m.addGuestColumns(table, samples, a)
	}
	chosen := &Reading{Mapping: m, today: a.Today}
	for _, field := range slices.Sorted(maps.Keys(a.Columns)) {
		i, err := table.ColumnNamed(a.Columns[field])
		switch {
		case err != nil:
		case fieldOf(field) == OwnColumn:
			chosen.Choose(table, i, "")
		default:
			chosen.Choose(table, i, field)
		}
	}

	sheet := &trackerSheet{table: table, width: len(table.Header)}
	splitRanges(table, m)
	sheet.reading = Describe(table, m, a)
	return sheet
}

// splitRanges gives each date its own column, if a cell has both.
func splitRanges(t *Table, m Mapping) {
	for _, prefix := range []string{mainStay, hotelStay, nextStay} {
		both, ok := m[prefix+"dates"]
		if !ok || m.has(prefix+"from") {
			continue
		}
		from, to := t.addColumn(t.Header[both]), t.addColumn(t.Header[both])
		m[prefix+"from"], m[prefix+"to"] = from, to
		for _, row := range t.Rows {
			row.Cells[from], row.Cells[to] = splitRange(row.Cells[both])
		}
	}
}

// describeColumns chooses the lead's own columns, and says what becomes of each column.
func (t *Tracker) describeColumns(sheet *trackerSheet) {
	table, read := sheet.table, sheet.reading
	taken := map[string]bool{}
	for i, c := range read.Columns[:sheet.width] {
		column := TrackerColumn{Sheet: table.Sheet, Heading: c.Heading, Field: c.Field, NeverKept: table.NeverKept(i)}
		numbersRows := read.samples[i].counts() && (c.Field == "ref" || i == 0)
		// A staff group loses the job title.
		column.IsOwn = column.NeverKept == "" && !numbersRows && (c.Field == "" || c.Field == "profession")
		if numbersRows {
			column.Field = ""
		}
		t.Columns = append(t.Columns, column)
		if !column.IsOwn {
			continue
		}

		name := cmp.Or(strings.TrimPrefix(c.Heading, table.upper[i]+" "), fmt.Sprint("Column ", i+1))
		heading := name
		for n := 2; taken[guests.HeadingKey(heading)]; n++ {
			heading = fmt.Sprint(name, " ", n)
		}
		taken[guests.HeadingKey(heading)] = true
		sheet.own = append(sheet.own, ownColumn{i, heading})
	}

	unread := unreadColumns(table, read)
	for _, remark := range read.remarks(table, TrackerColumns) {
		if !slices.Contains(unread, remark) {
			t.note("%s", remark.Text)
		}
	}
}

func (t *Tracker) describeHostColumns(sheet *trackerSheet) {
	asRooms := sheet.asRooms(t.cellAnswers())
	for i, c := range sheet.reading.Columns[:sheet.width] {
		column := TrackerColumn{Sheet: sheet.table.Sheet, Heading: c.Heading, Field: c.Field, NeverKept: sheet.table.NeverKept(i)}
		if field := asRooms.Columns[i].Field; c.Field == "" && field != "" {
			column.Detail = labelOf(RoomColumns, field)
		}
		t.Columns = append(t.Columns, column)
	}
}

// asRooms reads the other columns of a sheet of hosts. Free text is left out, because every lead could read it in a listing.
func (s *trackerSheet) asRooms(a Answers) *Reading {
	a.Columns = nil
	m := Understand(s.table.without(s.reading.Mapping.uses), RoomColumns, a).Mapping
	notUsed := wordSet("ref title description house_rules supply host_org rent_week outcode from until when_free who_lives_there")
	maps.DeleteFunc(m, func(key string, _ int) bool { return notUsed[fieldOf(key)] || isApproval(Column{Field: key}) })
	return Describe(s.table, m, a)
}
