package replica

import (
	"slices"
	"time"

	"settle.example/settle/sync/oplog"
)

// hint is a head that gossip announced and no link has delivered yet.
type hint struct {
	seq      uint64
	grew     time.Time // when the log last grew, or the hint came
	reported bool      // LogLacking was emitted
	at       time.Time // when to report the hint, or to forget it once reported
}

// maxHints bounds the hints that are remembered.
const maxHints = 1024

// hinted records a hint.
func (e *Engine) hinted(ev Hinted) {
	if ev.Device == e.c.Self || e.logs.limit(ev.Device, ev.Seq) <= e.have(ev.Device) {
		return
	}
	if h := e.hints[ev.Device]; h != nil {
		h.seq = max(h.seq, ev.Seq)
	} else if len(e.hints) < maxHints {
		h := &hint{seq: ev.Seq, grew: e.now, at: e.now.Add(e.c.Limits.Quiet)}
		e.hints[ev.Device], e.hintDue = h, earlier(e.hintDue, h.at)
	}
}

// expire does what is due because time has passed.
func (e *Engine) expire() {
	if e.due.IsZero() || e.now.Before(e.due) {
		return
	}
	for _, l := range e.agenda.timers.takeDue(e.now) {
		e.mark(l)
		old := e.now.Sub(l.since) >= e.c.Limits.GiveUp
		switch {
		case old && l.standing == Unknown:
			e.refuse(l, NotAMember)
		case old && !l.established:
			e.close(l, Stalled)
		default:
			e.checkStall(l)
			if o := &l.outbox; !o.again.IsZero() && !e.now.Before(o.again) && !o.listing && l.member() {
				e.list(l, 0)
			}
		}
	}
	if w := &e.parts; w.link != nil && e.now.Sub(w.since) >= e.c.Limits.GiveUp {
		e.close(w.link, Stalled)
	}
	e.checkBlobStalls()
	if !e.hintDue.IsZero() && !e.now.Before(e.hintDue) {
		e.checkHints()
	}
}

// checkHints reports hinted logs that no link delivers.
func (e *Engine) checkHints() {
	for _, d := range inOrder(e.hints) {
		h := e.hints[d]
		switch {
		case e.now.Before(h.at):
		case h.reported:
			delete(e.hints, d)
		case e.now.Sub(h.grew) < e.hintTimeout(d): // a log that grows, if late, is not lacking
			h.at = e.now.Add(e.c.Limits.Quiet)
		default:
			h.reported, h.at = true, e.now.Add(e.c.Limits.Retry)
			e.emit(Notice{Kind: LogLacking, Device: d, Seq: h.seq})
		}
	}
	e.hintDue = time.Time{}
	for _, h := range e.hints {
		e.hintDue = earlier(e.hintDue, h.at)
	}
}

// hintTimeout returns how long a hinted log may stay unchanged before it is reported.
func (e *Engine) hintTimeout(d oplog.DeviceID) time.Duration {
	if e.coming(d) {
		return e.c.Limits.Stall
	}
	return e.c.Limits.Quiet
}

// coming reports whether entries of a log are likely to arrive: they are received, a link offers them, or links are
// busy with other requests.
func (e *Engine) coming(d oplog.DeviceID) bool {
	return len(e.asks) > 0 || e.got[d] != nil || slices.ContainsFunc(e.links, func(l *link) bool { return l.member() && e.target(l, d) > 0 })
}

// soonest finds the earliest of some times after now.
type soonest struct{ now, at time.Time }

func (s *soonest) due(t time.Time) {
	if t.After(s.now) {
		s.at = earlier(s.at, t)
	}
}

// nextDue returns when time alone gives the link work, or zero.
func (e *Engine) nextDue(l *link) time.Time {
	s, limits := soonest{now: e.now}, &e.c.Limits
	if !l.established || l.standing == Unknown {
		s.due(l.since.Add(limits.GiveUp))
	}
	if len(l.asked.spans) > 0 {
		if !l.asked.stalled {
			s.due(l.asked.since.Add(limits.Stall))
		}
		s.due(l.asked.since.Add(limits.GiveUp))
	}
	if len(l.outbox.updates) > 0 {
		s.due(l.outbox.ackAt)
	}
	if l.idle() {
		s.due(l.outbox.check)
	}
	s.due(l.outbox.again)
	if len(e.unshared) > 0 {
		s.due(l.probing.next)
	}
	if l.serving.active {
		s.due(l.serving.retry)
	}
	return s.at
}

// wake asks for a Tick when something will be due next.
func (e *Engine) wake() {
	s, limits := soonest{now: e.now}, &e.c.Limits
	due := s.due
	if timers := e.agenda.timers; len(timers) > 0 {
		due(timers[0].listed.due)
	}
	if e.parts.link != nil {
		due(e.parts.since.Add(limits.GiveUp))
	}
	if e.parts.due {
		due(e.parts.after)
	}
	for _, f := range e.blobs.fetches {
		if f.link != nil {
			due(f.since.Add(limits.Stall))
		}
	}
	if e.cached.bytes != nil {
		due(e.cached.at.Add(limits.Stall))
	}
	if len(e.blobs.waiting) > 0 {
		due(e.blobs.retry)
	}
	if e.blobs.due {
		due(e.blobs.after)
	}
	due(e.hintDue)
	due(e.diskAfter)
	if !e.storing && len(e.pending) > 0 && e.gathers() {
		due(e.gather)
	}
	if s.at != e.due && !s.at.IsZero() {
		e.emit(Wake{At: s.at})
	}
	e.due = s.at
}
