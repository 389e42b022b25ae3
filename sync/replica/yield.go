package replica

import (
	"context"
	"errors"
	"slices"

	"settle.example/settle/sync/oplog"
)

// GiveWay is the task that lets the local log give way. [StoreDone] answers it.
type GiveWay struct {
	ID   TaskID
	Runs []*oplog.Run
}

// Do implements Task.
func (t GiveWay) Do(ctx context.Context, log Log) Event {
	return StoreDone{ID: t.ID, Err: log.GiveWay(ctx, t.Runs)}
}

// Writes implements Task.
func (GiveWay) Writes() bool { return true }

func (GiveWay) effect() {}

// yielding is the download of another history of the local log.
type yielding struct {
	link  *link // the source
	tip   oplog.Tip
	runs  []*oplog.Run
	size  int
	given bool // handed to the log
}

// maxYielded bounds the bytes of the other history that are kept in memory. The rest comes later, as any log does.
const maxYielded = 64 << 20

// unvetted reports whether the peer may hold another history of the local log. It is not asked for entries meanwhile:
// entries that depend on its history would be folded with ours.
func (e *Engine) unvetted(l *link) bool {
	return e.c.GivesWay && !l.probation && (!l.vetted || e.yielding != nil)
}

// withholds reports whether to hide the unshared local entries from the peer. They could prove a fork, which truncates
// both histories.
func (e *Engine) withholds(l *link) bool {
	return e.unvetted(l) && e.logs.held[e.c.Self].Seq > e.c.Shared
}

// vet compares the peer's history of this device's log with ours, once the peer has listed what it holds.
func (e *Engine) vet(l *link) {
	self := e.c.Self
	if !e.c.GivesWay || l.vetted || !l.member() || !l.view.whole || e.yielding != nil ||
		slices.ContainsFunc(l.searches, func(c *forkSearch) bool { return c.device == self }) {
		return
	}
	ours := e.logs.held[self].Seq
	m, differs := l.view.differ[self]
	if differs && m.seq > e.c.Shared && m.seq < ours && !l.compared {
		l.compared = true
		delete(l.suspects, self)
		e.suspect(l, self, m.seq)
		return
	}
	l.vetted = true
	switch {
	case l.view.sent[self] > 0: // the acknowledgement is outstanding
	case !differs:
		e.confirmLocal(l, ours)
	case m.seq < ours && !l.suspects[self]:
		e.confirmLocal(l, m.seq)
	}
	if l.withheld {
		l.withheld, l.outbox.updates[self] = false, true
	}
}

// confirmLocal notes how far the peer has confirmed this device's log.
func (e *Engine) confirmLocal(l *link, seq uint64) {
	l.view.confirmed = seq
	if seq <= e.c.Shared {
		return
	}
	e.c.Shared = seq
	for _, other := range e.links {
		if e.unvetted(other) { // less is withheld from it now
			e.mark(other)
		}
	}
}

// yield starts fetching the peer's history of the local log after common. It reports false if the local entries cannot
// give way because they are shared.
func (e *Engine) yield(l *link, common oplog.Tip) bool {
	if !e.c.GivesWay || common.Seq == 0 || common.Seq < e.c.Shared {
		return false
	}
	if e.yielding == nil {
		e.yielding = &yielding{link: l, tip: common}
		delete(l.suspects, e.c.Self)
	}
	return true
}

// fetchOtherHistory asks for the other history.
func (e *Engine) fetchOtherHistory(l *link) {
	y, a, self := e.yielding, &l.asked, e.c.Self
	if y == nil || y.link != l || y.given || e.free() < maxCost {
		return
	}
	r := oplog.Range{Device: self, From: y.tip.Seq + 1, To: max(l.view.differ[self].seq, y.tip.Seq+1)}
	a.spans[self] = &span{next: r.From, to: r.To}
	e.want(l, want{ranges: []oplog.Range{r}})
}

// onOtherHistory keeps a run of the other history.
func (e *Engine) onOtherHistory(run *oplog.Run) Reason {
	y := e.yielding
	if y.size >= maxYielded {
		return NoReason
	}
	v, err := oplog.VerifyRun(e.c.System, y.tip, run)
	if err != nil {
		return Faulty
	}
	y.tip, y.runs = v.Tip, append(y.runs, run)
	for _, r := range run.Records {
		y.size += len(r.Body) + len(r.Private) + recordCost
	}
	return NoReason
}

// giveWay hands the other history to the log.
func (e *Engine) giveWay() Reason {
	y := e.yielding
	if len(y.runs) == 0 {
		return Faulty
	}
	runs := y.runs
	y.given, y.runs = true, nil
	task(e, func(id TaskID) Task { return GiveWay{ID: id, Runs: runs} }, func(done StoreDone) {
		switch _, never := errors.AsType[*oplog.ChainError](done.Err); {
		case done.Err == nil:
			e.emit(Notice{Kind: OwnLogGaveWay, Peer: y.link.peer, Device: e.c.Self, Seq: y.tip.Seq})
			return
		case never:
			e.c.GivesWay = false
		default:
			e.emit(Notice{Kind: DiskFailed, Err: done.Err})
		}
		e.stopYielding()
	})
	return NoReason
}

// stopYielding closes every link, so that each is vetted again.
func (e *Engine) stopYielding() {
	e.yielding = nil
	for _, l := range slices.Clone(e.links) {
		e.close(l, Stalled)
	}
}
