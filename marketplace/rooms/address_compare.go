package rooms

import (
	"slices"
	"strings"

	"settle.example/settle/internal/written"
)

// AddressVerdict says whether 2 addresses are of one home.
type AddressVerdict int

// The verdicts.
const (
	SameAddress    AddressVerdict = iota // only spelling or punctuation differs, or a village, town, county or postcode is left out
	UnsureAddress                        // anything between, such as another flat or number: only a person can say
	AnotherAddress                       // the street or the postcode differs
)

// CompareAddresses tells a corrected address from that of another home. Stops and moves both rely on it. It gives the
// same verdict in either order. An empty address contradicts none.
func CompareAddresses(one, other string) AddressVerdict {
	if one == "" || other == "" {
		return SameAddress
	}
	a, b := parseAddress(one), parseAddress(other)
	postcodes := comparePostcodes(a, b)
	switch {
	case postcodes == AnotherAddress:
		return AnotherAddress
	case slices.Equal(a.door(), b.door()) && sameWords(a, b):
		return postcodes
	case a.street != nil && b.street != nil && !sameStreet(a, b) && !samePostcodeAndNumbers(a, b):
		return AnotherAddress
	}
	return UnsureAddress
}

// IsSameAddress reports whether 2 addresses are clearly of one home.
func IsSameAddress(one, other string) bool { return CompareAddresses(one, other) == SameAddress }

// MayBeSameAddress reports whether a stop at one address covers another in the same postcode district. Nobody can be asked, because
// the host must not hear of the stop. So it also covers whatever has the same numbers, and the same postcode or street,
// or the same building's name and postcode.
func MayBeSameAddress(one, other string) bool {
	if one == "" || other == "" {
		return false
	}
	a, b := parseAddress(one), parseAddress(other)
	if IsSameAddress(one, other) || samePostcodeAndNumbers(a, b) || samePostcodeAndName(a, b) {
		return true
	}
	if comparePostcodes(a, b) == AnotherAddress && !samePlaces(a.words[a.places:], b.words[b.places:]) { // 2 villages' High Streets
		return false
	}
	return sameBuilding(a, b) && sameStreet(a, b)
}

// OutcodeIn returns the first part of an address's postcode, if it has one.
func OutcodeIn(text string) string { return parseAddress(text).outcode }

// comparePostcodes is unsure of a single slip, which may also be the next street's postcode.
func comparePostcodes(a, b parsedAddress) AddressVerdict {
	x, y := a.outcode, b.outcode
	if a.inward != "" && b.inward != "" {
		x, y = x+a.inward, y+b.inward
	}
	switch {
	case x == y || x == "" || y == "":
		return SameAddress
	case written.AtMostSlip(x, y):
		return UnsureAddress
	}
	return AnotherAddress
}

func samePostcode(a, b parsedAddress) bool {
	return a.inward != "" && a.outcode == b.outcode && a.inward == b.inward
}

// door returns the flat and the numbers, wherever in the address the flat was written.
func (a parsedAddress) door() []string { return slices.Concat(a.flats, a.numbers) }

func samePostcodeAndNumbers(a, b parsedAddress) bool {
	numbers := func(of parsedAddress) []string {
		return slices.DeleteFunc(of.door(), func(word string) bool { return !hasDigit(word) })
	}
	return samePostcode(a, b) && len(numbers(a)) > 0 && slices.Equal(numbers(a), numbers(b)) && !inUnlikeStreets(a, b)
}

// samePostcodeAndName lets either address leave out anything else, because only the town and postcode are compulsory.
func samePostcodeAndName(a, b parsedAddress) bool {
	if a.name == nil || b.name == nil || !samePostcode(a, b) || inOtherFlats(a, b) {
		return false
	}
	x, y := afterCommonStart(a.name, b.name) // without a comma, a name runs on into the street or town
	return len(x) == 0 || len(y) == 0
}

func inOtherFlats(a, b parsedAddress) bool {
	return a.flats != nil && b.flats != nil && !slices.Equal(a.flats, b.flats)
}

// inUnlikeStreets reports whether 2 numbered houses are in streets whose names no misspelling could confuse. A few postcodes
// have more than one street.
func inUnlikeStreets(a, b parsedAddress) bool {
	if a.numbers == nil || b.numbers == nil || len(a.street) < 2 || len(b.street) < 2 || sameStreet(a, b) {
		return false
	}
	x, y := a.street[0], b.street[0]
	return x[0] != y[0] && !written.AtMostSlip(x, y)
}

// sameBuilding allows one address to leave out the flat, or to write "Flat A, 14" as "14a". A house's name can stand for its number.
func sameBuilding(a, b parsedAddress) bool {
	x, y := strings.Join(a.numbers, " "), strings.Join(b.numbers, " ")
	switch {
	case inOtherFlats(a, b):
		return false
	case x == "" || y == "":
		return a.places > len(a.street) && b.places > len(b.street) && sameWords(a, b)
	}
	return x == y || x+strings.Join(a.flats, "") == y+strings.Join(b.flats, "")
}

// sameWords reports whether both begin with the same building and street, and then differ only in the places that they name.
func sameWords(a, b parsedAddress) bool {
	x, y := afterCommonStart(a.words, b.words)
	if len(x) > len(a.words)-a.places || len(y) > len(b.words)-b.places || slices.ContainsFunc(slices.Concat(x, y), namesDwelling) {
		return false
	}
	return samePostcode(a, b) || samePlaces(x, y)
}

func namesDwelling(word string) bool {
	return slices.Contains(partsOfBuildings, word) || slices.Contains(kindsOfBuildings, word)
}

// samePlaces reports whether one list of places only adds to the other.
func samePlaces(a, b []string) bool { return includesAll(a, b) || includesAll(b, a) }

func includesAll(all, some []string) bool {
	for _, word := range some {
		if !slices.ContainsFunc(all, func(other string) bool { return wordsAlike(word, other) }) {
			return false
		}
	}
	return true
}

func sameStreet(a, b parsedAddress) bool { return a.mentions(b.street) || b.mentions(a.street) }

func (a parsedAddress) mentions(street []string) bool {
	for i := range a.words {
		if _, rest := afterCommonStart(a.words[i:], street); street != nil && len(rest) == 0 {
			return true
		}
	}
	return false
}

// afterCommonStart drops the words with which both lists begin. "Mill Field" is the same as "Millfield".
func afterCommonStart(a, b []string) (restOfA, restOfB []string) {
	for len(a) > 0 && len(b) > 0 {
		switch {
		case len(a) > 1 && a[0]+a[1] == b[0]:
			a, b = a[2:], b[1:]
		case len(b) > 1 && b[0]+b[1] == a[0]:
			a, b = a[1:], b[2:]
		case wordsAlike(a[0], b[0]):
			a, b = a[1:], b[1:]
		default:
			return a, b
		}
	}
	return a, b
}

// wordsAlike allows one slip, but not in the first letter or a very short word. Hill Lane is not Mill Lane.
func wordsAlike(a, b string) bool {
	return written.AtMostSwap(a, b) || max(len(a), len(b)) > 2 && a[0] == b[0] && written.AtMostSlip(a, b)
}
