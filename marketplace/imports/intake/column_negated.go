package intake

import (
	"regexp"
	"strings"

	"settle.example/settle/internal/written"
)

const (
	// denials reverse a heading, or the next thing that a cell names.
	denials = `not|never|cannot|(ca|do|does|wo|is|are|has|have)nt|\w+n t|unable|except|exclud\w+|without`
	// links may come between a denial and the thing: "not able to offer a room".
	links = `( (a|an|the|any|my|its|their|own|spare|longer|able|to|be|do|have|got|help|with|offer|give|provide|or|nor))*`
)

// These match folded text. The first 2 expect a bar instead of the space between clauses.
var (
	deniesNext = regexp.MustCompile(`\b(non|(no|neither|anything but|` + denials + `)` + links + `( \w+ n?or` + links + `)?) $`)
	// deniesLast finds the end of "En suite: no", but not of "En suite, no bath" or "Double (No. 4)".
	deniesLast = regexp.MustCompile(`^( bathroom)?[ |](is )?(no|none|unavailable|not (available|included|provided|possible))(\|\D|$)`)

	negation = regexp.MustCompile(`\b(` + denials + `|non|unavailable|unavailability|exceptions?|` +
		`exclusions?|avoid|busy|away|absent|blocked|(days?|time) off|off days?|holidays?|(on|annual) leave)\b`)
	withoutFeature = regexp.MustCompile(`^no [a-z]`)
	// guidance follows a form's question: "Days available, if not every day".
	guidance = regexp.MustCompile(` (if|unless|whether|or not|leave blank|includ\w+)\b.*`)
)

var (
	clauseBreak = regexp.MustCompile(`[,;:.?!()\n–—]| -|- `)
	// lostComma finds a "no" that only answers the question: "No only women", "No it’s shared".
	lostComma = regexp.MustCompile(`(?i)\bno(/| (only|women|females?|ladies|it.?s|shared$)\b)`)
)

// withoutDenied folds a cell and takes out the names that it denies, so "Double, no sofa" is "double no". A denial reaches
// no further than its clause and the next thing, which leaves "No bath, own shower" and "Non-smoking double" alone.
func withoutDenied(cell string, names *regexp.Regexp) (said string, denied bool) {
	const reach = 80 // bytes, so that a long cell stays quick
	cell = camelCase.ReplaceAllString(cell, "$1 $2")
	if said = written.Fold(cell); !strings.Contains(said, " ") {
		return said, false
	}
	var clauses []string
	for _, clause := range clauseBreak.Split(lostComma.ReplaceAllString(cell, "no,$1"), -1) {
		if clause = written.Fold(clause); clause != "" {
			clauses = append(clauses, clause)
		}
	}
	barred, kept, done := strings.Join(clauses, "|"), "", 0
	for _, at := range names.FindAllStringIndex(strings.Join(clauses, " "), -1) {
		before := kept + barred[done:at[0]]
		if deniesNext.MatchString(before[max(0, len(before)-reach):]) || deniesLast.MatchString(barred[at[1]:]) {
			// A denial stays, because it may have more to deny: "no lifts or tours".
			kept, done, denied = strings.TrimSuffix(strings.TrimSuffix(before, "non "), " "), at[1], true
		}
	}
	return written.Fold(kept + barred[done:]), denied
}

// affirms reports whether a cell has one of the names without denying it.
func affirms(cell string, names *regexp.Regexp) bool {
	if !names.MatchString(written.Fold(cell)) { // as in most cells
		return false
	}
	said, denied := withoutDenied(cell, names)
	return !denied || names.MatchString(said)
}

// reversible are the keys whose values would be read the wrong way round under a negative heading. Pets and smoking are
// not among them, because isFreeOf reads those either way.
var reversible = wordSet("days from until outcodes airports languages kind rent_includes women_only " +
	"lock wifi kitchen desk washer parking linen step_free smoke_alarm co_alarm")

// negates reports whether a column holds the opposite of a key, such as the days on which a volunteer is "Not available".
func (v *vocabulary) negates(t *Table, column int, key string) bool {
	if !reversible[key] || v.list == "unavailable" {
		return false
	}
	heading := t.Header[column]
	if kindOfKey[key] == isFlag && withoutFeature.MatchString(written.Fold(heading)) && !countHeading.MatchString(written.Fold(heading)) {
		return true
	}
	if kindOfKey[key] == isDays || kindOfKey[key] == isMoment {
		if strings.Contains(heading, "(") && isNegative(strings.TrimPrefix(heading, unbracketed(heading))) && aboutAvailability.MatchString(heading) {
			return true
		}
		if isOneWord(heading) && isNegative(t.upper[column]) {
			return true
		}
	}
	return isNegative(unbracketed(heading))
}

// aboutAvailability finds a bracket that reverses its heading, unlike "Available (not bank holidays)".
var aboutAvailability = regexp.MustCompile(`(?i)\(.*\b(not (available|free)|unavailable|cannot|can.?t)\b`)

// isOneWord reports whether a heading is one word, which takes its meaning from the line above: "Days", "Until".
func isOneWord(heading string) bool { return len(foldedWords(heading)) == 1 }

func isNegative(heading string) bool {
	question, _, _ := strings.Cut(heading, "?")
	said := guidance.ReplaceAllString(" "+written.Fold(question), "")
	if before, _, ok := strings.Cut(said, " available "); ok && !negation.MatchString(before) {
		return false // "Days available except holidays"
	}
	return negation.MatchString(said)
}
