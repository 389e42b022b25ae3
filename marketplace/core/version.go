package core

// VersionSeen is a statement that a member's device was found to have a version that no longer shares with the author's,
// or that it has been upgraded since. The newest about a device counts.
type VersionSeen struct {
	Device   DeviceID `cbor:"1,keyasint"`
	Outdated bool     `cbor:"2,keyasint,omitzero"`
}

// Kind implements [Fact].
func (VersionSeen) Kind() string { return "version.seen" }

// Version implements [Fact].
func (VersionSeen) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*VersionSeen) OwnerOrg() string { return "" }

// Valid requires a device, but does not check that it is known.
func (f *VersionSeen) Valid(Date) bool { return !f.Device.IsZero() }

// Allows accepts any author, whatever their role.
func (*VersionSeen) Allows(*System, Actor, Date) bool { return true }
