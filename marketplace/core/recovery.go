package core

// RecoveryChosen is a statement about a recovery file that stands in for a lost one. A registrar makes the file, and the
// owner of each other computer then says whether it may open that computer's backups.
type RecoveryChosen struct {
	Key    [32]byte       `cbor:"1,keyasint"` // the public half of the file's key
	Answer RecoveryAnswer `cbor:"2,keyasint"`
}

// RecoveryAnswer is what someone has done about a new recovery file.
type RecoveryAnswer uint8

// The answers.
const (
	RecoveryMade RecoveryAnswer = iota + 1
	RecoveryAgreed
	RecoveryDeclined
)

// Kind implements [Fact].
func (RecoveryChosen) Kind() string { return "recovery.chosen" }

// Version implements [Fact].
func (RecoveryChosen) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*RecoveryChosen) OwnerOrg() string { return "" }

// Valid does not check that anyone has made the file.
func (f *RecoveryChosen) Valid(Date) bool {
	return f.Key != [32]byte{} && f.Answer >= RecoveryMade && f.Answer <= RecoveryDeclined
}

// Allows lets anyone answer for their own computer.
func (f *RecoveryChosen) Allows(_ *System, a Actor, _ Date) bool {
	return f.Answer != RecoveryMade || a.Roles.Has(RoleRegistrar)
}
