package marketplace

// MemberDated stands behind a removal or a change of roles and says since when that holds. It is a birth that names what it
// is about: the last one counts.
type MemberDated struct {
	Of      Ref     `cbor:"1,keyasint"` // the MemberRevoked or MemberRoles
	Since   Instant `cbor:"2,keyasint"`
	Trusted bool    `cbor:"3,keyasint,omitzero"` // what the owner says of their own log counts
}

// LogHeld says how far its writer held a log when a MemberDated says that it was lost, or, of the writer's own log, how far
// that went when they heard of their new roles.
type LogHeld struct {
	Answers Ref      `cbor:"1,keyasint"` // the MemberDated
	Device  DeviceID `cbor:"2,keyasint"` // whose log
	Seq     uint64   `cbor:"3,keyasint"`
}

// NodePlaced tells others where the computer that writes it is reached: it is always on. The addresses are its text.
type NodePlaced struct{}

func (MemberDated) Kind() string { return "member.dated" }
func (NodePlaced) Kind() string  { return "node.placed" }
func (LogHeld) Kind() string     { return "log.held" }

func (MemberDated) Version() uint { return 1 }
func (NodePlaced) Version() uint  { return 1 }
func (LogHeld) Version() uint     { return 1 }

// LogRewritten says that its writer has written again what was set aside of a log, so that nobody does so twice.
type LogRewritten struct {
	Device  DeviceID `cbor:"1,keyasint"` // whose log
	First   [32]byte `cbor:"2,keyasint"` // SHA-256 of the first entry's body: it tells two histories apart
	Through uint64   `cbor:"3,keyasint"` // the last seq
}

// MemberCalled says that a removed computer called the writer.
type MemberCalled struct {
	Device DeviceID `cbor:"1,keyasint"`
}

func (LogRewritten) Kind() string { return "log.rewritten" }
func (MemberCalled) Kind() string { return "member.called" }

func (LogRewritten) Version() uint { return 1 }
func (MemberCalled) Version() uint { return 1 }
