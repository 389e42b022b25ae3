package marketplace

import "slices"

const (
	maxReplaced = 8  // that a record keeps, the newest
	maxHeads    = 8  // likewise
	maxRead     = 64 // changes that are searched for what a writer had seen; past that they count as having seen it
)

// merger follows the changes of one record through its fold.
type merger struct {
	shape    *recordShape
	edits    map[Ref]*RecordEdited // by the change that each describes
	applied  map[Ref]*RecordEdited // of these, the ones whose change is in effect
	last     Ref                   // the newest change, or the birth
	apart    []HeldField           // fields that others hold than last
	heads    []Ref                 // changes that no later writer had seen
	set      map[value]setting
	replaced []Replaced
}

// value is one fact or field of a record, the other is zero.
type value struct {
	fact  uint
	field Field
}

// setting is the change by which a value came to stand, and who wrote it.
type setting struct {
	entry  Ref
	person ID
}

func newMerger(shape *recordShape, sys *System, entries []*Entry) merger {
	m := merger{shape: shape}
	for _, e := range entries {
		fact, ok := factOf[*RecordEdited](e)
		if !ok || sys == nil || e.Ref.Seq < 2 {
			continue
		}
		if _, outcome, _ := sys.Author(e); outcome != Applied {
			continue
		}
		if m.edits == nil {
			m.edits, m.applied, m.set = map[Ref]*RecordEdited{}, map[Ref]*RecordEdited{}, map[value]setting{}
		}
		m.edits[changeBefore(e)] = fact
	}
	return m
}

// begin names the entry that holds the record before its first change. Later calls do nothing.
func (m *merger) begin(birth Ref) {
	if m.last.IsZero() {
		m.last = birth
	}
}

func changeBefore(e *Entry) Ref { return Ref{Device: e.Ref.Device, Seq: e.Ref.Seq - 1} }

// judge is the verdict on a [RecordEdited]: it is in effect together with its change.
func (m *merger) judge(e *Entry) (Outcome, string) {
	if m.applied[changeBefore(e)] == nil {
		return Void, "misplaced"
	}
	return Applied, ""
}

// mergeChange takes in a change that is in effect and answers the record's facts after it. fix copies from next what rules
// rest on, which older versions must agree on, and tells whether the result is valid; else next stands whole. So does the
// change of an older version, which does not say what it meant.
func mergeChange[F any](m *merger, e *Entry, by ID, stands, next F, fix func(merged *F) bool) F {
	edited := m.edits[e.Ref]
	if edited == nil {
		var kept []HeldField
		for _, f := range m.shape.added {
			kept = append(kept, HeldField{f, heldIn(m.last, m.apart, f)})
		}
		m.last, m.apart, m.heads = e.Ref, kept, nil
		clear(m.set)
		return next
	}
	merged := withFacts(stands, &next, edited.Facts)
	if !fix(&merged) {
		merged = next
	}
	m.applied[e.Ref] = edited
	knew := m.knownTo(edited)
	m.noteReplaced(e, by, edited.Fields, changedFacts(&stands, &merged), knew)
	// The change holds what its writer changed, and a copy of what they had read where that still stands.
	var apart []HeldField
	for _, f := range m.shape.fields {
		holder, read := heldIn(m.last, m.apart, f), edited.Last
		if slices.Contains(m.shape.added, f) {
			read = Ref{}
		}
		if !slices.Contains(edited.Fields, f) && holder != heldIn(read, edited.Apart, f) {
			apart = append(apart, HeldField{f, holder})
		}
	}
	m.last, m.apart, m.heads = e.Ref, apart, newest(append(slices.DeleteFunc(m.heads, knew), e.Ref), maxHeads)
	return merged
}

func newest[T any](all []T, most int) []T { return all[max(0, len(all)-most):] }

// noteReplaced notes whose values a change replaces that its writer had not seen.
func (m *merger) noteReplaced(e *Entry, by ID, fields []Field, facts []uint, knew func(Ref) bool) {
	var all []Replaced
	note := func(v value, name string) {
		if name == "" {
			return
		}
		was, ok := m.set[v]
		m.set[v] = setting{e.Ref, by}
		if !ok || was.entry.Device == e.Ref.Device || knew(was.entry) {
			return
		}
		i := slices.IndexFunc(all, func(r Replaced) bool { return r.Whose == was.person })
		if i < 0 {
			i, all = len(all), append(all, Replaced{Whose: was.person, By: by, At: e.Clock.Instant()})
		}
		if !slices.Contains(all[i].What, name) {
			all[i].What = append(all[i].What, name)
		}
	}
	for _, f := range fields {
		note(value{field: f}, fieldNames[f])
	}
	for _, key := range facts {
		switch {
		case key > partsOfKey:
			note(value{fact: key}, m.shape.facts[key/partsOfKey])
		case !namesParts(facts, key):
			note(value{fact: key}, m.shape.facts[key])
		}
	}
	m.replaced = newest(append(m.replaced, all...), maxReplaced)
}

// knownTo tells which changes a writer had seen: they had read it, or one whose writer had.
func (m *merger) knownTo(edited *RecordEdited) func(Ref) bool {
	seen := map[Ref]bool{}
	next := []*RecordEdited{edited}
	for ; len(next) > 0 && len(seen) < maxRead; next = next[1:] {
		for _, h := range append([]HeldField{{Entry: next[0].Last}}, newest(next[0].Apart, maxRead)...) {
			if before := m.applied[h.Entry]; before != nil && !seen[h.Entry] {
				next = append(next, before)
			}
			seen[h.Entry] = true
		}
	}
	unknown := edited.Last.IsZero() || len(next) > 0
	return func(ref Ref) bool { return unknown || seen[ref] }
}

// result is the entry that holds the record's first field, and what lies beside it.
func (m *merger) result() (Ref, *Merged) {
	main := heldIn(m.last, m.apart, m.shape.fields[0])
	return main, m.beside(main)
}

func (m *merger) beside(main Ref) *Merged {
	all := Merged{Replaced: m.replaced}
	for _, f := range m.shape.fields {
		if holder := heldIn(m.last, m.apart, f); holder != main {
			all.Apart = append(all.Apart, HeldField{f, holder})
		}
	}
	for _, ref := range m.heads {
		if ref != main {
			all.Heads = append(all.Heads, ref)
		}
	}
	if len(all.Apart)+len(all.Heads)+len(all.Replaced) == 0 {
		return nil
	}
	return &all
}
