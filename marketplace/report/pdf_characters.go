package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/image/font/sfnt"
)

// placeholder is printed for a symbol that a PDF cannot show.
const placeholder = "□"

// signs has words for the symbols that can reverse the meaning of a sentence.
var signs = map[string]string{
	"✓✔✅☑🗸👍": "[yes]", "✗✘✕✖❌❎☒⛔🚫👎": "[no]", "🚭": "[no smoking]", "⚠❗‼": "[important]", "➡➔➜➤": "→",
}

// Accents above a capital would overlap it. These forms mean the same, with the dot added last.
var capitalsWithTwoAccents = strings.NewReplacer("Ẹ\u0301", "É\u0323", "Ẹ\u0300", "È\u0323", "Ọ\u0301", "Ó\u0323", "Ọ\u0300", "Ò\u0323")

// standIn returns what a handout prints for a character that the fonts lack. It returns false for a letter or a sign of
// money, which nothing can replace.
func standIn(c rune) (string, bool) {
	switch {
	case unicode.Is(unicode.Pd, c):
		return "-", true
	case unicode.In(c, unicode.Cf, unicode.Variation_Selector, unicode.Me), c >= 0x1f3fb && c <= 0x1f3ff: // invisible, or a skin tone
		return "", true
	case !unicode.In(c, unicode.So, unicode.Sk, unicode.Co):
		return "", false
	}
	for symbols, words := range signs {
		if strings.ContainsRune(symbols, c) {
			return words, true
		}
	}
	return placeholder, true
}

// simplify puts stand-ins in place of the symbols that the fonts lack.
func (f *fonts) simplify(s string) string {
	buf := &sfnt.Buffer{}
	var out strings.Builder
	for _, c := range s {
		if f.has(buf, c) {
			out.WriteRune(c)
		} else if text, ok := standIn(c); ok {
			out.WriteString(text)
		} else {
			out.WriteRune(c)
		}
	}
	return capitalsWithTwoAccents.Replace(out.String())
}

// lacking returns the first word of a handout that a PDF cannot show, and the symbols that it replaces.
func lacking(r Report) (word string, symbols []string) {
	r, err := r.ready()
	font, fontErr := loadHandoutFont()
	if err != nil || fontErr != nil {
		return "", nil // WritePDF reports both
	}
	buf := &sfnt.Buffer{}
	for _, s := range append(r.Sections, Section{Paragraphs: append(r.Notes, r.From, r.Title, r.Subtitle)}) {
		for w := range strings.FieldsSeq(s.Heading + " " + strings.Join(s.Lines(), " ")) {
			for _, c := range w {
				if font.has(buf, c) {
					continue
				}
				if text, ok := standIn(c); !ok {
					word = cmp.Or(word, w)
				} else if text != "" && text != "-" && !slices.Contains(symbols, string(c)) {
					symbols = append(symbols, string(c))
				}
			}
		}
	}
	return word, symbols
}

// Unprintable returns a word of a handout that [WritePDF] cannot show, or "".
func Unprintable(r Report) string {
	word, _ := lacking(r)
	return word
}

// PDFWarning tells the person who saves a handout what its PDF will not show as written. It is empty if that is nothing.
func PDFWarning(r Report) string {
	const most = 12
	switch word, symbols := lacking(r); {
	case word != "":
		return fmt.Sprintf("The PDF cannot show “%.24s”. You will see a line to write on instead. "+
			"To keep this text, save the document as a web page.", word)
	case symbols != nil:
		return "The PDF cannot show " + strings.Join(symbols[:min(len(symbols), most)], " ") + ". You will see empty boxes or " +
			"words such as [yes] and [no] instead. To keep the symbols, save the document as a web page."
	}
	return ""
}
