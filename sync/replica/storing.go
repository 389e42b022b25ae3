package replica

import (
	"errors"
	"slices"
	"time"

	"settle.example/settle/sync/oplog"
)

// store writes all received runs as one batch. The next batch grows meanwhile, so a catch-up takes few transactions and
// a single entry is stored at once.
func (e *Engine) store() {
	if e.storing || len(e.pending) == 0 || e.now.Before(e.diskAfter) || e.gathers() {
		return
	}
	runs, began := e.pending, e.now
	e.storing, e.storeCost = true, e.pendCost
	e.pending, e.pendCost = nil, 0
	task(e, func(id TaskID) Task { return Store{ID: id, Runs: runs} }, func(done StoreDone) {
		e.storing, e.storeCost = false, 0
		e.gather = e.now.Add(min(4*e.now.Sub(began), maxGather))
		e.stored(runs, done)
	})
}

// While requests are outstanding, the next batch waits four times as long as the last store took, up to maxGather or
// largeBatch. Small batches cost more for each entry, which would make a busy machine busier.
const (
	maxGather  = 2 * time.Second
	largeBatch = 1 << 20 // in window bytes
)

func (e *Engine) gathers() bool {
	return len(e.asks) > 0 && e.pendCost < largeBatch && e.free() >= maxCost && e.now.Before(e.gather)
}

func (e *Engine) stored(runs []*oplog.Run, done StoreDone) {
	if done.Err != nil {
		e.diskFailed(done.Err)
		return
	}
	for _, h := range done.Stored.Held {
		from := LinkID(0)
		b := e.got[h.Device]
		if b != nil {
			from = b.link
		}
		e.grow(h, from)
		if b != nil && h.Seq >= b.seq {
			delete(e.got, h.Device)
		}
	}
	e.faults(done.Stored.Faults)
	// Duplicates and entries past a cut are no longer pending either.
	coming := make(map[oplog.DeviceID]bool, len(e.pending))
	for _, run := range e.pending {
		coming[run.Device] = true
	}
	for _, run := range runs {
		if !coming[run.Device] {
			coming[run.Device] = true // once is enough
			delete(e.got, run.Device)
			if _, asked := e.asks[run.Device]; !asked {
				e.requeue(run.Device)
			}
		}
	}
	if done.Stored.Owed > 0 {
		e.parts.due, e.parts.inVain, e.parts.after = true, false, e.now.Add(e.c.Limits.Quiet)
	}
	if len(done.Stored.Held) > 0 && e.c.AlwaysOn && !e.blobs.due {
		e.blobs.due, e.blobs.after = true, e.now.Add(e.c.Limits.Quiet)
	}
}

// diskFailed drops all received runs. They are requested again later.
func (e *Engine) diskFailed(err error) {
	e.emit(Notice{Kind: DiskFailed, Err: err})
	e.diskAfter = e.now.Add(e.c.Limits.Retry)
	e.pending, e.pendCost = nil, 0
	for _, d := range inOrder(e.got) {
		delete(e.got, d)
		e.requeue(d)
	}
}

// faults handles rejected runs, and drops the pending runs of their logs.
func (e *Engine) faults(errs []error) {
	senders := make(map[oplog.DeviceID]*link, len(errs))
	for _, err := range errs {
		if chain := (*oplog.ChainError)(nil); errors.As(err, &chain) {
			if b := e.got[chain.Device]; b != nil {
				senders[chain.Device] = e.link(b.link)
				delete(e.got, chain.Device)
			}
		}
	}
	if len(senders) > 0 {
		e.pending = slices.DeleteFunc(e.pending, func(run *oplog.Run) bool {
			_, faulty := senders[run.Device]
			return faulty
		})
		if len(e.pending) == 0 {
			e.pendCost = 0
		}
	}
	reported := make(map[oplog.DeviceID]bool, len(errs))
	for _, err := range errs { // only the first fault of a log counts: later runs cannot fit
		if chain := (*oplog.ChainError)(nil); errors.As(err, &chain) && !reported[chain.Device] {
			reported[chain.Device] = true
			e.fault(senders[chain.Device], chain)
		}
	}
}

// fault blames whoever sent a run, unless the run shows that its device signed
// two histories.
func (e *Engine) fault(l *link, err *oplog.ChainError) {
	n := Notice{Kind: RunRefused, Device: err.Device, Seq: err.Seq, Err: err}
	if l != nil {
		n.Link, n.Peer = l.id, l.peer
	}
	switch {
	case errors.Is(err, oplog.ErrDuplicate):
	case errors.Is(err, oplog.ErrFork):
		if l != nil && !l.closed {
			e.suspect(l, err.Device, max(err.Seq, 1))
		}
	case errors.Is(err, oplog.ErrGap): // the log is shorter than was known here
		e.emit(n)
		e.diskAfter = e.now.Add(e.c.Limits.Retry)
	default:
		e.emit(n)
		if l != nil {
			e.close(l, Faulty)
		}
	}
}
