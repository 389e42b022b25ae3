package written

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// YesNo reads a yes or a no.
func YesNo(text string) (yes, ok bool) {
	if len(text) > maxValue {
		return false, false
	}
	switch strings.TrimSpace(text) {
	case "✓", "✔", "☑", "✅":
		return true, true
	case "-", "–", "—", "✗", "✘", "☐", "❌":
		return false, true
	}
	switch Fold(text) {
	case "1", "yes", "y", "true", "x", "t", "ja", "yes please", "included", "available", "provided", "on":
		return true, true
	case "0", "no", "n", "false", "f", "nein", "none", "nil", "no thanks", "not included", "not available", "not provided", "unavailable", "without", "off":
		return false, true
	}
	return false, false
}

// Postcode parses a postcode: "gu27xx" is GU2 and 7XX. For an outcode or a sector ("GU2 7"), inward is empty. It does
// not check that the postcode exists.
func Postcode(text string) (outcode, inward string, ok bool) {
	if len(text) > 16 {
		return "", "", false
	}
	parts := strings.Fields(strings.ToUpper(text))
	s := strings.Join(parts, "")
	if len(parts) == 2 && len(parts[1]) == 1 && isDigit(parts[1][0]) && isOutcode(parts[0]) {
		return parts[0], "", true
	}
	if n := len(s) - 3; n >= 2 {
		in := s[n:]
		if in[0] == 'O' { // the letter O typed for zero
			in = "0" + in[1:]
		}
		if isOutcode(s[:n]) && isDigit(in[0]) && isCapital(in[1]) && isCapital(in[2]) {
			return s[:n], in, true
		}
	}
	return s, "", isOutcode(s)
}

// isOutcode reports whether s is one or two letters, a digit, and optionally one more digit or letter.
func isOutcode(s string) bool {
	n := 0
	for n < len(s) && isCapital(s[n]) {
		n++
	}
	rest := s[n:]
	if n < 1 || n > 2 || len(rest) < 1 || len(rest) > 2 || !isDigit(rest[0]) {
		return false
	}
	return len(rest) == 1 || isDigit(rest[1]) || isCapital(rest[1])
}

func isCapital(c byte) bool { return c >= 'A' && c <= 'Z' }
func isDigit(c byte) bool   { return c >= '0' && c <= '9' }

// Telephone returns a telephone number as it is written. A spreadsheet drops the + of a number: eleven to fifteen bare
// digits without a 0 in front get it back.
func Telephone(text string) string {
	text = strings.TrimSpace(text)
	bare := strings.TrimSuffix(text, ".0")
	if len(bare) >= 11 && len(bare) <= 15 && bare[0] != '0' && digitsOf(bare) == bare {
		return "+" + bare
	}
	return text
}

// SameTelephone returns what two spellings of a telephone number have in common: the last nine digits. It is empty
// where fewer are written.
func SameTelephone(text string) string {
	if len(text) > maxValue {
		return ""
	}
	digits := digitsOf(text)
	if len(digits) < 9 {
		return ""
	}
	return digits[len(digits)-9:]
}

func digitsOf(text string) string {
	return strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, text)
}

// SpoiltNumber reports whether a spreadsheet has rounded a long number, 9.198E+11, or shown it as hashes.
func SpoiltNumber(text string) bool {
	text = strings.TrimSpace(text)
	if len(text) > 30 || len(text) < 3 {
		return false
	}
	if strings.Trim(text, "#") == "" {
		return true
	}
	front, exponent, found := strings.Cut(strings.ToUpper(text), "E+")
	return found && exponent != "" && digitsOf(exponent) == exponent && digitsOf(front) != "" && strings.Trim(front, "0123456789.,") == ""
}

// SpoiltLetters reports whether letters of a name were lost when it was saved: Ad?b?y?, or NÃºÃ±ez for Núñez.
func SpoiltLetters(text string) bool {
	before := ' '
	for _, r := range text {
		switch {
		case r == utf8.RuneError,
			r == '?' && unicode.IsLetter(before), before == '?' && unicode.IsLetter(r),
			(before == 'Ã' || before == 'Â' || before == 'Å') && r >= 0x80 && r <= 0xbf:
			return true
		}
		before = r
	}
	return false
}
