// Package house tells a corrected address from the address of another house.
package house

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/internal/differ"
	"settle.example/settle/internal/lazy/regexp"
	"settle.example/settle/marketplace/written"
)

var streetWords = map[string]string{
	"rd": "road", "st": "street", "ln": "lane", "ave": "avenue", "av": "avenue", "cl": "close", "dr": "drive",
	"cres": "crescent", "gdns": "gardens", "ct": "court", "pl": "place", "sq": "square",
}

// Words returns the words of an address, without case, punctuation or abbreviations.
func Words(text string) []string {
	text = strings.NewReplacer("'", "", "’", "").Replace(strings.ToLower(text))
	words := strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	for i, word := range words {
		words[i] = cmp.Or(streetWords[word], word)
	}
	return words
}

var postcode = regexp.MustCompile(`(?i)\b[A-Z]{1,2}[0-9][A-Z0-9]? ?[0-9][A-Z]{2}\b|\b[A-Z]{2}[0-9]{1,2}$`)

// Outcode returns the first part of an address's postcode, if it has one.
func Outcode(text string) string { return parse(text).outcode }

type address struct {
	numbers, names  []string
	outcode, inward string
}

func parse(text string) (a address) {
	for _, found := range postcode.FindAllStringSubmatch(text, -1) {
		a.outcode, a.inward, _ = written.Postcode(found[0])
	}
	for _, word := range Words(postcode.ReplaceAllString(text, "")) {
		if strings.ContainsFunc(word, unicode.IsDigit) {
			a.numbers = append(a.numbers, word)
		} else {
			a.names = append(a.names, word)
		}
	}
	return a
}

// Same reports whether one address only corrects or completes the other. Another number is another house, unless 2 digits
// were swapped: recording a visit again costs less than sending a guest to a house that nobody has seen.
func Same(one, other string) bool {
	a, b := parse(one), parse(other)
	whole := a.inward != "" && b.inward != ""
	switch {
	case !within(a.numbers, b.numbers, differ.AtMostSwap):
		return false
	case whole && !sameButForSlip(a.outcode+a.inward, b.outcode+b.inward):
		return false
	case whole && a.outcode+a.inward == b.outcode+b.inward && a.numbers != nil && b.numbers != nil:
		return true
	}
	return within(a.names, b.names, sameButForSlip)
}

// within reports whether each word of the shorter list is in the longer one.
func within(a, b []string, same func(x, y string) bool) bool {
	if len(a) > len(b) {
		a, b = b, a
	}
	for _, x := range a {
		if !slices.ContainsFunc(b, func(y string) bool { return same(x, y) }) {
			return false
		}
	}
	return true
}

// sameButForSlip only allows a swap in a word of 2 letters, because one other letter is half of it.
func sameButForSlip(a, b string) bool {
	return differ.AtMostSwap(a, b) || max(len(a), len(b)) > 2 && differ.AtMostSlip(a, b)
}
