package replica

import "settle.example/settle/sync/oplog"

// read begins to ask a stranger that was called who let it in: its proof rests on entries that are not here, as where a
// node was replaced and has the old one's address. It is greeted with an empty list and given nothing. It reports false
// where that would lead nowhere.
func (e *Engine) readFrom(l *link, why Reason) bool {
	if !l.dialled || !l.sawProof || l.greeted || why == ProofUsed || e.c.Knows == nil {
		return false
	}
	l.reading, l.greeted = true, true
	l.first = append(l.first, hello{version: version, system: e.c.System, at: e.clock()}.frame())
	e.agree(l)
	return true
}

// readEnough goes on with a peer that turned out to take part: now it is told what is held here.
func (e *Engine) readEnough(l *link) {
	l.reading = false
	if l.agreed {
		e.compareClocks(l, l.hello.at)
		e.list(l, 0)
		if m, known := l.view.differ[e.c.Self]; known {
			e.put(l, e.c.Self, m.seq, m.short)
		}
		for _, d := range inOrder(l.view.differ) {
			e.queue(l, d)
		}
	}
}

// mayShow tells whether a stranger that is asked who let it in may send such a frame.
func mayShow(k kind) bool {
	switch k {
	case kindCuts, kindHeads, kindCheck, kindRuns, kindFork:
		return true
	case kindWantParts, kindWantBlob: // answered once it takes part
		return true
	}
	return false
}

// readable is how far a log is asked of a stranger: that of somebody who takes part whole, of others the first entry, which
// says by whose word they do.
func (e *Engine) readable(d oplog.DeviceID, seq uint64) uint64 {
	if e.c.Knows(d) {
		return seq
	}
	return min(seq, 1)
}

// lookAgain asks once more for what may be read now: what came last may have let in whose log is lacking.
func (e *Engine) lookAgain() {
	for _, l := range e.links {
		if !l.reading || len(l.asked.spans) > 0 {
			continue
		}
		for _, d := range inOrder(l.view.differ) {
			if e.target(l, d) > 0 {
				e.queue(l, d)
			}
		}
	}
}
