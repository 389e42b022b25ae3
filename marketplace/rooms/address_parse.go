package rooms

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/internal/written"
)

// parsedAddress is what was read from a typed address.
type parsedAddress struct {
	flats, numbers  []string // "Flat A, 14 Mill Lane" has the flat "a" and the number "14"
	words           []string // of the building's name and the street, and then of any places
	name            []string // the building's, if it comes before any number
	places          int      // where the words for a village, town or county begin
	street          []string // the street's last words; nil if there seems to be none
	outcode, inward string
}

var (
	flatPattern     = regexp.MustCompile(`(?i)\b(?:flat|apartment|apt|unit|room)[ .]*(?:no[ .]*)?([a-z]?\d+[a-z]?|\b[a-z])\b`)
	postcodePattern = regexp.MustCompile(`(?i)\b[A-Z]{1,2}\d[A-Z\d]?[ -]*\d[A-Z]{2}\b|\b[A-Z]{1,2}\d[A-Z\d]?[ .,]*$`)
	spacedLetter    = regexp.MustCompile(`(\d) ([a-z])\b`) // as in "12 A High Street"

	abbreviations = map[string]string{
		"rd": "road", "st": "street", "saint": "street", "ln": "lane", "ave": "avenue", "av": "avenue", "cl": "close", "dr": "drive",
		"cres": "crescent", "gdns": "gardens", "ct": "court", "pl": "place", "sq": "square", "terr": "terrace", "hse": "house",
	}
	addressFillers = strings.Fields("the and no number")
	streetTypes    = strings.Fields("road street lane avenue close drive crescent gardens court place square terrace way grove mews walk")
	compassPoints  = strings.Fields("north south east west")

	partsOfBuildings = strings.Fields("flat apartment studio floor basement annexe annex upstairs downstairs block")
	kindsOfBuildings = strings.Fields("house cottage lodge")
)

func parseAddress(text string) (a parsedAddress) {
	for _, found := range flatPattern.FindAllStringSubmatch(text, -1) {
		a.flats = append(a.flats, strings.ToLower(found[1]))
	}
	text = flatPattern.ReplaceAllString(text, ",")
	for _, found := range postcodePattern.FindAllStringSubmatch(text, -1) {
		a.outcode, a.inward, _ = written.Postcode(written.Fold(found[0]))
	}
	lines := strings.FieldsFunc(postcodePattern.ReplaceAllString(text, ""), func(r rune) bool { return r == ',' || r == '\n' })
	a.name = buildingName(lines)
	for i, line := range lines {
		a.readLine(line, written.Fold(strings.Join(lines[i+1:], "")) == "")
	}
	if a.street == nil {
		a.places = min(1, len(a.words))
	}
	return a
}

// readLine adds the words between 2 commas. The street is the first line that names one, or that follows a number.
func (a *parsedAddress) readLine(line string, last bool) {
	start := len(a.words)
	for word := range strings.FieldsSeq(spacedLetter.ReplaceAllString(written.Fold(line), "$1$2")) {
		if hasDigit(word) {
			a.numbers = append(a.numbers, word)
		} else if !slices.Contains(addressFillers, word) {
			a.words = append(a.words, cmp.Or(abbreviations[word], word))
		}
	}
	words := a.words[start:]
	if a.street != nil || len(words) == 0 {
		return
	}
	length := streetLength(words)
	switch {
	case length > 0:
	case a.numbers == nil:
		return
	case last: // without a comma, any later word may be the town
		length = 1
	default:
		length = len(words)
	}
	a.street, a.places = words[max(0, length-2):length], start+length
}

// buildingName passes over a line that names only part of a building, such as "The Annexe".
func buildingName(lines []string) []string {
	for _, line := range lines {
		name, reachesNumber := leadingName(line)
		isPart := slices.ContainsFunc(name, func(word string) bool { return slices.Contains(partsOfBuildings, word) })
		if len(name) > 0 && !isPart {
			return name
		}
		if reachesNumber {
			break
		}
	}
	return nil
}

// leadingName returns a line's words up to a number, or to a word that ends a name, such as "cottage".
func leadingName(line string) (name []string, reachesNumber bool) {
	for word := range strings.FieldsSeq(written.Fold(line)) {
		if hasDigit(word) {
			return name, true
		}
		if slices.Contains(addressFillers, word) {
			continue
		}
		word = cmp.Or(abbreviations[word], word)
		name = append(name, word)
		if slices.Contains(kindsOfBuildings, word) {
			break
		}
	}
	return name, false
}

// streetLength returns how many of a line's words it takes to reach the end of a street's name, or zero.
func streetLength(words []string) int {
	for i := 1; i < len(words); i++ {
		if !slices.Contains(streetTypes, words[i]) {
			continue
		}
		if rest := words[i+1:]; len(rest) == 1 && slices.Contains(slices.Concat(streetTypes, compassPoints), rest[0]) {
			return len(words) // as in "Mill Lane North"
		}
		return i + 1
	}
	return 0
}

func hasDigit(word string) bool { return strings.ContainsFunc(word, unicode.IsDigit) }
