package signup

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/mailfile"
)

// form is the questions and answers of one offer, which may be blank.
type form struct {
	start, end int // in the text
	cells      []string
	comments   []string
}

// passage is a part of an email that one person sent. A reply or a forwarded email has several.
type passage struct {
	sender   string
	pieces   []piece
	isAppeal bool // so its pieces were typed into it by whoever replied
}

// piece is a line or a form.
type piece struct {
	text string
	form *form
}

// These stand in for longer texts. [unquoted] leaves no control characters.
const formMark, quoteMark = "\x01", "\x02"

var (
	ownSentence = mailfile.Spaced(blankAdvice + `|` + leadAdvice + `|I would like to offer (a room and help|a room|help) to colleagues from overseas\.|\[(cid|image):[^\]]*\]`)
	attribution = regexp.MustCompile(`(?im)^on (\w+,? )?(\w+ )?\d(.*|.*\d:\d\d.*\n.*)\bwrote: *$`)
	fromHeader  = regexp.MustCompile(`(?im)^\*?from:(.*@.*|.*\n\s*\*?(sent|date):.*)`)
	otherHeader = regexp.MustCompile(`(?i)^(sent|date|to|cc|reply-to|importance|subject|attachments|mime-version|content-[\w-]+):`)
)

func quoteDepth(line string) int { return strings.Count(quoteMarks.FindString(line), ">") }

// marked replaces forms and the starts of quotations with marks, and removes standard text. Every line keeps its number.
func marked(text string, forms []form) string {
	breaks := func(s string) string { return strings.Repeat("\n", strings.Count(s, "\n")) }
	var out strings.Builder
	from := 0
	for _, f := range forms {
		out.WriteString(text[from:f.start] + formMark + breaks(text[f.start:f.end]))
		from = f.end
	}
	text = out.String() + text[from:]
	replace := func(pattern *regexp.Regexp, with func(string) string) {
		text = pattern.ReplaceAllStringFunc(text, func(found string) string {
			if strings.Contains(found, formMark) {
				return found
			}
			return with(found)
		})
	}
	sender := func(header string) string {
		_, address := mailfile.SplitSender(header)
		return quoteMark + address + breaks(header)
	}
	replace(attribution, sender)
	replace(fromHeader, sender)
	replace(ownSentence, breaks)
	replace(mailfile.Banner, breaks)
	return text
}

// emailsIn splits unquoted text into emails and their passages. raw is its lines as they came.
func emailsIn(text string, raw []string, forms []form) (all [][]*passage) {
	email := []*passage{{}}
	var inHeader, inStandardText bool
	var standardDepth int
	for i, line := range strings.Split(marked(text, forms), "\n") {
		p, depth := email[len(email)-1], quoteDepth(raw[min(i, len(raw)-1)])
		line = strings.Trim(line, " *")
		inHeader = inHeader && (line == "" || otherHeader.MatchString(line))
		switch {
		case strings.Contains(line, formMark):
			forms, inStandardText = p.addForms(line, forms), false
		case strings.HasPrefix(line, mailfile.EndOfEmail):
			_, sender := mailfile.SplitSender(line)
			email[0].sender = cmp.Or(email[0].sender, sender)
			all, email, inStandardText = append(all, email), []*passage{{}}, false
		case strings.HasPrefix(line, quoteMark):
			email, inHeader, inStandardText = append(email, &passage{sender: line[1:]}), true, false
		case inHeader, line == "":
		case line == appealTitle:
			isQuoted := slices.ContainsFunc(email[:len(email)-1], func(above *passage) bool { return above.pieces != nil })
			if isQuoted || len(p.pieces) <= 1 { // above the title are the trust's name and the lead's introduction
				p.pieces = slices.DeleteFunc(p.pieces, func(x piece) bool { return x.form == nil && len(email) > 1 })
			}
			p.isAppeal, inStandardText, standardDepth = true, true, depth
		case line == appealAfterForm, mailfile.Disclaimer.MatchString(line):
			inStandardText, standardDepth = true, depth
		case inStandardText && depth >= standardDepth && !greeting.MatchString(line):
			inStandardText = !p.isAppeal || !strings.HasSuffix(line, appealBeforeForm)
		default:
			p.pieces = append(p.pieces, piece{text: line})
			inStandardText = inStandardText && depth < standardDepth
		}
	}
	return append(all, email)
}

// Words of the appeal, by which a reply's quotation of it is recognised.
const (
	appealTitle      = "Do you have a spare room?"
	appealBeforeForm = "later."
	appealAfterForm  = "What happens next"
)

// addForms adds a line that has marks for the first of some forms, and returns the rest of them.
func (p *passage) addForms(line string, forms []form) []form {
	for i, text := range strings.Split(line, formMark) {
		if i > 0 {
			p.pieces, forms = append(p.pieces, piece{form: &forms[0]}), forms[1:]
		}
		p.pieces = append(p.pieces, piece{text: strings.TrimSpace(text)})
	}
	return forms
}
