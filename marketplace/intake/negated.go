package intake

import (
	"strings"

	"settle.example/settle/internal/lazy/regexp"
	"settle.example/settle/marketplace/written"
)

// These match folded text.
var (
	negation = regexp.MustCompile(`\b(not|non|never|cannot|cant|dont|wont|\w+n t|unable|unavailable|unavailability|except|exceptions?|` +
		`exclud\w+|exclusions?|avoid|without|busy|away|absent|blocked|(days?|time) off|off days?|holidays?|(on|annual) leave)\b`)
	withoutFeature = regexp.MustCompile(`^no [a-z]`)
	// guidance follows a form's question: "Days available, if not every day".
	guidance = regexp.MustCompile(` (if|unless|whether|or not|leave blank|includ\w+)\b.*`)
)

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
