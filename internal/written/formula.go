package written

import (
	"strings"
	"unicode/utf8"
)

// formula lists the characters that can start a spreadsheet formula, in ASCII and full width, and the white space that
// may precede one.
const formula = "=+-@\t\r\n＝＋－＠"

// AsText prefixes an apostrophe to a text that starts like a formula, so that a spreadsheet does not evaluate it.
func AsText(s string) string {
	if first, _ := utf8.DecodeRuneInString(strings.TrimLeft(s, "'")); s != "" && strings.ContainsRune(formula, first) {
		return "'" + s
	}
	return s
}

// FromText takes away the apostrophe that [AsText] put in front.
func FromText(s string) string {
	if rest, ok := strings.CutPrefix(s, "'"); ok && AsText(rest) == s {
		return rest
	}
	return s
}
