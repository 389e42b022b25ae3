package report

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/nights"
)

// HelpCounted explains the figures of help.
const HelpCounted = "One-off help, such as a pickup, is counted when it is marked as done. " +
	"It is counted under the date it was arranged for. Ongoing help, such as a buddy or mentor, is counted only once, on " +
	"the date of the first recorded contact. The figures do not include psychological support, help with worship or help " +
	"with no recorded type."

// HelpSuppressed explains the stars and the rounding in a published table of help.
const HelpSuppressed = "A star (*) means the help was given to fewer than 8 people, or by only one volunteer. " +
	"Some other figures are also hidden, to make it harder to work out the small numbers. " +
	"The remaining figures for help are rounded to the nearest 5, so they may not add up to the total."

// WhyWithheld is what to say of help that is Withheld.
func (h Help) WhyWithheld() string {
	return strings.TrimSpace("All the figures are hidden because each one covers fewer than 8 people or only one volunteer. " + h.Scope.howToWiden())
}

// Help is what a report of help given is made of.
type Help struct {
	Scope Ledger // the period, grouping and names; its nights are not used
	nights.HelpCounts
}

// HelpCells holds a figure for each kind of help.
type HelpCells [nights.HelpKinds]Cell

// Published returns the rows and total as they may be shared, and how many rows have a figure withheld. There is no
// total across kinds, so each kind is protected as a table of its own.
func (h Help) Published() (rows []HelpCells, total HelpCells, suppressed int) {
	rows = make([]HelpCells, len(h.Rows))
	for kind := range nights.HelpKinds {
		counts := make([]Count, len(h.Rows))
		for i, r := range h.Rows {
			counts[i] = traceableHelp(r.Of[kind])
		}
		published, whole, _ := Publish(counts, traceableHelp(h.Whole.Of[kind]))
		for i, r := range h.Rows {
			rows[i][kind] = h.cell(r.Of[kind], published[i])
		}
		total[kind] = h.cell(h.Whole.Of[kind], whole)
	}
	for _, row := range rows {
		if slices.Contains(row[:], Suppressed()) {
			suppressed++
		}
	}
	return rows, total, suppressed
}

// traceableHelp treats one volunteer as traceable treats one room.
func traceableHelp(f nights.HelpFigure) Count {
	if f.Volunteers < 2 {
		f.People = min(f.People, 1)
	}
	return Count{People: f.People, Nights: f.Given}
}

// cell rounds, unlike nights: most people have one pickup, so a count of pickups is a count of people.
func (h Help) cell(f nights.HelpFigure, p Published) Cell {
	if !h.Scope.Internal && p.People.kind == KindSuppressed {
		return Suppressed()
	}
	return h.peopleCell(f.Given)
}

func (h Help) peopleCell(n int) Cell {
	if h.Scope.Internal {
		return Int(int64(n))
	}
	return PublishPeople(n)
}

// PublishedWaiting returns Waiting as it may be shared.
func (h Help) PublishedWaiting() Cell { return h.peopleCell(h.Waiting) }

// WaitingNote says how much help is agreed but not counted yet. It is empty if there is none.
func (h Help) WaitingNote() string {
	if h.Waiting == 0 {
		return ""
	}
	if h.PublishedWaiting() == Suppressed() {
		return "Some help has been agreed but is not counted yet, because nobody has recorded that it took place."
	}
	return "Help that has been agreed is not counted until someone records that it took place. People with agreed help still to record: " +
		h.PublishedWaiting().plain() + "."
}

// Withheld reports whether only stars and zeros are left of the help when it is shared.
func (h Help) Withheld() bool {
	rows, total, suppressed := h.Published()
	for _, row := range append(rows, total) {
		if slices.ContainsFunc(row[:], func(c Cell) bool { return c.n > 0 }) {
			return false
		}
	}
	return suppressed > 0
}

// FileName returns the report's file name, with its period and without an extension.
func (h Help) FileName() string { return h.Scope.fileName("help", "volunteers") }

// Table returns the figures, grouped as the scope is.
func (h Help) Table() *Table {
	const unknown = "Not recorded"
	l := h.Scope
	l.By &^= nights.BySupply // help has no room
	l.Group = func(code string) string {
		if code == "" {
			return unknown
		}
		return h.Scope.Group(code)
	}
	t := &Table{Caption: "Help given", Columns: l.columns("Volunteer organisation")}
	keys := make([]Cell, len(t.Columns))
	for kind := range nights.HelpKinds {
		t.Columns = append(t.Columns, Column{Title: kind.Label(), Align: AlignRight})
	}
	rows, total, _ := h.Published()
	if len(keys) == 0 {
		t.Rows = [][]Cell{total[:]}
		return t
	}
	for i, r := range h.Rows {
		key := nights.Row{
			Month: r.Month, HostOrg: r.HostOrg, GuestOrg: r.GuestOrg, Area: cmp.Or(r.Area, unknown), Group: r.Group,
		}
		t.Rows = append(t.Rows, append(l.keys(key), rows[i][:]...))
	}
	keys[0] = Text("Total")
	t.Total = append(keys, total[:]...)
	return t
}

// Report returns the report of help given.
func (h Help) Report() Report {
	r := h.Scope.titled("Help given", h.Scope.period("All dates")+h.Scope.scope("volunteers"))
	return h.withSection(r, "")
}

// AddTo adds the help, if any was given, to a report of nights. Do not use it for CSV: programs expect one table.
func (h Help) AddTo(r Report) Report {
	if len(h.Rows) == 0 {
		return r
	}
	return h.withSection(r, "Help from volunteers")
}

func (h Help) withSection(r Report, heading string) Report {
	section := Section{Heading: heading, Paragraphs: []string{h.WaitingNote()}, Table: h.Table()}
	r.Sections, r.Notes = append(slices.Clip(r.Sections), section), append(slices.Clip(r.Notes), HelpCounted)
	if !h.Scope.Internal {
		r.Notes = withCompareNote(append(r.Notes, HelpSuppressed))
	}
	return r
}
