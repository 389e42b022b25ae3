package today

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

// Computer is what this computer has observed. It is empty for anyone but its owner.
type Computer struct {
	Clock      computer.ClockOff
	Connected  bool // at least once
	Reissue    Reissue
	ReissuedAt core.Instant
	Rejoined   Rejoined
	SetAside   []SetAside
	Silent     []SilentNode
	Undone     []bookings.ForkLoss
	Ahead      []core.DeviceID // whose future-dated entries are waiting
	DateJumped bool            // a long way, and no other computer has agreed
	HeldUp     []HeldUp
	Missing    MissingWork
	Ended      []EndedLog
	Joined     core.Instant // when its present key did; only known if a log has ended
	Strays     []StrayAnswer
	Stalled    string // why its duties are not being done
}

// MissingWork is what the user saved on another copy of this folder, and a fork has removed. It is zero if there is none.
type MissingWork struct {
	Since, Noticed core.Instant
}

// HeldUp is a booking that is waiting for a computer to be repaired.
type HeldUp struct {
	bookings.Snapshot
	Device core.DeviceID
	Forked bool // otherwise its date is ahead
}

// Rejoined is what is left to do after a computer's data file was replaced.
type Rejoined struct {
	At       core.Instant
	Stranger core.DeviceID // the folder's earlier key, if the invitation was not for that key's owner
	WasNode  bool          // an earlier key is still the organisation's named node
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
	Device  core.DeviceID
	Entries int
	About   []string
	Since   core.Instant
}

// SilentNode is a node that did not answer.
type SilentNode struct {
	Device       core.DeviceID
	Heard, Tried core.Instant
}

// Members is the loose ends of removed computers. It is read for registrars and coordinators.
type Members struct {
	Stored    map[core.DeviceID]uint64 // the length of each log whose removal has no date
	Void      []VoidEntry
	Outsiders []Outsider
	Callers   map[core.DeviceID]*core.Entry // reports of removed computers that tried to connect
	Kept      []command.KeptRecords
}

// VoidEntry is an entry about membership that has no effect because its computer was removed.
type VoidEntry struct {
	*core.Entry
	Invitee  string // of an invitation
	LastGood uint64 // of a removal: how much of the removed log was here at the time
}

// Outsider is a computer with work whose invitation is no longer valid.
type Outsider struct {
	Device  core.DeviceID
	Invitee string
}

// Uncopied is this computer's work that is not known to be on another computer or in a backup.
type Uncopied struct {
	Since     core.Instant // when the oldest was saved; zero if there is none
	Connected core.Instant // the last connection, if that was under a version that kept no receipts
	Alone     bool         // there is no other full computer
	Never     bool         // no backup has been made away from this computer
	Problem   string       // with automatic backups
	Damaged   bool         // the latest of those has damaged records

	Recovery          computer.RecoveryFile
	RecoveryUnheardOf bool // for a registrar: no present registrar is known to have seen it
	Renewal           computer.Renewal

	Automatic  bool            // backups are on
	NotResumed bool            // a backup was recently restored on this new computer, and they have never been on here
	OldKeys    []core.DeviceID // of the computer that made that backup, until they are removed
}
