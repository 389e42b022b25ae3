package replica

import (
	"time"

	"settle.example/settle/sync/oplog"
)

// Config is what an engine has to know from the start.
type Config struct {
	// System is the id of the system; logs and peers of another are refused.
	System oplog.Hash
	// Self is this device.
	Self oplog.DeviceID
	// AlwaysOn makes the engine fetch photos in advance.
	AlwaysOn bool
	// Proof proves this device's membership. It holds the first entries of its earlier keys' logs, oldest first, and
	// then of the local log, each as a run of one record. It is sent to members that do not know this device, and to
	// dialled strangers. It has at most MaxProof runs and may be empty.
	Proof []*oplog.Run
	// Knows reports whether a device is a known member. If a dialled stranger's proof depends on missing entries, the
	// engine fetches members' logs from it until its admission appears. With nil, such strangers are refused.
	Knows func(oplog.DeviceID) bool
	// GivesWay allows [Log.GiveWay]. If a peer holds another history of the local log, as after a rollback
	// of the folder, the unshared local entries give way and no fork is proven.
	GivesWay bool
	// Shared is the seq up to which peers have confirmed the local log. Those entries never give way.
	Shared uint64
	// Clock returns the time that is sent to peers and compared with theirs. With nil it is the step's time.
	Clock func() time.Time
	// Limits bounds memory and timeouts. The zero value means DefaultLimits.
	Limits Limits
}

// MaxProof bounds the number of logs in a proof.
const MaxProof = 8

// Limits bounds what an engine holds in memory and how long it waits.
type Limits struct {
	// Memory bounds entries that were received or asked for and are not stored
	// yet, over all links.
	Memory int
	// Window is the largest flow-control window of a link. A link starts at FirstWindow and doubles it as it delivers.
	Window, FirstWindow int
	// ReadBytes is the size of one read for a link. With more than Readers concurrent reads it drops to one frame.
	ReadBytes, Readers int
	// Strangers bounds the unknown logs that a peer may announce at once. The rest is listed again later.
	Strangers int
	// Stall is how long a request may go unanswered before another link is asked. After GiveUp the link is closed, as
	// is that of a stranger not yet admitted.
	Stall, GiveUp time.Duration
	// Quiet is how long a link must be idle before both ends compare digests.
	Quiet time.Duration
	// Retry is the delay after a failed task, or after no peer had a part, photo or entry.
	Retry time.Duration
}

// DefaultLimits suits a desktop and a node alike.
func DefaultLimits() Limits {
	return Limits{
		Memory: 8 << 20, Window: 2 << 20, FirstWindow: 512 << 10,
		ReadBytes: 512 << 10, Readers: 8,
		Strangers: 2048,
		Stall:     15 * time.Second, GiveUp: 2 * time.Minute,
		Quiet: 2 * time.Second, Retry: 30 * time.Second,
	}
}
