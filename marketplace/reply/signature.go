package reply

import (
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"settle.example/settle/marketplace/written"
)

var (
	contact = regexp.MustCompile(`\S+@\S+|\S*(https?:|www\.|\[cid:|<tel:)\S+|\[image:[^\]]*\]|` +
		`(?i)\(?\b(she/her|he/him|they/them)\b\S*|^\W*work\w* \w+:`)
	postscript = regexp.MustCompile(`(?i)^\W*(p\.? ?p?s|n\.?b)\b`)
	separator  = regexp.MustCompile(`[|,•·–]| - `)
)

// hasDate reports whether a line names a month, which a signature has no need to do.
func hasDate(line string) bool {
	return slices.ContainsFunc(strings.Fields(written.Fold(line)), func(word string) bool {
		_, long := time.Parse("January", word)
		_, short := time.Parse("Jan", word)
		return (long == nil || short == nil) && (word != "may" || strings.Contains(line, "May"))
	})
}

// isCaption reports whether a line is set out like a name or address, with few words in lower case.
func isCaption(line string, lower int) bool {
	line = contact.ReplaceAllString(line, "")
	for word := range strings.FieldsSeq(line) {
		if unicode.IsLower([]rune(word)[0]) && !slices.Contains([]string{"of", "and", "for", "the"}, word) {
			lower--
		}
	}
	return lower >= 0 && !hasHedge(line) && !hasDate(line) && !postscript.MatchString(line)
}

// isSignature reports whether a line below the sender's name reads like a job title, an address or a phone number.
func isSignature(line string) bool {
	return (contact.MatchString(line) || workDetail.MatchString(line)) && isCaption(line, 1)
}

// isNameplate reports whether a line is the sender's full name, with at most a title, letters and a job.
func isNameplate(line string, name []string) bool {
	parts, found := separator.Split(line, 2), 0
	if len(parts) == 2 && isSignature(parts[1]) {
		line = parts[0]
	}
	for word := range strings.FieldsFuncSeq(contact.ReplaceAllString(line, ""), func(r rune) bool { return r == ' ' || r == '-' }) {
		switch folded := written.Fold(word); {
		case slices.Contains(name, folded):
			found++
		case hasHedge(word), hasDate(word), !slices.Contains(titles, folded) && (found < 2 || !qualification.MatchString(word)):
			return false
		}
	}
	return found >= 2
}

var qualification = regexp.MustCompile(`^\W*[A-Z][a-z]{0,2}[A-Z][A-Za-z]{0,3}\W*$`)

// workDetail matches a phone number, a postcode, or a word that job titles and workplaces have.
var workDetail = regexp.MustCompile(`(?i)\d{3} ?\d{3}|\b[a-z]{1,2}\d[a-z\d]? \d[a-z]{2}\b|\b(nhs|trust|hospital|ward|unit|department|team|` +
	`services?|centre|road|street|ext|extension|bleep|nurse|sister|matron|midwife|doctor|consultant|registrar|manager|lead|director|officer|` +
	`assistant|administrator|secretary|coordinator|practitioner|porter|chaplain|\w+(ist|ician|grapher))\b`)
