package intake

import (
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
)

// Leads word their headings freely, so a column is found by a telling word and by what its cells hold. A wrong guess shows
// in the preview, and a column that no rule takes is kept under its own heading.

// A headingRule gives a field to a column.
type headingRule struct {
	field  string
	says   *regexp.Regexp // in the heading
	unless *regexp.Regexp // likewise; nil for nothing
	holds  func(*sample) bool
}

func anyWord(words string) *regexp.Regexp { return regexp.MustCompile(`\b(?:` + words + `)\b`) }

func onlyWords(words string) *regexp.Regexp {
	return regexp.MustCompile(`^(?:(?:` + words + `)(?: |$))+$`)
}

// abbreviations are spelt out before any rule reads a heading.
var abbreviations = map[string]string{
	"addr": "address", "add": "address", "pcode": "postcode", "acc": "accommodation", "accom": "accommodation",
	"accomm": "accommodation", "accomodation": "accommodation", "wkly": "weekly", "wk": "week", "mthly": "monthly", "mth": "month",
	"tel": "phone", "telephone": "phone", "mob": "phone", "mobile": "phone", "cell": "phone", "arr": "arrival", "till": "until",
	"til": "until", "hosts": "host", "landlord": "host", "landlords": "host", "landlady": "host", "checkin": "check in",
	"checkout": "check out", "pickup": "pick up", "temporary": "temp", "interim": "temp", "s": "",
}

var twoWordForms = strings.NewReplacer(" p code ", " postcode ", " post code ", " postcode ", " p c m ", " pcm ", " p c ", " postcode ",
	" p w ", " pw ", " p m ", " pcm ", " p n ", " pn ", " e mail ", " email ", " b b ", " hotel ", " b and b ", " hotel ")

func spellOut(heading string) string {
	words := strings.Fields(twoWordForms.Replace(" " + written.Fold(heading) + " "))
	for i, word := range words {
		if full, ok := abbreviations[word]; ok {
			words[i] = full
		}
	}
	return strings.Join(strings.Fields(strings.Join(words, " ")), " ")
}

const (
	lodgingWords = `host|accommodation|housing|lodgings?|digs|homestay|provider|property|placement|room|stay|staying|tenancy|booking|hosting`
	// notTheStay are the other things that a tracker has dates, prices, names and addresses for.
	notTheStay = `work|ward|site|hospital|trust|employer|kin|emergency|overseas|origin|osce|cbt|nmc|pin|contract|employment|job|` +
		`induction|probation|training|course|flight|airport|taxi|travel|deposit|salary|pay|budget|code|centre|invoice|po|gas|` +
		`checks|checked|approved|approval|visit|notes?|comments?|feedback|agreement|signed|pack|required|wanted|needs|preference|buddy|mentor|manager`
	dateWords = lodgingWords + `|date|day|on|of|the|planned|expected|actual|actually|est|estimated|due|agreed|booked|needed|revised|` +
		`original|staff|family|they|she|when|there|here|with`
	monthWords = `jan|feb|mar|apr|may|jun|jul|aug|sept?|oct|nov|dec|january|february|march|april|june|july|august|september|october|november|december`
)

var (
	aboutOtherThings = anyWord(notTheStay)
	aboutLodging     = anyWord(lodgingWords)
)

// stayRules read a heading without the words that say which of a row's stays it is about. The first that fits wins.
var stayRules = []headingRule{
	{"host_email", regexp.MustCompile(`\b(host|provider)\b.*\bemail\b`), nil, anyValues},
	{"host_phone", regexp.MustCompile(`\b(host|provider|accommodation)\b.*\b(phone|number|no|contact)\b`), aboutOtherThings, holdsPhones},
	{"outcode", anyWord(`postcode`), anyWord(notTheStay + `|address`), anyValues},
	{"payer", anyWord(`paid by|payer|funded by|funding|who pays|who is paying|who paying|paying|charged? to`), anyWord(`taxi|flights?|osce`), notAmounts},
	{"rent_includes", onlyWords(`bills|inc|incl|included|includes`), nil, notAmounts},
	{
		"rent", anyWord(`rent|rate|price|cost|charge|fee|pw|pcm|pn|pppw|weekly|monthly|nightly|gbp (?:per |a )?(?:week|month|night)|per (?:week|month|night)|how much|^gbp$`),
		anyWord(strings.Replace(notTheStay, "trust|", "", 1) + `|` + monthWords + `|arrears|balance|owed|owing|outstanding|to date|so far|hours|cap|max|saving|market|average`), holdsAmounts,
	},
	{"dates", onlyWords(dateWords + `|dates|period|from|to|until|in|out`), nil, holdsRanges},
	{
		"from", regexp.MustCompile(`\b(from|in|since|first night)\b|\b(` + lodgingWords + `)\b.*\b(start(s|ed)?|arrival)\b|\bstart of stay\b`),
		anyWord(notTheStay + `|uk|country|land\w*|fl[ey]\w*|post|role`), holdsDates,
	},
	{
		"to", anyWord(`to|until|out|ends?|ended|last night|leav(?:e|es|ing)|left|depart(?:s|ed|ure)?|vacat(?:e|es|ed|ing)`),
		anyWord(notTheStay + `|annual|sent|come|chase|told|manila|home country`), holdsDates,
	},
	{"nights", regexp.MustCompile(`^(no of |number of |total |no )?(nights|weeks)( booked| stayed)?$|^(length of stay|stay length|duration|how long)`), nil, holdsLengths},
	{"room", onlyWords(`room|bedroom|which|host|name|no|number|used`), regexp.MustCompile(`^(host|name|no|number| )*$`), notAnswers},
	{"place_type", onlyWords(lodgingWords + `|type|of|kind|or|hotel`), nil, namesOnlyKindsOfStay},
	{"address", anyWord(`address`), anyWord(notTheStay + `|email|home|permanent|forwarding|name`), startsWithAddresses},
	{
		"host", anyWord(`host|hosted by|homestay|provider|(?:staying|stayed|living|lives|lodging|lodges|placed|housed|matched) with|^with$`),
		anyWord(notTheStay + `|email|phone|bank|dbs|id|ref|paid|found|status`), namesLodgings,
	},
	{
		"place", anyWord(`accommodation|housing|lodgings?|digs|staying|stayed|living|lives|housed|placed|sleeping|where|moved to|placement|location|address`),
		anyWord(notTheStay + `|email|from|home|permanent|forwarding|status|working|based|trained`), namesLodgings,
	},
	{"place", regexp.MustCompile(``), aboutOtherThings, readsLikePlaces},
}

// guestRules add the headings that only a tracker has.
var guestRules = []headingRule{
	{landingDate, anyWord(`landed|arrived|uk arrival|eta uk|flew in|came|got here|touch ?down`), anyWord(`time|card|pack`), holdsDates},
	{"named_buddy_phone", regexp.MustCompile(`\b(buddy|befriender)\b.*\b(phone|number|no|contact)\b`), nil, holdsPhones},
	{"buddy", anyWord(`buddy|befriender|buddied`), anyWord(`email|phone|ward$|preference|wish|gender|notes?`), notDates},
	{"named_mentor", onlyWords(`mentor|name`), regexp.MustCompile(`^name$`), notAnswers},
	{
		"meeter", anyWord(`met|meets?|meeting|pick(?:ed|ing|s)? (?:them |her )?up|collect(?:ed|ion|ing)?|greet(?:ed|er)?|driver|airport run|lift`),
		anyWord(`phone|time|date|taxi|licence|place|point`), holdsNames,
	},
	{"name", onlyWords(`(?:staff|team) member|ien|ir|international|nurse|lodger|colleague|tenant|name`), regexp.MustCompile(`^name$`), holdsNames},
}

// hostRules read a sheet of hosts, where a plain heading is about the host.
var hostRules = []headingRule{
	{"given_name", anyWord(`first name|given name|forename`), nil, anyValues},
	{"family_name", anyWord(`last name|family name|surname`), nil, anyValues},
	{"host", onlyWords(`full|name|who`), nil, notAnswers},
	{"host_phone", anyWord(`phone|contact|number`), anyWord(`kin|emergency|work|staff|payroll|supplier`), holdsPhones},
	{"host_email", anyWord(`email`), nil, anyValues},
	{"address", anyWord(`address`), anyWord(`email|work`), anyValues},
}

func anyValues(*sample) bool      { return true }
func notDates(s *sample) bool     { return s.share(isMoment) < 0.5 }
func notAmounts(s *sample) bool   { return s.share(isMoney) < 0.5 }
func notAnswers(s *sample) bool   { return s.share(isAnswer) < 0.8 && notDates(s) }
func holdsLengths(s *sample) bool { return len(s.cells) == 0 || s.share(isNights) >= 0.5 }
func holdsAmounts(s *sample) bool { return len(s.cells) == 0 || s.share(isMoney) >= 0.3 }

func holdsNames(s *sample) bool {
	return len(s.cells) == 0 || s.share(isPerson) >= 0.5 && s.share(isAirport) < 0.5
}

func holdsPhones(s *sample) bool {
	return s.mostly(func(cell string) bool { return lastDigits(cell) != "" || strings.Contains(cell, "@") })
}

// mostly is also true of an empty column.
func (s *sample) mostly(is func(cell string) bool) bool {
	return 2*countWhere(s.cells, is) >= len(s.cells)
}

// holdsDates allows for many cells such as "ongoing".
func holdsDates(s *sample) bool {
	return len(s.cells) == 0 || slices.ContainsFunc(s.cells, func(cell string) bool { return s.moment(cell) || dayCount.MatchString(cell) })
}

func holdsRanges(s *sample) bool {
	return len(s.cells) > 0 && s.share(isMoment) < 0.5 && s.mostly(func(cell string) bool {
		from, to := splitRange(cell)
		return to != "" && strings.ContainsAny(from, "0123456789")
	})
}

func namesOnlyKindsOfStay(s *sample) bool {
	isKind := func(cell string) bool { return len(strings.Fields(cell)) <= 2 && stayKindIn(cell) != nowhere }
	return slices.ContainsFunc(s.cells, func(cell string) bool { return stayKindIn(cell) == withHost }) && s.mostly(isKind)
}

// startsWithAddresses is false of "Wendy Quilter, 5 Larch Road", which also names the host.
func startsWithAddresses(s *sample) bool {
	return s.mostly(func(cell string) bool {
		name, rest := cutName(cell)
		return name == "" || rest == "" || !startsWithNumber.MatchString(rest)
	})
}

func namesLodgings(s *sample) bool {
	return notAnswers(s) && notAmounts(s) && s.share(isTrustName) < 0.5 && s.share(isPhone) < 0.5
}

// readsLikePlaces finds cells such as "with Brenda" and "Travelodge" under any heading.
func readsLikePlaces(s *sample) bool {
	return len(s.cells) > 2 && s.mostly(func(cell string) bool {
		isShort := len(strings.Fields(cell)) <= 6
		return isShort && (beforeHost.MatchString(cell) || stayKindIn(cell) == inHotel)
	})
}

// spellings returns the ways to read a heading: under its group, if it has one, and alone.
func (t *Table) spellings(column int) []string {
	heading, group := t.Header[column], t.upper[column]
	whole := heading
	if !strings.HasPrefix(heading, group) {
		whole = group + " " + heading
	}
	return slices.Compact([]string{spellOut(whole), spellOut(unbracketed(whole)), spellOut(strings.TrimPrefix(heading, group))})
}

func matchingField(rules []headingRule, said string, s *sample) string {
	for _, rule := range rules {
		isExcepted := rule.unless != nil && rule.unless.MatchString(said)
		if rule.says.MatchString(said) && !isExcepted && rule.holds(s) {
			return rule.field
		}
	}
	return ""
}

// These find the words that say which of a row's stays a heading is about.
var (
	aboutHotel     = anyWord(`hotel|temp(?: accommodation)?`)
	aboutNextStay  = anyWord(`2|2nd|second|next|new|onward`)
	aboutFirstStay = anyWord(`1|1st`)
)

// stayColumn is a column that holds one part of a stay.
type stayColumn struct {
	column       int
	prefix, part string
	isPlain      bool // its heading does not say which stay
	isActual     bool // unlike "Planned end"
}

func stayColumnOf(t *Table, column int, s *sample) (c stayColumn, ok bool) {
	c.column = column
	said := t.spellings(column)[0]
	c.isActual = anyWordOf(said, "actual", "actually", "revised", "extended")
	isEither := anyWordOf(said, "host", "or") // "Host / hotel"
	switch {
	case aboutHotel.MatchString(said) && !isEither:
		c.prefix, said = hotelStay, aboutHotel.ReplaceAllString(said, "")
	case strings.Contains(said, "address line"):
	case aboutNextStay.MatchString(said) && !anyWordOf(said, "starter", "recruit"):
		c.prefix, said = nextStay, aboutNextStay.ReplaceAllString(said, "")
	default:
		c.isPlain = !aboutLodging.MatchString(said) && !aboutFirstStay.MatchString(said) && !strings.Contains(said, "rent")
		said = aboutFirstStay.ReplaceAllString(said, "")
	}
	said = strings.Join(strings.Fields(said), " ")

	c.part = matchingField(stayRules, said, s)
	asksForName := c.part == "host" || slices.Contains([]string{"", "name", "booked"}, said)
	if c.prefix == hotelStay && asksForName {
		c.part = "place"
	}
	if isTotal := anyWordOf(said, "total"); c.part == "rent" && isTotal && c.prefix != hotelStay {
		return c, false
	}
	return c, c.part != ""
}

func anyWordOf(said string, words ...string) bool {
	return slices.ContainsFunc(strings.Fields(said), func(word string) bool { return slices.Contains(words, word) })
}

// mapStayColumns finds the columns about stays. A plain heading such as "From" goes with the place to its left.
func mapStayColumns(t *Table, samples []*sample) Mapping {
	var all []stayColumn
	for i := range t.Header {
		if c, ok := stayColumnOf(t, i, samples[i]); ok && t.NeverKept(i) == "" {
			all = append(all, c)
		}
	}
	all = withoutVaguePlaces(t, all)

	m, nearest := Mapping{}, mainStay
	for n, c := range all {
		isPlace := c.namesPlace()
		isRepeated := slices.ContainsFunc(all[n+1:], func(later stayColumn) bool { return later.prefix == mainStay && later.part == c.part })
		isOneOfSeveral := isRepeated && c.isPlain || m.has(c.part)
		followsNextStay := nearest == nextStay && c.part != "payer"
		switch {
		case c.prefix != mainStay, c.isActual:
		case isPlace && m.has(c.part):
			c.prefix = nextStay
		case !isPlace && (isOneOfSeveral || followsNextStay):
			c.prefix = nearest
		}
		if isPlace {
			nearest = c.prefix
		}

		switch key := c.prefix + c.part; {
		case !isStayField(key):
		case !m.has(key):
			m[key] = c.column
		case c.isActual && (c.part == "from" || c.part == "to"):
			m.setColumns(key, c.column, m[key])
		}
	}
	return m
}

func (c stayColumn) namesPlace() bool { return c.part == "host" || c.part == "place" }

// withoutVaguePlaces leaves "Placement" and "Location" to the lead's own columns, unless nothing else says where they stay.
func withoutVaguePlaces(t *Table, all []stayColumn) []stayColumn {
	isVague := func(c stayColumn) bool {
		return c.part == "place" && slices.Contains([]string{"placement", "location"}, written.Fold(t.Header[c.column]))
	}
	hasPlace := slices.ContainsFunc(all, func(c stayColumn) bool {
		return c.prefix == mainStay && c.namesPlace() && !isVague(c)
	})
	hasTerms := slices.ContainsFunc(all, func(c stayColumn) bool { return c.part == "rent" || c.part == "to" || c.part == "dates" })
	return slices.DeleteFunc(all, func(c stayColumn) bool { return isVague(c) && (hasPlace || !hasTerms) })
}

// addStartBesideEnd reads "Start date" as the first night only if "End date" follows it. Otherwise it is the first working day.
func (m Mapping) addStartBesideEnd(t *Table) {
	end, hasEnd := m["to"]
	if !hasEnd || end == 0 || m.has("from") || m.uses(end-1) {
		return
	}
	if anyWordOf(t.ungrouped(end), "end", "ends") && strings.HasPrefix(t.ungrouped(end-1), "start") {
		m["from"] = end - 1
	}
}

// addHostsContact reads a plain "Phone" or "Email" as the host's if it is among the host's columns.
func (m Mapping) addHostsContact(t *Table, samples []*sample) {
	host, hasHost := m["host"]
	isHosts := func(column int) bool {
		return slices.ContainsFunc([]string{"address", "outcode", "room", "host_phone", "host_email"}, func(key string) bool {
			return m.has(key) && m[key] == column
		})
	}
	for i := host + 1; hasHost && i < len(t.Header); i++ {
		field := matchingField(hostRules, spellOut(t.Header[i]), samples[i])
		isContact := (field == "host_phone" || field == "host_email") && len(foldedWords(t.Header[i])) <= 2 && !m.has(field) && !m.uses(i)
		if isContact && !hasWord(foldedWords(t.Header[i]), subjectWords) {
			m[field] = i
		} else if !isHosts(i) {
			return
		}
	}
}

// addByRules gives each field that is still missing to the first free column that fits.
func (m Mapping) addByRules(t *Table, samples []*sample, rules []headingRule) {
	for i := range t.Header {
		for _, said := range t.spellings(i) {
			isFree := !m.uses(i) && t.NeverKept(i) == ""
			if field := matchingField(rules, said, samples[i]); isFree && field != "" && !m.has(field) {
				m[field] = i
			}
		}
	}
}
