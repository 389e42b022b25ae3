package replica

import (
	"time"

	"settle.example/settle/sync/oplog"
)

// Effect is an action for the driver. Effects that are a [Task] run on the disk.
type Effect interface{ effect() }

// Send asks the driver to write a frame and then report [Written]. A link has one outstanding Send, plus at most a
// refusal before [Close]. The bytes may be shared: do not change them.
type Send struct {
	Link  LinkID
	Frame []byte
}

// Close asks to close the link once its frames are written. The engine has forgotten it; [Closed] is not needed but
// does no harm.
type Close struct {
	Link   LinkID
	Peer   oplog.DeviceID
	Reason Reason
}

// Admit passes an unknown device's proof to the driver. The driver stores a valid proof and reports [Judged]; otherwise
// it reports [Closed].
type Admit struct {
	Link LinkID
	Peer oplog.DeviceID
	// Proof holds up to MaxProof verified first entries of distinct logs. The last is the peer's; the others may be of
	// its earlier keys.
	Proof []*oplog.Run
}

// Hint reports that the local log has grown, for gossip to spread.
type Hint struct{ Held Held }

// Wake asks for a [Tick] at this time. It replaces any earlier one.
type Wake struct{ At time.Time }

// Notice is an event for a status page or a log. It names devices and nothing personal.
type Notice struct {
	Kind   NoticeKind
	Link   LinkID         // where one is concerned
	Peer   oplog.DeviceID // the device at its other end
	Device oplog.DeviceID // whose log is meant
	Seq    uint64
	Reason Reason        // of PeerRefused
	Blob   BlobID        // of PhotoHeld
	Ahead  time.Duration // of PeerClock
	Err    error         // of RunRefused and DiskFailed
	Level  bool          // of PeerLeft: the peer held nothing that is not here
}

// NoticeKind is the type of a Notice.
type NoticeKind uint8

// The kinds of notices.
const (
	// PeerInStep: peer and engine hold the same, both ways.
	PeerInStep NoticeKind = iota + 1
	// PeerRefused: the peer will not talk to this device, for the Reason given.
	PeerRefused
	// PeerForeign: the peer belongs to another system and was refused.
	PeerForeign
	// RunRefused: entries of Device that the peer sent did not verify.
	RunRefused
	// LogForked: Device signed two histories; its log ends at Seq.
	LogForked
	// OwnLogAhead: the peer has shown entries up to Seq that this device's key signed and the local log lacks. This
	// folder was restored or copied, and needs a new key before it writes.
	OwnLogAhead
	// LogLacking: a hint named Device at Seq, but the log stopped short of it. No link offers more, or none has
	// delivered for Limits.Stall.
	LogLacking
	// DiskFailed: a task failed with Err; it is tried again later.
	DiskFailed
	// OwnLogGaveWay: the store has adopted the peer's history of the local log up to Seq, and continues under a new
	// key. The engine must be replaced.
	OwnLogGaveWay
	// PhotoHeld: the peer has stored the unshared photo Blob.
	PhotoHeld
	// PeerClock: this device's clock is Ahead of a member's, or behind it.
	PeerClock
	// PeerLeft: a link has ended whose peer had confirmed the local log up to Seq.
	PeerLeft
	// PeerOutdated: a member, or a peer that was dialled, has an earlier protocol and was refused.
	PeerOutdated
)

// String returns words for logs.
func (k NoticeKind) String() string {
	return name(k, "nothing", "peer in step", "refused by peer", "peer of another system", "entries refused", "log forked",
		"own log ahead elsewhere", "log lacking", "disk failed", "own log gave way", "photo held", "clocks compared", "peer left",
		"peer of an earlier version")
}

func (Send) effect()   {}
func (Close) effect()  {}
func (Admit) effect()  {}
func (Hint) effect()   {}
func (Wake) effect()   {}
func (Notice) effect() {}
