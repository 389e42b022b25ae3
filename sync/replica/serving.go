package replica

import (
	"slices"
	"time"

	"settle.example/settle/sync/oplog"
)

// serving is what a peer asked for and is still to be sent.
type serving struct {
	active  bool          // until the frame that ends the answer is sent
	ranges  []oplog.Range // still to be read
	window  int           // how much may be sent
	reading bool
	ready   []packed // read and not sent
	retry   time.Time

	heldBack []oplog.Range // left out until the peer has heard of a removal
}

func (e *Engine) onWant(l *link, b []byte) Reason {
	w, err := parseWant(b)
	if err != nil {
		return Malformed
	}
	if l.serving.active {
		return OutOfPlace
	}
	l.serving = serving{active: true, ranges: w.ranges, window: w.window}
	e.postponeCheck(l)
	return NoReason
}

func (e *Engine) onMore(l *link, b []byte) Reason {
	n, err := parseMore(b)
	if err != nil {
		return Malformed
	}
	l.serving.window = min(l.serving.window+n, maxWindow)
	return NoReason
}

// sharedRead is a read for all links that want the same ranges, as a node's links do after each change.
type sharedRead struct{ links []*link }

// maxShared bounds the ranges of a read that other links may join.
const maxShared = 16

// read starts or joins a disk read if the link's window is open.
func (e *Engine) read(l *link) {
	s := &l.serving
	if !s.active || s.reading || len(s.ready) > 0 || len(s.ranges) == 0 || s.window <= 0 || e.now.Before(s.retry) {
		return
	}
	if e.withholds(l) && slices.ContainsFunc(s.ranges, func(r oplog.Range) bool { return r.Device == e.c.Self }) {
		return // a run may reach past what was asked for
	}
	s.reading = true
	e.reading++
	if e.mustWait(l) {
		e.serveRemovals(l, e.unheard(l))
		return
	}
	ranges, key := s.ranges, e.shareKey(s.ranges)
	if shared := e.reads[key]; shared != nil {
		shared.links = append(shared.links, l)
		return
	}
	shared := &sharedRead{links: []*link{l}}
	if key != "" {
		e.reads[key] = shared
	}
	size := e.c.Limits.ReadBytes
	if e.reading > e.c.Limits.Readers {
		size = packPlain
	}
	e.readRuns(slices.Clone(ranges), size, func(done ReadDone) {
		delete(e.reads, key)
		var open []*link
		for _, l := range shared.links {
			switch {
			case l.closed:
			case e.mustWait(l): // this read has shown a removal
				e.serveRemovals(l, e.unheard(l))
			default:
				open = append(open, l)
			}
		}
		if len(open) > 0 {
			e.served(open, ranges, done)
		}
	})
}

// shareKey names a read that other links may join, or is empty. All its entries must be held already, or a link that
// joins later could be told that they do not exist.
func (e *Engine) shareKey(ranges []oplog.Range) string {
	if len(ranges) > maxShared || slices.ContainsFunc(ranges, func(r oplog.Range) bool { return r.To > e.logs.held[r.Device].Seq }) {
		return ""
	}
	return string(want{ranges: ranges}.frame())
}

// readRuns reads entries to send. A run may end past the head that the engine knows. That head is raised first, so that
// no peer appears to be ahead of this replica.
func (e *Engine) readRuns(ranges []oplog.Range, maxBytes int, then func(ReadDone)) {
	task(e, func(id TaskID) Task { return Read{ID: id, Ranges: ranges, MaxBytes: maxBytes} }, func(done ReadDone) {
		for _, run := range done.Runs {
			e.grow(Held{Device: run.Device, Seq: run.Last(), Hash: run.Hash}, 0)
		}
		if done.Err == nil {
			e.removals = done.removals
		}
		then(done)
	})
}

// served gives the links the frames of a read. They share the frames and the rest of the ranges, and change neither.
func (e *Engine) served(links []*link, ranges []oplog.Range, done ReadDone) {
	var rest []oplog.Range
	frames, err := []packed(nil), done.Err
	if err == nil {
		rest = unread(ranges, done.Runs)
		frames, err = pack(done.Runs, true, len(rest) == 0)
	}
	for _, l := range links {
		e.stopReading(l)
		e.mark(l)
		if err == nil {
			l.serving.ranges, l.serving.ready = rest, frames
			continue
		}
		l.serving.retry = e.now.Add(e.c.Limits.Retry)
	}
	if err != nil {
		e.emit(Notice{Kind: DiskFailed, Link: links[0].id, Peer: links[0].peer, Err: err})
	}
}

// unread returns what is left of ranges after runs. Without runs nothing more is held.
func unread(ranges []oplog.Range, runs []*oplog.Run) (rest []oplog.Range) {
	if len(runs) == 0 {
		return nil
	}
	last := make(map[oplog.DeviceID]uint64, len(runs))
	for _, run := range runs {
		last[run.Device] = max(last[run.Device], run.Last())
	}
	for _, r := range ranges {
		if r.From = max(r.From, last[r.Device]+1); r.From <= r.To {
			rest = append(rest, r)
		}
	}
	return rest
}

func (e *Engine) stopReading(l *link) {
	if l.serving.reading {
		l.serving.reading = false
		e.reading--
	}
}

// nextRuns returns the next requested frame if the window allows it.
func (e *Engine) nextRuns(l *link) []byte {
	s := &l.serving
	if len(s.ready) == 0 || s.ready[0].cost > s.window {
		return nil
	}
	p := s.ready[0]
	s.ready = s.ready[1:]
	s.window -= p.cost
	if p.end {
		for _, r := range s.heldBack { // or the peer would conclude that it is up to date
			l.outbox.updates[r.Device] = true
		}
		*s = serving{}
	}
	e.sent(l, p)
	return p.frame
}

// sent records a frame's entries as in flight.
func (e *Engine) sent(l *link, p packed) {
	e.postponeCheck(l)
	for _, h := range p.heads {
		l.view.sent[h.device] = max(l.view.sent[h.device], h.seq)
		if m, known := l.view.differ[h.device]; known && h.seq > m.seq {
			e.setPeerHead(l, h.device, h.seq, h.short)
		}
	}
}

// push sends new local entries to every peer that was up to date, from one read. Large amounts are announced instead.
func (e *Engine) push() {
	if e.pushing || !e.pushDue {
		return
	}
	var from uint64
	e.pushDue = false
	for _, l := range e.links {
		if l.outbox.push {
			e.pushDue, from = true, max(from, l.view.differ[e.c.Self].seq)
		}
	}
	to := e.logs.held[e.c.Self].Seq
	if !e.pushDue || from >= to {
		return
	}
	e.pushing = true
	ranges := []oplog.Range{{Device: e.c.Self, From: from + 1, To: to}}
	e.readRuns(ranges, maxPush, func(done ReadDone) {
		e.pushing = false
		var p packed
		if frames, err := pack(done.Runs, false, false); err == nil && len(frames) > 0 {
			p = frames[0]
		}
		for _, l := range e.links {
			if l.outbox.push {
				e.pushTo(l, p, from, to)
			}
		}
	})
}

const (
	maxPush   = 32 << 10 // bytes read to be pushed
	maxPushes = 4        // frames that wait on a link
)

// pushTo queues a frame if it continues the peer's copy of the local log. Otherwise the head is announced.
func (e *Engine) pushTo(l *link, p packed, from, to uint64) {
	l.outbox.push = false
	e.mark(l)
	m, behind := l.view.differ[e.c.Self]
	if !behind || e.withholds(l) || e.mustWait(l) || p.frame == nil || m.seq != from || !l.view.whole || len(l.pushes) >= maxPushes {
		return
	}
	l.pushes = append(l.pushes, p.frame)
	e.sent(l, p)
	last := p.heads[len(p.heads)-1].seq
	switch now := e.logs.held[e.c.Self].Seq; {
	case last >= now:
		delete(l.outbox.updates, e.c.Self)
	case last >= to: // more has been written since
		l.outbox.push = true
	}
}
