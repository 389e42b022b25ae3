package spreadsheet

import (
	"math/big"
	"regexp"
	"strings"
)

// What a stored number means depends on its column. A reference keeps every digit, and these are the other meanings.

var decimalNumber = regexp.MustCompile(`\d*\.\d+`)

// AsAmount returns a cell's text so that its point can only be the decimal one. Typed, 95.125 could also be 95,125.
func (n StoredNumber) AsAmount(text string) string {
	if !n.IsNumber || !strings.Contains(text, ".") {
		return text
	}
	return decimalNumber.ReplaceAllStringFunc(text, func(number string) string {
		if len(number)-strings.IndexByte(number, '.') == len(".000") {
			return number + "0"
		}
		return number
	})
}

// AsCount returns a cell's text, rounded as the cell shows it: an average of 412.125 people that is shown as 412.
func (n StoredNumber) AsCount(text string) string {
	if !n.IsNumber || !strings.Contains(text, ".") {
		return text
	}
	return n.AsAmount(decimalNumber.ReplaceAllStringFunc(text, func(number string) string {
		exact, ok := new(big.Rat).SetString(number)
		if !ok {
			return number
		}
		if number = exact.FloatString(int(n.places)); n.places == 0 {
			return number
		}
		return strings.TrimSuffix(strings.TrimRight(number, "0"), ".")
	}))
}
