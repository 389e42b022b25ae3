package replica

import "settle.example/settle/sync/oplog"

// startProbation starts fetching a dialled stranger's admission from it. Its proof depends on missing entries, as when
// a new node takes an old one's address. The stranger gets an empty list and no data. It reports false if the peer does
// not qualify.
func (e *Engine) startProbation(l *link, why Reason) bool {
	if !l.dialled || !l.sawProof || l.greeted || why == ProofUsed || e.c.Knows == nil {
		return false
	}
	l.probation, l.greeted = true, true
	e.send(l, hello{version: version, system: e.c.System, at: e.clock()}.frame())
	e.finishHandshake(l)
	return true
}

// endProbation starts the normal exchange with a peer that proved to be a member.
func (e *Engine) endProbation(l *link) {
	l.probation = false
	if l.established {
		e.compareClocks(l, l.hello.at)
		e.list(l, 0)
		if m, known := l.view.differ[e.c.Self]; known {
			e.setPeerHead(l, e.c.Self, m.seq, m.short)
		}
		for _, d := range inOrder(l.view.differ) {
			e.queue(l, d)
		}
	}
}

// allowedOnProbation reports whether a peer on probation may send this kind of frame.
func allowedOnProbation(k kind) bool {
	switch k {
	case kindCuts, kindHeads, kindCheck, kindRuns, kindFork:
		return true
	case kindWantParts, kindWantBlob: // answered once it is a member
		return true
	}
	return false
}

// probationLimit returns how far a log is requested from a stranger: all of a member's log, and of others only the
// first entry, which names their admission.
func (e *Engine) probationLimit(d oplog.DeviceID, seq uint64) uint64 {
	if e.c.Knows(d) {
		return seq
	}
	return min(seq, 1)
}

// requeueProbation queues logs again on links on probation: new entries may have admitted their devices.
func (e *Engine) requeueProbation() {
	for _, l := range e.agenda.watched {
		if l.closed || !l.probation || len(l.asked.spans) > 0 {
			continue
		}
		for _, d := range inOrder(l.view.differ) {
			if e.target(l, d) > 0 {
				e.queue(l, d)
			}
		}
	}
}
