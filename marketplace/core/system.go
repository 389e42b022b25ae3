package core

import "slices"

// System is the fold of the system aggregate: members with their devices and roles, rings, organisations and the cap
// policy.
type System struct {
	ID        ID  // the subject of the system's entries
	Founded   Ref // the founding entry; its hash is the system's id on the wire. Its text: FieldTitle names the system, FieldName the founder
	Rehearsal bool
	Roots     [][32]byte
	Persons   map[ID]*Person
	Devices   map[DeviceID]*Device
	Rings     []Ring // in the order they were made
	Orgs      map[string]*Org
	Caps      []Cap // in the order of their entries

	retention map[string]int // days, by organisation

	Invitations []Invitation // that a device can use, in the order of their entries
	Gone        []Device     // devices that joined and were revoked from their first entry, by their ids

	left       map[DeviceID]bool   // revoked because their persons have left
	cuts       map[DeviceID]uint64 // last seq in effect of each revoked device, member or not
	refused    map[DeviceID]bool   // devices whose admission is void
	candidates map[DeviceID]bool   // devices whose first entry could still admit them
	invited    map[Ref]ID          // the person whom each invitation in effect is for

	withdrawn map[Ref]bool            // invitations that nobody can use any more
	ended     map[DeviceID]bool       // revoked by version 1: no successor that comes later in the order
	spared    map[DeviceID][]DeviceID // revoked by version 2: the successors that stay, by their ids
	excluded  map[DeviceID]DeviceID   // successors excluded by that, with their predecessors

	removals       []Removal           // in the order of their entries
	reaches        map[DeviceID]uint64 // how far removed devices' logs count, except for membership
	nodesAnnounced []Node              // each node's latest announcement, sorted by id
	nodesNamed     []NamedNode         // in the order of their entries
	nodesReady     []DeviceID          // see NodeReady
}

// Person is a member: somebody on the staff of one organisation, with roles there.
type Person struct {
	ID    ID
	Org   string
	Roles Roles
	Name  Ref // the entry whose text holds the display name
	Terms []Term

	Renamed     Clock // when the name last changed; zero if it never has
	formerNames []Ref

	Present bool // has an active device
	left    bool // a device was revoked because they left

	voidTerms []Term // roles whose grant has since become void; here Until is the start
}

// Term is a time during which a person held roles: each device's entries up to the seq in Until are judged by it. The
// last term has none.
type Term struct {
	Org   string
	Roles Roles
	Until map[DeviceID]uint64

	held, heard map[DeviceID]uint64 // see Removal
}

// Device is an admitted key with its log.
type Device struct {
	ID        DeviceID
	Person    ID
	Recipient [32]byte
	Joined    Ref
	Of        DeviceID // its predecessor; zero if it was admitted in another way
	Root      bool     // admitted by the recovery file
	Revoked   bool
	LastGood  uint64 // the last seq in effect when revoked
	Left      bool   // revoked because its person has left
}

// Ring is a key that several devices share.
type Ring struct {
	ID        ID
	For       Audience
	Recipient [32]byte
	Made      Ref
	Grants    []Ref // RingGranted entries, whose private parts hold the secret for further devices
	Replaced  bool
}

// Org is an organisation of the system.
type Org struct {
	Code       string
	Type       OrgType
	ValidFrom  Date
	ValidTo    Date // the last day; zero is still open
	Successors []string
	Name       Ref
}

// Cap is one version of the cap policy.
type Cap struct {
	Ref     Ref
	Percent int
	From    Date
	Areas   map[string]CapArea

	Services  Services
	Ceiling   Ref // what a rent above the plain limit names; see CapServiced
	CeilingOf Ref // set where this is no version but the ceiling of one

	HomesOnly bool // its ceiling has no limits, so that organisations' rooms need not be capped; see Cap.Exempts
}

// Standing is the membership status of an entry's device at that entry.
type Standing uint8

// The standings.
const (
	StandingUnknown Standing = iota // its membership has not arrived: the entry waits
	StandingMember
	StandingRevoked // after the last good seq: the entry is void
)

// SystemFounded is the first entry of a system. Its hash is the system's id. It makes its device the first member, and
// its person the holder of the roles that it names.
type SystemFounded struct {
	Nonce     [16]byte   `cbor:"1,keyasint"`
	Rehearsal bool       `cbor:"2,keyasint,omitzero"`
	Roots     [][32]byte `cbor:"3,keyasint"` // ed25519 keys, any of which may admit or replace; private halves are in the recovery file
	Org       string     `cbor:"4,keyasint"`
	Roles     Roles      `cbor:"5,keyasint"`
	Recipient [32]byte   `cbor:"6,keyasint"` // the device's X25519 key, for rings
}

// MemberJoined makes the author's device a member. It is the first entry of the device's log.
type MemberJoined struct {
	Proof      Proof    `cbor:"1,keyasint"`
	Of         DeviceID `cbor:"2,keyasint,omitzero"` // ProofSuccessor: the device whose person this is
	Invitation Ref      `cbor:"3,keyasint,omitzero"` // ProofInvitation
	Person     ID       `cbor:"4,keyasint,omitzero"` // ProofRoot: whose device it becomes
	Signature  []byte   `cbor:"5,keyasint"`          // 64 bytes, over the message that sync/identity defines for the proof
	Recipient  [32]byte `cbor:"6,keyasint"`
}

// Proof says what admits a device.
type Proof uint8

// The proofs.
const (
	ProofInvitation Proof = 1 // the one-use key of an invitation signed this device's key
	ProofSuccessor  Proof = 2 // an older device of the same person signed it (a restore, a second device)
	ProofRoot       Proof = 3 // a root key signed it (from the recovery file)
)

// MemberInvited is a registrar's invitation. It introduces a person, or names one who takes another device.
type MemberInvited struct {
	Person ID       `cbor:"1,keyasint,omitzero"` // zero: a new person, whose id is PersonOf this entry
	Org    string   `cbor:"2,keyasint"`
	Roles  Roles    `cbor:"3,keyasint"`
	Key    [32]byte `cbor:"4,keyasint"` // one-use ed25519 key; zero for a person who is recorded without a device yet
	Until  Instant  `cbor:"5,keyasint,omitzero"`
}

// MemberRoles replaces a person's roles and organisation. What each of their devices wrote up to the seq named here is
// judged by the roles before.
type MemberRoles struct {
	Person ID     `cbor:"1,keyasint"`
	Org    string `cbor:"2,keyasint"`
	Roles  Roles  `cbor:"3,keyasint"`
	Until  []Ref  `cbor:"4,keyasint,omitempty"` // each device's last seq under the old roles
}

// MemberRevoked removes a device: its entries after LastGood are void. Successors that precede it in fold order stay.
// Commands write MemberRevokedV2 instead.
type MemberRevoked struct {
	Device   DeviceID `cbor:"1,keyasint"`
	LastGood uint64   `cbor:"2,keyasint,omitzero"`
	Reason   Reason   `cbor:"3,keyasint,omitzero"`
}

// MemberRevokedV2 is version 2 of MemberRevoked. It also excludes the device's successors, except the listed ones,
// whatever the clocks of their entries.
type MemberRevokedV2 struct {
	Device     DeviceID   `cbor:"1,keyasint"`
	LastGood   uint64     `cbor:"2,keyasint,omitzero"`
	Reason     Reason     `cbor:"3,keyasint,omitzero"`
	Successors []DeviceID `cbor:"4,keyasint,omitempty"` // that the device named while its owner had it
}

// revocation is any version of member.revoked. Folds read only this. The two exported types define the bytes.
type revocation struct {
	MemberRevokedV2
	version uint
}

type revoker interface{ revocation() revocation }

func (f *MemberRevokedV2) revocation() revocation { return revocation{*f, 2} }

func (f *MemberRevoked) revocation() revocation {
	return revocation{MemberRevokedV2{Device: f.Device, LastGood: f.LastGood, Reason: f.Reason}, 1}
}

// MemberUninvited withdraws an invitation. No device that uses it, earlier or later, is admitted unless it is upheld.
type MemberUninvited struct {
	Invitation Ref `cbor:"1,keyasint"`
}

// MemberUpheld admits a device whose invitation was withdrawn or whose predecessor was revoked.
type MemberUpheld struct {
	Device DeviceID `cbor:"1,keyasint"`
}

// RingMade makes a ring. Its private part holds the ring's secret, sealed to devices and perhaps to a recovery ring.
type RingMade struct {
	For       Audience `cbor:"1,keyasint"`
	Recipient [32]byte `cbor:"2,keyasint"` // the ring's X25519 public key
	Replaces  ID       `cbor:"3,keyasint,omitzero"`
}

// RingGranted seals a ring's secret to further devices.
type RingGranted struct {
	Ring    ID         `cbor:"1,keyasint"` // SubjectOf the RingMade entry
	Devices []DeviceID `cbor:"2,keyasint"`
}

// OrgRecorded records or amends an organisation of the system under its ODS code. Its name is text.
type OrgRecorded struct {
	Code       string   `cbor:"1,keyasint"`
	Type       OrgType  `cbor:"2,keyasint,omitzero"`
	ValidFrom  Date     `cbor:"3,keyasint,omitzero"`
	ValidTo    Date     `cbor:"4,keyasint,omitzero"` // the last day
	Successors []string `cbor:"5,keyasint,omitempty"`
}

// OrgType is what an organisation is.
type OrgType uint8

// The types of organisation.
const (
	OrgOther OrgType = iota
	OrgTrust
	OrgICB
	OrgSubICB
	OrgCommunity
	OrgUniversity
	OrgPractice
	OrgCareHome
	OrgHospice
)

// CapSet is a version of the cap policy: a percentage of the estimated average weekly rent of a shared room, for each
// rental area. Rooms name the version that they were priced under.
type CapSet struct {
	Percent int       `cbor:"1,keyasint"` // 1 to 100
	From    Date      `cbor:"2,keyasint"`
	Areas   []CapArea `cbor:"3,keyasint"`
}

// CapArea is one rental area in a cap policy. Where the figures come from is the entry's text.
type CapArea struct {
	Area       string `cbor:"1,keyasint"`          // the broad rental market area's name
	Average    Pence  `cbor:"2,keyasint"`          // estimated average, a week
	Base       Pence  `cbor:"3,keyasint,omitzero"` // the published rate that it is estimated from, a week
	Percentile int    `cbor:"4,keyasint,omitzero"` // of the base: 30 for the Local Housing Allowance
	Sample     int    `cbor:"5,keyasint,omitzero"` // rents in the list behind the estimate
	Effective  Date   `cbor:"6,keyasint,omitzero"` // of the base
	Factor     int    `cbor:"7,keyasint,omitzero"` // median over percentile, in ten-thousandths
}

func (SystemFounded) Kind() string   { return "system.founded" }
func (MemberJoined) Kind() string    { return "member.joined" }
func (MemberInvited) Kind() string   { return "member.invited" }
func (MemberRoles) Kind() string     { return "member.roles" }
func (MemberRevoked) Kind() string   { return "member.revoked" }
func (MemberRevokedV2) Kind() string { return "member.revoked" }
func (MemberUninvited) Kind() string { return "member.uninvited" }
func (MemberUpheld) Kind() string    { return "member.upheld" }
func (RingMade) Kind() string        { return "ring.made" }
func (RingGranted) Kind() string     { return "ring.granted" }
func (OrgRecorded) Kind() string     { return "org.recorded" }
func (CapSet) Kind() string          { return "cap.set" }

func (SystemFounded) Version() uint   { return 1 }
func (MemberJoined) Version() uint    { return 1 }
func (MemberInvited) Version() uint   { return 1 }
func (MemberRoles) Version() uint     { return 1 }
func (MemberRevoked) Version() uint   { return 1 }
func (MemberRevokedV2) Version() uint { return 2 }
func (MemberUninvited) Version() uint { return 1 }
func (MemberUpheld) Version() uint    { return 1 }
func (RingMade) Version() uint        { return 1 }
func (RingGranted) Version() uint     { return 1 }
func (OrgRecorded) Version() uint     { return 1 }
func (CapSet) Version() uint          { return 1 }

// MemberDated gives the effective date of a revocation or change of roles. It is a birth entry that names that entry.
// The last one wins.
type MemberDated struct {
	Of      Ref     `cbor:"1,keyasint"` // the MemberRevoked or MemberRoles
	Since   Instant `cbor:"2,keyasint"`
	Trusted bool    `cbor:"3,keyasint,omitzero"` // the owner's statement about their log counts
}

// LogHeld states how far its author held a log at the time in a MemberDated. About the author's log, it states the
// length when the change of roles arrived.
type LogHeld struct {
	Answers Ref      `cbor:"1,keyasint"` // the MemberDated
	Device  DeviceID `cbor:"2,keyasint"` // whose log
	Seq     uint64   `cbor:"3,keyasint"`
}

// NodePlaced announces that the author's device is always on. Its text holds the addresses.
type NodePlaced struct{}

func (MemberDated) Kind() string { return "member.dated" }
func (NodePlaced) Kind() string  { return "node.placed" }
func (LogHeld) Kind() string     { return "log.held" }

func (MemberDated) Version() uint { return 1 }
func (NodePlaced) Version() uint  { return 1 }
func (LogHeld) Version() uint     { return 1 }

// LogRewritten records that its author has reissued entries removed from a log, so that nobody does so twice.
type LogRewritten struct {
	Device  DeviceID `cbor:"1,keyasint"` // whose log
	First   [32]byte `cbor:"2,keyasint"` // SHA-256 of the first entry's body, which identifies the history
	Through uint64   `cbor:"3,keyasint"` // the last seq
}

// MemberCalled records that a removed device tried to connect to the author.
type MemberCalled struct {
	Device DeviceID `cbor:"1,keyasint"`
}

func (LogRewritten) Kind() string { return "log.rewritten" }
func (MemberCalled) Kind() string { return "member.called" }

func (LogRewritten) Version() uint { return 1 }
func (MemberCalled) Version() uint { return 1 }

// Node is a device that announces that it is always on.
type Node struct {
	Device DeviceID
	Placed Ref // the entry whose text holds its addresses
	At     Instant
}

func (s *System) announceNode(e *Entry) judgement {
	if _, outcome, why := s.Author(e); outcome != Applied {
		return judgement{outcome, why}
	}
	now := Node{Device: e.Ref.Device, Placed: e.Ref, At: e.Clock.Instant()}
	at, known := slices.BinarySearchFunc(s.nodesAnnounced, now, func(a, b Node) int { return CompareDevices(a.Device, b.Device) })
	if known {
		s.nodesAnnounced[at] = now
	} else {
		s.nodesAnnounced = slices.Insert(s.nodesAnnounced, at, now)
	}
	return judgement{Applied, ""}
}

// Actor is the person using a device, according to the membership entries.
type Actor struct {
	Device DeviceID
	Person ID
	Org    string
	Roles  Roles
}
