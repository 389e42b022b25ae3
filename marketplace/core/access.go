package core

// The statements of the access log. Package accesslog writes and reads them.

// DetailsSaved says that its author saved personal details to a file. It never says whose they were.
type DetailsSaved struct {
	File   uint8 `cbor:"1,keyasint"`          // the type of file; see accesslog.File
	People int   `cbor:"2,keyasint,omitzero"` // zero if they were not counted
}

// Kind implements [Fact].
func (DetailsSaved) Kind() string { return "details.saved" }

// Version implements [Fact].
func (DetailsSaved) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*DetailsSaved) OwnerOrg() string { return "" }

// Valid accepts any type of file, so that a later version can add one.
func (f *DetailsSaved) Valid(Date) bool { return f.File != 0 && f.People >= 0 }

// Allows accepts any author, whatever their role.
func (*DetailsSaved) Allows(*System, Actor, Date) bool { return true }

// AccessRead says that the user of its author's device has read about some changes of access. It counts only for that
// device and its successors, so nobody can dismiss a warning for somebody else.
type AccessRead struct {
	Changes []Ref `cbor:"1,keyasint"`
}

// Kind implements [Fact].
func (AccessRead) Kind() string { return "access.read" }

// Version implements [Fact].
func (AccessRead) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*AccessRead) OwnerOrg() string { return "" }

// Valid requires at least one change.
func (f *AccessRead) Valid(Date) bool { return len(f.Changes) > 0 }

// Allows accepts any author, because it dismisses only their own warnings.
func (*AccessRead) Allows(*System, Actor, Date) bool { return true }
