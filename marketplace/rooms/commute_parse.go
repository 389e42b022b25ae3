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
	// commuteDuration matches "25 mins", "20-25 minutes", "1.5 hours" and "1h15". A range counts as its upper end.
	commuteDuration = regexp.MustCompile(`(?:\d+ ?(?:-|–|to) ?)?(\d+(?:\.\d+)?) ?` +
		`(?:(h(?:ours?|rs?)?)(?: ?(?:and )?(\d\d?)(?: ?m(?:in(?:ute)?s?)?)?)?|min(?:ute)?s?)\b`)
	bareMinutes = regexp.MustCompile(`^\D*(?:\d+ ?(?:-|–|to) ?)?(\d+)(?:[.,]0{1,2})?$`)
	routeNumber = regexp.MustCompile(`\b(?:no\.?|number|route) ?\w?\d+\w?|\b[a-z]?\d+[a-z]? (bus)\b|\b(bus) [a-z]?\d+[a-z]?\b`)

	noWayWords = []string{"none", "no way", "not possible", "car only", "taxi only", "car or taxi only", "no public transport"}

	travelWords = map[string]string{
		"walk": TravelWalk, "walking": TravelWalk, "foot": TravelWalk, "cycle": TravelCycle, "cycling": TravelCycle, "bike": TravelCycle, "bicycle": TravelCycle,
		"bus": TravelBus, "buses": TravelBus, "train": TravelTrain, "rail": TravelTrain, "tram": TravelTrain, "tube": TravelTrain, "metro": TravelTrain,
		"shuttle": TravelShuttle, "other": TravelUnstated, "transport": TravelUnstated,
	}
	commuteFillers = strings.Fields("a the by on or and then about approx approximately around roughly takes ride staff public direct")
)

// ParseCommute reads a cell such as "Bus, 25 mins". It fails on any word that could change the meaning, as in "10 minutes by
// car" or "not on Sundays".
func ParseCommute(text string) (a CommuteAnswer, ok bool) {
	text = strings.ToLower(strings.Join(strings.Fields(text), " "))
	if slices.Contains(noWayWords, strings.Trim(text, "., ")) {
		return CommuteAnswer{By: TravelNone}, true
	}
	a.Minutes, text = cutMinutes(text)
	text = strings.ReplaceAll(routeNumber.ReplaceAllString(text, " $1$2 "), "shuttle bus", "shuttle")
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(",.;()/~", r) }) {
		way, known := travelWords[strings.TrimSuffix(word, ":")]
		switch {
		case known && a.By != "" && a.By != way:
			a.By = TravelUnstated
		case known:
			a.By = way
		case !slices.Contains(commuteFillers, word) && (word != "-" || a.By == ""):
			return CommuteAnswer{}, false
		}
	}
	a.By = cmp.Or(a.By, TravelUnstated)
	return a, a.Minutes > 0 && a.Minutes <= MaxCommuteMinutes
}

// cutMinutes returns the first length of time in a text, and the rest.
func cutMinutes(text string) (minutes int, rest string) {
	number := func(digits string) float64 {
		n, _ := strconv.ParseFloat(digits, 64) // zero if there are none
		return min(n, MaxCommuteMinutes+1)
	}
	if found := commuteDuration.FindStringSubmatch(text); found != nil {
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
