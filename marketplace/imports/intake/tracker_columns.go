package intake

import (
	"regexp"
	"slices"
	"strings"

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

// A headingRule finds a column by its whole folded heading, and then by its values.
type headingRule struct {
	field   string
	heading *regexp.Regexp
	fits    func(*sample) bool
}

func wholeHeading(pattern string) *regexp.Regexp { return regexp.MustCompile(`^(?:` + pattern + `)$`) }

const (
	ofHost  = `(?:hosts?|host s|host family|landlords?|landlord s|landlady|provider)`
	ofStay  = `(?:(?:acc|accomm?|accomm?odation|stay|booking|placement|tenancy|room|housing|host|hosting|lodging) )?`
	onDate  = `(?: date| on| day)?`
	aNumber = `(?:(?:tele)?phone|tel|mobile|mob|cell|contact)(?: number| no| details)?|number|no`
)

// stayRules match a heading without the words that say which of a row's stays it is about.
var stayRules = []headingRule{
	{"host_phone", wholeHeading(ofHost + ` (?:` + aNumber + `)`), anyValues},
	{"host_email", wholeHeading(ofHost + ` e ?mail(?: address)?`), anyValues},
	{"outcode", wholeHeading(`(?:(?:` + ofHost + `|property|accommodation|room|uk) )?post ?code`), anyValues},
	{"address", wholeHeading(`(?:(?:` + ofHost + `|property|accommodation|room|uk|current|full) )?address(?: line 1| and post ?code)?`), anyValues},
	{"host", wholeHeading(ofStay + ofHost + `(?: name| and address| details| address and name)?|name of host|hosted by|homestay(?: host)?|` +
		`(?:staying|stayed|living|lives|lodging|lodges|placed|housed|matched) with|with`), notAnswers},
	{"place_type", wholeHeading(ofStay + `type|type of (?:accommodation|stay|placement|housing)`), namesKindsOfStay},
	{"place", wholeHeading(`(?:current |uk )?(?:acc|accomm?|accomm?odation|housing|lodgings?|digs)(?: details| name| arranged| arrangements?)?|` +
		`(?:currently )?(?:staying|stayed|living|lives|housed|placed|sleeping)(?: at| in| where)?|` +
		`where(?: staying| living| housed| are they(?: staying| living)?| now)?|moved to|placement|location`), namesLodgings},
	{"room", wholeHeading(`(?:which |host |bed)?room(?: name| no| number| used)?`), notAnswers},
	{"dates", wholeHeading(ofStay + `(?:dates|period|from to|from until|in out|stay)|dates of stay`), holdsRanges},
	{"from", wholeHeading(`(?:date )?(?:` + ofStay + `(?:from|in|since)|(?:move|moved|moves|moving|check|checked|checks) ?in|first night|` +
		`(?:acc|accomm?|accomm?odation|stay|booking|placement|tenancy|room|hosting) start(?:s|ed)?|start of stay)` + onDate), holdsDates},
	{"to", wholeHeading(`(?:expected |planned |actual |est )?(?:date )?(?:` + ofStay + `(?:to|until|till|out|end|ends|ended)|` +
		`(?:move|moved|moves|moving|check|checked|checks) ?out|last night|leav(?:e|es|ing)|left|depart(?:s|ed|ure)?|end of stay|` +
		`(?:staying|stay|booked|needed) (?:until|till|to)|due (?:out|to leave)|vacat(?:e|es|ed|ing))` + onDate), holdsDates},
	{"nights", wholeHeading(`(?:no of |number of |total |no )?(?:nights|weeks)(?: booked| stayed)?|length of stay|stay length|duration`), holdsLengths},
	{"payer", wholeHeading(`(?:rent |accommodation )?(?:paid by|payer|funded by|funding|who pays|who is paying|who s paying)(?: the)?(?: rent)?`), anyValues},
	{"rent_includes", wholeHeading(`bills(?: inc| incl| included)?|(?:rent )?includes bills`), anyValues},
	{"rent", wholeHeading(`(?:(?:agreed|room|host|accommodation|total|rent|rate|price|cost|charge|fee|amount|payment|gbp|` +
		`weekly|monthly|nightly|per|a|p|w|m|n|pw|pcm|pm|pn|pppw|week|wk|month|calendar|night|inc|incl|bills|vat|paid|to) ?)+`), holdsAmounts},
}

// guestRules add the headings that only a tracker has.
var guestRules = []headingRule{
	{landingDate, wholeHeading(`(?:date )?(?:landed|arrived)(?: in)?(?: uk)?` + onDate + `|uk arrival` + onDate), holdsDates},
	{"named_buddy_phone", wholeHeading(`buddy(?: s)? (?:` + aNumber + `)`), anyValues},
	{"buddy", wholeHeading(`(?:[a-z]+ ){0,3}(?:buddy|befriender)(?: name| assigned| allocated)?`), notDates},
	{"named_mentor", wholeHeading(`mentor(?: name)?`), notAnswers},
	{"meeter", wholeHeading(`(?:airport )?(?:(?:met|picked up|pick ?up|collected|collection|greeted)(?: at airport| from airport)?(?: by| driver)?|` +
		`driver|meet and greet|meet greet|who is meeting)`), holdsNames},
	{"name", wholeHeading(`(?:staff|team) member|(?:ien|ir|international nurse|lodger|colleague)(?: name)?`), holdsNames},
}

// hostRules read a sheet of hosts, where a plain heading is about the host.
var hostRules = []headingRule{
	{"host", wholeHeading(`(?:full )?name`), notAnswers},
	{"host_phone", wholeHeading(aNumber), holdsPhones},
	{"host_email", wholeHeading(`e ?mail(?: address)?`), anyValues},
	{"given_name", wholeHeading(`(?:host )?(?:first|given|fore) ?name`), anyValues},
	{"family_name", wholeHeading(`(?:host )?(?:last|family|sur) ?name`), anyValues},
}

func anyValues(*sample) bool      { return true }
func notAnswers(s *sample) bool   { return s.share(isAnswer) < 0.8 && notDates(s) }
func notDates(s *sample) bool     { return s.share(isMoment) < 0.5 }
func holdsNames(s *sample) bool   { return len(s.cells) == 0 || s.share(isPerson) >= 0.5 }
func holdsPhones(s *sample) bool  { return len(s.cells) == 0 || s.share(isPhone) >= 0.5 }
func holdsLengths(s *sample) bool { return len(s.cells) == 0 || s.share(isNights) >= 0.5 }
func holdsAmounts(s *sample) bool { return len(s.cells) == 0 || s.share(isMoney) >= 0.3 }
func namesLodgings(s *sample) bool {
	return notAnswers(s) && s.share(isTrustName) < 0.5 && s.share(isMoney) < 0.5
}

// holdsDates allows for many cells such as "ongoing".
func holdsDates(s *sample) bool {
	return len(s.cells) == 0 || slices.ContainsFunc(s.cells, func(cell string) bool { return s.moment(cell) || dayCount.MatchString(cell) })
}

func holdsRanges(s *sample) bool {
	return slices.ContainsFunc(s.cells, func(cell string) bool {
		_, to := splitRange(cell)
		return to != ""
	})
}

func namesKindsOfStay(s *sample) bool {
	return slices.ContainsFunc(s.cells, func(cell string) bool { return stayKindIn(cell) != nowhere })
}

// These find the words that say which of a row's stays a heading is about.
var (
	aboutHotel     = regexp.MustCompile(`\b(?:hotel|b b|b and b|(?:temp|temporary|interim)(?: acc| accomm?| accomm?odation)?)\b`)
	aboutNextStay  = regexp.MustCompile(`\b(?:2|2nd|second|next|new)\b`)
	aboutFirstStay = regexp.MustCompile(`\b(?:1|1st)\b|^first (host|placement|accommodation)\b`)
	namesAmount    = regexp.MustCompile(`\b(?:rent|rate|price|cost|charge|fee|gbp|pw|pcm|pn|pppw|nightly|weekly|monthly|per)\b`)
)

// stayFieldOf returns the part of a stay that a column holds. prefix is mainStay if the heading does not say which stay.
func stayFieldOf(heading string, s *sample) (prefix, part string) {
	for _, text := range []string{heading, unbracketed(heading)} {
		said := written.Fold(text)
		prefix = mainStay
		switch {
		case aboutHotel.MatchString(said):
			prefix, said = hotelStay, aboutHotel.ReplaceAllString(said, "")
		case aboutNextStay.MatchString(said) && !strings.Contains(said, "line 2"):
			prefix, said = nextStay, aboutNextStay.ReplaceAllString(said, "")
		case !strings.Contains(said, "line 1"):
			said = aboutFirstStay.ReplaceAllString(said, "$1")
		}
		said = strings.Join(strings.Fields(said), " ")

		if prefix == hotelStay && (said == "" || said == "name" || said == "booked") {
			return prefix, "place"
		}
		part = matchingField(stayRules, said, s)
		isVagueAmount := part == "rent" && !namesAmount.MatchString(said) && !(prefix == hotelStay && said != "paid")
		if part != "" && !isVagueAmount {
			return prefix, part
		}
	}
	return mainStay, ""
}

func matchingField(rules []headingRule, folded string, s *sample) string {
	for _, rule := range rules {
		if rule.heading.MatchString(folded) && rule.fits(s) {
			return rule.field
		}
	}
	return ""
}

// mapStayColumns finds the columns about stays. A plain heading such as "From" goes with the place to its left.
func mapStayColumns(t *Table, samples []*sample) Mapping {
	type found struct {
		prefix, part string
		column       int
	}
	var all []found
	for i, heading := range t.Header {
		prefix, part := stayFieldOf(heading, samples[i])
		isRentTotal := part == "rent" && prefix != hotelStay && slices.Contains(foldedWords(heading), "total")
		if t.NeverKept(i) == "" && part != "" && !isRentTotal {
			all = append(all, found{prefix, part, i})
		}
	}

	m, nearest := Mapping{}, mainStay
	for n, f := range all {
		isRepeated := slices.ContainsFunc(all[n+1:], func(later found) bool { return later.prefix == mainStay && later.part == f.part })
		isPlace := f.part == "host" || f.part == "place"
		switch {
		case f.prefix != mainStay:
		case isPlace && m.has(f.part):
			f.prefix = nextStay
		case !isPlace && (isRepeated || m.has(f.part)):
			f.prefix = nearest
		}
		if isPlace {
			nearest = f.prefix
		}
		if key := f.prefix + f.part; isStayField(key) && !m.has(key) {
			m[key] = f.column
		}
	}
	m.dropVagueStayColumns(t)
	return m
}

// dropVagueStayColumns leaves "Placement" and "Location" to the lead's own columns if another column says where they stay.
func (m Mapping) dropVagueStayColumns(t *Table) {
	isVague := func(key string) bool {
		i, ok := m[key]
		return ok && slices.Contains([]string{"placement", "location"}, written.Fold(t.Header[i]))
	}
	if isVague("next_place") {
		delete(m, "next_place")
	}
	if !isVague("place") {
		return
	}

	hasTerms := m.has("rent") || m.has("to") || m.has("dates")
	if better, ok := m["next_place"]; ok {
		m["place"] = better
		delete(m, "next_place")
	} else if m.has("host") || !hasTerms {
		delete(m, "place")
	}
}

// addStartBesideEnd reads "Start date" as the first night only if "End date" follows it. Otherwise it is the first working day.
func (m Mapping) addStartBesideEnd(t *Table) {
	end, hasEnd := m["to"]
	if !hasEnd || end == 0 || m.has("from") || m.uses(end-1) {
		return
	}
	isPair := strings.HasPrefix(written.Fold(t.Header[end]), "end") && strings.HasPrefix(written.Fold(t.Header[end-1]), "start")
	if isPair {
		m["from"] = end - 1
	}
}

// addByRules gives each field that is still missing to the first free column that fits.
func (m Mapping) addByRules(t *Table, samples []*sample, rules []headingRule) {
	for i, heading := range t.Header {
		if m.uses(i) || t.NeverKept(i) != "" {
			continue
		}
		if field := matchingField(rules, written.Fold(heading), samples[i]); field != "" && !m.has(field) {
			m[field] = i
		}
	}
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
