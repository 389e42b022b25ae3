package neverkept

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"settle.example/settle/marketplace/guests"
)

// Parts of the patterns.
const (
	// then is what comes between a label and its value: "sort code is", "Passport no.:".
	then = `(?:[^\pL\d]|\b(?:is|no|nr|num|number|ref|reference|code|certificate|cert|details|on)\b){0,12}`

	sortCode      = `\d\d(?: ?[-–] ?| )\d\d(?: ?[-–] ?| )\d\d`
	accountNumber = `(?:\d{7,8}|\d{4} \d{4}|\d\d \d\d \d\d \d\d)`
	// between allows for a bank's name, but for no other number.
	between = `\b\D{1,30}\b`

	month = `(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*`
	day   = `(?:\d\d?[-/. ]\d\d?[-/. ]|\d\d?(?:st|nd|rd|th)?(?: of)?[- ]?` + month + `,?[- ]?|` + month + ` \d\d?(?:st|nd|rd|th)?,? )`

	documentLabel = `(?:passport|e?-?visa|brp|cos|sponsorship|ukvi|dbs|ni|nino|national insurance|nhs (?:no|number))`
)

const (
	bankWords phrases = "bank,banking,building society,sort,sortcode,s c,sc,account,acct,acc,a c,bacs," +
		"barclays,hsbc,lloyds,natwest,santander,nationwide,monzo,starling,revolut,tsb,rbs"
	documentWords phrases = "passport,passports,visa,evisa,brp,cos,sponsorship,ukvi,dbs,ni,nino,national insurance"
	birthWords    phrases = "birth,birthdate,birthday,born,dob,d o b"
	shareWords    phrases = "share code,sharecode,right to rent,right to work"
)

// A valueRule finds one way of writing a detail. The groups of its pattern are removed.
type valueRule struct {
	words   phrases // of which the text or its subject needs one. Empty for a shape that cannot be mistaken
	digits  int     // the fewest that the value can have
	pattern func() *regexp.Regexp
}

// valueRules need a word beside most numbers, because 8 digits alone may be a staff number.
var valueRules = []valueRule{
	{"", 13, lazily(`\b(` + sortCode + `)` + between + `(` + accountNumber + `)\b`)},
	{"", 13, lazily(`\b(` + accountNumber + `)` + between + `(` + sortCode + `)\b`)},
	{"", 14, lazily(`\b(\d{6}[\s,/]{1,3}\d{8}|\d{8}[\s,/]{1,3}\d{6})\b`)},
	{"", 12, lazily(`(?i)\b([a-z]{2}\d\d ?[a-z]{4}(?: ?\d){10,18})\b`)}, // an IBAN
	{"", 16, lazily(`\b([2-6]\d{15}|[2-6]\d{3}(?:[ -]\d{4}){3})\b`)},    // a payment card
	{"iban", 8, lazily(`(?i:iban` + then + `)\b([A-Za-z]{2}\d\d(?: ?[A-Z\d]){10,30})\b`)},
	{bankWords, 6, lazily(`(?i)\b(?:sort[ -]?code|sort|s/?c)` + then + `(\d\d[-–./ ]{0,3}\d\d[-–./ ]{0,3}\d\d)\b`)},
	{bankWords, 6, lazily(`(?i)\b(?:account|acct?|a/c)` + then + `(\d{6,18})\b`)},
	{bankWords, 6, lazily(`\b(` + accountNumber + `|\d\d[-–]\d\d[-–]\d\d)\b`)},

	// These are the letters that a National Insurance number can have, and those of the government's example.
	{"", 6, lazily(`\b((?:[A-CEGHJ-PR-TW-Z][A-CEGHJ-NPR-TW-Z]|QQ)(?:[ -]?\d\d){3}[ -]?[A-D]|[a-ceghj-tw-z]{2}\d{6}[a-d])\b`)},
	{documentWords, 6, lazily(`(?i)\b([a-z]{2}(?: ?\d\d){3} ?[a-d])\b`)},

	{"", 4, lazily(`\b(C2G\d[A-Z\d]{7})\b`)}, // a certificate of sponsorship
	{documentWords + ",nhs", 4, lazily(`(?i)\b` + documentLabel + then + `\b((?:[a-z] )?[a-z\d]{6,18}|\d{3,4}(?:[ -]\d{3,4}){1,3})\b`)},
	{documentWords, 6, lazily(`(?i)\b([a-z]{1,3}\d{6,9}[a-z]?|\d{9}|00\d{10})\b`)},
	{shareWords, 1, lazily(`(?i)\bshare ?code` + then + `\b([a-z\d]{3}[ -]?[a-z\d]{3}[ -]?[a-z\d]{3})\b`)},
	{shareWords, 1, lazily(`\b([RSW][A-Z\d]{2}[ -]?[A-Z\d]{3}[ -]?[A-Z\d]{3})\b`)},

	{birthWords, 3, lazily(`(?i)\b(?:birth(?: ?date|day)?|born|d\W?o\W?b)` + then + `(` + day + `(?:\d{4}|\d\d)|\d{4}-\d\d-\d\d|\d{6,8})\b`)},
	{birthWords, 5, lazily(`(?i)\b(` + day + `(?:19\d\d|200\d)|(?:19\d\d|200\d)-\d\d-\d\d)\b`)},

	// Only a label counts. A sentence about someone's religion may be a report of how they are treated.
	{"nationality,citizenship,religion,ethnicity,ethnic,birth", 0, lazily(
		`(?i:\b(?:nationality|citizenship|religion|ethnicity|ethnic (?:group|origin)|(?:country|place) of birth)) ?[:=] *(\pL+(?:[ -]\p{Lu}\pL+)?)`)},
}

// tellingWords has the last word of each phrase in valueRules, so that an ordinary note is not searched for them all.
var tellingWords = sync.OnceValue(func() map[string]bool {
	words := map[string]bool{}
	for _, rule := range valueRules {
		for phrase := range strings.SplitSeq(string(rule.words), ",") {
			words[phrase[strings.LastIndex(phrase, " ")+1:]] = true
		}
	}
	return words
})

// otherNumbers finds the numbers that are plainly something else, which a lead may need.
var otherNumbers = lazily(`(?i)\+\d(?:[ ()-]{0,2}\d){7,13}\b|\b0[1-9]\d(?:[ )-]{0,2}\d){8}\b|` + // phone numbers
	`[\w.+-]+@\S+|\b(?:https?://|www\.)\S+|\b\d{1,5}\.\d{7,}|` +
	`\b(?:staff|employee|payroll|assignment|candidate|booking|ticket|nmc|gmc|phone|tel|mobile|whatsapp|(?:call|ring) me)\b(?: id| pin)?` +
	then + `[a-z]{0,3}\d+`)

func lazily(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}

// Remove replaces each such detail in a text with [guests.RemovedMark]. It cannot recognise one that is only described
// in words, such as an illness.
func Remove(text string) string { return RemoveFrom("", text) }

// RemoveFrom is [Remove] for a text whose subject may say what its numbers are.
func RemoveFrom(subject, text string) string {
	found := find(subject, text)
	if len(found) == 0 {
		return text
	}
	slices.SortFunc(found, func(a, b span) int { return a.from - b.from })

	var rest strings.Builder
	done := 0
	for _, s := range found {
		if s.from >= done {
			rest.WriteString(text[done:s.from] + guests.RemovedMark)
		}
		done = max(done, s.to)
	}
	return rest.String() + text[done:]
}

// A span is part of a text, in bytes.
type span struct{ from, to int }

func find(subject, text string) (found []span) {
	digits := digitsIn(text)
	if !mayHaveDetail(subject, text, digits) {
		return nil
	}
	words := wordsOf(subject + " " + text)
	isTelling := slices.ContainsFunc(strings.Fields(words), func(word string) bool { return tellingWords()[word] })
	for _, rule := range valueRules {
		if digits < rule.digits {
			continue
		}
		if rule.words == "" || isTelling && rule.words.in(words) {
			found = append(found, rule.find(text)...)
		}
	}
	return found
}

// mayHaveDetail spares most cells of a list the rules: names, dates, amounts, phone numbers and email addresses.
func mayHaveDetail(subject, text string, digits int) bool {
	const fewestWithoutLetters = 13 // a sort code and an account number
	letters := 0
	for _, c := range text {
		if unicode.IsLetter(c) {
			letters++
		}
	}
	switch {
	case digits == 0:
		return strings.ContainsAny(text, ":=")
	case subject != "":
		return true
	case letters < 2:
		return digits >= fewestWithoutLetters
	}
	isOneWord := !strings.ContainsFunc(text, unicode.IsSpace)
	return !isOneWord || digits >= 4 && !strings.Contains(text, "@")
}

func (r valueRule) find(text string) (found []span) {
	matches := r.pattern().FindAllStringSubmatchIndex(text, -1)
	if matches == nil {
		return nil
	}
	others := otherNumbers().FindAllStringIndex(text, -1)
	isOther := func(s span) bool {
		return slices.ContainsFunc(others, func(other []int) bool { return other[0] <= s.from && s.to <= other[1] })
	}
	for _, match := range matches {
		var values []span
		digits := 0
		for group := range slices.Chunk(match[2:], 2) {
			values = append(values, span{group[0], group[1]})
			digits += digitsIn(text[group[0]:group[1]])
		}
		if digits >= r.digits && !slices.ContainsFunc(values, isOther) {
			found = append(found, values...)
		}
	}
	return found
}

func digitsIn(text string) (n int) {
	for _, c := range []byte(text) {
		if c >= '0' && c <= '9' {
			n++
		}
	}
	return n
}
