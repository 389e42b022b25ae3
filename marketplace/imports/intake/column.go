package intake

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
)

// Column describes one field that a row can have.
type Column struct {
	Field    string   // by which a Mapping names it
	Label    string   // for people
	Aliases  []string // what files call it, folded as by fold
	Required bool     // every row needs it
}

// plainerLabels rewords labels for the window and messages. The labels themselves stay, because they are headings that files use.
var plainerLabels = map[string]string{
	"Rent a week": "Weekly rent", "Budget a week": "Weekly budget", "Kind of supply": "Type of room", "Kind of offer": "Type of help",
	"Postcode of the place of work": "Workplace postcode", "Nights wanted": "Nights needed", "Who comes along": "Who is coming with them",
	"People at one time": "Maximum people", "Women only": "Only women live there",
}

// Name returns what the window calls the column.
func (c Column) Name() string { return cmp.Or(plainerLabels[c.Label], c.Label) }

// The columns that an import knows. Other columns of a file are ignored.
var (
	RoomColumns = append([]Column{
		{"ref", "Reference", []string{"reference", "id", "room", "room ref", "room id", "room no", "room number"}, false},
		{"host_org", "Organisation", []string{"organisation", "organization", "org", "trust", "trust ods", "ods", "ods code", "employer"}, false},
		{"outcode", "Postcode", []string{"postcode", "post code", "postcode area", "postcode district", "district"}, true},
		{"rental_area", "Rental area", []string{"area", "brma", "broad rental market area", "lha area"}, false},
		{"rent_week", "Rent a week", []string{"rent week gbp", "rent week", "weekly rent", "rent per week", "rent pw", "rent", "price", "price per week", "weekly price"}, true},
		{"title", "Title", []string{"name", "room name", "headline"}, false},
		{"description", "Description", []string{"details", "about"}, false},
		{"house_rules", "House rules", []string{"rules"}, false},
		{"supply", "Kind of supply", []string{"type", "kind", "offered by"}, false},
		{"lat", "Latitude", []string{"latitude"}, false},
		{"lon", "Longitude", []string{"longitude", "lng", "long"}, false},
		{"bathroom", "Bathroom", []string{"bath", "bathrooms"}, false},
		{"beds", "Beds", []string{"bed", "bed type", "number of beds"}, false},
		{"max_guests", "Guests", []string{"guests", "people", "accommodates", "sleeps", "max people"}, false},
		{"min_nights", "Minimum stay", []string{"least nights", "minimum nights", "minimum stay", "min stay"}, false},
		{"max_nights", "Maximum stay", []string{"most nights", "maximum nights", "maximum stay", "max stay"}, false},
		{"lock", "Lock", []string{"door lock", "lock on door", "lock on bedroom door"}, false},
		{"wifi", "Wi-Fi", []string{"wi fi", "internet", "broadband"}, false},
		{"kitchen", "Kitchen", []string{"use of kitchen", "kitchen use"}, false},
		{"desk", "Desk", []string{"workspace"}, false},
		{"washer", "Washing machine", []string{"washing machine", "laundry"}, false},
		{"parking", "Parking", []string{"car parking"}, false},
		{"rent_includes", "The rent includes", []string{"rent includes", "included in rent", "included in the rent"}, false},
		{"linen", "Bed linen", []string{"bed linen", "bedding"}, false},
		{"step_free", "Step-free", []string{"stepfree", "accessible", "step free access"}, false},
		{"pets_in_home", "Pets in the home", []string{"pets", "pets in home"}, false},
		{"smoking_in_home", "Smoking in the home", []string{"smoking in home"}, false},
		{"women_only", "Women only", []string{"female only"}, false},
		{"smoke_alarm", "Smoke alarm", []string{"smoke detector"}, false},
		{"co_alarm", "Carbon monoxide alarm", []string{"carbon monoxide alarm", "co detector", "carbon monoxide detector"}, false},
	}, slices.Concat(hostColumns, roomDateColumns, householdColumns, roomCheckColumns, wishColumns, approvalColumns,
		[]Column{residentsColumn, availabilityColumn, journeyColumn}, journeyParts)...)
	UnavailableColumns = []Column{
		{"ref", "Reference", []string{"reference", "id", "room", "room ref", "room id"}, true},
		{"from", "From", []string{"start", "first night", "from date", "arrive"}, true},
		{"to", "To", []string{"end", "until", "to date", "leave"}, true},
	}
	ArrivalColumns = append([]Column{
		{"ref", "Reference", []string{"reference", "id", "candidate id", "candidate ref", "employee number"}, false},
		{"profession", "Profession", []string{"role", "job", "job title", "staff group", "post", "position"}, false},
		{"trust_ods", "Organisation", []string{"trust", "organisation", "organization", "org", "ods", "ods code", "host org", "employer"}, false},
		{"arrival_local", "Landing date", []string{"landing local time", "arrival", "arrives", "arrival date", "arrival time", "arrival date and time", "landing", "date of arrival", "eta"}, true},
		{"given_name", "Given name", []string{"first name", "forename", "given names", "given"}, false},
		{"family_name", "Family name", []string{"last name", "surname", "family"}, false},
		{"name", "Full name", []string{"full name", "candidate", "candidate name"}, false},
		{"work_site_postcode", "Postcode of the place of work", []string{"site postcode", "work postcode", "site", "hospital postcode"}, false},
		{"arrival_airport", "Airport", []string{"airport", "arrival airport code"}, false},
		{"nights_wanted", "Nights wanted", []string{"nights", "number of nights", "nights needed", "length of stay"}, false},
		{"need", "Needs", []string{"needs", "requirements", "special requirements"}, false},
		{"route", "Route", []string{"recruitment route"}, false},
		{"budget_week", "Budget a week", []string{"budget", "budget per week", "max rent", "weekly budget"}, false},
		{"languages", "Languages", []string{"language"}, false},
		{"email", "Email", []string{"e mail", "email address"}, false},
		{"phone", "Phone", []string{"telephone", "mobile", "phone number", "whatsapp"}, false},
		{"flight", "Flight", []string{"flight number", "flight no"}, false},
		{"note", "Note", []string{"notes", "comments", "comment", "remarks"}, false},
		{"terminal", "Terminal", []string{"arrival terminal", "airport terminal"}, false},
	}, slices.Concat(journeyColumns, detailColumns)...)
	OfferColumns = []Column{
		{"ref", "Reference", []string{"reference", "id", "offer ref", "offer id"}, false},
		{"kind", "Kind of offer", []string{"offer", "type", "support", "help", "what", "kind of support"}, true},
		{"volunteer", "Volunteer", []string{"name", "full name", "who", "offered by", "person", "colleague"}, true},
		{"trust_ods", "Organisation", []string{"trust", "organisation", "organization", "org", "ods", "ods code", "employer"}, false},
		{"title", "Title", []string{"headline"}, false},
		{"note", "Note", []string{"notes", "comments", "comment", "details", "description"}, false},
		{"languages", "Languages", []string{"language", "speaks"}, false},
		{"outcodes", "Where", []string{"outcode", "postcode", "postcodes", "area", "areas", "places"}, false},
		{"airports", "Airports", []string{"airport"}, false},
		{"days", "Days of the week", []string{"day", "weekdays", "available", "availability"}, false},
		{"capacity", "People at one time", []string{"places available", "how many", "number", "people", "max people", "seats", "passenger seats"}, false},
		{"from", "From", []string{"start", "from date", "starts", "first day"}, false},
		{"until", "Until", []string{"to", "end", "to date", "ends", "last day"}, false},
		emailColumn,
	}
)

// ReasonColumn is the column that a rejects file adds. It is not read when the file comes back.
const ReasonColumn = "reason"

// Mapping maps each field to its column index, from 0. Missing fields have no key.
type Mapping map[string]int

// Map finds the columns by what their headings and their values say. See [Understand].
func Map(t *Table, columns []Column) Mapping { return Understand(t, columns, Answers{}).Mapping }

// mapByName matches columns only by a field's name, label or aliases. It ignores case, accents, punctuation and a unit
// in brackets: "Rent (£ a week)".
func mapByName(header []string, columns []Column) Mapping {
	m := Mapping{}
	taken := map[int]bool{}
	byName := map[string][]int{}
	for i, h := range header {
		for _, name := range []string{written.Fold(h), written.Fold(unbracketed(h))} {
			byName[name] = append(byName[name], i)
		}
	}
	for exact := range 2 { // exact names first, so that an alias never takes their column
		for _, c := range columns {
			if _, ok := m[c.Field]; ok {
				continue
			}
			names := []string{written.Fold(c.Field), written.Fold(c.Label)}
			if exact == 1 {
				names = append(names, c.Aliases...)
			}
			if i := columnByName(byName, taken, names); i >= 0 {
				m[c.Field] = i
				taken[i] = true
			}
		}
	}
	return m
}

func columnByName(byName map[string][]int, taken map[int]bool, names []string) int {
	for _, name := range names {
		for _, i := range byName[name] {
			if !taken[i] {
				return i
			}
		}
	}
	return -1
}

// headingsFound lists the columns of a file, at most a dozen.
func headingsFound(header []string) string {
	const most = 12
	var names []string
	for _, h := range header {
		if r := []rune(h); len(r) > 30 {
			h = string(r[:30]) + "…"
		}
		if h != "" {
			names = append(names, h)
		}
	}
	if len(names) > most {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
	}
	return strings.Join(names, ", ")
}

func unbracketed(s string) string {
	if i := strings.IndexAny(s, "([{"); i > 0 {
		return s[:i]
	}
	return s
}

// cell returns a row's value for a field, or "" if there is no such column.
func (m Mapping) cell(r *Row, field string) string {
	if i, ok := m[field]; ok && i >= 0 && i < len(r.Cells) {
		return r.Cells[i]
	}
	return ""
}

// has reports whether the file has a column for the field.
func (m Mapping) has(field string) bool {
	_, ok := m[field]
	return ok
}

// labelOf returns what messages call a field.
func labelOf(columns []Column, field string) string {
	if field == seatsKey {
		return "Seats"
	}
	return Column{Label: storedLabel(columns, field)}.Name()
}

// storedLabel returns what a record's note calls a field. Rewording it would make the next import change the record.
func storedLabel(columns []Column, field string) string {
	if i := slices.IndexFunc(columns, func(c Column) bool { return c.Field == fieldOf(field) }); i >= 0 {
		return columns[i].Label
	}
	return field
}
