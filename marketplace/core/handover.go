package core

// KeysPassed is a statement that gives a member's later computer the keys of single sealed boxes, which were meant for
// that member already. The keys are sealed to that computer alone, in FieldFileKeys. They copy nothing, so erasing a box
// is still enough.
type KeysPassed struct {
	Person ID        `cbor:"1,keyasint"`
	Device DeviceID  `cbor:"2,keyasint"`
	Sums   [][8]byte `cbor:"3,keyasint"` // a hash of each key, so that others who have it do not pass it again
}

// The sealed fields that let a later computer catch up.
const (
	FieldFileKeys      Field = 215 // of a KeysPassed
	FieldLetterReaders Field = 216 // the keys that a message is sealed to, which its box hides
)

// MaxKeysPassed is how many keys fit in one [KeysPassed].
const MaxKeysPassed = 500

// Kind implements [Fact].
func (KeysPassed) Kind() string { return "keys.passed" }

// Version implements [Fact].
func (KeysPassed) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*KeysPassed) OwnerOrg() string { return "" }

// Valid requires a person, a device and 1 to [MaxKeysPassed] keys.
func (f *KeysPassed) Valid(Date) bool {
	return !f.Person.IsZero() && !f.Device.IsZero() && len(f.Sums) > 0 && len(f.Sums) <= MaxKeysPassed
}

// Allows accepts the member, any lead or a coordinator.
func (f *KeysPassed) Allows(_ *System, a Actor, _ Date) bool {
	return a.Person == f.Person || a.Roles.Has(RoleLead|RoleCoordinator)
}

// MemberLeft is a statement that a member has left, and who takes over their work. No fold reads it: ordinary entries
// remove their access and name the successor. FieldDescription holds the successor's work phone number. Package leaver
// writes and reads it.
type MemberLeft struct {
	Person    ID   `cbor:"1,keyasint"`
	Successor ID   `cbor:"2,keyasint,omitzero"`
	Arrivals  []ID `cbor:"3,keyasint,omitempty"` // whose lead they were, the latest landing first
}

// MaxArrivalsLeft is how many arrivals a [MemberLeft] lists.
const MaxArrivalsLeft = 500

// Kind implements [Fact].
func (MemberLeft) Kind() string { return "member.left" }

// Version implements [Fact].
func (MemberLeft) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*MemberLeft) OwnerOrg() string { return "" }

// Valid accepts a missing successor, but not a member who succeeds themselves.
func (f *MemberLeft) Valid(Date) bool {
	return !f.Person.IsZero() && f.Person != f.Successor && len(f.Arrivals) <= MaxArrivalsLeft
}

// Allows accepts only a registrar or coordinator.
func (*MemberLeft) Allows(_ *System, a Actor, _ Date) bool { return a.Manages() }
