package spreadsheet

import (
	"fmt"
	"iter"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// OtherCodePage is the error for an unsupported code page. Its value is a garbled word from the text.
type OtherCodePage string

// Error implements error.
func (word OtherCodePage) Error() string {
	return "the file uses a text encoding that Settle cannot read: " + string(word)
}

// foreign returns a word that shows that text was wrongly decoded as Windows-1252: "£ukasz", "Îëåíà", "ÍõÐ¡Ã÷". It
// returns "" if most non-ASCII words look normal. It cannot distinguish Turkish from Icelandic.
func foreign(text string) string {
	first, odd, fine := "", 0, 0
	for word := range accentedWords(text) {
		if !garbled([]rune(word)) {
			fine++
			continue
		}
		if odd++; first == "" {
			first = word
		}
	}
	if odd < fine || odd == 0 {
		return ""
	}
	return first
}

// joining lists the symbols that can occur between letters in ordinary text.
const joining = "’‘“”´·–—…•°º®™©×±½¼¾§«»‹›\u00a0"

// garbled reports whether a word's spelling is impossible in Western European languages.
func garbled(word []rune) bool {
	ascii, beyond := 0, 0
	for i, r := range word {
		before, after := i > 0 && unicode.IsLetter(word[i-1]), i+1 < len(word) && unicode.IsLetter(word[i+1])
		switch {
		case r < 0x80:
			ascii++
			continue
		case unicode.IsLetter(r):
			beyond++
			if unicode.IsUpper(r) && before && unicode.IsLower(word[i-1]) {
				return true
			}
		case strings.ContainsRune(joining, r):
		case before && after:
			return true
		case after && strings.ContainsRune("¯¤¦¨¸ˆ˜", r), before && strings.ContainsRune("‚‰", r), r >= 0x80 && r < 0xa0:
			return true
		case after && (r == '£' && word[i+1] != 'p' && word[i+1] != 'P'): // "£pcm" is a rent
			return true
		}
	}
	return ascii == 0 && beyond > 2
}

// accentedWords returns the words that have a letter and are not all ASCII.
func accentedWords(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return r < 0x80 && !unicode.IsLetter(r) }) {
			if utf8.RuneCountInString(word) < len(word) && strings.ContainsFunc(word, unicode.IsLetter) && !yield(Clip(word, MaxHeading)) {
				return
			}
		}
	}
}

var plausibleLetter = regexp.MustCompile(`\pL[à-ÿ][^A-Z]|\pL’([A-Z]|[st]\b)|[a-z ]–[A-Z ]|\PL[À-Ý][a-z]`)

// plausibleLetters counts the accents, apostrophes and dashes that are where a reader expects them.
func plausibleLetters(text []byte) int { return len(plausibleLetter.FindAllIndex(text, -1)) }

// EncodingWarning quotes the first words whose spelling depends on the code page that was assumed.
func EncodingWarning(text, assumed string) []string {
	var words []string
	for word := range accentedWords(text) {
		if word = Short(word); !strings.HasPrefix(word, "£p") && !slices.Contains(words, word) {
			if words = append(words, word); len(words) == 3 {
				break
			}
		}
	}
	if len(words) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("Settle has assumed that this is a %s text file. Check the spelling of “%s”. "+
		"If any letters are wrong, save the file as .xlsx or “CSV UTF-8”.",
		assumed, strings.Join(words, "”, “"))}
}
