package written

import (
	"regexp"
	"slices"
	"strings"
)

// Settle's lines are left-to-right. The bidirectional algorithm would misplace the closing bracket of an Arabic or
// Hebrew name, and pull a following date into it. So such a name is ordered as one phrase.

const (
	leftMark  = "\u200e"
	rightMark = "\u200f"

	rtlLetter = `[\x{0591}-\x{05ff}\x{0610}-\x{061a}\x{0620}-\x{065f}\x{066e}-\x{06ef}\x{06fa}-\x{08ff}\x{fb1d}-\x{fdff}\x{fe70}-\x{fefc}]`
	rtlWord   = rtlLetter + `(?:` + rtlLetter + `|[\pM\x{200c}\x{200d}])*`
	numeral   = `\p{Nd}+(?:[.,:/-]\p{Nd}+)*`
)

var (
	// A phrase goes on over further words, numbers and brackets. Brackets with Latin letters count only between words.
	rtlPhrase = regexp.MustCompile(rtlWord + `(?:(?: ?\([^()\n]*\))?[ ./'’،؛-]*` + rtlWord + `|[ ،-]*` + numeral +
		`| ?\([^()\n\p{Latin}]*(?:\)|…)| ?\[[^\[\]\n\p{Latin}]*\]|[…؟])*`)
	rtlPiece = regexp.MustCompile(rtlWord + `|` + numeral + `|\p{Latin}(?:[\p{Latin}\pM\d .'-]*[\p{Latin}\pM\d])?|.`)
	mirrored = strings.NewReplacer("(", ")", ")", "(", "[", "]", "]", "[")
)

// InOrder marks the end of each right-to-left phrase, for programs that order text themselves: mail, a browser. Other
// text stays as it is.
func InOrder(text string) string {
	if !mayRunLeft(text) {
		return text
	}
	return rtlPhrase.ReplaceAllString(text, leftMark+"${0}"+rightMark+leftMark)
}

// AsDrawn puts the words, numbers and brackets of each right-to-left phrase in the order in which they are seen from
// the left. It is for a toolkit that shapes each word rightly and does not order them.
func AsDrawn(line string) string {
	if !mayRunLeft(line) || !rtlPhrase.MatchString(line) {
		return line
	}
	return leftMark + rtlPhrase.ReplaceAllStringFunc(line, func(phrase string) string {
		pieces := rtlPiece.FindAllString(phrase, -1)
		slices.Reverse(pieces)
		return mirrored.Replace(strings.Join(pieces, leftMark)) + leftMark
	})
}

// mayRunLeft returns a quick test that lets nearly all texts skip the search.
func mayRunLeft(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool { return r >= 0x590 && r <= 0x8ff || r >= 0xfb1d && r <= 0xfefc })
}
