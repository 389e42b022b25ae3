package report

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"

	"codeberg.org/go-fonts/liberation/liberationsansbold"
	"codeberg.org/go-fonts/liberation/liberationsansregular"
	"golang.org/x/image/font/gofont/gobold"
	"golang.org/x/image/font/gofont/goregular"
	"golang.org/x/image/font/sfnt"
)

// fonts is a regular and a bold font, and knows which letters they have.
type fonts struct {
	ttf   [2][]byte
	faces [2]*sfnt.Font
}

// Reports use the Go fonts. Handouts name people, so they use Liberation Sans, which has the accents of Yoruba, Igbo and
// Vietnamese. Each is parsed once.
var (
	loadFont        = sync.OnceValues(func() (*fonts, error) { return parseFonts(goregular.TTF, gobold.TTF) })
	loadHandoutFont = sync.OnceValues(func() (*fonts, error) { return parseFonts(liberationsansregular.TTF, liberationsansbold.TTF) })
)

// fontFor returns the handout font also for a report with a letter that the usual one lacks. The report must be ready.
func fontFor(r Report) (*fonts, error) {
	if r.Handout > 0 {
		return loadHandoutFont()
	}
	usual, err := loadFont()
	if err != nil {
		return nil, err
	}
	buf, enough := &sfnt.Buffer{}, true
	r.withTexts(func(s string) string {
		enough = enough && !strings.ContainsFunc(s, func(c rune) bool { return !usual.has(buf, c) })
		return s
	})
	if enough {
		return usual, nil
	}
	return loadHandoutFont()
}

func parseFonts(regular, bold []byte) (*fonts, error) {
	f := &fonts{ttf: [2][]byte{regular, bold}}
	for i, ttf := range f.ttf {
		face, err := sfnt.Parse(ttf)
		if err != nil {
			return nil, fmt.Errorf("could not load the font for the PDF: %w", err)
		}
		f.faces[i] = face
	}
	return f, nil
}

// has reports whether both fonts have the letter. Beyond the basic plane the
// PDF library has no widths, and it cannot write from right to left.
func (f *fonts) has(buf *sfnt.Buffer, c rune) bool {
	if c >= ' ' && c <= '~' {
		return true
	}
	if c > 0xfff0 || unicode.Is(unicode.Hebrew, c) || c > 0xff && unicode.Is(unicode.Cf, c) {
		return false
	}
	for _, face := range f.faces {
		if i, err := face.GlyphIndex(buf, c); err != nil || i == 0 {
			return false
		}
	}
	return true
}

// fit returns the report with each letter that the fonts lack as a question mark, and a note that says so. A handout
// gets a line to write on instead. The report must be ready, so that nothing else of it is changed.
func (f *fonts) fit(r Report) Report {
	buf, replaced := &sfnt.Buffer{}, false
	text := func(s string) string {
		// The sign for the number of pages is not for texts to use.
		s = strings.ReplaceAll(s, allPages, "(nb)")
		var out strings.Builder
		for _, c := range s {
			switch {
			case f.has(buf, c):
				out.WriteRune(c)
			case r.Handout > 0:
				out.WriteString("__")
			default:
				replaced = true
				out.WriteByte('?')
			}
		}
		return out.String()
	}
	if r = r.withTexts(text); replaced {
		r.Notes = append(slices.Clip(r.Notes), "Question marks replace letters that a PDF cannot show. "+
			"To see them, save this report as a spreadsheet or web page.")
	}
	return r
}

// font chooses style ("" or "B"), size in points and colour (RRGGBB).
func (p *pdf) font(style string, size float64, colour string) {
	p.SetFont("go", style, size)
	p.SetTextColor(rgb(colour))
}

// draw chooses the colour of lines.
func (p *pdf) draw(colour string) { p.SetDrawColor(rgb(colour)) }

// fill sets the background colour.
func (p *pdf) fill(colour string) { p.SetFillColor(rgb(colour)) }

// rgb splits a colour of this package.
func rgb(colour string) (r, g, b int) {
	n, _ := strconv.ParseUint(colour, 16, 24)
	return int(n >> 16), int(n >> 8 & 0xff), int(n & 0xff)
}

// wrap breaks a text into lines no wider than width in the present font, at
// spaces, and inside a word only where the word alone is too wide.
func (p *pdf) wrap(s string, width float64) []string {
	var out []string
	at := ""
	for word := range strings.FieldsSeq(s) {
		if at != "" && p.GetStringWidth(at+" "+word) <= width {
			at += " " + word
			continue
		}
		if at != "" {
			out = append(out, at)
		}
		for p.GetStringWidth(word) > width {
			n := p.fits(word, width)
			out = append(out, word[:n])
			word = word[n:]
		}
		at = word
	}
	if at != "" || len(out) == 0 {
		out = append(out, at)
	}
	return out
}

// fits returns how many bytes of s are no wider than width; at least a letter.
func (p *pdf) fits(s string, width float64) int {
	total, size := 0.0, 0
	for i, c := range s {
		total += p.GetStringWidth(string(c))
		if total > width && i > 0 {
			return i
		}
		size = i + len(string(c))
	}
	return size
}

// truncate shortens a text to one line.
func (p *pdf) truncate(s string, width float64) string {
	if p.GetStringWidth(s) <= width {
		return s
	}
	return s[:p.fits(s, width-p.GetStringWidth("…"))] + "…"
}
