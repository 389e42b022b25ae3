package replica

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"settle.example/settle/sync/oplog"
)

// Engine is the state machine. It is for one goroutine.
type Engine struct {
	c     Config
	logs  *vector
	links []*link // in the order of their ids
	now   time.Time
	out   []Effect  // effects of the current step
	due   time.Time // the next Wake

	agenda agenda

	tasks    map[TaskID]func(Event) // continuations of outstanding tasks
	lastTask TaskID

	// Entries that are requested or received, and not yet stored.
	asks      map[oplog.DeviceID]LinkID // the link that each log is requested from
	got       map[oplog.DeviceID]*batch // received and not yet stored
	pending   []*oplog.Run              // to be stored next, in order
	pendCost  int
	storing   bool
	storeCost int       // of the runs being stored
	gather    time.Time // the next batch may grow until then
	granted   int       // unused windows of all links
	diskAfter time.Time // after a failed Store nothing is asked for until then

	reading  int                    // links that wait for a read
	reads    map[string]*sharedRead // outstanding reads that other links may join, by their ranges
	pushDue  bool                   // some link may be waiting for a push
	removals Removals               // as of the last read
	pushing  bool
	forks    int // outstanding Fork tasks
	hints    map[oplog.DeviceID]*hint
	hintDue  time.Time // when to look at the hints next; zero for never
	cached   cachedBlob
	parts    partFetcher
	blobs    blobFetcher

	yielding *yielding // nil unless the local log is giving way
	unshared []Photo
}

// batch describes the received entries of one log that are not yet stored.
type batch struct {
	link LinkID // who sent it; 0 for gossip
	seq  uint64 // the last entry of it
	// full means that another link continues the log once this batch is stored.
	full bool
}

// New returns an engine that starts from what its log holds (Log.Held and
// Log.Cuts).
func New(c Config, held []Held, cuts []Cut) *Engine {
	if c.Limits == (Limits{}) {
		c.Limits = DefaultLimits()
	}
	e := &Engine{
		c: c, logs: newVector(held, cuts),
		tasks: map[TaskID]func(Event){},
		asks:  map[oplog.DeviceID]LinkID{}, got: map[oplog.DeviceID]*batch{},
		hints: map[oplog.DeviceID]*hint{}, reads: map[string]*sharedRead{},
	}
	e.parts.due = true
	e.blobs.due = c.AlwaysOn
	return e
}

// Step handles an event and returns the effects to carry out, in order. The same events at the same times give the same
// effects. A time before the last step's counts as equal to it.
func (e *Engine) Step(ev Event, now time.Time) []Effect {
	if now.After(e.now) {
		e.now = now
	}
	if _, last := ev.(Leaving); last {
		e.acknowledgeNow()
	} else {
		e.handle(ev)
		e.advance()
	}
	out := e.out
	e.out = nil
	return out
}

func (e *Engine) handle(ev Event) {
	switch ev := ev.(type) {
	case Opened:
		e.opened(ev)
	case Judged:
		e.judged(ev)
	case Closed:
		if l := e.link(ev.Link); l != nil {
			e.drop(l)
		}
	case Received:
		if l := e.link(ev.Link); l != nil {
			e.mark(l)
			e.received(l, ev.Frame)
		}
	case Written:
		if l := e.link(ev.Link); l != nil {
			l.busy = false
			e.mark(l)
		}
	case Grown:
		for _, h := range ev.Held {
			e.grow(h, 0)
		}
	case Hinted:
		e.hinted(ev)
	case Wanted:
		e.wanted(ev.Blob)
	case Unshared:
		e.onUnshared(ev)
	case Forked:
		e.applyCut(ev.Cut, ev.Held)
	case Tick:
	default:
		e.taskDone(ev)
	}
}

// taskDone runs the continuation of a finished task.
func (e *Engine) taskDone(ev Event) {
	var id TaskID
	switch ev := ev.(type) {
	case ReadDone:
		id = ev.ID
	case StoreDone:
		id = ev.ID
	case ForkDone:
		id = ev.ID
	case ProofRead:
		id = ev.ID
	case OwedRead:
		id = ev.ID
	case PartsRead:
		id = ev.ID
	case PartsStored:
		id = ev.ID
	case MissingRead:
		id = ev.ID
	case BlobRead:
		id = ev.ID
	case BlobStored:
		id = ev.ID
	}
	if then := e.tasks[id]; then != nil {
		delete(e.tasks, id)
		then(ev)
	}
}

// advance does the work that event handlers only mark as due.
func (e *Engine) advance() {
	e.expire()
	e.requeueProbation()
	e.markWaiting()
	for again := true; again; again = len(e.agenda.marked) > 0 {
		e.visit(e.agenda.takeMarked())
	}
	e.wake()
}

// visit does the work of some links and that of the engine as a whole. It may mark links for another round.
func (e *Engine) visit(links []*link) {
	for _, l := range links {
		e.vet(l)
	}
	e.ask(links)
	e.store()
	for _, l := range links {
		e.read(l)
	}
	e.push()
	e.fetchParts()
	e.fetchBlobs()
	for _, l := range links {
		e.answer(l)
		e.probe(l)
		e.write(l)
		e.plan(l)
	}
}

func (e *Engine) emit(f Effect) { e.out = append(e.out, f) }

// task emits a disk task and registers its continuation.
func task[A Event](e *Engine, give func(TaskID) Task, then func(A)) {
	e.lastTask++
	e.tasks[e.lastTask] = func(ev Event) {
		if a, ok := ev.(A); ok {
			then(a)
		}
	}
	e.emit(give(e.lastTask))
}

func (e *Engine) link(id LinkID) *link {
	at, here := slices.BinarySearchFunc(e.links, id, func(l *link, id LinkID) int { return cmp.Compare(l.id, id) })
	if !here {
		return nil
	}
	return e.links[at]
}

// drop forgets a link and reassigns its requests. Frames already received are still stored.
func (e *Engine) drop(l *link) {
	at := slices.Index(e.links, l)
	if at < 0 {
		return
	}
	e.links = slices.Delete(e.links, at, at+1)
	l.closed = true
	e.agenda.unlist(l)
	e.parts.suppliers.forget(l)
	e.blobs.suppliers.forget(l)
	if l.view.confirmed > 0 {
		e.emit(Notice{Kind: PeerLeft, Link: l.id, Peer: l.peer, Device: e.c.Self, Seq: l.view.confirmed, Level: l.level()})
	}
	e.granted -= l.asked.granted
	e.stopReading(l)
	e.release(l)
	l.searches = nil
	e.dropParts(l)
	e.dropBlob(l)
	if y := e.yielding; y != nil && y.link == l && !y.given {
		e.stopYielding()
	}
}

// close drops a link and notifies the driver.
func (e *Engine) close(l *link, r Reason) {
	if !l.closed {
		e.drop(l)
		e.emit(Close{Link: l.id, Peer: l.peer, Reason: r})
	}
}

// refuse sends the reason and closes the link. It does not wait for the outstanding frame, or the reason would be lost.
func (e *Engine) refuse(l *link, r Reason) {
	frame := refusedFrame(r)
	if r == NotAMember && l.sawProof && l.hello != nil {
		frame = endFrame(appendTime(frame, e.clock())) // a wrong clock may have invalidated its proof
	}
	e.emit(Send{Link: l.id, Frame: frame})
	e.close(l, r)
}

// refuseForeign refuses a peer of another system and notifies the driver.
func (e *Engine) refuseForeign(l *link) {
	e.emit(Notice{Kind: PeerForeign, Link: l.id, Peer: l.peer})
	e.refuse(l, OtherSystem)
}

// refuseOutdated refuses a peer with an earlier protocol. Anyone can call, so the driver does not hear of a stranger who did.
func (e *Engine) refuseOutdated(l *link) {
	if l.standing == Member || l.standing == Partial || l.dialled {
		e.emit(Notice{Kind: PeerOutdated, Link: l.id, Peer: l.peer})
	}
	e.refuse(l, OtherProtocol)
}

// earlier returns the earlier of two times. A zero time is ignored.
func earlier(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}

// inOrder returns the devices of a map in order.
func inOrder[V any](m map[oplog.DeviceID]V) []oplog.DeviceID {
	return slices.SortedFunc(maps.Keys(m), oplog.DeviceID.Compare)
}
