package rooms

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

var (
	// duration matches "25 mins", "20-25 minutes", "1.5 hours" and "1h15". A range counts as its upper end.
	duration = regexp.MustCompile(`(?:\d+ ?(?:-|–|to) ?)?(\d+(?:\.\d+)?) ?` +
		`(?:(h(?:ours?|rs?)?)(?: ?(?:and )?(\d\d?)(?: ?m(?:in(?:ute)?s?)?)?)?|min(?:ute)?s?)\b`)
	bareMinutes = regexp.MustCompile(`^\D*(?:\d+ ?(?:-|–|to) ?)?(\d+)(?:[.,]0{1,2})?$`)
	routeNumber = regexp.MustCompile(`\b(?:no\.?|number|route) ?\w?\d+\w?|\b[a-z]?\d+[a-z]? (bus)\b|\b(bus) [a-z]?\d+[a-z]?\b`)

	noWay = []string{"none", "no way", "not possible", "car only", "taxi only", "car or taxi only", "no public transport"}

	wayWords = map[string]string{
		"walk": Walk, "walking": Walk, "foot": Walk, "cycle": Cycle, "cycling": Cycle, "bike": Cycle, "bicycle": Cycle,
		"bus": Bus, "buses": Bus, "train": Train, "rail": Train, "tram": Train, "tube": Train, "metro": Train,
		"shuttle": Shuttle, "other": Unstated, "transport": Unstated,
	}
	fillers = strings.Fields("a the by on or and then about approx approximately around roughly takes ride staff public direct")
)

// Parse reads a cell such as "Bus, 25 mins". It fails on any word that could change the meaning, as in "10 minutes by
// car" or "not on Sundays".
func Parse(text string) (a Answer, ok bool) {
	text = strings.ToLower(strings.Join(strings.Fields(text), " "))
	if slices.Contains(noWay, strings.Trim(text, "., ")) {
		return Answer{By: NoWay}, true
	}
	a.Minutes, text = cutMinutes(text)
	text = strings.ReplaceAll(routeNumber.ReplaceAllString(text, " $1$2 "), "shuttle bus", "shuttle")
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(",.;()/~", r) }) {
		way, known := wayWords[strings.TrimSuffix(word, ":")]
		switch {
		case known && a.By != "" && a.By != way:
			a.By = Unstated
		case known:
			a.By = way
		case !slices.Contains(fillers, word) && (word != "-" || a.By == ""):
			return Answer{}, false
		}
	}
	a.By = cmp.Or(a.By, Unstated)
	return a, a.Minutes > 0 && a.Minutes <= MaxMinutes
}

// cutMinutes returns the first length of time in a text, and the rest.
func cutMinutes(text string) (minutes int, rest string) {
	number := func(digits string) float64 {
		n, _ := strconv.ParseFloat(digits, 64) // zero if there are none
		return min(n, MaxMinutes+1)
	}
	if found := duration.FindStringSubmatch(text); found != nil {
		n := number(found[1])
		if found[2] != "" {
			n = n*60 + number(found[3])
		}
		return int(math.Ceil(n)), strings.Replace(text, found[0], " ", 1)
	}
	if found := bareMinutes.FindStringSubmatch(text); found != nil && !routeNumber.MatchString(text) {
		return int(number(found[1])), text[:strings.IndexAny(text, "0123456789")]
	}
	return 0, text
}
