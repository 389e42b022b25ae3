package spreadsheet

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

var lastDigit = regexp.MustCompile(`^.*\d`)

// FormerSpellings returns how earlier versions read a whole number from Google Sheets, given how it is read now.
func FormerSpellings(text string, isNumber bool) []string {
	if text == "" || !isNumber && !onlyDigits(text) || strings.Contains(text, ".") {
		return nil
	}
	front := lastDigit.FindString(text)
	all := []string{front + ".0" + text[len(front):]}
	if onlyDigits(text) && len(text) > len("9999999") && text[0] != '0' {
		all = append(all, text[:1]+"."+cmp.Or(strings.TrimRight(text[1:], "0"), "0")+"E"+strconv.Itoa(len(text)-1))
	}
	return all
}

func onlyDigits(text string) bool { return strings.Trim(text, "0123456789") == "" }

// formerText returns what earlier versions read in a cell with a number, if FormerSpellings does not give it.
func (s *formatSection) formerText(cell, number, text string) string {
	if s.percent || cell == number || cell == number+".0" && s.decimals == 0 {
		return ""
	}
	mantissa, _, _ := strings.Cut(strings.ToUpper(strings.TrimLeft(cell, "-0.")), "E")
	if len(mantissa) >= 12 { // these were already read by their value
		return ""
	}
	if former := s.showNumber(cell); former != text && !slices.Contains(FormerSpellings(text, true), former) {
		return former
	}
	return ""
}
