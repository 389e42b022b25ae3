package core

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// RecordEdited lists the values that the author of a change edited. The change is the previous entry of the same log
// and holds the whole record. Unlisted values stay as they are. It is attached to its record.
type RecordEdited struct {
	Of     ID          `cbor:"1,keyasint"`
	Facts  []uint      `cbor:"2,keyasint,omitempty"` // the keys of the facts that were changed, and of their parts
	Fields []Field     `cbor:"3,keyasint,omitempty"` // the texts and sealed fields that were changed
	Last   Ref         `cbor:"4,keyasint,omitzero"`  // the entry whose private part the author had read; zero if it was unreadable
	Apart  []HeldField `cbor:"5,keyasint,omitempty"` // fields that the author had read in other entries; with Field zero, other changes that they had seen

	// Asked is set by the versions that ask whether a home's new address is a move. Earlier ones guessed.
	Asked bool `cbor:"6,keyasint,omitzero"`
}

// HeldField is a text or sealed field, and the entry whose private part holds it.
type HeldField struct {
	Field Field `cbor:"1,keyasint"`
	Entry Ref   `cbor:"2,keyasint,omitzero"`
}

// Record implements [Attached].
func (f *RecordEdited) Record() ID { return f.Of }

// Kind implements [Fact].
func (RecordEdited) Kind() string { return "record.edited" }

// Version implements [Fact].
func (RecordEdited) Version() uint { return 1 }

// Merged is a record's state from concurrent edits. Records without such edits have none.
type Merged struct {
	Apart    []HeldField // fields held outside the record's main entry
	Heads    []Ref       // changes, except the main entry, that no later author had seen
	Replaced []Replaced  // the newest last
}

// Replaced describes values that a concurrent edit overwrote.
type Replaced struct {
	Whose ID // the author of the overwritten values
	By    ID
	At    Instant
	What  []string // in words: "flight", "nights"
}

// Value returns what m points to, and the zero value for nil.
func (m *Merged) Value() Merged {
	if m == nil {
		return Merged{}
	}
	return *m
}

// RecordShape lists the values that are merged for one kind of record, and their display names.
type RecordShape struct {
	fields []Field // every change holds all of these; the first is never missing
	added  []Field // those that older versions drop; a change holds a copy only if it names the source
	facts  map[uint]string
}

// fieldNames adds to the names in [Personal.Texts], and overrides them.
var fieldNames = map[Field]string{
	FieldEmail: "e-mail", FieldTitle: "title", FieldDescription: "description",
	FieldHouseRules: "house rules", FieldAddress: "address", FieldDoorNotes: "door notes", FieldOffers: "note", FieldVouchedBy: "who vouches",
	FieldGasSafety: "gas check", FieldSmokeAlarm: "smoke alarm", FieldCOAlarm: "carbon monoxide alarm", FieldElectrical: "electrical check",
	FieldNeeds: "needs", FieldLanguages: "languages", FieldRoute: "route", FieldHousehold: "pets, people or availability",
}

// fieldName names a field in a message about a replaced edit. A field without a name is not reported.
func fieldName(field Field) string {
	name := fieldNames[field]
	for _, f := range new(Personal).Texts() {
		if f.Field == field && name == "" {
			return f.Name
		}
	}
	return name
}

// heldIn returns the entry whose private part holds a field.
func heldIn(main Ref, apart []HeldField, f Field) Ref {
	for _, h := range apart {
		if h.Field == f {
			return h.Entry
		}
	}
	return main
}

// A record's facts are identified by CBOR key. A compound fact, such as a room's features, has parts: part n, from 1,
// is key*partsOfKey + n. A key listed without any of its parts means the whole fact.
const partsOfKey = 100

// factKey returns the CBOR key of a struct's field.
func factKey(t reflect.Type, i int) uint {
	digits, _, _ := strings.Cut(t.Field(i).Tag.Get("cbor"), ",")
	key, err := strconv.ParseUint(digits, 10, 8)
	if err != nil {
		panic(err)
	}
	return uint(key)
}

// partsOf returns how many parts a fact has: the bits of a set, the fields of a household.
func partsOf(v reflect.Value) int {
	switch v.Interface().(type) {
	case Features, Included, Needs:
		return v.Type().Bits()
	case Household:
		return v.NumField()
	}
	return 0
}

func sameFact(a, b reflect.Value) bool {
	if a.Kind() == reflect.Slice && a.Len() == 0 && b.Len() == 0 {
		return true
	}
	return reflect.DeepEqual(a.Interface(), b.Interface())
}

// ChangedFacts names the facts, and their parts, in which two records differ.
func ChangedFacts[F any](was, is *F) (keys []uint) {
	from, to := reflect.ValueOf(was).Elem(), reflect.ValueOf(is).Elem()
	for i := range from.NumField() {
		a, b := from.Field(i), to.Field(i)
		if sameFact(a, b) {
			continue
		}
		key := factKey(from.Type(), i)
		found := []uint{key}
		for n := range partsOf(a) {
			if a.CanUint() && (a.Uint()^b.Uint())>>n&1 == 1 || !a.CanUint() && !sameFact(a.Field(n), b.Field(n)) {
				found = append(found, key*partsOfKey+uint(n)+1)
			}
		}
		if partsOf(a) == 0 || len(found) > 1 {
			keys = append(keys, found...)
		}
	}
	return keys
}

// namesParts reports whether keys names any part of a fact.
func namesParts(keys []uint, key uint) bool {
	return slices.ContainsFunc(keys, func(k uint) bool { return k/partsOfKey == key })
}

// withFacts returns current with the listed facts taken from next.
func withFacts[F any](current F, next *F, keys []uint) F {
	to, from := reflect.ValueOf(&current).Elem(), reflect.ValueOf(next).Elem()
	for i := range to.NumField() {
		key, a, b := factKey(to.Type(), i), to.Field(i), from.Field(i)
		if !namesParts(keys, key) {
			if slices.Contains(keys, key) {
				a.Set(b)
			}
			continue
		}
		for n := range partsOf(a) {
			switch {
			case !slices.Contains(keys, key*partsOfKey+uint(n)+1):
			case a.CanUint():
				a.SetUint(a.Uint()&^(1<<n) | b.Uint()&(1<<n))
			default:
				a.Field(n).Set(b.Field(n))
			}
		}
	}
	return current
}

const (
	maxReplaced = 8  // a record keeps only the newest
	maxHeads    = 8  // likewise
	maxRead     = 64 // limits the search for what an author had seen; beyond it, everything counts as seen
)

// merger merges the changes of one record during its fold.
type merger struct {
	shape    *RecordShape
	edits    map[Ref]*RecordEdited // by the change that each describes
	applied  map[Ref]*RecordEdited // of these, the ones whose change is in effect
	last     Ref                   // the newest change, or the birth
	apart    []HeldField           // fields held outside last
	heads    []Ref                 // changes that no later writer had seen
	set      map[value]setting
	replaced []Replaced
}

// value identifies either a fact or a field of a record.
type value struct {
	fact  uint
	field Field
}

// setting is the change that last set a value, and its author.
type setting struct {
	entry  Ref
	person ID
}

func newMerger(shape *RecordShape, sys *System, entries []*Entry) merger {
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

// judge returns the verdict on a [RecordEdited]: it is in effect together with its change.
func (m *merger) judge(e *Entry) (Outcome, string) {
	if m.applied[changeBefore(e)] == nil {
		return Void, "misplaced"
	}
	return Applied, ""
}

// mergeChange merges an applied change and returns the record's new facts. fix copies from next the values that rules
// depend on, because older versions must agree on those, and reports whether the result is valid. If it is not, or if
// the change has no RecordEdited, next replaces everything.
func mergeChange[F any](m *merger, e *Entry, by ID, current, next F, fix func(merged *F) bool) F {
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
	merged := withFacts(current, &next, edited.Facts)
	if !fix(&merged) {
		merged = next
	}
	m.applied[e.Ref] = edited
	knew := m.knownTo(edited)
	m.noteReplaced(e, by, edited.Fields, ChangedFacts(&current, &merged), knew)
	// The change holds the edited fields, and copies of the others if the author had read their current values.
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

func newest[T any](all []T, n int) []T { return all[max(0, len(all)-n):] }

// noteReplaced records the values that a change overwrites although its author had not seen them.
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
		note(value{field: f}, fieldName(f))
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

// knownTo returns a function that reports whether the author had seen a change, directly or through other changes.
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

// result returns the main entry, which holds the record's first field, and the merge state.
func (m *merger) result() (Ref, *Merged) {
	main := heldIn(m.last, m.apart, m.shape.fields[0])
	return main, m.mergeState(main)
}

func (m *merger) mergeState(main Ref) *Merged {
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
