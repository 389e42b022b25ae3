package written

import (
	"strings"
	"unicode"
)

// folds maps letters with diacritics, and ligatures, to plain letters. It covers names from Vietnam, Nigeria and Ghana,
// where many nurses come from.
var folds = func() map[rune]string {
	all := make(map[rune]string, 600)
	for to, from := range map[string]string{
		"a": "àáâãäåāăąǎǟǡǻȁȃȧḁạảấầẩẫậắằẳẵặ", "b": "ḃḅḇɓ", "c": "çćĉċčḉ", "d": "ďḋḍḏḑḓđðɖɗ",
		"e": "èéêëēĕėęěȅȇȩḕḗḙḛḝẹẻẽếềểễệǝəɛ", "f": "ḟƒ", "g": "ĝğġģǧǵḡ", "h": "ĥȟḣḥḧḩḫẖħ",
		"i": "ìíîïĩīĭįǐȉȋḭḯỉịı", "j": "ĵǰ", "k": "ķǩḱḳḵƙĸ", "l": "ĺļľḷḹḻḽłŀ", "m": "ḿṁṃ", "n": "ñńņňǹṅṇṉṋŉŋ",
		"o": "òóôõöōŏőơǒǫǭȍȏȫȭȯȱṍṏṑṓọỏốồổỗộớờởỡợøǿɔ", "p": "ṕṗ", "r": "ŕŗřȑȓṙṛṝṟ", "s": "śŝşšșṡṣṥṧṩ",
		"t": "ţťțṫṭṯṱẗŧ", "u": "ùúûüũūŭůűųưǔǖǘǚǜȕȗṳṵṷṹṻụủứừửữự", "v": "ṽṿ", "w": "ŵẁẃẅẇẉẘ", "x": "ẋẍ",
		"y": "ýÿŷȳẏẙỳỵỷỹƴ", "z": "źżžẑẓẕ", "ae": "æǣǽ", "oe": "œ", "ss": "ß", "th": "þ", "ff": "ﬀ", "fi": "ﬁ", "fl": "ﬂ",
		"α": "ά", "ε": "έ", "η": "ή", "ι": "ΐίϊ", "ο": "ό", "υ": "ΰϋύ", "ω": "ώ", "σ": "ς",
		"а": "ӑӓ", "г": "ѓ", "е": "ѐёӗ", "ж": "ӂӝ", "з": "ӟ", "и": "йѝӣӥ", "к": "ќ", "о": "ӧ", "у": "ўӯӱӳ", "і": "ї",
		" and ": "&", " gbp ": "£", " eur ": "€", " usd ": "$",
	} {
		for _, r := range from {
			all[r] = to
		}
	}
	return all
}()

// Fold returns the text without case, accents, apostrophes and marks, its words one space apart: "O’Brien" is "obrien",
// "Núñez-Gómez" "nunez gomez", "Rent (£ pcm)" "rent gbp pcm". Headings, names, places and searches are compared by it.
func Fold(text string) string {
	var b strings.Builder
	b.Grow(len(text))
	gap := false
	put := func(r rune) {
		if gap && b.Len() > 0 {
			b.WriteByte(' ')
		}
		gap = false
		b.WriteRune(r)
	}
	for _, r := range text {
		switch {
		case r >= 'a' && r <= 'z' || r >= '0' && r <= '9':
			put(r)
			continue
		case r >= 'A' && r <= 'Z':
			put(r + 'a' - 'A')
			continue
		case isApostrophe(r) || isAccent(r):
			continue
		}
		r = unicode.ToLower(r)
		to, known := folds[r]
		switch {
		case known:
			for _, t := range to {
				if t == ' ' {
					gap = true
				} else {
					put(t)
				}
			}
		case unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.IsMark(r):
			put(r)
		default:
			gap = true
		}
	}
	return b.String()
}

// isApostrophe reports whether r is ignored inside a name, like the marks in O'Brien, O’Brien, O`Brien, Ka‘iulani.
func isApostrophe(r rune) bool {
	switch r {
	case '\'', '’', '‘', '‛', 'ʼ', 'ʻ', '\u02b9', '′', '`', '´', '\u00ad', '\u200b', '\u200c', '\u200d', '\ufeff':
		return true
	}
	return false
}

// isAccent reports whether r is a combining accent, or an optional vowel sign of Arabic or Hebrew. The vowel signs of
// Indian scripts count as letters.
func isAccent(r rune) bool {
	return r >= 0x300 && r <= 0x36f || r >= 0x591 && r <= 0x5c7 || r == 0x640 || r >= 0x64b && r <= 0x65f || r == 0x670
}

// Holds reports whether a folded text contains every word of a search, as any part of a word and in any order. An empty
// search matches everything; one of only punctuation matches nothing.
func Holds(folded, search string) bool {
	words, joined := Fold(search), ""
	if words == "" {
		return strings.TrimSpace(search) == ""
	}
	for word := range strings.FieldsSeq(words) {
		if strings.Contains(folded, word) || hasInitials(folded, word) {
			continue
		}
		// One word may be written as two: Abdulrahman, Abdul Rahman.
		if joined == "" {
			joined = strings.ReplaceAll(folded, " ", "")
		}
		if len(word) < 5 || !strings.Contains(joined, word) {
			return false
		}
	}
	return true
}

// hasInitials reports whether a folded text has the letters of a short word as initials: "kp" in "k p anju".
func hasInitials(folded, word string) bool {
	const most = 4
	return len(word) <= most && strings.Contains(" "+folded+" ", " "+strings.Join(strings.Split(word, ""), " ")+" ")
}

// SameText ignores case and spaces, so that "BA 118" is "ba118".
func SameText(a, b string) bool {
	return strings.EqualFold(strings.Join(strings.Fields(a), ""), strings.Join(strings.Fields(b), ""))
}
