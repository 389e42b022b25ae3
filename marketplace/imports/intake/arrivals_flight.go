package intake

import (
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/imports/spreadsheet"
)

// oneFlight only allows a space after capitals, as in "BA 118".
const oneFlight = `(?:(?:[A-Z]{2}|EZY|[A-Z]\d|\d[A-Z])[ -]?|[A-Za-z]{2})\d{1,4}`

var (
	flightBesideDate = regexp.MustCompile(`(?:^|[ ,;(])(?i:(?:on )?(?:flight:? )?)(` + oneFlight + `(?: ?/ ?` + oneFlight + `)*)(?:$|[ ,;)])`)
	// notAirlines also come before a number in a date: "AT 0625", "WC 20 MAY", "T5 0625".
	notAirlines = wordSet("am pm at on by to or of in uk wc we wk mo tu th t0 t1 t2 t3 t4 t5")
)

// cutFlight takes the flight out of a cell that also has a date or time: "20/05/2027 06:25 BA118".
func cutFlight(cell string) (rest, flight string) {
	if len(cell) > spreadsheet.MaxHeading || strings.Trim(cell, "0123456789-/.:T ") == "" {
		return cell, ""
	}
	for _, at := range slices.Backward(flightBesideDate.FindAllStringSubmatchIndex(cell, -1)) {
		const separators = " ,;/-–"
		before, after := strings.Trim(cell[:at[0]], separators), strings.Trim(cell[at[1]:], separators)
		rest, flight = strings.TrimSpace(before+" "+after), cell[at[2]:at[3]]
		mayBeDay := len(flight) <= len("SA 20") && flight[2] == ' ' && !strings.ContainsAny(before, "0123456789")
		if !mayBeDay && !notAirlines[strings.ToLower(flight[:2])] && strings.ContainsAny(rest, "0123456789") {
			return rest, flight
		}
	}
	return cell, ""
}

// isAboutLandingTime tells "Arrival" and "Flight date" from "Arrival flight", whose cells are kept whole as the flight.
func isAboutLandingTime(heading string) bool {
	words := foldedWords(heading)
	return slices.Contains(words, "date") || hasWord(words, namesLanding) && !slices.Contains(words, "flight")
}

// flight returns the flight from its own column, or else from beside the landing date or time.
func (r *arrivalReader) flight() string {
	flight := r.text("flight")
	plain := func(text string) string { return strings.Join(foldedWords(text), "") }
	for _, key := range []string{landingDate, landingTime} {
		switch _, beside := cutFlight(r.text(key)); {
		case beside == "":
		case flight == "" || isPlaceholder(flight):
			flight = beside
		case !strings.Contains(plain(flight), plain(beside)):
			r.warn("This row has 2 flights. Settle has used “%s”, not “%s”. Check which is right.", spreadsheet.Short(flight), beside)
		}
	}
	return flight
}
