package intake

import (
	_ "embed"
	"encoding/csv"
	"regexp"
	"slices"
	"strings"
	"sync"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

//go:embed headings.csv
var headingsFile string

// notRead is the field for columns that must be ignored.
const notRead = "-"

// A key names a field of a Mapping, or a part of it in a separate column: the landing time is arrival_local:time. A
// numeric part is an extra column of the same field.
func keyOf(field, part string) string {
	if part == "" {
		return field
	}
	return field + ":" + part
}

// fieldOf returns the field that a key belongs to.
func fieldOf(key string) string {
	field, _, _ := strings.Cut(key, ":")
	return field
}

// A vocabulary holds the known headings of one kind of list.
type vocabulary struct {
	list    string
	columns []Column
	senses  map[string][]sense         // by folded heading
	words   map[string]map[string]bool // the distinctive words of each key's headings
	apart   map[string]bool            // words that occur only in headings to be ignored
}

// A sense is what a heading may mean.
type sense struct {
	key   string
	exact bool // the field's own name or label
	maybe bool // only if the values fit too
	count bool // a row number, if the values count up
}

var vocabularies = sync.OnceValue(func() []*vocabulary {
	r := csv.NewReader(strings.NewReader(headingsFile))
	r.Comment = '#'
	rows, err := r.ReadAll()
	if err != nil {
		panic("headings.csv: " + err.Error()) // it is embedded, and read by every test
	}
	var all []*vocabulary
	for _, l := range []struct {
		name    string
		columns []Column
	}{
		{"arrivals", ArrivalColumns},
		{"rooms", RoomColumns},
		{"offers", OfferColumns},
		{"unavailable", UnavailableColumns},
		{"steps", stepColumns},
		{"directory", DirectoryColumns},
		{"people", PeopleColumns},
		{"stays", StayColumns},
	} {
		v := &vocabulary{list: l.name, columns: l.columns, senses: map[string][]sense{}, words: map[string]map[string]bool{}, apart: map[string]bool{}}
		columns := slices.DeleteFunc(slices.Clone(l.columns), func(c Column) bool { return ofJourney(c) || isDetail(c) || foundLater(l.name, c) })
		for _, c := range columns {
			v.learn(written.Fold(c.Field), sense{key: c.Field, exact: true})
			v.learn(written.Fold(c.Label), sense{key: c.Field, exact: true})
		}
		for _, c := range columns {
			for _, name := range c.Aliases {
				v.learn(name, sense{key: c.Field})
			}
		}
		rows := rows[1:]
		if l.name == "stays" { // its own come first, because other lists ignore "Start date" and "Tenant"
			rows = append(slices.DeleteFunc(slices.Clone(rows), func(row []string) bool { return row[0] != l.name }), rows...)
		}
		for _, row := range rows {
			borrowed := v.has(row[1]) && (l.name == "people" && row[0] == "arrivals" ||
				l.name == "stays" && (row[0] == "arrivals" || row[0] == "rooms"))
			if row[0] != l.name && row[0] != "all" && !borrowed {
				continue
			}
			for name := range strings.SplitSeq(row[3], ";") {
				v.learn(name, senseOf(row[1], row[2]))
			}
		}
		v.setApart()
		if slices.ContainsFunc(l.columns, ofJourney) {
			v.learnJourney()
			v.learnDetails()
		}
		all = append(all, v)
	}
	return all
})

func senseOf(field, says string) sense {
	switch {
	case field == notRead:
		return sense{key: notRead}
	case says == "maybe":
		return sense{key: field, maybe: true}
	case says == "count":
		return sense{key: field, count: true}
	}
	return sense{key: keyOf(field, says)}
}

// learn adds a heading. The first sense for a key wins, and a heading with a certain sense is never ignored.
func (v *vocabulary) learn(name string, s sense) {
	have := v.senses[name]
	for _, h := range have {
		if h.key == s.key || s.key == notRead && !h.maybe {
			return
		}
	}
	v.senses[name] = append(have, s)
	if s.maybe && critical[kindOfKey[s.key]] { // its words alone prove nothing
		return
	}
	if v.words[s.key] == nil {
		v.words[s.key] = map[string]bool{}
	}
	for w := range strings.FieldsSeq(name) {
		if !littleWords[w] {
			v.words[s.key][w] = true
		}
	}
}

func (v *vocabulary) setApart() {
	for w := range v.words[notRead] {
		v.apart[w] = len(w) > 2
	}
	for key, words := range v.words {
		for w := range words {
			if key != notRead {
				delete(v.apart, w)
			}
		}
	}
}

func wordSet(words string) map[string]bool {
	set := map[string]bool{}
	for w := range strings.FieldsSeq(words) {
		set[w] = true
	}
	return set
}

var (
	// littleWords have a low weight.
	littleWords = wordSet("name names date no number nr time day details info of the a an and or in on at for to is are s")
	// fillers do not change a heading's meaning.
	fillers = wordSet("your their his her the a an of in on at for is are what which please enter give state write uk expected estimated est planned confirmed proposed actual new current main primary full if any known s candidate candidates applicant applicants employee employees nurse nurses guest guests passenger passengers staff colleague colleagues person persons volunteer volunteers do does you they we will recruit recruits newcomer newcomers starter starters joiner joiners appointee")
	// broadHeadings match a field only if no other column is more specific.
	broadHeadings = wordSet("date day time name no contact title type number from to start end address location")
	// secondaryHeadings give way to a plain heading for the same field: "Flight date" to "Arrival date".
	secondaryHeadings = strings.Split("contact name,contact,who,person,staff,member,nurse,midwife,doctor,dr,display name,lead passenger,"+
		"second name,family,last,first,hospital,facility,placement,client,company,flight date,travel date,travel start,check in,"+
		"check in date,checkin,moving in,from,when,check in time,pick up time,flight time,rate,cost,fee,charge,rental income,monthly income", ",")
	// asOnDocument matches words that only say how to spell a name.
	asOnDocument = regexp.MustCompile(` (exactly )?(as |on |in |per )+(it appears |shown |written |printed )?(on |in )?(your |their |the )?(passport|ticket|visa)$`)
	// housedUntil matches the many ways to ask when someone's room ends: "Accom needed until", "Housing end date".
	housedUntil = regexp.MustCompile(`^(needs? (a )?)?(temp\w* )?(acc|accom\w*|room|bed|housing|stay) ((is )?(needed|required|reqd?|wanted|booked) )?(until|till|to|up to|ends?)( date| on)?$`)
	camelCase   = regexp.MustCompile(`([a-z])([A-Z])`)
	// copyNumber matches what a form adds to a heading that it has twice: "Name2".
	copyNumber = regexp.MustCompile(`^(name|email) ?\d$`)
)

func isSecondary(heading string) bool {
	said := written.Fold(unbracketed(heading))
	return broadHeadings[said] || slices.Contains(secondaryHeadings, said)
}

// partly is the highest confidence for a heading of which only single words are known.
const partly = 0.85

func (v *vocabulary) has(field string) bool {
	return slices.ContainsFunc(v.columns, func(c Column) bool { return c.Field == field })
}

// meanings returns the confidence, from 0 to 1, that a heading means each key.
func (v *vocabulary) meanings(heading string) map[string]meaning {
	found := map[string]meaning{}
	whole := written.Fold(heading)
	v.exact(found, whole, 1)
	if _, ignored := found[notRead]; ignored && len(found) == 1 {
		return found
	}
	if v.list == "stays" && found["rent_total"].whole { // "Rent (total)"
		return found
	}
	if words := strings.Fields(whole); v.list == "stays" && slices.Contains(words, "total") && hasWord(words, rentWords) &&
		periodIn(heading) == (period{}) && v.understands("rent_week", heading) {
		return map[string]meaning{"rent_total": {sure: 0.95, whole: true}}
	}
	bare, _ := cutZone(written.Fold(unbracketed(heading)))
	if v.list == "arrivals" && housedUntil.MatchString(bare) {
		bare = "needed until"
	}
	bare = copyNumber.ReplaceAllString(asOnDocument.ReplaceAllString(bare, ""), "$1")
	v.exact(found, bare, 1)
	var distinctive []string
	for w := range strings.FieldsSeq(bare) {
		if !fillers[w] {
			distinctive = append(distinctive, w)
		}
	}
	v.exact(found, strings.Join(distinctive, " "), 0.95)
	if len(found) == 0 && v.has("rent_week") && rentYear.MatchString(bare) {
		if m := v.meanings(rentYear.ReplaceAllString(bare, ""))["rent_week"]; m.whole {
			found["rent_week"] = m
		}
	}
	if spaced := camelCase.ReplaceAllString(heading, "$1 $2"); len(found) == 0 && spaced != heading && !strings.Contains(heading, " ") {
		return v.meanings(spaced)
	}
	if len(found) == 0 {
		distinctive = v.revised(found, distinctive)
	}
	if len(found) > 0 {
		return found
	}
	if nameOfSubject.MatchString(whole) {
		before, _, _ := strings.Cut(whole, "name of ")
		return v.meanings("recruit " + before + "name")
	}
	for w := range strings.FieldsSeq(whole) {
		if v.apart[w] {
			found[notRead] = meaning{sure: partly}
		}
	}
	for key, words := range v.words {
		if s := knownShare(distinctive, words); s > 0 && key != notRead {
			found[key] = meaning{sure: min(partly, 0.45+0.4*s)}
		} else if (key == "name" || key == "volunteer" || key == landingDate) && hasWord(distinctive, anchors[key]) {
			found[key] = meaning{sure: 0.45}
		}
	}
	return found
}

// revised adds the meanings that a heading has without words such as "revised", and returns its other words.
func (v *vocabulary) revised(found map[string]meaning, words []string) []string {
	rest := slices.DeleteFunc(slices.Clone(words), func(w string) bool { return revisionWords[w] != 0 || w == "2" || w == "2nd" })
	plain := map[string]meaning{}
	v.exact(plain, strings.Join(rest, " "), 0.95)
	for key, m := range plain {
		if revisable[key] || key == notRead {
			found[key] = m
		}
	}
	return rest
}

// A meaning is the confidence that a heading means a key.
type meaning struct {
	sure                float64
	exact, maybe, count bool
	whole               bool // the heading is known, not only some of its words
}

func (v *vocabulary) exact(found map[string]meaning, name string, sure float64) {
	if broadHeadings[name] {
		sure -= 0.1
	}
	for _, s := range v.senses[name] {
		sure := sure
		if !s.exact {
			sure -= 0.02
		}
		if found[s.key].sure < sure {
			found[s.key] = meaning{sure, s.exact, s.maybe, s.count, true}
		}
	}
}

// knownShare returns the weighted share of a heading's words that are known. littleWords alone give 0.
func knownShare(heading []string, words map[string]bool) float64 {
	known, all, distinctive := 0.0, 0.0, false
	for _, w := range heading {
		weight := 1.0
		if littleWords[w] {
			weight = 0.2
		}
		all += weight
		if words[w] {
			distinctive = true
			known += weight
		}
	}
	if !distinctive {
		return 0
	}
	return known / all
}

// named returns the field that a heading certainly names, and whether it is a key field of the list.
func (v *vocabulary) named(heading string) (field string, distinctive bool) {
	if len(heading) > spreadsheet.MaxHeading || heading == "" {
		return "", false
	}
	best := 0.0
	for key, m := range v.meanings(heading) {
		if m.sure > best && m.sure >= 0.85 || m.sure == best && fieldOf(key) < field {
			field, best = fieldOf(key), m.sure
		}
	}
	return field, slices.Contains([]string{"arrival_local", "rent_week"}, field)
}

// standardColumns lists the standard columns of each kind of list. A first line that names them all is always the
// header, so that existing files keep working.
var standardColumns = [][]string{
	{"ref", "profession", "trust_ods", "arrival_local"},
	{"ref", "host_org", "outcode", "rental_area", "rent_week"},
	{"ref", "kind", "volunteer", "trust_ods"},
	{"ref", "from", "to"},
}

// complete reports whether a line names all the standard columns.
func (v *vocabulary) complete(cells []string) bool {
	m := mapByName(cells, v.columns)
	for _, fields := range standardColumns {
		if slices.ContainsFunc(v.columns, func(c Column) bool { return c.Field == fields[len(fields)-1] }) &&
			!slices.ContainsFunc(fields, func(f string) bool { return !m.has(f) }) {
			return true
		}
	}
	return false
}

// listsOf returns the vocabularies of a list with these columns; all where there are none.
func listsOf(columns []Column) []*vocabulary {
	all := vocabularies()
	for i, v := range all {
		if len(columns) > 0 && len(columns) == len(v.columns) && columns[0].Field == v.columns[0].Field && columns[1].Field == v.columns[1].Field {
			return all[i : i+1]
		}
	}
	return all[:len(all)-1] // the headings of stays would hide those of other lists
}
