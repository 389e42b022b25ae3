// Package reimport stops a list that is imported again from bringing back values that have since been changed.
//
// Nothing from a list is stored twice. A record's history already has every value that it has had, and a
// [core.ListImported] statement says which of its entries an import wrote. A cell is out of date if the record
// has had its value at any time since this list last changed that cell. If the list has never changed it, or an earlier
// version of Settle did the import, the whole history counts. Any other return to an earlier value needs the user's answer.
package reimport

import (
	"hash/crc32"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

// Offers is [List.What] for offers of help.
const Offers = "offer"

// Tracker is [List.What] for a lead's tracker.
const Tracker = "tracker"

// trackerPaid is [List.What] for [PaidMonthsGiven].
const trackerPaid = "tracker_paid"

// PaidMonthsGiven follows a tracker's stays, once the months that its lead says were paid have been marked.
type PaidMonthsGiven struct{}

// Decide implements [command.Command].
func (PaidMonthsGiven) Decide(command.View) ([]core.Draft, error) {
	return []core.Draft{{Fact: &core.ListImported{What: trackerPaid}}}, nil
}

// KnowsPaidMonths reports whether a tracker wrote an entry, and its lead then said which months had been paid.
func (m *Memory) KnowsPaidMonths(entry core.Ref) bool {
	return m.KindOf(entry) == Tracker && slices.ContainsFunc(m.runs[entry.Device], func(r run) bool {
		return r.What == trackerPaid && r.ref.Seq > entry.Seq
	})
}

// List identifies a file well enough to recognise it, or a newer copy of it, on any computer.
type List struct {
	What         string
	name, layout uint16
}

// ListOf returns the identity of a file from its name and the headings that are read.
func ListOf(what, file string, headings []string) List {
	sum := func(text string) uint16 { return uint16(crc32.ChecksumIEEE([]byte(strings.ToLower(text)))) }
	return List{what, sum(file), sum(strings.Join(slices.Sorted(slices.Values(headings)), "\x00"))}
}

// Statement drafts what must follow the entries that one transaction of an import writes.
func (l List) Statement(v command.View, entries int, answers []core.FormAnswer) []core.Draft {
	if !v.Actor().Roles.Has(core.RoleLead | core.RoleCoordinator) {
		answers = nil
	}
	if entries+len(answers) == 0 {
		return nil
	}
	return []core.Draft{{Fact: &core.ListImported{Entries: entries, What: l.What, Name: l.name, Layout: l.layout, Answers: answers}}}
}

// Undo wraps the command that undoes a transaction of an import, so that the list's values count as new again.
type Undo struct {
	command.Command
	Last core.Ref // of that transaction
}

// Decide implements [command.Command].
func (c Undo) Decide(v command.View) ([]core.Draft, error) {
	memory, err := Read(v, List{})
	if err != nil {
		return nil, err
	}
	if past, ok := command.ViewAs[command.PastView](v); ok {
		v = withoutUndone{past, memory, c.Last}
	}
	drafts, err := c.Command.Decide(v)
	if err != nil || len(drafts) == 0 {
		return nil, err
	}
	return append(drafts, core.Draft{Fact: &core.ListImported{Entries: len(drafts), What: "undo", Undoes: c.Last}}), nil
}

// withoutUndone hides the later imports that have been undone, so that they do not count as changes to a record.
type withoutUndone struct {
	command.PastView
	memory *Memory
	after  core.Ref
}

func (v withoutUndone) Unwrap() command.View { return v.PastView }

func (v withoutUndone) History(id core.ID) ([]*core.Entry, error) {
	all, err := v.PastView.History(id)
	for i, e := range slices.Backward(all) {
		if e.Ref.Device == v.after.Device && e.Ref.Seq <= v.after.Seq {
			return slices.Concat(all[:i], standing(v.memory, all[i:], refOf)), err
		}
	}
	return all, err
}

// run is one transaction of an import or an undo.
type run struct {
	*core.ListImported
	ref core.Ref // of the statement
}

func (r *run) isUndo() bool { return r != nil && !r.Undoes.IsZero() }

// Memory is what all computers know of earlier imports, as it concerns one list.
type Memory struct {
	list     List
	runs     map[core.DeviceID][]run // in the order of each log
	answered map[core.ID]core.Instant
	seen     bool       // a file with this name has been imported
	began    core.Clock // of the first statement; earlier imports left none
}

// Read returns the memory for a list.
func Read(v command.View, list List) (*Memory, error) {
	m := &Memory{list: list, runs: map[core.DeviceID][]run{}, answered: map[core.ID]core.Instant{}}
	all, err := v.Statements(core.ListImported{}.Kind())
	undone := map[core.Ref]bool{}
	for _, s := range slices.Backward(all) {
		f, ok := s.Fact.(*core.ListImported)
		if !ok {
			continue
		}
		m.runs[s.Ref.Device], m.began = append(m.runs[s.Ref.Device], run{f, s.Ref}), s.Clock
		if f.Undoes.Device == s.Ref.Device {
			undone[f.Undoes] = true
		}
		if f.What != list.What || undone[s.Ref] {
			continue
		}
		m.seen = m.seen || f.Name == list.name
		if f.What == Offers && f.Layout != list.layout { // another form asks about other help
			continue
		}
		for _, a := range f.Answers {
			m.answered[a.About] = max(m.answered[a.About], a.At)
		}
	}
	for _, runs := range m.runs {
		slices.SortFunc(runs, func(a, b run) int { return a.ref.Compare(b.ref) })
	}
	return m, err
}

// Answered returns the time of the latest answer that has been imported about a record or member, or zero.
func (m *Memory) Answered(about core.ID) core.Instant { return m.answered[about] }

// Seen reports whether a file with the list's name has been imported.
func (m *Memory) Seen() bool { return m.seen }

// KindOf returns the [List.What] of the import that wrote an entry, or "".
func (m *Memory) KindOf(entry core.Ref) string {
	if r := m.runOf(entry); r != nil {
		return r.What
	}
	return ""
}

// IsUndo reports whether the undoing of an import wrote an entry.
func (m *Memory) IsUndo(entry core.Ref) bool { return m.runOf(entry).isUndo() }

// runOf returns the transaction that wrote an entry, or nil if it was not an import or an undo.
func (m *Memory) runOf(entry core.Ref) *run {
	runs := m.runs[entry.Device]
	i, _ := slices.BinarySearchFunc(runs, entry, func(r run, entry core.Ref) int { return r.ref.Compare(entry) })
	if i == len(runs) || runs[i].ref.Seq-entry.Seq > uint64(runs[i].Entries) {
		return nil
	}
	return &runs[i]
}

// standing removes from a history each undo, with the changes that it undid. The first entry always stays.
func standing[E any](m *Memory, history []E, ref func(E) core.Ref) (kept []E) {
	undone := map[core.Ref]bool{}
	for _, e := range history {
		if r := m.runOf(ref(e)); r.isUndo() {
			undone[r.Undoes], undone[r.ref] = true, true
		}
	}
	for i, e := range history {
		if r := m.runOf(ref(e)); i == 0 || r == nil || !undone[r.ref] {
			kept = append(kept, e)
		}
	}
	return kept
}

func refOf(e *core.Entry) core.Ref { return e.Ref }

// Row compares one row of the list with the history of its record.
type Row struct {
	m *Memory
	v command.View

	answered core.Instant // zero unless the row is a later answer to a form than any that has been imported

	// CorrectsImports lets the row replace what any list of its kind wrote, as if that were its own list.
	CorrectsImports bool

	// GoBack is the user's answer about InDoubt, the details whose listed values another copy of the list has replaced.
	GoBack  core.Switch
	InDoubt []string
	// NeedsAnswer means that the row still has such values, and must not be saved yet.
	NeedsAnswer bool

	// Kept names the details that the row would have changed back, such as "phone number".
	Kept []string
	// Unsure means that the list may have changed: nothing shows what it said about one of those details before.
	Unsure bool
	// OthersNeeds stay although the row leaves them out, because its list did not add them.
	OthersNeeds core.Needs
	// NoteIsFull means that the row's note did not fit after the arrival's own.
	NoteIsFull bool
}

// Row starts the comparison of a row about a record or member. answered is the row's timestamp, or zero.
func (m *Memory) Row(v command.View, about core.ID, answered core.Instant) *Row {
	r := &Row{m: m, v: v}
	if before := m.answered[about]; !before.IsZero() && answered > before {
		r.answered = answered
	}
	return r
}

// Wrote reports whether the row's list, or an earlier copy of it, wrote an entry. A file with a new name continues those
// with the same headings. One whose name is known may be an old copy, so it only continues itself.
func (r *Row) Wrote(entry core.Ref) bool {
	run, list := r.m.runOf(entry), r.m.list
	return run != nil && run.What == list.What &&
		(r.CorrectsImports || run.Name == list.name || run.Layout == list.layout && (!r.m.seen || !r.answered.IsZero()))
}

// sharesHeadings reports whether a file with the row's headings wrote an entry, whatever it was called.
func (r *Row) sharesHeadings(entry core.Ref) bool {
	run := r.m.runOf(entry)
	return run != nil && run.What == r.m.list.What && run.Layout == r.m.list.layout
}

func (r *Row) history(id core.ID) ([]*core.Entry, error) {
	past, ok := command.ViewAs[command.PastView](r.v)
	if !ok {
		return nil, nil
	}
	all, err := past.History(id)
	return imports.WithoutAgreedRents(all), err
}
