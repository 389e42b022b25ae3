package giveaway

import (
	"regexp"
	"strings"
	"unicode"

	"settle.example/settle/marketplace/guests"
)

const (
	roads = `road|rd|street|avenue|ave|lane|crescent|mews|grove`
	// These are also everyday words, so they need a name with a capital, or "at" before the number.
	otherRoads = `st|close|drive|way|gardens|place|terrace|court|row|hill|square|walk|rise|green|park|view|parade|cottages`
	house      = `^\d{1,4}[A-Ha-h]?,? `
	flats      = `flat|apartment|apt|unit`
	digits     = "0123456789"
	lockWords  = `(pass)?codes?|pin|combination|key[ -]?(safe|box|pad)|lock ?box|padlock`
)

// A pattern matches from the start of a word.
type pattern struct {
	may       clue
	is        *regexp.Regexp
	after     *regexp.Regexp // if set, the text before must match
	isStreet  bool
	opensDoor bool
}

var patterns = []pattern{
	{may: wordHas("@"), is: regexp.MustCompile(`^` + guests.EmailPattern)},
	{may: startsWith("+(04"), is: regexp.MustCompile(`^` + guests.PhonePattern)},
	{may: notANumber, is: regexp.MustCompile(`(?i)^[a-z]{1,2}\d[a-z\d]? ?\d[abd-hjlnp-uw-z]{2}\b`)},
	{may: wordHas(","), is: regexp.MustCompile(`^\d{2}\.\d{3,}, ?-?\d\.\d{3,}`)},
	{may: wordHas("."), is: regexp.MustCompile(`(?i)^(///\w+\.\w+\.\w+|[\w:/.]{0,20}(maps\.\w|(goo\.gl|google[a-z.]+)/maps|w3w\.co|what3words\.com)\S+)`)},
	{may: beforeRoad, is: regexp.MustCompile(house + `(?i:((st\.|[\pL'’-]+) ){1,3}?(` + roads + `))\b`), isStreet: true},
	{may: beforeRoad, is: regexp.MustCompile(house + `((St\.|\p{Lu}[\pL'’-]*) ){1,3}(?i:` + otherRoads + `)\b`), isStreet: true},
	{
		may:   beforeRoad,
		is:    regexp.MustCompile(house + `(?i:([\pL'’-]+ ){1,2}(` + otherRoads + `))\b`),
		after: regexp.MustCompile(`(?i)\b(at|address( is)?):? $`), isStreet: true,
	},
	{
		may:   follows("code", "pin", "combination", "key", "lock"),
		is:    regexp.MustCompile(`(?i)^[a-z]?\d([ -]?\d){2,7}[a-z]?\b`),
		after: regexp.MustCompile(`(?i)\b(` + lockWords + `)\b( no\.)?[^.\d\n£]{0,30}$`), opensDoor: true,
	},
	{may: follows("alarm"), is: regexp.MustCompile(`^\d{4,8}\b`), after: regexp.MustCompile(`(?i)\balarm( number)?( is|:) $`), opensDoor: true},
	{
		may:   follows("password", "code", "key"),
		is:    regexp.MustCompile(`^[^\s\[:=-]\S{2,}[^\s.,;)"”]`),
		after: regexp.MustCompile(`(?i)\b(password|wi-?fi (code|key))( for (the )?[\w-]+)?( is)? ?[:=-]? ?$`), opensDoor: true,
	},
	{may: startsWith("Kk"), is: regexp.MustCompile(`(?i)^keys? ((is|are|will|be|kept|left|hidden) )*(under(neath)?|behind) [^.,;\n]{3,40}`), opensDoor: true},
}

var (
	spaces = regexp.MustCompile(`[\t\p{Zs}]+`)
	// notAName tells "5 minutes from London Road" from "5 London Road". Some words are part of a name if they have a capital.
	notAName = regexp.MustCompile(`(?i) (min(ute)?s?|hours?|miles|km|metres|yards|stops?|bus(es)?|bed(room)?s?|rooms?|cars?|storey|` +
		`(?-i:mile|down|up|over|on|of|near|and|free|quiet)|\w+-(lined|free)|across|via|serves?|runs?|from|to|off|in|at|by|along|or|with|for|per|a|is|no)\b[^\pL]`)
	// harmless is the start of "A3 2nd exit" or "100 yards".
	harmless      = regexp.MustCompile(`(?i)^(\w+ (1st|2nd|3rd|\dth) (floor|exit|left|right)|\d+ ?(yards|metres|m|mile (walk|drive))\b)`)
	harmlessAfter = regexp.MustCompile(`(?i)((not|n.t|never) (leave|hide) (\w+ )?|(fitted|installed) (in )?|new in |\b(smoke|fire|co|monoxide) alarm( is|:) )$`)
	afterRoom     = regexp.MustCompile(`(?i)(\pL )?\b(bed)?room $`)
	notAHouse     = regexp.MustCompile(`(?i)(£|\b(bus|route|sleeps|zone|band) |\d[:.])$`)
)

// Hide replaces the details that would lead a reader to a home or its host, and returns them. Only ways of getting in are
// private in an organisation's building.
func Hide(text string, isHome bool, known ...Known) (rest string, found []string) {
	if !isHome || text == "" {
		known = nil
	}
	for _, k := range known {
		for _, p := range k.doorPhrases() {
			text, found = p.hide(text, found)
		}
	}
	text, more := hidePatterns(text, isHome)
	found = append(found, more...)
	for _, k := range known {
		for _, p := range k.addressPhrases() {
			text, found = p.hide(text, found)
		}
	}
	return text, found
}

func hidePatterns(text string, isHome bool) (rest string, found []string) {
	typed := text
	if strings.Contains(text, "  ") || strings.ContainsAny(text, "\t\u00a0\u202f") {
		text = spaces.ReplaceAllString(text, " ")
	}
	var out strings.Builder
	done, inWord := 0, false
	for i, c := range text {
		starts := !inWord && i >= done && c != ' '
		inWord = unicode.IsLetter(c) || unicode.IsDigit(c)
		if !starts || !mayStartDetail(text[i:]) {
			continue
		}
		if detail := detailAt(text, i, isHome); detail != "" {
			out.WriteString(text[done:i] + guests.RemovedMark)
			done, found = i+len(detail), append(found, detail)
		}
	}
	if found == nil {
		return typed, nil
	}
	rest, more := hidePatterns(out.String()+text[done:], isHome) // as in "code 1111 or 2222"
	return rest, append(found, more...)
}

// numbersRoom tells "Room 1, Mill Lane" from "Double room 14 Mill Lane". Few homes have more than 6 rooms.
func numbersRoom(before, street string) bool {
	if street[0] > '6' || isDigit(street[1]) {
		return false
	}
	match := afterRoom.FindStringSubmatch(before)
	return match != nil && (match[1] == "" || strings.Contains(street, ","))
}

func detailAt(text string, at int, isHome bool) string {
	before := text[max(0, at-60):at]
	here := spotAt(before, text[at:])
	for _, p := range patterns {
		if !p.may(here) {
			continue
		}
		detail := p.is.FindString(text[at:])
		switch {
		case detail == "", !isHome && !p.opensDoor:
		case harmless.MatchString(text[at:]), harmlessAfter.MatchString(before):
		case p.after != nil && !p.after.MatchString(before):
		case p.isStreet && (notAName.MatchString(detail) || notAHouse.MatchString(before) || numbersRoom(before, detail)):
		default:
			return detail
		}
	}
	return ""
}
