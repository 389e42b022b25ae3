package reply

import (
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/mailfile"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/notice"
)

// headings lists the folded headings of each field.
var headings = map[string][]string{
	"from":    {"from", "from name", "sender", "sender name", "name"},
	"address": {"from address", "from email", "sender address", "sender email", "sender email address", "email", "email address"},
	"subject": {"subject", "subject line"},
	"body":    {"body", "message", "text", "preview", "body preview", "message preview", "snippet"},
}

// IsField reports whether [Mail.Columns] can have this key.
func IsField(name string) bool { return headings[name] != nil }

const (
	headerWithin = 20 // lines
	maxDamaged   = 20 // rows, after which the file is refused
)

// table is the layout of some rows.
type table struct {
	separator rune
	width     int
	columns   map[string]int
}

// readRows reads a table with headings or, failing that, lines copied from an inbox.
func readRows(name, text string, chosen map[string]string) ([]Message, []string, error) {
	lines := strings.Split(strings.TrimSuffix(text, "\x1a"), "\n")
	for i, line := range lines[:min(len(lines), headerWithin)] {
		if t, ok := tableOf(line, chosen); ok {
			return t.read(name, lines, i+1)
		}
	}
	found := readCopied(name, lines)
	if len(found) == 0 {
		return nil, nil, refusal("does not contain any replies that Settle can read. " +
			"Use saved emails (.eml or .msg), or rows with “From” and “Subject” headings.")
	}
	return found, nil, nil
}

func tableOf(line string, chosen map[string]string) (table, bool) {
	for _, separator := range "\t,;|" {
		cells := strings.Split(line, string(separator))
		t := table{separator, len(cells), map[string]int{}}
		for field, known := range headings {
			if heading := chosen[field]; heading != "" {
				known = []string{written.Fold(heading)}
			}
			for _, heading := range slices.Backward(known) { // so that the first wins
				if i := slices.IndexFunc(cells, func(c string) bool { return written.Fold(c) == heading }); i >= 0 {
					t.columns[field] = i
				}
			}
		}
		if t.has("subject") && (t.has("from") || t.has("address")) {
			return t, true
		}
	}
	return table{}, false
}

func (t table) has(field string) bool {
	_, ok := t.columns[field]
	return ok
}

// read reads the rows from a line on. After a damaged row it starts again on the next line.
func (t table) read(name string, lines []string, next int) (found []Message, problems []string, _ error) {
	for next < len(lines) && len(found) <= maxMessages {
		cells, used, err := t.record(lines[next:])
		source := fmt.Sprintf("%s, line %d", name, next+1)
		_, isHeader := tableOf(lines[next], nil)
		switch next += used; {
		case err != nil && len(problems) == maxDamaged:
			return nil, nil, refusal("is damaged. Export the emails again.")
		case err != nil:
			problems = append(problems, oneLine(source, maxShown)+" is missing a closing quotation mark. Export that email again.")
		case !isHeader && strings.TrimSpace(strings.Join(cells, "")) != "":
			found = append(found, t.message(source, cells))
		}
	}
	if len(found)+len(problems) == 0 {
		return nil, nil, refusal("has headings but no emails. Export or copy the emails again.")
	}
	return found, problems, nil
}

// record returns the first record, and how many lines it took.
func (t table) record(lines []string) (cells []string, used int, err error) {
	plain := strings.Split(lines[0], string(t.separator))
	if !slices.ContainsFunc(plain, func(c string) bool { return strings.HasPrefix(strings.TrimSpace(c), `"`) }) {
		return plain, 1, nil
	}
	quotes := 0
	for used < len(lines) && (used == 0 || quotes%2 == 1) {
		quotes += strings.Count(lines[used], `"`)
		used++
	}
	r := csv.NewReader(strings.NewReader(strings.TrimRight(strings.Join(lines[:used], "\n"), " ")))
	r.Comma, r.TrimLeadingSpace = t.separator, t.separator != '\t'
	if cells, err = r.Read(); err == nil || errors.Is(err, io.EOF) {
		return cells, used, nil
	}
	if t.separator == '\t' && !t.has("body") { // Outlook copies a subject's quotation marks as they are
		return plain, 1, nil
	}
	return nil, 1, err
}

func (t table) message(source string, cells []string) Message {
	cell := func(field string) string {
		if i, ok := t.columns[field]; ok && i < len(cells) {
			return strings.TrimSpace(written.FromText(cells[i]))
		}
		return ""
	}
	m := Message{Source: source, Subject: cell("subject"), Body: cell("body"), unseen: !t.has("body")}
	m.Name, m.Address = mailfile.SplitSender(cell("from"))
	_, address := mailfile.SplitSender(cell("address")) // Exchange gives colleagues a directory name here instead
	m.Address = cmp.Or(address, m.Address)
	tooShort := t.has("body") && len(cells) <= t.columns["body"]
	m.partial = tooShort || len(m.Body) > mailfile.MaxText || strings.TrimSpace(strings.Join(cells[min(len(cells), t.width):], "")) != ""
	m.Body = strings.ToValidUTF8(m.Body[:min(len(m.Body), mailfile.MaxText)], "")
	return m
}

// dateOrSize matches the cells that an inbox shows beside each email.
var dateOrSize = regexp.MustCompile(`(?i)^(\d+|[\s/:.,-]|am|pm|[km]?b|today|yesterday|` +
	`(mon|tues?|wed(nes)?|thu(rs)?|fri|sat(ur)?|sun)(day)?|jan|feb|mar|apr|may|jun|jul|aug|sept?|oct|nov|dec)*$`)

// readCopied reads text without headings. Each subject with a reference is an email. The cell or line before it is the
// sender, and whatever follows it is treated as its text.
func readCopied(name string, lines []string) (found []Message) {
	var since []string // the cells since the last subject
	finish := func(text []string) {
		if len(found) > 0 {
			last := &found[len(found)-1]
			last.Body, last.unseen = strings.Join(text, "\n"), len(text) == 0
		}
	}
	for i, line := range lines {
		for cell := range strings.SplitSeq(line, "\t") {
			if _, _, _, isSubject := notice.CutTag(cell); !isSubject {
				if !dateOrSize.MatchString(cell) {
					since = append(since, cell)
				}
				continue
			}
			m := Message{Source: fmt.Sprintf("%s, line %d", name, i+1), Subject: strings.TrimSpace(cell)}
			if last := len(since) - 1; last >= 0 {
				m.Name, m.Address = mailfile.SplitSender(since[last])
				since = since[:last]
			}
			if len(found) == 0 && len(since) > 0 { // rows without a reference, which cannot be told apart
				found = append(found, Message{Source: name + ", line 1", unsorted: true})
			}
			if finish(since); len(found) > maxMessages {
				return found
			}
			found, since = append(found, m), nil
		}
	}
	finish(since)
	return found
}
