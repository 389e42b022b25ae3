package written

import "strings"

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
