package written

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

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
