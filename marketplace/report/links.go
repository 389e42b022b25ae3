package report

import (
	"net/url"
	"regexp"
	"strings"

	"settle.example/settle/internal/email"
)

// run is a part of a paragraph, and where it leads if it is a link.
type run struct{ Text, Link string }

// linkPattern finds web and email addresses as people type them, with or without https://.
var linkPattern = regexp.MustCompile(`(?i)\bhttps?://[^\s<>"“”]+|\b[a-z0-9][a-z0-9._%+'-]*@(?:[a-z0-9-]+\.)+[a-z]{2,}\b|` +
	`\b(?:www(?:\.[a-z0-9-]+){2,}|(?:[a-z0-9-]+\.)+(?-i:uk|org|com|net|info))\b(?:/[^\s<>"“”]*)?|\b(?:[a-z0-9-]+\.)+(?-i:[a-z]{2,6}|UK)/[^\s<>"“”]+`)

// runs divides a paragraph into plain text and links.
func runs(s string) (all []run) {
	done := 0
	for _, at := range findLinks(s) {
		text := trimLink(s[at[0]:at[1]])
		if link := linkTo(text); link != "" {
			all, done = append(append(all, phoneRuns(s[done:at[0]])...), run{text, link}), at[0]+len(text)
		}
	}
	return append(all, phoneRuns(s[done:])...)
}

// findLinks tries the slow pattern only on the words that could hold an address.
func findLinks(s string) (all [][]int) {
	start := 0
	for word := range strings.SplitSeq(s, " ") {
		if strings.Contains(strings.TrimRight(word, "."), ".") || strings.Contains(word, "://") {
			for _, at := range linkPattern.FindAllStringIndex(word, -1) {
				all = append(all, []int{start + at[0], start + at[1]})
			}
		}
		start += len(word) + 1
	}
	return all
}

// trimLink removes the punctuation of the sentence around an address.
func trimLink(s string) string {
	for {
		shorter := strings.TrimRight(s, ".,;:!?'’…।،。")
		for _, pair := range []string{"()", "[]"} {
			if strings.Count(shorter, pair[1:]) > strings.Count(shorter, pair[:1]) {
				shorter = strings.TrimSuffix(shorter, pair[1:])
			}
		}
		if shorter == s {
			return s
		}
		s = shorter
	}
}

func linkTo(text string) string {
	lower := strings.ToLower(text)
	switch host, _, _ := strings.Cut(lower, "/"); {
	case host == "http:" || host == "https:":
	case strings.Contains(host, "@"):
		return email.MailtoLink(text, "", "")
	case host == "gov.uk" || host == "nhs.uk":
		text = "https://www." + host + text[len(host):]
	default:
		text = "https://" + text
	}
	u, err := url.Parse(text)
	if err != nil || u.Host == "" {
		return ""
	}
	return u.String()
}

// face is a style ("" or "B"), a size in points and a colour.
type face struct {
	style  string
	size   float64
	colour string
}

// lines lays out a paragraph of a handout. Every line of a long link opens the whole address.
func (p *pdf) lines(s string, f face, width float64) (all []strip) {
	s = strings.Join(strings.Fields(s), " ") // as wrap joins words
	if s == "" {
		return nil
	}
	p.font(f.style, f.size, f.colour)
	parts, done := runs(s), 0
	// A phone number is wrapped as one word. "!" is as wide as a space.
	joined := groupedNumber.ReplaceAllStringFunc(s, func(number string) string { return strings.ReplaceAll(number, " ", "!") })
	for _, l := range p.wrap(joined, width) {
		from := done + strings.Index(joined[done:], l)
		done = from + len(l)
		text := s[from:done]
		all = append(all, strip{f.size * leading, func(x, y float64) { p.linkedLine(text, parts, from, f, x, y) }})
	}
	return all
}

// linkedLine draws a line that starts at byte from of a paragraph's parts.
func (p *pdf) linkedLine(text string, parts []run, from int, f face, x, y float64) {
	p.font(f.style, f.size, f.colour)
	height, start := f.size*leading, -from
	for _, part := range parts {
		if lo, hi := max(start, 0), min(start+len(part.Text), len(text)); part.Link != "" && lo < hi {
			left, width := x+p.GetStringWidth(text[:lo]), p.GetStringWidth(text[lo:hi])
			p.LinkString(left, y, width, height, part.Link)
			p.draw(f.colour)
			p.SetLineWidth(0.15)
			p.Line(left, y+height*0.84, left+width, y+height*0.84)
		}
		start += len(part.Text)
	}
	p.SetXY(x, y)
	p.CellFormat(0, height, text, "", 0, "L", false, 0, "")
}
