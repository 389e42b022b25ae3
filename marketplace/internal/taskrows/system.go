package taskrows

import (
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/undone"
)

// Computer is what this computer has observed. It is empty for anyone but its owner.
type Computer struct {
	Clock      marketplace.ClockOff
	Connected  bool // at least once
	Reissue    Reissue
	ReissuedAt marketplace.Instant
	Rejoined   Rejoined
	SetAside   []SetAside
	Silent     []Silence
	Undone     []undone.Loss
	Ahead      []marketplace.DeviceID // whose future-dated entries are waiting
	DateJumped bool                   // a long way, and no other computer has agreed
	HeldUp     []HeldUp
	Missing    MissingWork
	Stalled    string // why its duties are not being done
}

// MissingWork is what the user saved on another copy of this folder, and a fork has removed. It is zero if there is none.
type MissingWork struct {
	Since, Noticed marketplace.Instant
}

// HeldUp is a booking that is waiting for a computer to be repaired.
type HeldUp struct {
	undone.Booking
	Device marketplace.DeviceID
	Forked bool // otherwise its date is ahead
}

// Rejoined is what is left to do after a computer's data file was replaced.
type Rejoined struct {
	At       marketplace.Instant
	Stranger marketplace.DeviceID // the folder's earlier key, if the invitation was not for that key's owner
	WasNode  bool                 // an earlier key is still the organisation's named node
}

// Reissue is the result of writing a computer's entries again. It is stored as JSON.
type Reissue struct {
	Again, Left int
	About       []string // the topics of the entries counted in Left
	SetBack     bool     // the local log gave way
	Redated     bool     // they had been written under a fast clock
}

// SetAside is the entries that a fork removed and nobody has written again.
type SetAside struct {
	Device  marketplace.DeviceID
	Entries int
	About   []string
	Since   marketplace.Instant
}

// Silence is a node that did not answer.
type Silence struct {
	Device       marketplace.DeviceID
	Heard, Tried marketplace.Instant
}

// Members is the loose ends of removed computers. It is read for registrars and coordinators.
type Members struct {
	Stored    map[marketplace.DeviceID]uint64 // the length of each log whose removal has no date
	Void      []VoidEntry
	Outsiders []Outsider
	Callers   map[marketplace.DeviceID]*marketplace.Entry // reports of removed computers that tried to connect
	Kept      []marketplace.KeptRecords
	Erased    map[marketplace.ID]marketplace.Instant
}

// VoidEntry is an entry about membership that has no effect because its computer was removed.
type VoidEntry struct {
	*marketplace.Entry
	Invitee  string // of an invitation
	LastGood uint64 // of a removal: how much of the removed log was here at the time
}

// Outsider is a computer with work whose invitation is no longer valid.
type Outsider struct {
	Device  marketplace.DeviceID
	Invitee string
}
