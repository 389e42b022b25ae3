package replica

import (
	"cmp"
	"container/heap"
	"slices"
	"time"

	"settle.example/settle/sync/oplog"
)

// agenda holds the links that may have work, so that a step costs nothing for the others. Whatever gives a link work
// marks it. A link that waits for something outside itself is in one of the lists.
type agenda struct {
	marked  []*link // to be visited in this step
	spare   []*link // the memory of the last round
	timers  timers
	watched []*link // visited in every step: they are few
	line    []*link // waiting for memory to request entries, first come first served
	quiet   []*link // waiting to compare digests once all received entries are stored
	visits  uint64
}

// listed says where a link is in the agenda.
type listed struct {
	marked, watched, inLine, quiet bool

	due   time.Time // zero: not among the timers
	index int       // among the timers
}

// mark has a link visited in this step.
func (e *Engine) mark(l *link) {
	if !l.listed.marked && !l.closed {
		l.listed.marked = true
		e.agenda.marked = append(e.agenda.marked, l)
	}
}

// send queues a frame that goes before all others.
func (e *Engine) send(l *link, frames ...[]byte) {
	l.control = append(l.control, frames...)
	e.mark(l)
}

// markWaiting marks the links whose wait may be over.
func (e *Engine) markWaiting() {
	a := &e.agenda
	for _, l := range a.watched {
		l.listed.watched = false
		e.mark(l)
	}
	a.watched = emptied(a.watched)
	if len(e.got) == 0 {
		for _, l := range a.quiet {
			l.listed.quiet = false
			e.mark(l)
		}
		a.quiet = emptied(a.quiet)
	}
}

// takeMarked returns the marked links in the order of their ids. The result is valid until the next call.
func (a *agenda) takeMarked() []*link {
	links := slices.DeleteFunc(a.marked, func(l *link) bool { return l.closed })
	a.marked, a.spare = emptied(a.spare), links
	for _, l := range links {
		l.listed.marked = false
	}
	slices.SortFunc(links, byID)
	a.visits += uint64(len(links))
	return links
}

func byID(a, b *link) int { return cmp.Compare(a.id, b.id) }

func emptied(links []*link) []*link {
	clear(links)
	return links[:0]
}

// plan notes what a link waits for after its visit.
func (e *Engine) plan(l *link) {
	a := &e.agenda
	if !l.listed.watched && (l.probation || len(l.asked.spans) > 0 || e.yielding != nil && e.yielding.link == l) {
		l.listed.watched = true
		a.watched = append(a.watched, l)
	}
	if !l.listed.quiet && len(e.got) > 0 && l.idle() && e.checkDue(l) {
		l.listed.quiet = true
		a.quiet = append(a.quiet, l)
	}
	a.timers.set(l, e.nextDue(l))
	l.shrink()
}

// unlist takes a closed link out of the lists in which it could stay for long.
func (a *agenda) unlist(l *link) {
	a.timers.set(l, time.Time{})
	same := func(other *link) bool { return other == l }
	if l.listed.inLine {
		a.line = slices.DeleteFunc(a.line, same)
	}
	if l.listed.quiet {
		a.quiet = slices.DeleteFunc(a.quiet, same)
	}
}

// fewLogs is how many logs a link's maps hold without growing.
const fewLogs = 8

// shrink replaces a link's maps once a catch-up has emptied them. A map never gives memory back, and a node would keep
// room for every log on each of its links.
func (l *link) shrink() {
	switch logs := len(l.view.differ) + len(l.view.sent) + len(l.outbox.updates) + len(l.asked.queued) + len(l.asked.spans); {
	case logs > fewLogs:
		l.roomy = true
	case logs == 0 && l.roomy:
		l.newMaps()
	}
}

func (l *link) newMaps() {
	l.roomy = false
	l.view.differ = map[oplog.DeviceID]peerHead{}
	l.view.sent = map[oplog.DeviceID]uint64{}
	l.outbox.updates = map[oplog.DeviceID]bool{}
	l.asked.spans = map[oplog.DeviceID]*span{}
	l.asked.queued, l.asked.todo = map[oplog.DeviceID]bool{}, nil
}

// timers is a heap of links, the one that is due first on top.
type timers []*link

// set says when a link is due next; zero means never.
func (t *timers) set(l *link, due time.Time) {
	was := l.listed.due
	l.listed.due = due
	switch {
	case was.Equal(due):
	case was.IsZero():
		heap.Push(t, l)
	case due.IsZero():
		heap.Remove(t, l.listed.index)
	default:
		heap.Fix(t, l.listed.index)
	}
}

// takeDue removes and returns the links that are due, in the order of their ids.
func (t *timers) takeDue(now time.Time) (due []*link) {
	for len(*t) > 0 && !now.Before((*t)[0].listed.due) {
		due = append(due, (*t)[0])
		t.set((*t)[0], time.Time{})
	}
	slices.SortFunc(due, byID)
	return due
}

func (t timers) Len() int           { return len(t) }
func (t timers) Less(i, j int) bool { return t[i].listed.due.Before(t[j].listed.due) }

func (t timers) Swap(i, j int) {
	t[i], t[j] = t[j], t[i]
	t[i].listed.index, t[j].listed.index = i, j
}

func (t *timers) Push(x any) {
	l := x.(*link)
	l.listed.index = len(*t)
	*t = append(*t, l)
}

func (t *timers) Pop() any {
	last := len(*t) - 1
	l := (*t)[last]
	(*t)[last], *t = nil, (*t)[:last]
	return l
}
