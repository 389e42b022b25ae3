package intake

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// revisionWords rank the columns that hold versions of one value. The highest that a row fills in counts.
var revisionWords = map[string]int{
	"actual": 3, "final": 3,
	"revised": 2, "amended": 2, "updated": 2, "rescheduled": 2, "rebooked": 2, "changed": 2, "corrected": 2, "new": 2,
	"delayed": 2, "deferred": 2, "postponed": 2, "moved": 2, "extended": 2, "rearranged": 2,
	"confirmed": 1, "current": 1,
	"planned": -1, "provisional": -1, "proposed": -1, "expected": -1, "estimated": -1, "target": -1,
	"original": -2, "initial": -2, "previous": -2, "old": -2,
}

// revisable are the keys that may have several versions.
var revisable = wordSet("arrival_local arrival_local:time arrival_airport flight terminal first_day nights_wanted " +
	"nights_wanted:last rent_week budget_week from to to:last until")

// revisionOf returns a column's rank among versions: 0 for a plain heading.
func (t *Table) revisionOf(column int) int {
	words := foldedWords(t.Header[column] + " " + t.upper[column])
	for i, w := range words {
		if i > 0 && words[i-1] == "re" { // "Re-booked"
			w = "re" + w
		}
		if revisionWords[w] != 0 && !hasWord(words[i+1:min(i+2, len(words))], subjectWords) { // not "new starter"
			return revisionWords[w]
		}
	}
	return 0
}

var movedHeading = regexp.MustCompile(`^(.*?) ?\b(re ?booked|re ?scheduled|re ?arranged|revised|amended|updated|changed|corrected|` +
	`delayed|deferred|postponed|moved) (to|until|till|for|from)(?: date)?$`)

// spellOutMove returns a column's heading, with "Rebooked to" as the revised landing: its "to" does not end a stay.
// ok is false for an old value ("Rebooked from"), or if it is not clear what has moved.
func (v *vocabulary) spellOutMove(t *Table, column int, s *sample) (heading string, ok bool) {
	m := movedHeading.FindStringSubmatch(written.Fold(unbracketed(t.Header[column])))
	if m == nil || !v.has(landingDate) {
		return t.Header[column], true
	}
	const revisedLanding = "Revised arrival date"
	subject, dates := m[1], s.share(isMoment) > 0 || len(s.cells) == 0 || slices.ContainsFunc(s.cells, dayCount.MatchString)
	switch {
	case m[3] == "from":
		return "", false
	case subject == "flight" && dates:
		return revisedLanding, true
	case subject != "" && subject != "date":
		return "Revised " + subject, true
	}
	ofTravel := strings.HasSuffix(m[2], "booked") || m[2] == "delayed"
	return revisedLanding, dates && (ofTravel || !v.followsOtherDate(t, column, s.today))
}

// followsOtherDate reports whether the nearest dates to the left of a column are not those of the landing.
func (v *vocabulary) followsOtherDate(t *Table, column int, today time.Time) bool {
	for i := column - 1; i >= 0; i-- {
		if m := v.meanings(t.Header[i]); m[landingDate].whole || m[landingTime].whole || hasWord(foldedWords(t.Header[i]), namesLanding) {
			return false
		}
		if sampleOf(t, i, today, builtinNames()).share(isMoment) > 0 {
			return true
		}
	}
	return false
}

// rentYear finds "2026/27", "26-27" or "2027" in a folded heading.
var rentYear = regexp.MustCompile(`\b(?:(?:20)?([2-9]\d) (?:to )?(?:20)?[2-9]\d|20([2-9]\d))\b`)

// rentYearPoints prefers the rent of the latest year that has started, and then the next. The points are too few to
// remove the doubt between two columns, because a hall's year may not start in April.
func rentYearPoints(heading string, today time.Time) float64 {
	m := rentYear.FindStringSubmatch(written.Fold(heading))
	if m == nil {
		return 0
	}
	if m[1] != "" {
		today = today.AddDate(0, -3, 0)
	}
	year, _ := strconv.Atoi("20" + m[1] + m[2]) // the pattern has checked it
	age := today.Year() - year
	if age < 0 {
		age = 20 - age
	}
	return -float64(age) / 10_000
}

// fallbackKey names the nth column to try for a key, from 0.
func fallbackKey(key string, n int) string {
	if n == 0 {
		return key
	}
	return key + ":else" + strconv.Itoa(n)
}

// columnsOf returns the columns of a key, in the order in which they are tried.
func (m Mapping) columnsOf(key string) (columns []int) {
	for n := 0; m.has(fallbackKey(key, n)); n++ {
		columns = append(columns, m[fallbackKey(key, n)])
	}
	return columns
}

func (m Mapping) setColumns(key string, columns ...int) {
	for n := range m.columnsOf(key) {
		delete(m, fallbackKey(key, n))
	}
	for n, column := range columns {
		m[fallbackKey(key, n)] = column
	}
}

// addAlternatives gives a key its further columns: other versions of a value, or a rent for another period. A column
// that is merely as likely as the chosen one puts that one in doubt.
func (m Mapping) addAlternatives(t *Table, all []columnMatch, taken map[int]bool, points []float64) {
	preference := func(column int) int { // a weekly rent needs no rounding, and a nightly one is often a higher tariff
		return slices.Index([]written.Unit{written.Night, written.Unsaid, written.Year, written.Month, written.Week}, t.unitOf(column))
	}
	for _, c := range all {
		if taken[c.column] || !m.has(c.key) || c.points < 0.55 || t.isHidden(c.column) {
			continue
		}
		columns, rank, money := m.columnsOf(c.key), t.revisionOf(c.column), kindOfKey[c.key] == isMoney
		rival := slices.ContainsFunc(columns, func(i int) bool {
			return t.revisionOf(i) == rank && rank != revisionWords["revised"] && (!money || t.unitOf(i) == t.unitOf(c.column))
		})
		vague := c.partial || c.points < sure || isSecondary(t.Header[c.column])
		hasOriginal := t.revisionOf(columns[len(columns)-1]) <= 0
		if rival || !revisable[c.key] || c.loose && rank <= 0 || rank == 0 && vague && hasOriginal && (!money || t.unitOf(c.column) == written.Unsaid) {
			if chosen := columns[0]; critical[kindOfKey[c.key]] && points[chosen]-c.points < 0.01 {
				points[chosen] = enough
			}
			continue
		}
		taken[c.column], points[c.column] = true, c.points
		columns = append(columns, c.column)
		slices.SortFunc(columns, func(a, b int) int {
			return cmp.Or(t.revisionOf(b)-t.revisionOf(a), preference(b)-preference(a), b-a)
		})
		m.setColumns(c.key, columns...)
	}
}

// column returns the column from which this row takes a key's value: the first that it fills in.
func (r *reader) column(key string) (int, bool) {
	for _, i := range r.read.alternatives[key] {
		cell := r.row.Cells[i]
		if key == "flight" && r.t.hasNoSuchLeg(i, cell) {
			continue
		}
		if !saysNothing(cell) && r.row.markup.StrikeOf(i) != spreadsheet.WhollyStruck {
			return i, true
		}
	}
	i, ok := r.m[key]
	if all := r.read.alternatives[key]; all != nil {
		i = all[len(all)-1]
	}
	return i, ok && i >= 0 && i < len(r.t.Header) && i < len(r.row.Cells)
}

// saysNothing reports whether a cell leaves the value to another column. "TBC" does not: the old value is out of date.
func saysNothing(cell string) bool {
	switch strings.TrimPrefix(written.Fold(cell), "gbp ") {
	case "", "gbp", "0", "0 00", "n a", "na", "no", "none", "nil", "null", "same", "no change", "unchanged", "as planned", "not applicable":
		return !strings.Contains(cell, ":") && cell != "?"
	}
	return false
}
