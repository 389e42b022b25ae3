package gossip

import (
	"cmp"
	"context"
	"log/slog"
	"maps"
	"slices"
	"time"

	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// sweepEvery is the interval of the loop's housekeeping.
const sweepEvery = time.Second

// bothDialled is the age below which a second link with a device means that both sides dialled at once. After that it
// means that the peer has lost the first link.
const bothDialled = 10 * time.Second

// loop is the engine's event loop. It never blocks on network or disk.
type loop struct {
	node   *Node
	engine *replica.Engine

	links    map[replica.LinkID]*link
	byDevice map[oplog.DeviceID]*link
	last     replica.LinkID
	hint     replica.Held // of the local log, not yet gossiped
	hinted   time.Time    // when the last was
	refused  refused
	places   places

	events        chan replica.Event // from links and disk
	done          chan struct{}      // closed when the loop ends
	reads, writes queue
	wake          *time.Timer
}

func newLoop(n *Node, engine *replica.Engine) *loop {
	return &loop{
		node: n, engine: engine,
		links: map[replica.LinkID]*link{}, byDevice: map[oplog.DeviceID]*link{},
		places: places{waiting: map[oplog.DeviceID]waiter{}},
		events: make(chan replica.Event, 16), done: make(chan struct{}),
		reads: newQueue(), writes: newQueue(),
		wake: time.NewTimer(time.Hour),
	}
}

// run is the loop's goroutine. It starts those of the links and the disk.
func (l *loop) run() {
	n := l.node
	n.running.Go(func() { l.reads.work(n.tasks, l.emit) })
	n.running.Go(func() { l.writes.work(n.tasks, l.emit) })
	sweep := time.NewTicker(sweepEvery)
	defer sweep.Stop()
	defer l.end()
	l.step(replica.Tick{})
	for {
		reads, read := l.reads.next()
		writes, write := l.writes.next()
		select {
		case ev := <-l.events:
			l.event(ev)
		case <-n.inbox.wake:
			l.inbox(n.inbox.take())
		case reads <- read:
			l.reads.taken()
		case writes <- write:
			l.writes.taken()
		case <-l.wake.C:
			l.step(replica.Tick{})
		case now := <-sweep.C:
			l.sweep(now)
		case <-n.ctx.Done():
			return
		}
	}
}

// end shuts the loop down. Links flush their frames, and the disk finishes its current jobs.
func (l *loop) end() {
	l.node.inbox.close()
	l.step(replica.Leaving{})
	for _, k := range l.links {
		l.forget(k)
		k.finish()
	}
	close(l.done)
	close(l.reads.jobs)
	close(l.writes.jobs)
	l.wake.Stop()
}

// emit passes an event from another goroutine. It reports false after shutdown.
func (l *loop) emit(ev replica.Event) bool {
	select {
	case l.events <- ev:
		return true
	case <-l.done:
		return false
	}
}

// event takes an event from a link or the disk.
func (l *loop) event(ev replica.Event) {
	switch ev := ev.(type) {
	case replica.Received:
		if l.links[ev.Link] == nil {
			return
		}
		l.node.counters.framesIn.Add(1)
		l.node.counters.bytesIn.Add(uint64(len(ev.Frame)))
	case replica.Written:
		if l.links[ev.Link] == nil {
			return
		}
	case replica.Judged:
		if k := l.links[ev.Link]; k == nil || !l.setStanding(k, ev.Standing) {
			return
		}
	case replica.Closed:
		k := l.links[ev.Link]
		if k == nil {
			return
		}
		if k.standing == replica.Member {
			l.node.logger.LogAttrs(l.node.ctx, slog.LevelInfo, "link ended", device("peer", k.conn.device), slog.Bool("busy", k.toldBusy.Load()))
		} else {
			l.refused.strangers++
		}
		l.drop(k)
		return
	}
	l.step(ev)
}

// inbox handles the queued messages.
func (l *loop) inbox(i *inbox) {
	for _, conn := range i.opened {
		l.open(conn)
	}
	if len(i.grown) > 0 {
		grown := make([]replica.Held, 0, len(i.grown))
		for _, h := range i.grown {
			grown = append(grown, h)
		}
		l.step(replica.Grown{Held: grown})
	}
	for _, fork := range i.forks {
		l.step(fork)
	}
	for id, seq := range i.hinted {
		l.step(replica.Hinted{Device: id, Seq: seq})
	}
	for blob := range i.wanted {
		l.step(replica.Wanted{Blob: blob})
	}
	if i.unshared != nil {
		l.step(*i.unshared)
	}
	if i.judge {
		l.judge()
	}
	if len(i.asked) > 0 {
		v := view{links: l.engine.Peers(), digest: l.engine.Digest()}
		for _, answer := range i.asked {
			answer <- v
		}
	}
}

// open begins a link, unless there is one already or it is not the caller's turn.
func (l *loop) open(conn *connection) {
	standing, other := l.node.standing(conn), l.byDevice[conn.device]
	if other != nil && time.Since(other.since) < bothDialled && !l.newer(conn, other.conn) {
		l.refuse(conn)
		return
	}
	placed := standing == replica.Member && l.needsPlace(conn)
	keeps := other != nil && other.placed
	if other != nil {
		l.drop(other)
	}
	if placed && !keeps && !l.findPlace(conn.device, time.Now()) {
		l.turnAway(conn)
		return
	}
	if standing != replica.Member {
		l.makeRoomForStranger()
	}
	l.last++
	k := newLink(l.last, conn, standing)
	l.links[k.id], l.byDevice[conn.device] = k, k
	l.setPlaced(k, placed)
	l.node.peers.linked(conn.device, 1, k.since)
	l.start(k, l.emit)
	if standing == replica.Member {
		l.logOpened(conn)
	}
	l.step(replica.Opened{Link: k.id, Peer: conn.device, Dialled: conn.dialled, Standing: standing})
}

// start runs a link's goroutines.
func (l *loop) start(k *link, emit func(replica.Event) bool) {
	beat := l.node.config.Pace.Heartbeat
	l.node.running.Go(func() { k.read(beat, emit) })
	l.node.running.Go(func() { k.write(beat, emit) })
}

// logOpened logs that a member is linked.
func (l *loop) logOpened(conn *connection) {
	l.node.logger.LogAttrs(l.node.ctx, slog.LevelInfo, "link opened", device("peer", conn.device), slog.Bool("dialled", conn.dialled))
}

// newer decides which of two links with one device stays when both sides dialled
// at once. Both sides decide alike: the one that the lesser device dialled.
func (l *loop) newer(conn, than *connection) bool {
	byUs := l.node.self.Compare(conn.device) < 0
	return conn.dialled == byUs && than.dialled != byUs
}

// makeRoomForStranger evicts the oldest stranger if there are too many.
func (l *loop) makeRoomForStranger() {
	strangers := 0
	var oldest *link
	for _, k := range l.links {
		if k.standing == replica.Member {
			continue
		}
		if strangers++; oldest == nil || k.id < oldest.id {
			oldest = k
		}
	}
	if strangers >= max(1, l.node.config.Limits.Strangers) {
		l.drop(oldest)
	}
}

// refuse closes a connection without making a link.
func (l *loop) refuse(conn *connection) {
	shut(conn)
	if conn.dialled {
		l.node.peers.linkEnded(conn.address, false, time.Now())
	}
}

// drop ends a link at once.
func (l *loop) drop(k *link) {
	l.forget(k)
	shut(k.conn)
	close(k.out)
	l.step(replica.Closed{Link: k.id})
}

// forget removes a link from the loop's maps.
func (l *loop) forget(k *link) {
	now := time.Now()
	delete(l.links, k.id)
	if l.byDevice[k.conn.device] == k {
		delete(l.byDevice, k.conn.device)
	}
	l.setPlaced(k, false)
	l.node.peers.linked(k.conn.device, -1, now)
	switch {
	case k.conn.dialled && k.toldBusy.Load():
		l.node.peers.toldBusy(k.conn.address, now.Sub(k.since), now)
	case k.conn.dialled:
		l.node.peers.linkEnded(k.conn.address, k.standing == replica.Member && now.Sub(k.since) > bothDialled, now)
	}
}

// judge rechecks the membership of every peer.
func (l *loop) judge() {
	for _, k := range l.sorted() {
		standing := l.node.standing(k.conn)
		if standing != k.standing && l.links[k.id] == k && l.setStanding(k, standing) {
			l.step(replica.Judged{Link: k.id, Standing: standing})
		}
	}
	l.step(replica.Tick{}) // new members' logs may now be requested
}

// sorted returns the links in the order in which they began.
func (l *loop) sorted() []*link {
	return slices.SortedFunc(maps.Values(l.links), func(a, b *link) int { return cmp.Compare(a.id, b.id) })
}

// sweep drops expired strangers, and rechecks membership in case a notification was missed. It publishes the digest and
// the newest hint to the pool. Hints are a fallback that every member forwards, so a busy machine sends few.
func (l *loop) sweep(now time.Time) {
	if l.hint.Seq > 0 && now.Sub(l.hinted) >= l.node.config.Pace.Heartbeat {
		l.node.hint(l.hint)
		l.hint, l.hinted = replica.Held{}, now
	}
	if l.node.server != nil { // only a pool reads it
		digest := l.engine.Digest()
		l.node.digested.Store(&digest)
	}
	for _, k := range l.links {
		if k.standing != replica.Member && now.Sub(k.since) > l.node.config.Limits.StrangerTime {
			l.drop(k)
		}
	}
	l.judge()
	l.sweepPlaces(now)
	l.logRefused(now)
}

// step gives the engine an event and does what it asks for.
func (l *loop) step(ev replica.Event) {
	for _, effect := range l.engine.Step(ev, time.Now()) {
		l.do(effect)
	}
}

func (l *loop) do(effect replica.Effect) {
	n := l.node
	switch e := effect.(type) {
	case replica.Send:
		k := l.links[e.Link]
		if k == nil {
			return
		}
		n.counters.framesOut.Add(1)
		n.counters.bytesOut.Add(uint64(len(e.Frame)))
		k.out <- e.Frame // never blocks: at most a frame and a refusal or last acknowledgement are outstanding
	case replica.Close:
		k := l.links[e.Link]
		if k == nil {
			return
		}
		if e.Reason == replica.OnlyOwn {
			l.turnToVisit(k)
			return
		}
		n.counters.linksRefused.Add(1)
		if k.standing == replica.Revoked && n.config.Removed != nil {
			n.config.Removed(e.Peer)
		}
		if k.standing == replica.Member || l.refused.mayLog(time.Now()) {
			n.logger.LogAttrs(n.ctx, slog.LevelWarn, "link closed", device("peer", e.Peer), slog.String("reason", e.Reason.String()))
		}
		l.forget(k)
		k.finish()
	case replica.Admit:
		k := l.links[e.Link]
		if k == nil {
			return
		}
		from := k.conn.from()
		l.writes.add(func(ctx context.Context, emit func(replica.Event) bool) { n.admit(ctx, e, from, emit) })
	case replica.Hint:
		l.hint = e.Held
	case replica.Wake:
		l.wake.Reset(max(0, time.Until(e.At)))
	case replica.Notice:
		n.notice(e, l.links[e.Link])
	case replica.Task:
		q := &l.reads
		if e.Writes() {
			q = &l.writes
		}
		q.add(func(ctx context.Context, emit func(replica.Event) bool) { emit(e.Do(ctx, n.config.Log)) })
	}
}
