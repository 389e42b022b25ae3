package replica

import (
	"slices"

	"settle.example/settle/sync/oplog"
)

// forkSearch finds the first entry at which a peer's history of a log differs from ours. It steps back exponentially
// from a known difference, then bisects. Each step compares the two runs that begin at one seq.
type forkSearch struct {
	device    oplog.DeviceID
	low       uint64 // the last entry that is known to be the same
	high      uint64 // the first that is known to differ
	at        uint64 // first seq of the runs being fetched
	step      uint64
	ours      *oplog.Run
	theirs    *oplog.Run
	waits     int  // outstanding answers
	nothing   bool // the peer has nothing there
	obsolete  bool // the fork was proven meanwhile
	bisecting bool // low is known
	beyond    bool // at is past the end of the local log (see ahead.go)
}

// maxForks bounds the outstanding Fork tasks.
const maxForks = 16

// suspect starts a fork search: the peer's history of a log differs at or before the entry high.
func (e *Engine) suspect(l *link, d oplog.DeviceID, high uint64) {
	if high = min(high, e.logs.held[d].Seq); l.closed || l.suspects[d] || high == 0 {
		return
	}
	e.startSearch(l, &forkSearch{device: d, high: high, at: high, step: 1})
}

func (e *Engine) startSearch(l *link, c *forkSearch) {
	l.suspects[c.device] = true
	l.searches = append(l.searches, c)
	if len(l.searches) == 1 {
		e.trace(l)
	}
}

// trace fetches our run and the peer's for the search's next step.
func (e *Engine) trace(l *link) {
	if len(l.searches) == 0 {
		return
	}
	c := l.searches[0]
	c.ours, c.theirs, c.waits, c.nothing = nil, nil, 2, false
	at := Place{Device: c.device, Seq: c.at}
	e.send(l, traceFrame(at))
	e.strand(at, func(run *oplog.Run) {
		if !l.closed && len(l.searches) > 0 && l.searches[0] == c {
			c.ours = run
			e.mark(l)
			if r := e.compare(l, c); r != NoReason {
				e.close(l, r)
			}
		}
	})
}

// strand reads the run that begins at a position, or nil.
func (e *Engine) strand(at Place, then func(*oplog.Run)) {
	ranges := []oplog.Range{{Device: at.Device, From: at.Seq, To: at.Seq}}
	e.readRuns(ranges, 1, func(done ReadDone) {
		if done.Err != nil || len(done.Runs) == 0 {
			then(nil)
			return
		}
		then(done.Runs[0])
	})
}

func (e *Engine) onTrace(l *link, b []byte) Reason {
	at, err := parseTrace(b)
	if err != nil {
		return Malformed
	}
	if l.answers.trace != nil {
		return OutOfPlace
	}
	l.answers.trace = &at
	return NoReason
}

func (e *Engine) onStrand(l *link, b []byte) Reason {
	at, run, err := parseStrand(b)
	if err != nil {
		return Malformed
	}
	if len(l.searches) == 0 {
		return OutOfPlace
	}
	c := l.searches[0]
	if at.Device != c.device || at.Seq != c.at || c.theirs != nil || c.nothing {
		return OutOfPlace
	}
	c.theirs, c.nothing = run, run == nil
	return e.compare(l, c)
}

// compare continues the search once both runs have arrived.
func (e *Engine) compare(l *link, c *forkSearch) Reason {
	if c.waits--; c.waits > 0 {
		return NoReason
	}
	if c.beyond && !c.obsolete {
		return e.verifyAhead(l, c)
	}
	if c.obsolete || c.ours == nil || c.theirs == nil {
		e.endSearch(l) // or one side has dropped that log meanwhile
		return NoReason
	}
	ours, err := e.hashes(c, c.ours)
	if err != nil {
		e.endSearch(l)
		return NoReason
	}
	theirs, err := e.hashes(c, c.theirs)
	if err != nil {
		return Faulty
	}
	if c.ours.Prev != c.theirs.Prev && c.at == 1 { // the founder's key has asked to join: no proof can show that
		if c.device == e.c.Self && c.ours.Prev == e.c.System {
			e.emit(Notice{Kind: OwnLogAhead, Link: l.id, Peer: l.peer, Device: c.device, Seq: c.theirs.Last()})
		}
		e.endSearch(l)
		return NoReason
	}
	if c.ours.Prev != c.theirs.Prev {
		c.high = c.at - 1
		e.narrow(l, c)
		return NoReason
	}
	c.low, c.bisecting = c.at-1, true
	for i := range min(len(ours), len(theirs)) {
		if ours[i] != theirs[i] {
			a, b := suffix(c.ours, ours, i), suffix(c.theirs, theirs, i)
			e.endSearch(l)
			if c.device != e.c.Self || !e.yield(l, oplog.Tip{Seq: b.First - 1, Hash: b.Prev}) {
				e.fork(l, a, b, true)
			}
			return NoReason
		}
		c.low = c.at + uint64(i)
	}
	e.narrow(l, c)
	return NoReason
}

// narrow takes the search's next step.
func (e *Engine) narrow(l *link, c *forkSearch) {
	switch {
	case c.high <= c.low && c.device == e.c.Self && l.view.differ[c.device].seq > e.logs.held[c.device].Seq:
		c.beyond, c.at = true, e.logs.held[c.device].Seq+1
	case c.high <= c.low: // no difference after all
		if c.device == e.c.Self {
			delete(l.suspects, c.device) // later local entries may still fork
		}
		e.endSearch(l)
		return
	case c.bisecting:
		c.at = c.low + 1 + (c.high-c.low-1)/2
	default:
		c.at = c.high - min(c.step, c.high-1)
		c.step *= 4
	}
	e.trace(l)
}

func (e *Engine) endSearch(l *link) {
	l.searches = l.searches[1:]
	e.trace(l)
}

// hashes verifies a run by itself and returns the hashes of its entries.
func (e *Engine) hashes(c *forkSearch, run *oplog.Run) ([]oplog.Hash, error) {
	if run.Device != c.device || run.First != c.at {
		return nil, malformed("a run of another place")
	}
	known := oplog.Tip{Seq: c.at - 1, Hash: run.Prev}
	if c.at == 1 {
		known = oplog.Tip{}
	}
	v, err := oplog.VerifyRun(e.c.System, known, run)
	if err != nil {
		return nil, err
	}
	all := make([]oplog.Hash, len(v.Links))
	for i := range v.Links {
		all[i] = v.Links[i].Hash
	}
	return all, nil
}

// suffix returns a run from its record i on, without private parts.
func suffix(run *oplog.Run, hashes []oplog.Hash, i int) *oplog.Run {
	r := bare(run)
	r.First += uint64(i)
	r.Records = r.Records[i:]
	if i > 0 {
		r.Prev = hashes[i-1]
	}
	return r
}

// fork asks the log to verify and store a fork proof. An invalid proof closes the link. found is false if the peer
// sent the proof.
func (e *Engine) fork(l *link, a, b *oplog.Run, found bool) {
	if e.forks >= maxForks {
		return
	}
	e.forks++
	task(e, func(id TaskID) Task { return Fork{ID: id, A: a, B: b} }, func(done ForkDone) {
		e.forks--
		switch {
		case done.Err == nil && done.Cut.Device.IsZero():
			if e.dropFalseStart(done.Held); found && done.Held.Seq > 0 && !l.closed {
				e.sendProof(l, a, b) // the peer holds the false start
			}
		case done.Err == nil:
			e.applyCut(done.Cut, done.Held)
		case isFault(done.Err):
			e.emit(Notice{Kind: RunRefused, Link: l.id, Peer: l.peer, Device: a.Device, Seq: a.First, Err: done.Err})
			e.close(l, Faulty)
		default:
			e.emit(Notice{Kind: DiskFailed, Err: done.Err})
		}
	})
}

// dropFalseStart forgets a history that the log has dropped without a cut. It closes every link, so that the peers list
// the other history again.
func (e *Engine) dropFalseStart(left Held) {
	if left.Seq > 0 || !e.logs.drop(left.Device) {
		return
	}
	for _, l := range slices.Clone(e.links) {
		e.close(l, Stalled)
	}
}

// sendProof sends both sides of a fork proof, and reports whether it could.
func (e *Engine) sendProof(l *link, a, b *oplog.Run) bool {
	first, errA := forkFrame(0, a)
	second, errB := forkFrame(1, b)
	if errA != nil || errB != nil {
		return false
	}
	e.send(l, first, second)
	return true
}

// applyCut ends a log at its fork point and queues the proof for all peers. held is what remains of the log.
func (e *Engine) applyCut(c Cut, held Held) {
	old := e.logs.held[c.Device]
	if !e.logs.applyCut(c, held) {
		return
	}
	if c.Device == e.c.Self {
		e.c.Shared = oplog.MaxSeq // nothing is left to give way
	}
	e.emit(Notice{Kind: LogForked, Device: c.Device, Seq: c.At})
	delete(e.got, c.Device)
	e.pending = slices.DeleteFunc(e.pending, func(run *oplog.Run) bool { return run.Device == c.Device })
	if len(e.pending) == 0 {
		e.pendCost = 0
	}
	for _, l := range e.links {
		if !l.greeted {
			continue
		}
		e.mark(l)
		delete(l.suspects, c.Device)
		e.dropSearch(l, c.Device)
		switch m, known := l.view.differ[c.Device]; {
		case known && m.seq >= c.At && held.Seq == c.At:
			e.markEqual(l, c.Device)
		case !known && held.Seq < min(c.At, old.Seq) && l.covers(c.Device):
			// The peer still holds the history that was just dropped here.
			l.view.differ[c.Device] = peerHead{seq: old.Seq}
		}
		if at, known := l.view.cuts[c.Device]; l.established && (!known || at > c.At) {
			l.prove(c.Device)
		}
		e.postponeCheck(l)
	}
	e.requeue(c.Device)
}

// prove queues a fork proof for the peer.
func (l *link) prove(d oplog.DeviceID) {
	if !slices.Contains(l.answers.proofs, d) {
		l.answers.proofs = append(l.answers.proofs, d)
	}
}

// dropSearch ends the search for a fork that is proven.
func (e *Engine) dropSearch(l *link, d oplog.DeviceID) {
	for i, c := range l.searches {
		if c.device != d {
			continue
		}
		if i == 0 && c.waits > 0 && c.theirs == nil && !c.nothing {
			c.obsolete = true // it ends with the peer's answer, which is still to come
			return
		}
		l.searches = slices.Delete(l.searches, i, i+1)
		if i == 0 {
			e.trace(l)
		}
		return
	}
}

// onFork receives one side of a fork proof.
func (e *Engine) onFork(l *link, b []byte) Reason {
	side, run, err := parseFork(b)
	if err != nil {
		return Malformed
	}
	if (side == 0) != (l.half == nil) {
		return OutOfPlace
	}
	if side == 0 {
		l.half = run
		return NoReason
	}
	a := l.half
	l.half = nil
	if a.Device != run.Device || a.First != run.First || a.Prev != run.Prev {
		return Faulty
	}
	l.view.cuts[run.Device] = run.First - 1
	e.postponeCheck(l)
	if c, known := e.logs.cuts[run.Device]; !known || c.At > run.First-1 {
		e.fork(l, a, run, false)
	}
	return NoReason
}
