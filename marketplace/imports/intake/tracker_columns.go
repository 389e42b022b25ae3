package intake

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"settle.example/settle/internal/written"
)

// A row of a tracker can hold 3 stays side by side. The fields of each start with its prefix.
const (
	mainStay  = ""
	hotelStay = "hotel_"
	nextStay  = "next_"
)

// OwnColumn is the field of a column that is only kept under its own heading. Several columns can have it.
const OwnColumn = "own"

var trackerStayColumns = []Column{
	{Field: "host", Label: "Host"},
	{Field: "place", Label: "Where they stay"},
	{Field: "place_type", Label: "Type of stay"},
	{Field: "address", Label: "Host’s address"},
	{Field: "outcode", Label: "Host’s postcode"},
	{Field: "host_phone", Label: "Host’s phone"},
	{Field: "host_email", Label: "Host’s email"},
	{Field: "room", Label: "Room"},
	{Field: "from", Label: "First night"},
	{Field: "to", Label: "Leaving date"},
	{Field: "dates", Label: "Both dates"},
	{Field: "nights", Label: "Number of nights"},
	{Field: "rent", Label: "Rent"},
	{Field: "payer", Label: "Who pays"},
	{Field: "rent_includes", Label: "The rent includes"},

	{Field: "hotel_place", Label: "Hotel"},
	{Field: "hotel_address", Label: "Hotel’s address"},
	{Field: "hotel_from", Label: "First night in the hotel"},
	{Field: "hotel_to", Label: "Date of leaving the hotel"},
	{Field: "hotel_dates", Label: "Both hotel dates"},
	{Field: "hotel_nights", Label: "Nights in the hotel"},
	{Field: "hotel_rent", Label: "Hotel price"},
	{Field: "hotel_payer", Label: "Who pays for the hotel"},

	{Field: "next_host", Label: "Second host"},
	{Field: "next_place", Label: "Second place"},
	{Field: "next_address", Label: "Second host’s address"},
	{Field: "next_outcode", Label: "Second host’s postcode"},
	{Field: "next_host_phone", Label: "Second host’s phone"},
	{Field: "next_from", Label: "First night of the second stay"},
	{Field: "next_to", Label: "Leaving date of the second stay"},
	{Field: "next_dates", Label: "Both dates of the second stay"},
	{Field: "next_rent", Label: "Rent of the second stay"},
}

// TrackerColumns are the columns of a tracker. Its stays say how many nights a guest needs.
var TrackerColumns = slices.Concat(trackerGuestColumns(), trackerStayColumns, []Column{{Field: OwnColumn, Label: "Your own column"}})

func trackerGuestColumns() []Column {
	var all []Column
	for _, c := range ArrivalColumns {
		if c.Field == "buddy" { // a name, or a yes or no
			c.Label = "Buddy"
		}
		if c.Field != "nights_wanted" && c.Field != "rent_payer" {
			all = append(all, c)
		}
	}
	return all
}

func isStayField(field string) bool {
	return slices.ContainsFunc(trackerStayColumns, func(c Column) bool { return c.Field == field })
}

// addGuestColumns reads the free columns as a list of arrivals. A doubtful match is dropped, because the column is then
// kept under its own heading.
func (m Mapping) addGuestColumns(t *Table, samples []*sample, a Answers) {
	a.Columns = nil
	found := Understand(t.without(m.uses), ArrivalColumns, a)
	vocabulary := listsOf(ArrivalColumns)[0]
	for key, i := range found.Mapping {
		field := fieldOf(key)
		isEssential := kindOfKey[key] == isPerson || field == landingDate
		isKnown := found.Columns[i].Sure || vocabulary.meanings(t.Header[i])[key].whole
		switch {
		case m.has(field) && key == field, m.uses(i), field == "nights_wanted", field == "rent_payer":
		case field == "trust_ods" && samples[i].share(isTrustName) < 0.8:
		case field == "work_site_postcode" && samples[i].share(isSite) < 0.5:
		case isEssential || isKnown:
			m[key] = i
		}
	}

	if m.has("name") || m.has("given_name") || m.has("family_name") {
		return
	}
	for i, s := range samples {
		if !m.uses(i) && t.NeverKept(i) == "" && s.share(isFullName) >= 0.8 && s.share(isJob) < 0.5 && s.share(isReference) > 0.5 {
			m["name"] = i
			return
		}
	}
}

// without returns a copy of a table in which some columns are blank.
func (t *Table) without(isLeftOut func(column int) bool) *Table {
	blank := *t
	blank.Header = slices.Clone(t.Header)
	blank.upper = slices.Clone(t.upper)
	blank.Rows = slices.Clone(t.Rows)
	for n := range blank.Rows {
		blank.Rows[n].Cells = slices.Clone(t.Rows[n].Cells)
	}
	for i := range t.Header {
		if !isLeftOut(i) {
			continue
		}
		blank.Header[i], blank.upper[i] = "", ""
		for n := range blank.Rows {
			blank.Rows[n].Cells[i] = ""
		}
	}
	return &blank
}

// addColumn adds an empty column to a table whose rows are its own, and returns its number.
func (t *Table) addColumn(heading string) int {
	column := len(t.Header)
	t.Header = append(slices.Clip(t.Header), heading)
	t.upper = append(slices.Clip(t.upper), "")
	for n := range t.Rows {
		t.Rows[n].Cells = append(t.Rows[n].Cells[:column:column], "")
	}
	return column
}

var betweenDates = regexp.MustCompile(`(?i)\s+(?:-|to|until|till|>)\s+|\s*(?:[–—→]|->)\s*|\s+-$`)

// splitRange splits "7 Aug - 9 Oct". A bare hyphen only counts if it is the only one.
func splitRange(cell string) (from, to string) {
	cell = strings.TrimPrefix(strings.TrimPrefix(cell, "from "), "From ")
	if parts := betweenDates.Split(cell, 2); len(parts) == 2 {
		return parts[0], parts[1]
	}
	if strings.Count(cell, "-") == 1 && len(cell) > len("15-Aug") {
		from, to, _ = strings.Cut(cell, "-")
		return strings.TrimSpace(from), strings.TrimSpace(to)
	}
	return cell, ""
}

// NamesPlaces reports whether a list says where anyone stays, and so is a tracker.
func (t *Table) NamesPlaces() bool {
	samples := samplesOf(t, dayOf(time.Time{}), nil)
	m := mapStayColumns(t, samples)
	return slices.ContainsFunc([]string{"host", "place", "hotel_place"}, func(key string) bool {
		column, ok := m[key]
		return ok && slices.ContainsFunc(samples[column].cells, func(cell string) bool { return placeIn(cell) != "" && looksLikePlace(cell) })
	})
}

// looksLikePlace is false of "Yes" and "4 weeks", which say whether someone needs a room.
func looksLikePlace(cell string) bool {
	_, isAnswer := written.YesNo(cell)
	_, isLength := written.Nights(cell, written.Unsaid, time.Time{})
	return !isAnswer && !isLength
}
