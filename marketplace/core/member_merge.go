package core

// MemberMerged is a statement that a member without a computer is a second record of another member. No fold reads it,
// so it changes nobody's roles or keys. Package amend/merge writes it, and [members.MergesIn] says which ones count.
type MemberMerged struct {
	Person ID     `cbor:"1,keyasint"`          // the duplicate
	Into   ID     `cbor:"2,keyasint,omitzero"` // zero undoes the merge
	Org    string `cbor:"3,keyasint"`
}

// Kind implements [Fact].
func (MemberMerged) Kind() string { return "member.merged" }

// Version implements [Fact].
func (MemberMerged) Version() uint { return 1 }

// OwnerOrg returns the organisation whose leads may write this statement.
func (f *MemberMerged) OwnerOrg() string { return f.Org }

// Valid refuses to merge a member into themselves. Into may be zero.
func (f *MemberMerged) Valid(Date) bool {
	return !f.Person.IsZero() && f.Person != f.Into && f.Org != ""
}

// Allows stops people from giving themselves another member's rooms, approval or incidents.
func (f *MemberMerged) Allows(sys *System, a Actor, on Date) bool {
	return a.Person != f.Into && sys.ActsFor(a, f.Org, on)
}
