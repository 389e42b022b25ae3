package replica

import (
	"slices"

	"settle.example/settle/sync/oplog"
)

// Removals is what a [Log] knows of removed devices. No other entry is sent to a peer before those that remove them,
// since the peer could pass it on to a removed device.
type Removals struct {
	Places  []Place // how far a peer must hold each log to know the same
	Devices map[oplog.DeviceID]bool
}

// unheard returns the removals that the peer is not known to have, or to have been sent.
func (e *Engine) unheard(l *link) (all []Place) {
	for _, at := range e.removals.Places {
		// Sharing would stop for good if it waited for a log that the peer will not ask for.
		if at.Device == l.peer || l.suspects[at.Device] || at.Device == e.c.Self && l.sentProof {
			continue
		}
		theirs := e.logs.held[at.Device].Seq
		if m, known := l.view.differ[at.Device]; known && !l.view.hidden {
			theirs = m.seq
		}
		if i := slices.IndexFunc(l.serving.ranges, func(r oplog.Range) bool { return r.Device == at.Device }); i >= 0 {
			theirs = l.serving.ranges[i].From - 1
		}
		if theirs < e.logs.limit(at.Device, at.Seq) {
			all = append(all, at)
		}
	}
	return all
}

// mustWait reports whether the peer may not have entries that have just been read. A removed peer's link is about to close.
func (e *Engine) mustWait(l *link) bool { return e.removals.Devices[l.peer] || len(e.unheard(l)) > 0 }

// removalPause is how long an answer waits for the peer to get a removal over another link.
const removalPause = 2 * ackDelay

// serveRemovals sends the part of a want that leads up to some removals. If there is none, the answer pauses once and
// then ends early, because the peer cannot ask for the removals while a want is outstanding.
func (e *Engine) serveRemovals(l *link, unheard []Place) {
	s := &l.serving
	var first []oplog.Range
	for _, r := range s.ranges {
		if r.Device == l.peer { // a restored or copied computer asks for nothing else until it has its own log back
			first = append(first, r)
		} else if i := slices.IndexFunc(unheard, func(at Place) bool { return at.Device == r.Device }); i >= 0 {
			first = append(first, oplog.Range{Device: r.Device, From: r.From, To: min(r.To, unheard[i].Seq)})
		}
	}
	e.readRuns(first, packPlain, func(done ReadDone) {
		switch {
		case l.closed:
			return
		case e.removals.Devices[l.peer]:
			done.Runs = nil
		case done.Err != nil || len(done.Runs) > 0:
		case s.retry.IsZero():
			s.retry = e.now.Add(removalPause)
			e.stopReading(l)
			e.mark(l)
			return
		default:
			s.heldBack = s.ranges
		}
		e.served([]*link{l}, s.ranges, done)
	})
}
