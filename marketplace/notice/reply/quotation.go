package reply

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/internal/mailfile"
	"settle.example/settle/internal/written"
)

var (
	// earlierEmail starts a quotation that has no marks and runs to the end, as in Outlook.
	earlierEmail = mailfile.Spaced(`\A(-+\s*(original|forwarded) message\s*-+$|\*?from:\*?\s*[^\d\s].*\n\s*(.*\n\s*)?\*?(sent|date):)`)
	headerField  = regexp.MustCompile(`(?i)^\*?(from|sent|date|to|cc|reply-to|importance|subject):\*?(.*)`)
	// onlyInHeaders tells a quotation from a journey, which can also have From, To and Date.
	onlyInHeaders = regexp.MustCompile(`(?im)\A-|@|^\*?(sent|subject):`)
	// attribution introduces a quotation in Gmail and Apple Mail. Gmail may wrap it.
	attribution = regexp.MustCompile(`(?im)\Aon (\w+,? )?(\w+ )?\d(.*\d:\d\d.*\n[^:\n]*|.*)\bwrote:$`)
	quoteMarks  = regexp.MustCompile(`^[>\s]*`)
	// ownLink is an Accept or Decline link, which a mail program may have wrapped or repeated. Thunderbird wraps it after "?".
	ownLink = regexp.MustCompile(`<[^ <>]*\?\s*subject=[^ <>]*>|[^\s<>]*\?subject=[^\s<>]*`)
	// answerBy matches the letters of the one sentence whose date cannot be worked out later.
	answerBy = regexp.MustCompile(`please(answer|replyyesorno)by[a-z]{3,6}day\d\d?[a-z]{3,9}\d{4}`)
	// leadsNumber is from a colleague's draft, and may only be saved on their computer. Its second form is a [pattern].
	leadsNumber = regexp.MustCompile(`(\d{10,13}|0{1,4})reference`)
	sentenceEnd = strings.NewReplacer(". ", ".\n", "? ", "?\n")
)

// writing is an email's text, without what Settle wrote and the headers of quotations. Empty lines end paragraphs.
type writing struct {
	own    []string // outside the quotation
	inside []string // above or between Settle's lines in the quotation
	below  []string // the rest of the quotation
}

func (w writing) all() string { return strings.Join(slices.Concat(w.own, w.inside, w.below), "\n") }

// readWriting sorts the lines of an email. sent has whatever Settle may have written to the sender.
func (m *Message) readWriting(sent string) writing {
	own, quoted := m.divide()
	inside, below := notSent(quoted, quoted, sent, letters)
	return writing{own, inside, below}
}

// readByPattern is [Message.readWriting] for a reply to an email that asked for no answer.
func (m *Message) readByPattern(sent string) writing {
	own, quoted := m.divide()
	unnamed := strings.Split(withoutNames(strings.Join(quoted, "\n")), "\n")
	inside, below := notSent(quoted, unnamed, withoutNames(sent)+ownLines, pattern)
	if typed(slices.Concat(own, inside)) == nil { // their answer must be somewhere in the quotation
		return m.readWriting(sent)
	}
	return writing{own, inside, below}
}

// divide separates the quotation from the rest.
func (m *Message) divide() (own, quoted []string) {
	lines := strings.Split(strings.NewReplacer("\u00a0", " ", "\u202f", " ", "\ufeff", "", "\u200b", "").Replace(m.Body), "\n")
	marked := make([]bool, len(lines))
	for i, line := range lines {
		marks := quoteMarks.FindString(line)
		lines[i], marked[i] = strings.TrimSpace(line[len(marks):]), strings.Contains(marks, ">")
	}
	toEnd, inHeader, introduced := false, false, false
	for i := 0; i < len(lines); i++ {
		line := lines[i]
		if line != "" {
			ahead := strings.Join(lines[i:min(i+5, len(lines))], "\n")
			if found := attribution.FindString(ahead); found != "" {
				i, introduced = i+strings.Count(found, "\n"), true
				continue
			}
			starts, field := earlierEmail.MatchString(ahead) && onlyInHeaders.MatchString(ahead), headerField.FindStringSubmatch(line)
			toEnd, introduced = toEnd || (starts || introduced) && !marked[i], false
			if inHeader = starts || inHeader && field != nil; inHeader {
				if field == nil || !strings.EqualFold(field[1], "subject") {
					continue
				}
				if inHeader = false; strings.Contains(letters(m.Subject), letters(field[2])) {
					continue
				}
			}
		}
		if toEnd || marked[i] {
			quoted = append(quoted, line)
		} else {
			own = append(own, line)
		}
	}
	if quoted != nil {
		quoted = strings.Split(ownLink.ReplaceAllString(strings.Join(quoted, "\n"), ""), "\n")
	}
	return own, quoted
}

// letters returns what is left of a line after any mail program. Question marks and emoji count: they can be an answer.
func letters(line string) string {
	var all strings.Builder
	for part := range strings.SplitSeq(strings.Map(func(r rune) rune {
		if unicode.Is(unicode.So, r) {
			return '?'
		}
		return r
	}, line), "?") {
		all.WriteString("?" + strings.ReplaceAll(written.Fold(part), " ", ""))
	}
	return all.String()[1:]
}

func sentencesOf(text string) []string {
	return slices.Compact(slices.Sorted(strings.SplitSeq(sentenceEnd.Replace(text), "\n")))
}

// notSent returns the lines that are not made up of whole sentences that were sent, however they are wrapped.
// It judges each line by the key of its counterpart in compared.
func notSent(lines, compared []string, sent string, keyOf func(string) string) (inside, below []string) {
	if lines == nil {
		return nil, nil
	}
	keys, footer := make([]string, len(lines)), footerIn(lines)
	for i, line := range compared {
		keys[i] = keyOf(line)
	}
	text := strings.Join(keys, "")
	left := []byte(text)
	for _, at := range append(answerBy.FindAllStringIndex(text, -1), leadsNumber.FindAllStringIndex(text, -1)...) {
		clear(left[at[0]:at[1]])
	}
	for _, sentence := range sentencesOf(sent) {
		for key, from := keyOf(sentence), 0; strings.Trim(key, "0") != ""; from += len(key) {
			at := strings.Index(text[from:], key)
			if at < 0 {
				break
			}
			from += at
			clear(left[from : from+len(key)])
		}
	}
	for i, key := range keys {
		rest := string(left[:len(key)])
		if left = left[len(key):]; key == "" {
			below = append(below, "")
		} else if strings.Trim(rest, "\x00") != "" {
			below = append(below, lines[i])
		}
		if rest != key && !footer[i] { // it has "Thank you", as Settle's emails do
			inside, below = append(inside, below...), nil
		}
	}
	return inside, below
}
