package core

// RecordNoted is a statement that holds a note about a guest or member, or a change to its reminder. Whom it is about,
// what it says and who can read it are all sealed. Package diary writes and reads it.
type RecordNoted struct {
	Org string `cbor:"1,keyasint"`
}

// Kind implements [Fact].
func (RecordNoted) Kind() string { return "record.noted" }

// Version implements [Fact].
func (RecordNoted) Version() uint { return 1 }

// OwnerOrg returns the organisation whose leads may write this statement.
func (f *RecordNoted) OwnerOrg() string { return f.Org }

// Valid requires only the organisation, because the rest is sealed.
func (f *RecordNoted) Valid(Date) bool { return f.Org != "" }
