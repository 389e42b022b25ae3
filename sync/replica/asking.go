package replica

import (
	"slices"
	"time"

	"settle.example/settle/sync/oplog"
)

// request tracks the ranges requested from a peer. One want is outstanding at a time, until the peer ends its answer.
type request struct {
	todo    []oplog.DeviceID        // logs in which the peer is ahead, in order of announcement
	queued  map[oplog.DeviceID]bool // the same as a set
	want    []byte                  // the frame, until it is sent
	spans   map[oplog.DeviceID]*span
	granted int       // unused part of the window
	more    int       // window increment still to send
	window  int       // current window size
	since   time.Time // when the last frame of the answer arrived
	stalled bool      // its logs may be requested from other links
}

// span is a requested range and its progress.
type span struct {
	next, to uint64
	claim    uint64 // the head that the peer had announced
}

// have returns the last seq of a log that is stored or received.
func (e *Engine) have(d oplog.DeviceID) uint64 {
	if b := e.got[d]; b != nil {
		return b.seq
	}
	return e.logs.held[d].Seq
}

// target returns the seq up to which the peer can extend a log, or 0 if it cannot.
func (e *Engine) target(l *link, d oplog.DeviceID) uint64 {
	m, known := l.view.differ[d]
	if l.probation {
		m.seq = e.probationLimit(d, m.seq)
	}
	if seq := e.logs.limit(d, m.seq); known && seq > e.have(d) && d != e.c.Self && !l.suspects[d] {
		return seq
	}
	return 0
}

// queue notes that the peer may have more of a log.
func (e *Engine) queue(l *link, d oplog.DeviceID) {
	if !l.asked.queued[d] {
		l.asked.queued[d] = true
		l.asked.todo = append(l.asked.todo, d)
		e.mark(l)
	}
}

// requeue queues a log on every link that can extend it.
func (e *Engine) requeue(d oplog.DeviceID) {
	for _, l := range e.links {
		if e.target(l, d) > 0 {
			e.queue(l, d)
		}
	}
}

// free returns the unused part of the memory budget.
func (e *Engine) free() int {
	return e.c.Limits.Memory - e.granted - e.pendCost - e.storeCost
}

// ask sends wants on idle links and widens the windows of busy ones. Each log is requested from one link only.
func (e *Engine) ask(links []*link) {
	a, paused := &e.agenda, e.now.Before(e.diskAfter)
	for _, l := range links {
		switch {
		case e.mayAsk(l):
			if !l.listed.inLine {
				l.listed.inLine = true
				a.line = append(a.line, l)
			}
		case paused || !l.isSource():
		case len(l.asked.spans) > 0:
			e.grant(l)
		case e.unvetted(l):
			e.fetchOtherHistory(l)
		}
	}
	for len(a.line) > 0 && !paused && e.free() >= maxCost {
		l := a.line[0]
		a.line[0], a.line, l.listed.inLine = nil, a.line[1:], false
		if e.mayAsk(l) {
			e.askOf(l)
			e.mark(l)
		}
	}
}

// mayAsk reports whether the link lacks only memory for its next want.
func (e *Engine) mayAsk(l *link) bool {
	return len(l.asked.todo) > 0 && len(l.asked.spans) == 0 && l.isSource() && !e.unvetted(l)
}

func (e *Engine) askOf(l *link) {
	a := &l.asked
	var w want
	for len(a.todo) > 0 && len(w.ranges) < maxRanges {
		d := a.todo[0]
		a.todo = a.todo[1:]
		delete(a.queued, d)
		to := e.target(l, d)
		if _, elsewhere := e.asks[d]; elsewhere || to == 0 {
			continue
		}
		if b := e.got[d]; b != nil && (b.full || b.link != l.id) { // queued again once that is stored
			b.full = true
			continue
		}
		r := oplog.Range{Device: d, From: e.have(d) + 1, To: to}
		e.asks[d] = l.id
		a.spans[d] = &span{next: r.From, to: to, claim: l.view.differ[d].seq}
		w.ranges = append(w.ranges, r)
	}
	if len(w.ranges) == 0 {
		return
	}
	slices.SortFunc(w.ranges, func(a, b oplog.Range) int { return a.Device.Compare(b.Device) })
	e.want(l, w)
}

// want requests ranges with the largest window that the memory budget allows.
func (e *Engine) want(l *link, w want) {
	a := &l.asked
	w.window = min(a.window, e.free())
	l.asked.granted = w.window
	e.granted += w.window
	a.since, a.stalled = e.now, false
	a.want = w.frame()
}

func (e *Engine) nextWant(l *link) []byte {
	frame := l.asked.want
	l.asked.want = nil
	return frame
}

// grant widens the window as the peer uses it up.
func (e *Engine) grant(l *link) {
	a := &l.asked
	if l.asked.granted >= max(a.window/2, maxCost) {
		return
	}
	a.window = min(2*a.window, e.c.Limits.Window)
	add := min(a.window-l.asked.granted, e.free())
	if add <= 0 || l.asked.granted+add < maxCost {
		return
	}
	l.asked.granted += add
	e.granted += add
	a.more += add
}

func (e *Engine) nextMore(l *link) []byte {
	if l.asked.more == 0 || l.asked.want != nil {
		return nil
	}
	frame := moreFrame(l.asked.more)
	l.asked.more = 0
	return frame
}

// onRuns receives requested and pushed entries. Pushed entries that do not fit are requested later.
func (e *Engine) onRuns(l *link, b []byte) Reason {
	r, err := parseRuns(b)
	if err != nil {
		return Malformed
	}
	e.postponeCheck(l)
	if !r.asked {
		if !l.probation {
			e.onPushed(l, r)
		}
		return NoReason
	}
	if len(l.asked.spans) == 0 {
		return OutOfPlace
	}
	if r.cost > l.asked.granted {
		return Overrun
	}
	l.asked.granted -= r.cost
	e.granted -= r.cost
	l.asked.since = e.now
	kept := false
	for _, run := range r.runs {
		s := l.asked.spans[run.Device]
		if s == nil || run.First > s.next || run.Last() < s.next {
			return OutOfPlace
		}
		s.next = run.Last() + 1
		if run.Device == e.c.Self {
			if why := e.onOtherHistory(run); why != NoReason {
				return why
			}
		}
		kept = !l.suspects[run.Device] && e.keep(l.id, run) || kept
	}
	if kept {
		e.delivered(l, r)
	}
	if r.end {
		local := l.asked.spans[e.c.Self] != nil
		if e.finish(l); local {
			return e.giveWay()
		}
	}
	return NoReason
}

func (e *Engine) onPushed(l *link, r runs) {
	kept := false
	room := r.cost <= e.free() && !e.unvetted(l)
	for _, run := range r.runs {
		d := run.Device
		if _, elsewhere := e.asks[d]; room && !elsewhere && !l.suspects[d] {
			kept = e.keep(l.id, run) || kept
		}
		if m, known := l.view.differ[d]; run.Last() > max(m.seq, e.logs.held[d].Seq) || known && run.Last() > m.seq {
			e.setPeerHead(l, d, run.Last(), short(run.Hash))
		}
	}
	if kept {
		e.delivered(l, r)
	}
}

// delivered accounts for runs that are to be stored. Their sender is the likeliest to have their photos and parts.
func (e *Engine) delivered(l *link, r runs) {
	e.pendCost += r.cost
	e.parts.suppliers.note(l)
	e.blobs.suppliers.note(l)
}

// keep adds a run to the next batch if it continues its log. It reports false if the run is dropped.
func (e *Engine) keep(from LinkID, run *oplog.Run) bool {
	d := run.Device
	have := e.have(d)
	b := e.got[d]
	if run.Last() <= have || run.First > have+1 || d == e.c.Self {
		return false
	}
	if _, asked := e.asks[d]; b != nil && (b.link != from || b.full && !asked) || e.logs.limit(d, run.Last()) <= e.logs.held[d].Seq {
		return false
	}
	e.got[d] = &batch{link: from, seq: run.Last()}
	e.pending = append(e.pending, run)
	return true
}

// finish ends a fully answered want. The peer lacks what it did not send, unless it has announced another head since.
func (e *Engine) finish(l *link) {
	a := &l.asked
	for _, d := range inOrder(a.spans) {
		s := a.spans[d]
		if m, known := l.view.differ[d]; known && s.next <= s.to && m.seq == s.claim {
			e.setPeerHead(l, d, s.next-1, 0)
		}
	}
	e.release(l)
	e.granted -= l.asked.granted
	l.asked.granted, a.more, a.stalled = 0, 0, false
}

// release frees a link's requested logs for other links.
func (e *Engine) release(l *link) {
	for _, d := range inOrder(l.asked.spans) {
		if e.asks[d] == l.id {
			delete(e.asks, d)
			e.requeue(d)
		}
	}
	clear(l.asked.spans)
}

// checkStall reassigns the requests of a silent link, and later closes it.
func (e *Engine) checkStall(l *link) {
	a := &l.asked
	if len(a.spans) == 0 {
		return
	}
	switch waited := e.now.Sub(a.since); {
	case waited >= e.c.Limits.GiveUp:
		e.close(l, Stalled)
	case waited >= e.c.Limits.Stall && !a.stalled:
		a.stalled = true
		for _, d := range inOrder(a.spans) {
			if e.asks[d] == l.id {
				delete(e.asks, d)
				e.requeue(d)
			}
		}
	}
}
