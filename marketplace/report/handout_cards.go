package report

import (
	"slices"
	"strings"
)

// Layout is how a handout shows a section together with the minor sections after it.
type Layout string

// The layouts. The zero Layout is a heading followed by text.
const (
	Card   Layout = "card"   // in a box
	Glance Layout = "glance" // a box of short answers, with a panel for each minor heading; its own heading is only spoken
	Folded Layout = "folded" // closed on a screen until the reader opens it, and always printed
	Menu   Layout = "menu"   // a row of buttons, which is only for a web page
)

// Row is a labelled amount or other short value.
type Row struct{ Label, Detail, Value string }

// Call is a button that phones someone. If Contact is anything but one phone number, it is shown as a paragraph.
type Call struct{ Who, Contact string }

func (c Call) text() string { return c.Who + ": " + c.Contact }

// link is empty unless the whole contact can be dialled.
func (c Call) link() string {
	for _, r := range phoneRuns("call " + c.Contact) { // a short number, such as 116 123, is only found after such a word
		if r.Text == c.Contact {
			return r.Link
		}
	}
	return ""
}

// Lines returns the paragraphs, rows and calls as plain text.
func (s Section) Lines() []string {
	all := slices.Clip(s.Paragraphs)
	for _, r := range s.Rows {
		all = append(all, strings.TrimSpace(r.Label+": "+r.Value+" "+r.Detail))
	}
	for _, c := range s.Calls {
		all = append(all, c.text())
	}
	return all
}

// withCardTexts returns a copy with the summary, rows and calls passed through text.
func (s Section) withCardTexts(text func(string) string) Section {
	s.Summary = text(s.Summary)
	s.Rows, s.Calls = slices.Clone(s.Rows), slices.Clone(s.Calls)
	for i, r := range s.Rows {
		s.Rows[i] = Row{text(r.Label), text(r.Detail), text(r.Value)}
	}
	for i, c := range s.Calls {
		s.Calls[i] = Call{text(c.Who), text(c.Contact)}
	}
	return s
}

// splitBefore divides a list in front of each item that starts a group.
func splitBefore[T any](all []T, starts func(T) bool) (groups [][]T) {
	from := 0
	for i := 1; i <= len(all); i++ {
		if i == len(all) || starts(all[i]) {
			groups = append(groups, all[from:i])
			from = i
		}
	}
	return groups
}

// partsOf groups each section with the minor ones after it.
func partsOf(sections []Section) [][]Section {
	return splitBefore(sections, func(s Section) bool { return !s.Minor })
}

// panel is a heading with the sections under it.
type panel = []Section

// bandsOf returns the panels of a [Glance], grouping those that are side by side.
func bandsOf(part []Section) [][]panel {
	panels := splitBefore(part[1:], func(s Section) bool { return s.Heading != "" })
	return splitBefore(panels, func(p panel) bool { return !p[0].Beside })
}
