package notice

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/marketplace/payment"
)

// EmailBody is the one layout of emails to hosts, volunteers and guests. It is read from the top: a heading that says
// what happened, the terms, the answer, any steps and who to contact. The plain text and the HTML come from the same
// value, so they have the same words and a quotation of either can be recognised.
type EmailBody []EmailPart

// EmailPart is one paragraph. It usually has only one field set, and is left out if it has none.
type EmailPart struct {
	Heading string
	Text    string // it is the heading of any Steps
	Terms   []payment.Row
	Buttons []Button // the first is the main one
	Steps   []string
	Contact []string
	Small   string
}

// Button starts an email.
type Button struct{ Label, Link string }

// Paragraphs makes a part of each text.
func Paragraphs(texts ...string) (all EmailBody) {
	for _, text := range texts {
		all = append(all, EmailPart{Text: text})
	}
	return all
}

// Text returns the plain text.
func (e EmailBody) Text() string {
	var all []string
	for _, p := range e {
		lines := []string{p.Heading, p.Text}
		for _, row := range p.Terms {
			lines = append(lines, joinNonEmpty(" ", []string{row.Label + ":", row.Value, row.Detail}), row.Note)
		}
		for _, b := range p.Buttons {
			lines = append(lines, b.Label+": <"+b.Link+">")
		}
		for i, step := range p.Steps {
			lines = append(lines, fmt.Sprintf("%d. %s", i+1, step))
		}
		all = append(all, joinNonEmpty("\n", slices.Concat(lines, p.Contact, []string{p.Small})))
	}
	return joinNonEmpty("\n\n", all)
}

func joinNonEmpty(between string, texts []string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), between)
}

var webLink = regexp.MustCompile(`(?i)\S*(://|\bwww\.|\w\.[a-z]{2,}/)\S*`)

// CleanText makes someone's text one line, without links or invisible characters.
func CleanText(text string) string {
	words := strings.FieldsFunc(text, func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) })
	return webLink.ReplaceAllString(strings.Join(words, " "), "[link removed]")
}
