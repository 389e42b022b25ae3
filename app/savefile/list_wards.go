package savefile

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
	"unicode"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

// Starter is all that a ward manager is told about someone who is joining them.
type Starter struct {
	arrivals.Starter
	Name, Job, Trust string
}

// WardSheet is one manager's starters.
type WardSheet struct {
	Manager, FileName string
	Starters          []Starter
}

// WardSheets returns a sheet for each manager, and how many starters have none. Managers with the same name only share a
// sheet if nothing else tells them apart.
func (l List) WardSheets() (sheets []WardSheet, unmanaged int) {
	type manager struct {
		person               core.ID
		name, contact, trust string
	}
	place, named := map[manager]int{}, map[string]int{}
	for _, s := range l.Starters {
		if s.Manager.Name == "" {
			unmanaged++
			continue
		}
		key := manager{person: s.Manager.Person}
		if key.person.IsZero() {
			key = manager{name: written.Fold(s.Manager.Name), contact: written.Fold(s.Manager.Contact), trust: s.Trust}
		}
		if _, known := place[key]; !known {
			reader := s.Manager.Name + ", " + s.Trust
			words := strings.FieldsFunc(strings.ToLower(reader), func(r rune) bool { return !unicode.IsLetter(r) })
			name := fmt.Sprintf("starters-%.60s", strings.Join(words, "-"))
			if named[name]++; named[name] > 1 {
				name = fmt.Sprint(name, "-", named[name])
			}
			place[key] = len(sheets)
			sheets = append(sheets, WardSheet{Manager: reader, FileName: name + ".pdf"})
		}
		sheets[place[key]].Starters = append(sheets[place[key]].Starters, s)
	}
	return sheets, unmanaged
}

// Write writes a PDF. It has its own order and no filters, because the list's could say who has no bed.
func (s WardSheet) Write(w io.Writer, me command.Me, now time.Time) error {
	table := &report.Table{Columns: []report.Column{{Title: "Name"}, {Title: "Job"}, {Title: "First working day"}, {Title: "Recruitment lead"}}}
	for _, p := range slices.SortedFunc(slices.Values(s.Starters), func(a, b Starter) int {
		return cmp.Or(cmp.Compare(cmp.Or(a.FirstDay, core.MaxDate), cmp.Or(b.FirstDay, core.MaxDate)), cmp.Compare(a.Name, b.Name))
	}) {
		firstDay := cmp.Or(DayCell(p.FirstDay), report.Text(report.NotKnown))
		table.Rows = append(table.Rows, append(TextCells(p.Name, p.Job), firstDay, report.Text(p.Lead.Name)))
	}
	r := report.Report{
		Title: "New starters", Subtitle: "For " + s.Manager, Made: now.In(core.London),
		Sections: []report.Section{{Paragraphs: []string{privacyWarning(me)}, Table: table}},
	}
	return report.WritePDF(w, r.MadeBy(me))
}
