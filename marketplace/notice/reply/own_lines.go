package reply

import (
	_ "embed"
	"regexp"
	"strings"
	"sync"
)

// Settle keeps no copy of an email, and a stay's dates, sums and names may have changed since it was sent. So unless the
// email asked for an answer, its lines are recognised by their pattern. An answer is only ever saved on an exact match.

// ownLines has an example of each line that a booking or match may no longer give. Add to it, and never reword it.
//
//go:embed own_lines.txt
var ownLines string

const (
	nameWord = `\p{Lu}[\pL\d'’-]*`
	someName = nameWord + `(?:,? (?:and |of |de |da |van |bin |al )?` + nameWord + `)*`
)

var (
	figure = regexp.MustCompile(`\d{2,5}( \d{3,6}){1,2}|\d+([.,:]\d+)*|\b((Mon|Tues|Wednes|Thurs|Fri|Satur|Sun)day|` +
		`January|February|March|April|May|June|July|August|September|October|November|December)\b`)
	// namesInLine has a group for each place where Settle writes the name of a person, flight, place or room.
	namesInLine = regexp.MustCompile(`(?:Guest|(?:Guest|Colleague)[’']s name|Flight number|Terminal|Going to|` +
		`You are meeting|You can phone|\d:\d\d at)[:\s*]+(` + someName + `(?: \([A-Z]{3}\))?)|` +
		`Recruitment lead:\s*(` + someName + `)|(` + someName + `) is coming on|\d \((` + someName + `)\)|move into "([^"\n]*)"`)
	signedBy = regexp.MustCompile(`Recruitment lead:\s*(` + someName + `)`)
	// addedLink is what a mail program puts after a web address or phone number.
	addedLink  = regexp.MustCompile(`<(https?|tel|mailto):[^\s<>]*>`)
	stepNumber = regexp.MustCompile(`^\d\. `)
	// A bracket tells Settle's "(was £420)" from a host's "was £420". A quotation of HTML has no colons.
	rowMarks = strings.NewReplacer("(", " bracket ", "nights", "night", "days", "day")
)

// pattern is [letters] with a 0 for each number, weekday and month.
func pattern(line string) string {
	return letters(rowMarks.Replace(figure.ReplaceAllString(withoutAdditions(line), "0")))
}

func withoutAdditions(line string) string {
	return stepNumber.ReplaceAllString(addedLink.ReplaceAllString(line, ""), "")
}

var ownPatterns = sync.OnceValue(func() (all []string) {
	for _, sentence := range sentencesOf(ownLines) {
		all = append(all, pattern(sentence))
	}
	return all
})

// withoutNames gives everyone in Settle's lines the same name, unless someone seems to have typed after it.
func withoutNames(text string) string {
	return namesInLine.ReplaceAllStringFunc(text, func(found string) string {
		name := strings.Join(namesInLine.FindStringSubmatch(found)[1:], "")
		isTitle := strings.HasSuffix(found, `"`)
		if !isTitle && (hasHedge(name) || changeWords.MatchString(name)) {
			return found
		}
		at := strings.LastIndex(found, name)
		return found[:at] + "Name" + found[at+len(name):]
	})
}

// leadIn returns whoever signed a quoted email, who may not be the booking's lead.
func leadIn(body string) string {
	if found := signedBy.FindStringSubmatch(body); found != nil {
		return oneLine(found[1], maxShown)
	}
	return ""
}
