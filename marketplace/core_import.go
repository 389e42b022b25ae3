package marketplace

// ListImported is a statement that the entries just before it in its log were written by an import, or by undoing one.
// It holds nothing from the list's cells: what a list said is read from those entries, and is erased with them.
type ListImported struct {
	Entries int    `cbor:"1,keyasint,omitzero"`
	What    string `cbor:"2,keyasint"`          // what the rows are, such as "room"
	Name    uint16 `cbor:"3,keyasint,omitzero"` // a checksum of the file's name, too short to reveal it
	Layout  uint16 `cbor:"4,keyasint,omitzero"` // likewise, of its headings
	// Answers is for the export of a form that has timestamps.
	Answers []FormAnswer `cbor:"5,keyasint,omitempty"`
	Undoes  Ref          `cbor:"6,keyasint,omitzero"` // the statement of the import that these entries undo
}

// FormAnswer says when a form was filled in for a record or a member.
type FormAnswer struct {
	About ID      `cbor:"1,keyasint"`
	At    Instant `cbor:"2,keyasint"`
}

// Kind implements [Fact].
func (ListImported) Kind() string { return "list.imported" }

// Version implements [Fact].
func (ListImported) Version() uint { return 1 }

func (*ListImported) owner() string { return "" }

func (f *ListImported) valid(Date) bool {
	return f.Entries >= 0 && f.Entries <= maxSeq && validKey(f.What) && f.Undoes.Seq <= maxSeq
}

// allows lets anyone describe their own log. The time of an answer can hold back other people's imports.
func (f *ListImported) allows(_ *System, a Actor, _ Date) bool {
	return len(f.Answers) == 0 || a.Roles.Has(RoleLead|RoleCoordinator)
}
