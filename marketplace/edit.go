package marketplace

import (
	"maps"
	"slices"
)

// Merged is what a record keeps of changes that were made apart from each other. A record without any has none.
type Merged struct {
	Apart    []HeldField // fields that other entries hold than the record's main one
	Heads    []Ref       // changes, but for the main entry, that no later writer had seen
	Replaced []Replaced  // the newest last
}

// Replaced is what somebody changed of a record and another changed after them without having seen it.
type Replaced struct {
	Whose ID // who wrote what no longer stands
	By    ID
	At    Instant
	What  []string // in words: "flight", "nights"
}

// Value is what m points to, and the zero value for nil.
func (m *Merged) Value() Merged {
	if m == nil {
		return Merged{}
	}
	return *m
}

// recordShape says what is merged of one kind of record, and what people call it.
type recordShape struct {
	fields []Field // that each change holds whole; the first is never missing
	added  []Field // of these, the ones that older versions drop: a change holds a copy only where it names what it read
	facts  map[uint]string
}

// fieldNames is what people call texts and sealed fields. Nobody is told of one that is not here.
var fieldNames = map[Field]string{
	FieldGivenName: "given name", FieldFamilyName: "family name", FieldPhone: "telephone number", FieldEmail: "e-mail", FieldFlight: "flight",
	FieldTerminal: "terminal", FieldNote: "note", FieldReference: "reference", FieldTitle: "title", FieldDescription: "description",
	FieldHouseRules: "house rules", FieldAddress: "address", FieldDoorNotes: "door notes", FieldOffers: "note", FieldVouchedBy: "who vouches",
	FieldGasSafety: "gas check", FieldSmokeAlarm: "smoke alarm", FieldCOAlarm: "carbon monoxide alarm", FieldElectrical: "electrical check",
	FieldNeeds: "needs", FieldLanguages: "languages", FieldRoute: "route",
}

// partReader reads the texts or the sealed fields of an entry.
type partReader = func(Ref) (map[Field]string, error)

// heldIn is the entry whose private part holds a field.
func heldIn(main Ref, apart []HeldField, f Field) Ref {
	for _, h := range apart {
		if h.Field == f {
			return h.Entry
		}
	}
	return main
}

// gatherFields puts a record's fields together from the entries that hold them.
func gatherFields(main Ref, apart []HeldField, read partReader) (map[Field]string, error) {
	first, err := read(main)
	if err != nil || len(apart) == 0 {
		return first, err
	}
	all := map[Field]string{}
	maps.Copy(all, first)
	for _, h := range apart {
		fields, err := read(h.Entry)
		if err != nil {
			return nil, err
		}
		if text, ok := fields[h.Field]; ok {
			all[h.Field] = text
		} else {
			delete(all, h.Field)
		}
	}
	return all, nil
}

// describe fills in which fields a change alters and which entries its writer had seen.
func (s *recordShape) describe(fact *RecordEdited, main Ref, m Merged, read partReader, next map[Field]string) error {
	was, err := gatherFields(main, m.Apart, read)
	if err != nil {
		return err
	}
	for _, f := range s.fields {
		old, stood := was[f]
		if now, stands := next[f]; old != now || stood != stands {
			fact.Fields = append(fact.Fields, f)
		}
	}
	readable := func(ref Ref) (Ref, error) {
		fields, err := read(ref)
		if _, ok := fields[s.fields[0]]; !ok {
			return Ref{}, err // its fields stay where they are, for those who can read them
		}
		return ref, err
	}
	if fact.Last, err = readable(main); err != nil {
		return err
	}
	for _, h := range m.Apart {
		if h.Entry, err = readable(h.Entry); err != nil {
			return err
		}
		fact.Apart = append(fact.Apart, h)
	}
	for _, f := range s.added {
		if heldIn(main, m.Apart, f) == main {
			fact.Apart = append(fact.Apart, HeldField{f, fact.Last})
		}
	}
	for _, ref := range m.Heads {
		if !slices.ContainsFunc(fact.Apart, func(h HeldField) bool { return h.Entry == ref }) {
			fact.Apart = append(fact.Apart, HeldField{Entry: ref})
		}
	}
	return nil
}
