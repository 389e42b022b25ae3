package replica

import (
	"slices"
	"time"

	"settle.example/settle/sync/oplog"
)

// ackDelay delays heads that the peer already has. They only acknowledge that the entries are stored here.
const ackDelay = 200 * time.Millisecond

// recheck times Limits.Retry is the interval of digest checks on an idle link, and the longest backoff between lists.
const recheck = 20

// maxPeerCuts bounds the forks that a peer may name.
const maxPeerCuts = 1 << 14

// list starts sending all cuts and heads to the peer.
func (e *Engine) list(l *link, flags byte) {
	l.outbox.listing = true
	l.outbox.flags = flags | listFlag | firstFlag
	l.outbox.from = oplog.DeviceID{}
	l.outbox.begun = e.now
	l.outbox.again = time.Time{}
	cuts := e.logs.cutList()
	if l.probation {
		cuts = nil
	}
	for len(cuts) > maxCuts {
		e.send(l, cutsFrame(cuts[:maxCuts]))
		cuts = cuts[maxCuts:]
	}
	e.send(l, cutsFrame(cuts))
	e.postponeCheck(l)
}

// nextList returns the next part of a list.
func (e *Engine) nextList(l *link) []byte {
	o := &l.outbox
	if !o.listing {
		return nil
	}
	if l.probation { // a peer on probation gets an empty list
		o.listing = false
		return heads{flags: o.flags | lastFlag}.frame()
	}
	// A list without the local log makes the peer fetch all other logs first and fold them twice. The dialler's list
	// usually lifts the restriction, and the dialler never waits for ours.
	if !l.dialled && !l.view.whole && e.withholds(l) {
		return nil
	}
	at := 0
	if o.flags&firstFlag == 0 {
		at, _ = slices.BinarySearchFunc(e.logs.order, o.from, oplog.DeviceID.Compare)
		if at < len(e.logs.order) && e.logs.order[at] == o.from {
			at++
		}
	}
	rest := e.logs.order[at:]
	h := heads{flags: o.flags}
	if len(rest) <= maxHeads {
		h.flags |= lastFlag
		o.listing = false
	} else {
		rest = rest[:maxHeads]
	}
	h.records = make([]headRecord, 0, len(rest))
	for _, d := range rest {
		o.from = d
		if d != e.c.Self || !e.withholds(l) {
			h.records = append(h.records, e.record(d))
			continue
		}
		l.withheld = true
		if l.peer == d && e.c.Shared > 0 { // of two copies the one that has not shared gives way
			h.records = append(h.records, headRecord{device: d, seq: e.c.Shared})
		}
	}
	o.flags &^= firstFlag
	return h.frame()
}

func (e *Engine) record(d oplog.DeviceID) headRecord {
	h := e.logs.held[d]
	return headRecord{device: d, seq: h.Seq, short: short(h.Hash)}
}

// nextUpdate returns the heads that changed since the last announcement.
func (e *Engine) nextUpdate(l *link) []byte {
	o := &l.outbox
	if _, grew := o.updates[e.c.Self]; grew && e.withholds(l) {
		delete(o.updates, e.c.Self)
		l.withheld, o.push = true, false
	}
	if len(o.updates) == 0 || o.listing {
		return nil
	}
	urgent := false
	for d, news := range o.updates {
		urgent = urgent || news && !(d == e.c.Self && o.push)
	}
	if !urgent && (o.ackAt.IsZero() || e.now.Before(o.ackAt)) {
		return nil
	}
	var h heads
	for _, d := range inOrder(o.updates) {
		if d == e.c.Self && o.push {
			continue
		}
		delete(o.updates, d)
		if e.logs.held[d].Seq == 0 { // truncated to nothing meanwhile
			continue
		}
		if h.records = append(h.records, e.record(d)); len(h.records) == maxHeads {
			break
		}
	}
	o.ackAt = time.Time{}
	if len(o.updates) > 0 {
		o.ackAt = e.now.Add(ackDelay)
	}
	if len(h.records) == 0 {
		return nil
	}
	e.postponeCheck(l)
	return h.frame()
}

// acknowledgeNow sends the delayed acknowledgements. Like a refusal, it does not wait for the outstanding frame.
func (e *Engine) acknowledgeNow() {
	for _, l := range e.links {
		if !l.member() || len(l.control) > 0 {
			continue
		}
		l.outbox.ackAt = e.now
		if frame := e.nextUpdate(l); frame != nil {
			e.emit(Send{Link: l.id, Frame: frame})
		}
	}
}

// grow records a log's new head and queues announcements. from is the link that sent the entries, or 0.
func (e *Engine) grow(h Held, from LinkID) {
	old, grew := e.logs.grow(h)
	if !grew {
		return
	}
	local := h.Device == e.c.Self
	if local {
		e.emit(Hint{Held: h})
	}
	if w := e.hints[h.Device]; w != nil {
		w.grew = e.now
		if w.seq <= h.Seq {
			delete(e.hints, h.Device)
		}
	}
	for _, l := range e.links {
		if l.greeted {
			e.mark(l)
			e.announce(l, old, h, local, from)
		}
	}
}

func (e *Engine) announce(l *link, old, h Held, local bool, from LinkID) {
	behind := true
	even := false
	if l.covers(h.Device) {
		m, known := l.view.differ[h.Device]
		switch {
		case !known && l.id == from:
		case !known:
			even = true
			l.view.differ[h.Device] = peerHead{seq: old.Seq, short: short(old.Hash)}
		case m.seq == h.Seq && m.short != 0 && m.short != short(h.Hash):
			behind = false
			e.suspect(l, h.Device, h.Seq)
		case m.seq == h.Seq, e.logs.past(h.Device, m.seq):
			behind = false
			e.markEqual(l, h.Device)
		case m.seq > h.Seq:
			behind = false
			e.queue(l, h.Device)
		}
	}
	if local && l.member() && l.view.whole && !e.withholds(l) && (even || l.outbox.push) {
		l.outbox.push, e.pushDue = true, true
	}
	// The sender gets the new head too, after a delay, as its acknowledgement.
	l.outbox.updates[h.Device] = l.outbox.updates[h.Device] || behind && l.id != from
	if l.outbox.ackAt.IsZero() {
		l.outbox.ackAt = e.now.Add(ackDelay)
	}
	e.postponeCheck(l)
}

// markEqual records that the peer's head of a log equals ours.
func (e *Engine) markEqual(l *link, d oplog.DeviceID) {
	if _, known := l.view.differ[d]; !known {
		return
	}
	delete(l.view.differ, d)
	e.postponeCheck(l)
}

// confirm treats a peer's head as an acknowledgement. It reports false if the head is stale because later entries are
// in flight.
func (e *Engine) confirm(l *link, r *headRecord) bool {
	if ours := e.logs.held[r.device]; r.device == e.c.Self {
		switch {
		case r.seq > ours.Seq, r.seq == ours.Seq && r.short != short(ours.Hash):
			l.vetted = false
		case !e.unvetted(l) && !l.probation:
			e.confirmLocal(l, r.seq)
		}
	}
	sent, waits := l.view.sent[r.device]
	if waits && r.seq >= sent {
		delete(l.view.sent, r.device)
	}
	return !waits || r.seq >= sent
}

// setPeerHead records the peer's head of a log, unless the peer has announced too many unknown logs.
func (e *Engine) setPeerHead(l *link, d oplog.DeviceID, seq, hash uint64) {
	ours := e.logs.held[d]
	_, known := l.view.differ[d]
	switch {
	case e.logs.past(d, seq):
		e.markEqual(l, d)
	case seq == ours.Seq && (hash == 0 || hash == short(ours.Hash)):
		e.markEqual(l, d)
	case !known && ours.Seq == 0 && len(l.view.differ) >= len(e.logs.order)+e.c.Limits.Strangers:
		l.view.partial = true
	default:
		l.view.differ[d] = peerHead{seq: seq, short: hash}
		e.postponeCheck(l)
		switch {
		case l.probation && (seq == ours.Seq || d == e.c.Self): // forks are searched with members only
		case seq == ours.Seq:
			e.suspect(l, d, seq)
		case d == e.c.Self && seq > ours.Seq:
			e.checkAhead(l) // the local log is never requested
		case e.logs.limit(d, seq) > ours.Seq:
			e.queue(l, d)
		}
	}
}

// onHeads records the peer's heads. A full list is merged with ours as it arrives: both are sorted, so the peer lacks
// every log that it skips.
func (e *Engine) onHeads(l *link, b []byte) Reason {
	h, err := parseHeads(b)
	if err != nil {
		return Malformed
	}
	v := &l.view
	list := h.flags&listFlag != 0
	if list && h.flags&firstFlag != 0 {
		v.listing, v.whole, v.partial = true, false, false
		v.upTo = oplog.DeviceID{}
		v.hidden = l.hello.digest == Digest{} && len(h.records) == 0
		e.resetView(l)
		if h.flags&answerFlag != 0 && !l.outbox.listing && e.now.Sub(l.outbox.begun) >= e.c.Limits.Quiet {
			e.list(l, 0)
		}
	}
	if list && !v.listing {
		return OutOfPlace
	}
	for i := range h.records {
		r := &h.records[i]
		if list {
			if i == 0 && h.flags&firstFlag == 0 && r.device.Compare(v.upTo) <= 0 {
				return OutOfPlace
			}
			e.markMissing(l, r.device)
			v.upTo = r.device
		}
		if e.confirm(l, r) || list {
			e.setPeerHead(l, r.device, r.seq, r.short)
		}
	}
	if list && h.flags&lastFlag != 0 {
		e.markMissing(l, lastDevice)
		v.listing, v.whole, v.gotCuts = false, true, false
		e.queueProofs(l)
	}
	return NoReason
}

// resetView forgets the peer's heads before a full list.
func (e *Engine) resetView(l *link) {
	clear(l.view.differ)
	clear(l.view.sent)
	l.view.confirmed = 0
	l.asked.todo = nil
	clear(l.asked.queued)
	clear(l.suspects)
	for _, c := range l.searches {
		l.suspects[c.device] = true
	}
}

// lastDevice is after every device in order.
var lastDevice = func() (d oplog.DeviceID) {
	for i := range d {
		d[i] = 0xff
	}
	return d
}()

// markMissing records that the peer lacks all our logs between the last listed device and next.
func (e *Engine) markMissing(l *link, next oplog.DeviceID) {
	order := e.logs.order
	at, found := slices.BinarySearchFunc(order, l.view.upTo, oplog.DeviceID.Compare)
	if found && !l.view.upTo.IsZero() {
		at++
	}
	for ; at < len(order) && (order[at].Compare(next) < 0 || next == lastDevice); at++ {
		l.view.differ[order[at]] = peerHead{}
	}
}

// onCuts records the forks that the peer knows. A list of heads follows.
func (e *Engine) onCuts(l *link, b []byte) Reason {
	cuts, err := parseCuts(b)
	if err != nil {
		return Malformed
	}
	if !l.view.gotCuts {
		l.view.gotCuts = true
		clear(l.view.cuts)
	}
	if len(l.view.cuts)+len(cuts) > maxPeerCuts {
		return Overrun
	}
	for _, c := range cuts {
		l.view.cuts[c.Device] = c.At
	}
	return NoReason
}

// nextCheck returns a digest check once the link is idle and quiet.
func (e *Engine) nextCheck(l *link) []byte {
	o := &l.outbox
	if !e.checkDue(l) || !e.idle(l) {
		return nil
	}
	o.check = e.now.Add(recheck * e.c.Limits.Retry)
	d := e.logs.sum()
	list := l.view.partial
	if d == o.lastDigest && !list && e.now.Sub(o.checked) < recheck*e.c.Limits.Retry {
		return nil
	}
	o.lastDigest, o.checked = d, e.now
	l.view.partial = false
	return checkFrame(list, d)
}

// checkDue reports whether digests are to be compared as soon as the link is idle.
func (e *Engine) checkDue(l *link) bool {
	return l.view.partial || !l.outbox.check.IsZero() && !e.now.Before(l.outbox.check)
}

// idle reports whether the link has nothing to send or receive, and all received entries are stored.
func (e *Engine) idle(l *link) bool { return len(e.got) == 0 && l.idle() }

// idle reports whether the link has nothing to send or receive.
func (l *link) idle() bool {
	return l.member() && l.view.whole && !l.outbox.listing && l.asked.want == nil && len(l.asked.spans) == 0 &&
		len(l.serving.ranges) == 0 && len(l.serving.ready) == 0 && !l.serving.reading && len(l.outbox.updates) == 0
}

// onCheck compares the peer's digest with ours. If they differ on an idle link, both ends send full lists, with
// exponential backoff.
func (e *Engine) onCheck(l *link, b []byte) Reason {
	list, d, err := parseCheck(b)
	if err != nil {
		return Malformed
	}
	o := &l.outbox
	switch {
	case d == e.logs.sum():
		clear(l.view.differ)
		clear(l.view.sent)
		l.view.whole = true
		e.confirmLocal(l, e.logs.held[e.c.Self].Seq)
		e.inStep(l)
	case l.outbox.listing:
	case list:
		if o.again = o.begun.Add(e.c.Limits.Quiet); !e.now.Before(o.again) {
			e.list(l, 0)
		}
	case l.level() && e.idle(l) && !e.now.Before(o.check) && e.now.Sub(o.begun) >= o.backoff:
		o.backoff = min(max(2*o.backoff, e.c.Limits.Retry), recheck*e.c.Limits.Retry)
		e.list(l, answerFlag)
	}
	return NoReason
}

// queueProofs queues the fork proofs that the peer lacks.
func (e *Engine) queueProofs(l *link) {
	for _, c := range e.logs.cutList() {
		if at, known := l.view.cuts[c.Device]; !known || at > c.At {
			l.prove(c.Device)
		}
	}
}
