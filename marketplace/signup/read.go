package signup

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"settle.example/settle/internal/disk"
	"settle.example/settle/internal/mailfile"
	"settle.example/settle/marketplace/core"
)

// Limits on what is read.
const (
	maxText      = 4 << 20
	maxOfferText = 8 << 10
)

// questions are in the order of the columns.
var questions = []string{
	askName, askEmail, askPhone, askTrust, askHelp, askPostcode, askAddress, askRent, askFrom, askUntil,
	askIncludes, askAdults, askChildren, askWomen, askSubmitted,
}

// spaced matches words wherever a mail program has broken the line.
func spaced(words string) string { return strings.ReplaceAll(regexp.QuoteMeta(words), " ", `\s+`) }

var (
	marker   = regexp.MustCompile(`(?i)(` + spaced(firstLine) + `)|` + spaced(lastLine))
	question = func() *regexp.Regexp { // with one group for each. Asterisks are how plain text shows bold
		var each []string
		for _, q := range questions {
			colon := `\*?\s*:`
			if strings.HasSuffix(q, "?") {
				colon = `:?`
			}
			each = append(each, "("+spaced(q)+")"+colon)
		}
		return regexp.MustCompile(`(?i)\*?\b(?:` + strings.Join(each, "|") + `)\*?`)
	}()
	addedQuestion = regexp.MustCompile(`\pL:`)
	bareQuestion  = regexp.MustCompile(`(?im)^(` + askName + `|` + askEmail + `): \S`)
	quoteMarks    = regexp.MustCompile(`(?m)^[ >|]+| >[ >]*( |$)`)
	addedLink     = regexp.MustCompile(`(?i)[<\[(](mailto|tel|https?|x-apple-data-detectors):[^\s>\])]*[>\])]|<\+?[\d(][\d%()+-]*>`)
)

// unquoted undoes what mail programs do to a text, except for wrapping it. Every line keeps its number.
func unquoted(text string) string {
	text = strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n", "\u2028", "\n").Replace(text)
	text = strings.Map(func(c rune) rune {
		switch {
		case c == '\n':
		case unicode.IsSpace(c):
			return ' '
		case c == '\u200c' || c == '\u200d': // part of the spelling of some names
		case unicode.In(c, unicode.Cf, unicode.Cc):
			return -1
		}
		return c
	}, text)
	return quoteMarks.ReplaceAllString(addedLink.ReplaceAllString(text, ""), "$1")
}

var mimeHeader = regexp.MustCompile(`(?i)^([\w.-]+:.*\n([ \t].*\n)*)*(mime-version|content-type):`)

// messageText returns the text of a saved email. Any other text is returned as it is.
func messageText(text string) string {
	if mimeHeader.MatchString(text[:min(len(text), mailfile.MaxText)]) {
		// A boundary is only found if every line ends in the same way.
		if body, err := mailfile.Text([]byte(strings.ReplaceAll(text, "\r\n", "\n"))); err == nil {
			return body
		}
	}
	return text
}

// IsEmail reports whether a text is one or more offer emails, or part of one, rather than a table.
func IsEmail(text string) bool {
	const lookAt = 256 << 10 // a large spreadsheet must not wait for this
	text = messageText(text)
	text = text[:min(len(text), lookAt)]
	if lower := strings.ToLower(text); !strings.Contains(lower, "settle") && !strings.Contains(lower, "name:") {
		return false
	}
	text = unquoted(text)
	return marker.MatchString(text) || len(bareQuestion.FindAllString(text, 2)) == 2
}

// Answers is the offers in a text, as a table.
type Answers struct {
	Questions []string // those that anyone has answered
	Rows      []Row
	Ignored   []Line   // lines in an offer that belong to no answer. They are also among its Words
	Unclaimed []string // words that could be from either of 2 people
}

// Row is one offer.
type Row struct {
	Line  int // where it starts
	Cells []string

	Words  string // whatever else the person wrote, without greetings, signatures or quoted emails
	Sender string // the address that the offer seems to have come from; may be empty
}

// Line is a line of the text.
type Line struct {
	Number int
	Text   string
}

// ReadOffers finds the offers in pasted emails, or in a saved .eml file. An offer that appears twice counts once.
func ReadOffers(text string) (a Answers, _ error) {
	if text = disk.DecodeText([]byte(messageText(text))); len(text) > maxText {
		return a, invalid("This text is too long to read as emails. Paste fewer emails at a time.")
	}
	lines := strings.Split(strings.ReplaceAll(text, "\u2028", "\n"), "\n")
	text = unquoted(text)
	markers, seen := marker.FindAllStringSubmatchIndex(text, -1), map[string]bool{}
	line, counted := 1, 0
	var forms []form
	for i := 0; i < len(markers); i += 2 {
		start := markers[i]
		line, counted = line+strings.Count(text[counted:start[1]], "\n"), start[1]
		switch starts := start[2] >= 0; {
		case !starts:
			return a, invalid("The offer that ends on line %d is missing its first line, “%s”. Copy the whole email and try again.", line, firstLine)
		case i+1 == len(markers) || markers[i+1][2] >= 0 || markers[i+1][0]-start[1] > maxOfferText:
			return a, invalid("The offer that starts on line %d is missing its last line, “%s”. Copy the whole email and try again. "+
				"If the email has been cut short, ask the sender to use “Copy email” and send it again.", line, lastLine)
		}
		inside, earlier := text[start[1]:markers[i+1][0]], len(a.Ignored)
		cells, err := a.readOffer(inside, line)
		if err != nil {
			return a, err
		}
		forms = append(forms, form{start[0], markers[i+1][1], cells, comments(inside, cells, a.Ignored[earlier:])})
		if key := strings.Join(cells, "\n"); !seen[key] && !isBlank(cells) {
			seen[key], a.Rows = true, append(a.Rows, Row{Line: line, Cells: cells})
		}
	}
	if len(a.Rows) == 0 && len(markers) > 0 {
		return a, invalid("The offer in this email has not been filled in. Read the email, and ask the sender for any missing details.")
	}
	if len(a.Rows) == 0 {
		return a, invalid("Settle cannot find an offer in this text. Copy the whole email, including the lines “%s” and “%s”.", firstLine, lastLine)
	}
	err := a.dropCorrected(lines)
	a.addWords(emailsIn(text, lines, forms))
	a.dropUnanswered()
	return a, err
}

// dropCorrected deals with an offer that was edited by hand, and so has the time of the original. The original is the
// one that is quoted more deeply.
func (a *Answers) dropCorrected(lines []string) error {
	depth := func(r Row) int { return quoteDepth(lines[r.Line-1]) }
	var kept []Row
	index := map[[2]string]int{}
	for _, r := range a.Rows {
		key := [2]string{r.Cells[slices.Index(questions, askEmail)], r.Cells[slices.Index(questions, askSubmitted)]}
		switch i, seen := index[key]; {
		case !seen || key[0] == "":
			index[key], kept = len(kept), append(kept, r)
		case key[1] == "" && depth(r) == depth(kept[i]) && kept[i].combine(r):
		case depth(r) < depth(kept[i]):
			kept[i] = r
		case depth(r) == depth(kept[i]):
			return invalid("The offers on lines %d and %d have the same email address and time, but different answers. "+
				"Copy only the correct offer and paste it.", kept[i].Line, r.Line)
		}
	}
	a.Rows = kept
	return nil
}

// readOffer reads the text between an offer's first and last lines.
func (a *Answers) readOffer(text string, first int) ([]string, error) {
	cells, found, width := make([]string, len(questions)), question.FindAllStringSubmatchIndex(text, -1), wrapWidth(text)
	for n, at := range found {
		column, end := slices.IndexFunc(at[2:], func(i int) bool { return i >= 0 })/2, len(text)
		if n+1 < len(found) {
			end = found[n+1][0]
		}
		line := first + strings.Count(text[:at[1]], "\n")
		if cells[column] != "" {
			return nil, invalid("“%s” is answered for a second time on line %d. Delete one of the answers and try again.", questions[column], line)
		}
		before := text[strings.LastIndex(text[:at[1]], "\n")+1 : at[1]]
		cells[column] = a.readAnswer(text[at[1]:end], line, width-utf8.RuneCountInString(before))
	}
	for _, needed := range []string{askName, askHelp} {
		if cells[slices.Index(questions, needed)] == "" && !isBlank(cells) {
			return nil, invalid("The offer that starts on line %d has no answer to “%s”. Ask the sender to send it again.", first, needed)
		}
	}
	return cells, nil
}

// wrapWidth returns the length of the longest line that could have been wrapped.
func wrapWidth(text string) (width int) {
	if !strings.Contains(text, askSubmitted) {
		width = 60 // all the lines of a blank offer are shorter than mail programs allow
	}
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); strings.Contains(line, " ") {
			width = max(width, utf8.RuneCountInString(line))
		}
	}
	return width
}

// readAnswer joins the lines of an answer whose first line had space for so many characters. If the next word would have
// fitted there, the line was not wrapped, and the rest is something that a person has added.
func (a *Answers) readAnswer(text string, line, space int) string {
	const slack = 6 // for letters of different widths
	head, rest, _ := strings.Cut(text, "\n")
	words, more := strings.Fields(head), strings.Fields(rest)
	if len(words) == 0 || len(more) == 0 || !addedQuestion.MatchString(rest) && utf8.RuneCountInString(head+more[0])+slack > space {
		return strings.Join(append(words, more...), " ")
	}
	blank := rest[:strings.Index(rest, more[0])]
	a.Ignored = append(a.Ignored, Line{line + 1 + strings.Count(blank, "\n"), strings.Join(more, " ")})
	return strings.Join(words, " ")
}

func (a *Answers) dropUnanswered() {
	a.Questions = slices.Clone(questions)
	for column := range slices.Backward(questions) {
		if slices.ContainsFunc(a.Rows, func(r Row) bool { return r.Cells[column] != "" }) {
			continue
		}
		a.Questions = slices.Delete(a.Questions, column, column+1)
		for i := range a.Rows {
			a.Rows[i].Cells = slices.Delete(a.Rows[i].Cells, column, column+1)
		}
	}
}

func invalid(format string, args ...any) error {
	return core.Errorf(core.Invalid, format, args...)
}
