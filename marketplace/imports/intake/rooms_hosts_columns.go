package intake

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
)

// The columns about a room's host or an offer's volunteer are found after the others, as in a list of people.
var (
	emailColumn = Column{Field: "email", Label: "Email"}
	hostColumns = []Column{
		{Field: "address", Label: "Address"}, {Field: "host", Label: "Host’s name"}, emailColumn, {Field: "phone", Label: "Phone"},
	}
)

// foundLater reports whether addHostColumns finds a column of a kind of list.
func foundLater(list string, c Column) bool {
	same := func(h Column) bool { return h.Field == c.Field }
	return (list == "rooms" || list == "offers") && slices.ContainsFunc(hostColumns, same) ||
		list == "rooms" && slices.ContainsFunc(slices.Concat(exactColumns, householdColumns, journeyParts, []Column{journeyColumn}), same)
}

// addHostColumns finds who a room or offer belongs to, and a room's address. points has each column's score.
func (m Mapping) addHostColumns(list string, t *Table, samples []*sample, points []float64) {
	if list != "rooms" && list != "offers" {
		return
	}
	m.addExactColumns(list, t, samples, points)
	m.addHousehold(list, t, points)
	delete(m, "email")
	delete(m, "phone")
	person, scores := listsOf(PeopleColumns)[0].match(t, samples)
	take := func(key, as string, least float64) {
		if i, ok := person[key]; ok && scores[i] >= least && !m.uses(i) {
			m[as], points[i] = i, scores[i]
		}
	}
	take("email", "email", enough)
	if list == "offers" {
		return
	}
	m.addJourneys(t, points)
	if i, ok := m["ref"]; ok && points[i] < sure && datesOnly(samples[i]) { // such as "ID verified"
		delete(m, "ref")
		points[i] = 0
	}
	m.addBedsUnderRoom(t, samples, points)
	m.dropVolunteersLimit(t, samples, points)
	const byHeading = 0.55 // any long number looks like a phone number
	take("phone", "phone", byHeading)
	for key, as := range map[string]string{"name": "host", "given_name": "host:given", "family_name": "host:family"} {
		i, ok := person[key]
		if !ok || hasWord(foldedWords(t.Header[i]), ofTheRoom) {
			continue
		}
		if title, ok := m["title"]; ok && title == i && holdsHosts(samples[i], m.has("email") || m.has("phone")) {
			delete(m, "title")
		}
		take(key, as, byHeading)
	}
	if i, ok := m["title"]; ok && t.addedByForm(i) {
		delete(m, "title")
	}
	for n, i := range m.addressColumns(t, samples) {
		key := "address"
		if n > 0 {
			key = keyOf(key, strconv.Itoa(n+1))
		}
		m[key], points[i] = i, sure
	}
}

// addBedsUnderRoom reads a "Room" column of "Single" and "Double" as beds, unless it could be the rooms' references.
func (m Mapping) addBedsUnderRoom(t *Table, samples []*sample, points []float64) {
	i := slices.IndexFunc(t.Header, func(h string) bool { return written.Fold(h) == "room" })
	if i < 0 || m.has("beds") || len(samples[i].cells) == 0 {
		return
	}
	cells := slices.Sorted(slices.Values(samples[i].cells))
	if slices.ContainsFunc(cells, func(cell string) bool { return bedIn(cell) == core.BedUnknown }) {
		return
	}
	if ref, ok := m["ref"]; ok && ref == i && len(slices.Compact(cells)) < len(samples[i].cells) {
		delete(m, "ref")
	}
	if !m.uses(i) {
		m["beds"], points[i] = i, sure
	}
}

// datesOnly reports whether a column mostly holds dates that cannot be room numbers.
func datesOnly(s *sample) bool {
	return s.share(isMoment) >= 0.8 && s.share(isNumber) == 0 && slices.ContainsFunc(s.cells, func(cell string) bool {
		return len(cell) >= len("01/01/27")
	})
}

func (m Mapping) uses(column int) bool {
	for _, i := range m {
		if i == column {
			return true
		}
	}
	return false
}

var (
	ofTheRoom    = wordSet("room property listing house building residence accommodation hall title")
	namesARoom   = regexp.MustCompile(`(?i)room|\b(bed|double|single|twin|flat|studio|suite)\b|\d`)
	namesAnyHome = regexp.MustCompile(`(?i)\b(house|hall|court|lodge|cottage|block|loft|attic|annexe?|garden|view)\b`)
)

// holdsHosts reports whether a column called "Name" may hold people, and so must not become a public title.
func holdsHosts(s *sample, besideContact bool) bool {
	rooms := 0
	for _, cell := range s.cells {
		if namesARoom.MatchString(cell) || !besideContact && namesAnyHome.MatchString(cell) {
			rooms++
		}
	}
	return 2*rooms <= len(s.cells) && (besideContact || s.share(isFullName) >= 0.6)
}

var (
	otherAddresses = wordSet("email mail web ip work office employer previous billing correspondence agent manager")
	addressLine    = regexp.MustCompile(`\baddress (line )?[2-5]$|^(town|city|town city|town or city|post town|county|village)$`)
	addressStart   = regexp.MustCompile(`^(house (number|no|name or number|number or name)|street|street name|road)$`)
)

// addressColumns returns the columns that make up a room's address, in order.
func (m Mapping) addressColumns(t *Table, samples []*sample) []int {
	var whole, start, rest []int
	for i, heading := range t.Header {
		folded := written.Fold(unbracketed(heading))
		switch words := strings.Fields(folded); {
		case m.uses(i) || t.NeverKept(i) != "":
		case samples[i].share(isEmail) >= 0.5 || samples[i].share(isAnswer) >= 0.8:
		case addressLine.MatchString(folded):
			rest = append(rest, i)
		case addressStart.MatchString(folded):
			start = append(start, i)
		case !slices.Contains(words, "address") || hasWord(words, otherAddresses):
		case hasWord(words, ofTheRoom): // "Room address" counts before "Home address"
			whole = slices.Insert(whole, 0, i)
		default:
			whole = append(whole, i)
		}
	}
	if first := append(start, whole[:min(len(whole), 1)]...); len(first) > 0 {
		return append(first, rest...)
	}
	return nil
}

// address returns the room's address on one line, with its postcode. It is empty if the row gives only an area.
func (r *reader) address() string {
	text, postcode := r.texts("address"), r.text("outcode")
	if i, ok := r.column("outcode"); ok && !r.read.says("address") && strings.Contains(written.Fold(r.heading("outcode")), "address") {
		text = r.row.Cells[i]
		if street := postcodeWithin.ReplaceAllString(text, ""); street == text && !startsWithNumber.MatchString(text) || len(strings.Fields(street)) < 2 {
			return "" // "Guildford, GU2"
		}
	}
	var lines []string
	for line := range strings.Lines(text) {
		if line = strings.Trim(strings.Join(strings.Fields(line), " "), " ,"); !isPlaceholder(line) && !saysNothing(line) {
			lines = append(lines, line)
		}
	}
	text = strings.Join(lines, ", ")
	if _, _, only := written.Postcode(text); only || text == "" {
		return ""
	}
	inAddress := postcodeWithin.FindString(text)
	if theirs, ours := firstPart(inAddress), firstPart(postcode); inAddress != "" && ours != "" && theirs != ours {
		r.warn("The postcode in the address starts with %s, but the one in the postcode column starts with %s. "+
			"Check which is right.", theirs, ours)
	}
	return withPostcode(text, postcode)
}

// withPostcode adds a full postcode to an address that has none.
func withPostcode(address, postcode string) string {
	if full := postcodeWithin.FindString(postcode); full != "" && !postcodeWithin.MatchString(address) {
		return address + ", " + strings.ToUpper(full)
	}
	return address
}

var startsWithNumber = regexp.MustCompile(`(?i)^(flat )?\d`)

// isStreetAddress tells "4 Invented Road" from "2 bed flat".
func isStreetAddress(title string) bool {
	number, rest, _ := strings.Cut(title, " ")
	return startsWithNumber.MatchString(number) && strings.Contains(rest, " ") &&
		!namesARoom.MatchString(postcodeWithin.ReplaceAllString(rest, ""))
}

func firstPart(postcode string) string {
	outcode, _ := outcodeIn(postcode)
	return outcode
}
