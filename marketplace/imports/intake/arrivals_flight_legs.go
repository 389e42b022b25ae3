package intake

import (
	"cmp"
	"slices"
	"strings"
)

// A list may have a column for each leg of a journey. The driver needs the flight that lands here.

// The legs that a heading can name, from the least likely to land here.
const (
	anyLeg = iota
	laterLeg
	landingLeg
)

var (
	flightWords     = wordSet("flight flt")
	laterLegWords   = wordSet("connecting connection onward second 2nd 2 third 3rd 3")
	landingLegWords = wordSet(landingWords + " inbound last uk london heathrow gatwick")
	// otherFlightWords make a heading about another journey, or about something other than the flight's number.
	otherFlightWords = wordSet("return returning home back date time airport terminal status booked cost price ref reference")
)

// legOf returns the leg that a column's heading names.
func (t *Table) legOf(column int) int {
	words := foldedWords(t.Header[column])
	switch {
	case hasWord(words, landingLegWords) && !slices.Contains(words, "from"):
		return landingLeg
	case hasWord(words, laterLegWords):
		return laterLeg
	}
	return anyLeg
}

// addLegs gives the flight all its columns, so that each row takes the latest leg that it fills in.
func (m Mapping) addLegs(v *vocabulary, t *Table, samples []*sample, points []float64) {
	if !v.has("flight") || !m.has(landingDate) {
		return
	}
	columns := m.columnsOf("flight")
	for i := range t.Header {
		if !m.uses(i) && t.mayBeLeg(v, i, samples[i]) {
			columns, points[i] = append(columns, i), sure
		}
	}
	columns = slices.DeleteFunc(columns, func(i int) bool { return slices.Contains(foldedWords(t.Header[i]), "return") })

	outward := slices.DeleteFunc(slices.Clone(columns), func(i int) bool { return m.isFlightHome(t, i, samples) })
	if len(outward) > 0 { // a list's only flight can be in any column
		columns = outward
	}
	rebooked := func(column int) int { return max(t.revisionOf(column), revisionWords["confirmed"]) }
	slices.SortFunc(columns, func(a, b int) int {
		return cmp.Or(rebooked(b)-rebooked(a), t.legOf(b)-t.legOf(a), t.revisionOf(b)-t.revisionOf(a), b-a)
	})
	m.setColumns("flight", columns...)
}

// mayBeLeg reports whether a column that no field reads has the numbers of flights on the guest's way here.
func (t *Table) mayBeLeg(v *vocabulary, column int, s *sample) bool {
	words := foldedWords(t.Header[column])
	if t.isHidden(column) || t.NeverKept(column) != "" || hasWord(words, otherFlightWords) || hasWord(words, otherPeople) {
		return false
	}
	leg := t.legOf(column)
	saysWhichFlight := leg != anyLeg && hasWord(words, flightWords)
	onlySaysOnward := leg == laterLeg && len(words) == 1
	namesLeg := slices.Contains(words, "leg") || saysWhichFlight || onlySaysOnward
	namesFlight := v.meanings(t.Header[column])["flight"].whole
	return (namesLeg || namesFlight) && s.share(isFlight) > 0
}

// isFlightHome reports whether the nearest dates to the left of a flight are those on which the guests leave.
func (m Mapping) isFlightHome(t *Table, column int, samples []*sample) bool {
	if t.legOf(column) != anyLeg {
		return false
	}
	for i := column - 1; i >= 0; i-- {
		if slices.Contains(m.columnsOf(LeavingDate), i) {
			return true
		}
		if samples[i].share(isMoment) > 0 {
			return slices.Contains(foldedWords(t.Header[i]), "return")
		}
	}
	return false
}

// hasNoSuchLeg is true of "Direct" or "Yes" under "Connecting flight", but not of "TBC".
func (t *Table) hasNoSuchLeg(column int, cell string) bool {
	if strings.ContainsAny(cell, "0123456789") || isPlaceholder(cell) {
		return false
	}
	return t.legOf(column) == laterLeg || strings.EqualFold(cell, "direct")
}
