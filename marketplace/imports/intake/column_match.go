package intake

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"settle.example/settle/internal/written"
)

// The scores from which a column is used, and used without a question mark.
const (
	enough = 0.34
	sure   = 0.8
)

// columnMatch is a candidate key for a column, with its score.
type columnMatch struct {
	key     string
	column  int
	points  float64
	partial bool // only some words of the heading are known
	loose   bool // and the others may change its meaning
}

// match assigns columns by their headings and values: the best pairs first, each column and key once. It also returns
// each column's score.
func (v *vocabulary) match(t *Table, samples []*sample) (Mapping, []float64) {
	var all []columnMatch
	qualifiers := make([]string, len(t.Header))
	for i, heading := range t.Header {
		if t.NeverKept(i) != "" {
			continue
		}
		if qualifiers[i] = qualifierOf(heading, samples[i]); qualifiers[i] == "" {
			all = append(all, v.candidates(t, i, samples[i])...)
		}
	}
	slices.SortStableFunc(all, func(a, b columnMatch) int {
		return cmp.Or(cmp.Compare(b.points, a.points), cmp.Compare(a.column, b.column))
	})
	all = withoutWeaker(t, withoutRespondent(t, all))
	m, taken, points := Mapping{}, map[int]bool{}, make([]float64, len(t.Header))
	for _, c := range all {
		if c.points < enough || taken[c.column] || c.key != notRead && m.has(c.key) {
			continue
		}
		taken[c.column], points[c.column] = true, c.points
		if c.key != notRead {
			m[c.key] = c.column
		}
	}
	if i, ok := m["flight"]; ok && !m.has(landingDate) && m.has("first_day") && v.meanings(t.Header[i])["flight"].sure == 0 {
		delete(m, "flight") // values alone do not show that new starters are flying
		points[i] = 0
	}
	m.addAlternatives(t, all, taken, points)
	v.addFurther(m, all, taken, points)
	m.addSeats(t, all, taken, points)
	for i, heading := range t.Header { // "Hospital" or "Workplace" is the employer only if no other column is
		const site = "work_site_postcode"
		if folded := written.Fold(heading); !taken[i] && v.has(site) && !m.has(site) && (folded == "hospital" || folded == "facility" || folded == "workplace") {
			m[site], points[i] = i, sure
		}
	}
	for i, qualifier := range qualifiers {
		if key := m.qualified(t, i, qualifier); key != "" {
			m[key], points[i] = i, sure
		}
	}
	return m, points
}

// withoutWeaker drops the guesses that other columns put in doubt. A column's words alone give it one meaning at most,
// so that a second date column does not become something else. Values alone decide only if no other column fits.
func withoutWeaker(t *Table, all []columnMatch) []columnMatch {
	best, rivals, named := map[int]columnMatch{}, map[string]int{}, map[string]bool{}
	for _, c := range all {
		if _, seen := best[c.column]; !seen && c.points >= enough {
			best[c.column] = c
			rivals[c.key]++
			named[c.key] = named[c.key] || !c.partial && !isSecondary(t.Header[c.column])
		}
	}
	return slices.DeleteFunc(all, func(c columnMatch) bool {
		if !critical[kindOfKey[c.key]] {
			return false
		}
		if t.Header[c.column] == "" {
			return rivals[c.key] > 1 || c.key == "name" && rivals["given_name"] > 0
		}
		return c.partial && best[c.column].key != c.key || c.loose && named[c.key] && t.revisionOf(c.column) <= 0
	})
}

// fromFlight are the keys of which a list of several flights has several columns. For the flights themselves, see addLegs.
var fromFlight = map[string]bool{"arrival_local": true, "arrival_local:time": true, "arrival_airport": true, "terminal": true}

// further lists the fields that may have several columns, whose texts are joined.
var further = map[string]bool{"need": true, "note": true, "description": true}

func (v *vocabulary) addFurther(m Mapping, all []columnMatch, taken map[int]bool, points []float64) {
	for _, c := range all {
		if taken[c.column] || !further[c.key] || c.points < sure {
			continue
		}
		taken[c.column], points[c.column] = true, c.points
		for n := 2; ; n++ {
			if key := keyOf(c.key, fmt.Sprint(n)); !m.has(key) {
				m[key] = c.column
				break
			}
		}
	}
}

// candidates returns the possible keys of a column.
func (v *vocabulary) candidates(t *Table, column int, s *sample) []columnMatch {
	heading, ok := v.spellOutMove(t, column, s)
	if !ok {
		return nil
	}
	meanings := v.meanings(heading)
	if written.Fold(heading) == ReasonColumn { // which a rejects file adds
		return nil
	}
	var all []columnMatch
	said := 0.0
	for key, m := range meanings {
		if key == landingDate && heading != landingDate && s.share(isClock) >= 0.5 { // "ETA" beside a column of dates
			key = landingTime
		} else if key == landingTime && m.whole && hasWord(foldedWords(heading), namesLanding) && s.share(isMoment) >= 0.8 && s.ahead() {
			key, m.sure = landingDate, 1.02 // "Landing time" with the date too says more than a date alone
		}
		if v.aboutOther(key, heading) || !v.convincing(key, heading, m, s) {
			continue
		}
		said = max(said, m.sure)
		if !v.isPlain(t, column, key) && !m.whole {
			continue
		}
		if m.count && s.counts() || !v.isPlain(t, column, key) {
			key = notRead
		}
		c := columnMatch{key: key, column: column, points: v.points(key, m, s), partial: !m.whole, loose: !m.whole && !v.understands(key, heading)}
		if c.points >= enough && key != notRead {
			c.points += v.context(t, column, key)
		}
		if key == "rent_week" {
			c.points += rentYearPoints(heading, s.today)
		}
		if fromFlight[key] { // of two legs, the one further right is the landing
			c.points += float64(column) / 100_000
		}
		all = append(all, c)
	}
	if said < 0.5 && s.share(isAnswer) < 0.8 { // "No" is also the code for Norwegian
		all = append(all, v.byValues(column, heading, s)...)
	}
	all = slices.DeleteFunc(all, func(c columnMatch) bool { return v.negates(t, column, c.key) })
	slices.SortFunc(all, func(a, b columnMatch) int { return cmp.Compare(a.key, b.key) })
	return all
}

// context adjusts a column's score, to choose between columns that fit one key.
func (v *vocabulary) context(t *Table, column int, key string) (points float64) {
	heading, upper := t.Header[column], t.upper[column]
	switch secondary := slices.Contains(secondaryHeadings, written.Fold(unbracketed(heading))); {
	case v.list == "stays" && key == "from": // beside "Moved in", an arrival is the landing
		if hasWord(foldedWords(heading), namesLanding) {
			points -= 0.04
		}
		if t.isStartOfWork(column) {
			points -= 0.5
		}
	case v.list == "stays" && key == "name" && written.Fold(heading) == "name": // it may be the host's or the room's
		points -= 0.07
	case secondary && kindOfKey[key] == isPerson:
		points -= 0.07
	case secondary && critical[kindOfKey[key]]:
		points -= 0.04
	case isPersonal(key) && hasWord(foldedWords(upper+" "+heading), subjectWords):
		points += 0.05
	}
	if t.isHidden(column) || t.addedByForm(column) || v.aboutOther(key, upper) {
		points -= 0.1
	}
	return points
}

// isStartOfWork reports whether a "Start date" is beside a column that plainly gives the first night.
func (t *Table) isStartOfWork(column int) bool {
	isMovingIn := func(heading string) bool { return headsMovingIn.MatchString(written.Fold(heading)) }
	return slices.Contains([]string{"start", "start date"}, written.Fold(t.Header[column])) && slices.ContainsFunc(t.Header, isMovingIn)
}

var headsMovingIn = anyWord(`(move|moved|moving|check|checked) in`)

// points scores a column for a key: up to 0.6 for its heading and 0.4 for its values.
func (v *vocabulary) points(key string, m meaning, s *sample) float64 {
	k, heading := kindOfKey[key], 0.6*m.sure
	if k == isReference && len(v.columns) == len(UnavailableColumns) {
		k = isText // references repeat: a room can have several ranges
	}
	if k == isMoment && m.whole && !m.maybe && s.filled && len(s.cells) == 0 { // all "TBC"
		return heading + 0.39
	}
	if key == notRead || len(s.cells) == 0 {
		return heading + 0.25
	}
	share := s.share(k)
	if k == isMoment && m.whole && !m.maybe && share > 0 && !s.isElse(k) {
		share = 1 // rows that still wait for a date must not hand the field to a vaguer heading
	}
	switch {
	case m.maybe && (share < 0.5 || k == isTrust && s.share(isTrustName) < 0.5):
		return 0
	case k == isText:
		return heading + 0.25
	case m.exact && share < 0.5: // a row that is wrong is refused with its reason
		return heading
	case k == isReference && share < 0.5, share < 0.2 && s.isElse(k):
		return heading / 2
	case k == isReference:
		return heading + 0.25
	case anyText[k]:
		return heading + max(0.25, 0.4*share)
	}
	return heading + 0.4*share
}

// isElse reports whether the cells are clearly of another kind.
func (s *sample) isElse(k valueKind) bool {
	if k == isText || k == isReference {
		return false
	}
	return slices.ContainsFunc(plainKinds, func(p valueKind) bool { return p != k && s.share(p) >= 0.8 })
}

// byValue maps kinds of value to keys, for columns without a useful heading.
var byValue = []struct {
	kind valueKind
	keys []string // the one that the list has
}{
	{isEmail, []string{"email"}},
	{isMoment, []string{"arrival_local"}},
	{isTimeOfDay, []string{"arrival_local:time"}},
	{isAirport, []string{"arrival_airport"}},
	{isFlight, []string{"flight"}},
	{isOutcode, []string{"outcode", "work_site_postcode"}},
	{isTrustName, []string{"trust_ods", "host_org"}},
	{isPhone, []string{"phone"}},
	{isLanguage, []string{"languages"}},
	{isJob, []string{"profession"}},
	{isOffer, []string{"kind"}},
	{isPerson, []string{"name", "volunteer"}},
}

// byValues matches a column by its values alone, if at least 80 % of them are of one kind. Under an unknown
// heading, a name, date or organisation could be anybody's, so it is not read.
func (v *vocabulary) byValues(column int, heading string, s *sample) []columnMatch {
	for _, b := range byValue {
		if s.share(b.kind) < 0.8 || !s.unmistakably(b.kind) {
			continue
		}
		for _, key := range b.keys {
			if v.has(fieldOf(key)) {
				if heading != "" && critical[kindOfKey[key]] || v.aboutOther(key, heading) {
					return nil
				}
				return []columnMatch{{key: key, column: column, points: 0.5 * s.share(b.kind)}}
			}
		}
	}
	return nil
}

// reconcile makes the corrections that depend on several columns.
func (m Mapping) reconcile(t *Table, samples []*sample, answers Answers) {
	for part, other := range map[string]string{"family_name": "given_name", "given_name": "family_name"} {
		if i, ok := m[part]; ok && m.has("name") && !m.has(other) && isSecondary(t.Header[i]) && samples[m["name"]].share(isFullName) > 0.5 {
			delete(m, part) // "Family" beside a full name says who comes along
			if written.Fold(t.Header[i]) == "family" && !m.has("need") {
				m["need"] = i
			}
		}
	}
	if i, ok := m["name"]; ok && m.has("family_name") && !m.has("given_name") && written.Fold(t.Header[i]) == "name" {
		delete(m, "name")
		m["given_name"] = i
	}
	last, land := m["nights_wanted:last"], m["arrival_local"]
	if !m.has("nights_wanted:last") || !m.has("arrival_local") {
		return
	}
	landOrder, lastOrder := orderOf(t, land, samples, answers).order, orderOf(t, last, samples, answers).order
	after, before := 0, 0
	for i := range t.Rows[:min(len(t.Rows), sampled)] {
		cells := t.Rows[i].Cells
		a, _, err := written.Moment(splitTime(cells[land]).text, landOrder, answers.Today.AddDate(0, -2, 0))
		b, _, err2 := written.Moment(cells[last], lastOrder, a.AddDate(0, 0, -7))
		switch {
		case err != nil || err2 != nil:
		case b.Sub(a) >= 20*time.Hour:
			after++
		default:
			before++
		}
	}
	if before > after { // the flight's departure
		m.setColumns("nights_wanted:last")
	}
}
