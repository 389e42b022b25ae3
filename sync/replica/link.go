package replica

import (
	"time"

	"settle.example/settle/sync/oplog"
)

// link is a stream to a peer and what is known of the peer.
type link struct {
	id       LinkID
	peer     oplog.DeviceID
	dialled  bool
	standing Standing
	since    time.Time
	closed   bool // closed: pending callbacks must not use it
	listed   listed
	roomy    bool // its maps have grown

	// Traffic.
	busy    bool     // a Send is outstanding
	control [][]byte // frames that go before all others
	pushes  [][]byte // new local entries
	last    time.Time
	in, out uint64
	inRate  rate
	outRate rate

	// Handshake.
	greeted     bool   // our hello is sent
	sentDigest  Digest // the digest in our hello
	sentSeq     uint64 // the local log's length at that time
	hello       *hello // theirs
	sawWho      bool   // they asked for our proof
	sentProof   bool   // we sent it
	sawProof    bool   // they showed theirs
	established bool   // both hellos are exchanged and compatible
	probation   bool   // a dialled stranger: we fetch its admission and send it no data

	// The local log: see yield.go.
	vetted   bool // the peer holds no other history of it
	compared bool // a fork search was started
	withheld bool // its head is not announced yet

	probing probing
	view    view
	outbox  outbox
	asked   request
	serving serving
	answers answers

	searches  []*forkSearch // only the first is active
	suspects  map[oplog.DeviceID]bool
	half      *oplog.Run // the first side of a proof that is coming in
	blobAsked *BlobID    // the photo with an outstanding request
}

// view is the peer's version vector, kept as its difference from ours.
type view struct {
	whole     bool                        // differ covers every log
	differ    map[oplog.DeviceID]peerHead // logs of which the peer holds more or less
	upTo      oplog.DeviceID              // last device of the incoming list so far
	listing   bool                        // a list is incoming
	partial   bool                        // some logs were left out: there were too many new ones
	hidden    bool                        // the peer has this device on probation, so its empty list says nothing
	cuts      map[oplog.DeviceID]uint64   // forks that the peer knows
	gotCuts   bool                        // cuts have come and the list after them has not
	notified  bool                        // PeerInStep was emitted
	sent      map[oplog.DeviceID]uint64   // sent and not acknowledged; counts as held for flow control only
	confirmed uint64                      // how far the peer has confirmed the local log
}

// peerHead is how far the peer holds a log.
type peerHead struct {
	seq   uint64
	short uint64 // of the hash there; 0: not known
}

// outbox holds the announcements that are due to the peer.
type outbox struct {
	listing bool           // a list is being sent
	flags   byte           // of its next part
	from    oplog.DeviceID // the last device that was listed
	begun   time.Time      // when the last list began
	again   time.Time      // when to list again: the peer asked too soon
	backoff time.Duration  // least time between lists after a mismatch

	updates    map[oplog.DeviceID]bool // logs that grew; false for a mere acknowledgement
	ackAt      time.Time               // when to send acknowledgements
	push       bool                    // new local entries are to be pushed
	check      time.Time               // when to compare digests
	lastDigest Digest                  // the last digest that was sent
	checked    time.Time               // when it was sent
}

func (l *link) covers(d oplog.DeviceID) bool {
	return l.view.whole || l.view.listing && d.Compare(l.view.upTo) <= 0
}

// member reports whether entries may be exchanged.
func (l *link) member() bool { return l.established && l.standing == Member }

// isSource reports whether the peer may announce heads and be asked for entries.
func (l *link) isSource() bool { return l.established && (l.standing == Member || l.probation) }

// level reports whether the peer's heads equal ours, counting entries in flight.
func (l *link) level() bool {
	return l.member() && l.view.whole && len(l.view.differ) == 0 && len(l.asked.spans) == 0
}

// confirmed reports whether the peer has acknowledged all our heads.
func (l *link) confirmed() bool { return l.level() && len(l.view.sent) == 0 }

// postponeCheck delays the digest check until the link is quiet.
func (e *Engine) postponeCheck(l *link) { l.outbox.check = e.now.Add(e.c.Limits.Quiet) }

// received dispatches a frame by its kind.
func (e *Engine) received(l *link, frame []byte) {
	l.last = e.now
	l.in += uint64(len(frame))
	l.inRate.add(len(frame), e.now)
	k, b, err := splitFrame(frame)
	if err != nil {
		e.close(l, Malformed)
		return
	}
	take := e.handshakeHandler(k)
	if take == nil {
		if take = e.exchangeHandler(k); take == nil {
			e.close(l, Malformed)
			return
		}
		if !l.isSource() || !l.member() && !allowedOnProbation(k) {
			e.close(l, OutOfPlace)
			return
		}
	}
	if r := take(l, b); r != NoReason {
		e.close(l, r)
	}
}

// handler handles a frame's payload. It returns a reason to close the link, or NoReason.
type handler func(*link, []byte) Reason

func (e *Engine) handshakeHandler(k kind) handler {
	switch k {
	case kindHello:
		return e.onHello
	case kindWho:
		return e.onWho
	case kindProof:
		return e.onProof
	case kindRefused:
		return e.onRefused
	}
	return nil
}

func (e *Engine) exchangeHandler(k kind) handler {
	switch k {
	case kindCuts:
		return e.onCuts
	case kindHeads:
		return e.onHeads
	case kindCheck:
		return e.onCheck
	case kindWant:
		return e.onWant
	case kindMore:
		return e.onMore
	case kindRuns:
		return e.onRuns
	case kindTrace:
		return e.onTrace
	case kindStrand:
		return e.onStrand
	case kindFork:
		return e.onFork
	case kindWantParts:
		return e.onWantParts
	case kindParts:
		return e.onParts
	case kindWantBlob:
		return e.onWantBlob
	case kindBlob:
		return e.onBlob
	}
	return nil
}

// write sends the link's next frame unless a Send is outstanding.
func (e *Engine) write(l *link) {
	if l.busy || l.closed {
		return
	}
	frame := e.next(l)
	if frame == nil {
		return
	}
	l.busy = true
	l.out += uint64(len(frame))
	l.outRate.add(len(frame), e.now)
	e.emit(Send{Link: l.id, Frame: frame})
}

// next chooses the link's next frame. Control frames and new entries go before bulk data.
func (e *Engine) next(l *link) []byte {
	if len(l.control) > 0 {
		frame := l.control[0]
		l.control[0], l.control = nil, l.control[1:]
		return frame
	}
	if l.probation && l.established {
		for _, make := range []func(*link) []byte{e.nextMore, e.nextList, e.nextWant} {
			if frame := make(l); frame != nil {
				return frame
			}
		}
	}
	if !l.member() {
		return nil
	}
	if len(l.pushes) > 0 {
		frame := l.pushes[0]
		l.pushes[0], l.pushes = nil, l.pushes[1:]
		return frame
	}
	for _, make := range []func(*link) []byte{e.nextMore, e.nextList, e.nextWant, e.nextUpdate, e.nextRuns, e.nextCheck} {
		if frame := make(l); frame != nil {
			return frame
		}
	}
	return nil
}

// rate measures the speed of a link while it is in use.
type rate struct {
	start, last time.Time
	bytes       float64
	speed       float64 // bytes a second
}

// rateSpan is what a speed is averaged over, rateGap the silence that ends it.
const (
	rateSpan = 10 * time.Second
	rateGap  = 2 * time.Second
)

func (r *rate) add(n int, now time.Time) {
	if now.Sub(r.last) > rateGap || now.Sub(r.start) > rateSpan {
		r.start, r.bytes = now, 0
	}
	r.last = now
	r.bytes += float64(n)
	if d := now.Sub(r.start); d > 0 {
		r.speed = r.bytes / d.Seconds()
	}
}
