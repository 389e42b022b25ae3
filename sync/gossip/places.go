package gossip

import (
	"log/slog"
	"time"

	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// busySignal tells a peer that there is no place for it now. No frame has this length.
var busySignal = []byte{0xff, 0xff, 0xff, 0xff}

// The times of taking turns, as multiples of Pace.RetryCap, which is how often a waiting machine calls.
const (
	turnLasts   = 2  // a link that has caught up may be ended after this
	longestTurn = 40 // and one that has not, after this
	keepsPlace  = 3  // a machine that stops calling holds up those behind it for this long
	restsFor    = 4  // a machine calls again this long after its turn
	waitsFor    = 6  // a machine counts as waiting for this long after it was told
	staysAway   = 40 // a machine that has another always-on machine leaves a busy one alone for this long
)

// waiter is a member that was told that this machine is busy.
type waiter struct {
	ticket uint64 // its place in the line; 0 while it rests after a turn
	told   time.Time
}

// places shares Config.MaxLinks among the members that call. Only the loop uses it.
type places struct {
	taken   int
	waiting map[oplog.DeviceID]waiter
	tickets uint64
}

// ahead puts a device in the line unless it is there, and returns how many are in front of it.
func (p *places) ahead(id oplog.DeviceID, now time.Time, patience time.Duration) (n int) {
	w := p.waiting[id]
	if w.ticket == 0 {
		p.tickets++
		w.ticket = p.tickets
	}
	w.told = now
	p.waiting[id] = w
	for _, other := range p.waiting {
		if other.ticket > 0 && other.ticket < w.ticket && now.Sub(other.told) < patience {
			n++
		}
	}
	return n
}

// needsPlace reports whether a member's link counts towards Config.MaxLinks.
func (l *loop) needsPlace(conn *connection) bool {
	reserved := l.node.config.Reserved
	return !conn.dialled && (reserved == nil || !reserved(conn.device))
}

// findPlace reports whether it is a member's turn. If so and all places are taken, it ends the longest turn.
func (l *loop) findPlace(id oplog.DeviceID, now time.Time) bool {
	p, c := &l.places, &l.node.config
	free, ahead := c.MaxLinks-p.taken, p.ahead(id, now, keepsPlace*c.Pace.RetryCap)
	if ahead >= free {
		over, oldest := l.turnsOver(now)
		if ahead >= free+over {
			return false
		}
		if free <= 0 {
			p.waiting[oldest.conn.device] = waiter{told: now}
			l.dismiss(oldest)
		}
	}
	delete(p.waiting, id)
	return true
}

// turnsOver counts the links that have had their turn, and returns the oldest.
func (l *loop) turnsOver(now time.Time) (n int, oldest *link) {
	unit := l.node.config.Pace.RetryCap
	for _, k := range l.links {
		if lasted := now.Sub(k.since); !k.placed || lasted < turnLasts*unit || !k.caughtUp && lasted < longestTurn*unit {
			continue
		}
		if n++; oldest == nil || k.id < oldest.id {
			oldest = k
		}
	}
	return n, oldest
}

// setPlaced gives a link a place or takes it away.
func (l *loop) setPlaced(k *link, placed bool) {
	if k.placed {
		l.places.taken--
	}
	if k.placed = placed; placed {
		l.places.taken++
	}
}

// setStanding records a peer's membership. A stranger that has become a member needs a place like any other: without
// one its link ends, and the result is false.
func (l *loop) setStanding(k *link, standing replica.Standing) bool {
	joins := standing == replica.Member && k.standing != replica.Member
	k.standing = standing
	if !joins {
		return true
	}
	if l.needsPlace(k.conn) {
		if !l.findPlace(k.conn.device, time.Now()) {
			l.dismiss(k)
			return false
		}
		l.setPlaced(k, true)
	}
	l.logOpened(k.conn)
	return true
}

// dismiss ends a link and says that this machine is busy.
func (l *loop) dismiss(k *link) {
	l.forget(k)
	l.sayBusy(k)
	l.step(replica.Closed{Link: k.id})
}

// turnAway tells a caller that this machine is busy. It reads until the caller has gone, since closing a connection
// with unread bytes could lose the answer.
func (l *loop) turnAway(conn *connection) {
	k := newLink(0, conn, replica.Member)
	l.sayBusy(k)
	l.start(k, func(replica.Event) bool { return true })
}

func (l *loop) sayBusy(k *link) {
	l.node.counters.turnedAway.Add(1)
	k.out <- busySignal // never blocks: at most one frame is outstanding
	k.finish()
}

// sweepPlaces forgets those who have stopped waiting, notes which links have caught up, and publishes the counts.
func (l *loop) sweepPlaces(now time.Time) {
	p, n := &l.places, l.node
	for id, w := range p.waiting {
		if now.Sub(w.told) > waitsFor*n.config.Pace.RetryCap || l.byDevice[id] != nil {
			delete(p.waiting, id)
		}
	}
	if len(p.waiting) > 0 || p.taken >= n.config.MaxLinks {
		for _, s := range l.engine.Peers() {
			if k := l.links[s.Link]; k != nil && s.InStep {
				k.caughtUp = true
			}
		}
	}
	if n.counters.waiting.Swap(uint64(len(p.waiting))) == 0 && len(p.waiting) > 0 {
		n.logger.LogAttrs(n.ctx, slog.LevelWarn, "busy: computers are taking turns", slog.Int("limit", n.config.MaxLinks))
	}
	n.counters.placesTaken.Store(uint64(p.taken))
}

// toldBusy schedules the next call to a machine that has said that it is busy, after a link that lasted so long.
func (p *peers) toldBusy(address string, lasted time.Duration, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	at := p.endpoints[address]
	if at == nil {
		return
	}
	wait := p.pace.RetryCap
	if lasted > wait {
		wait *= restsFor
	}
	at.full, at.dial = now, attempt{fails: 1, next: now.Add(jittered(wait))}
}

// wasFull reports whether the machine has said that it is busy within so many times Pace.RetryCap.
func (p *peers) wasFull(at *endpoint, times time.Duration, now time.Time) bool {
	return !at.full.IsZero() && now.Sub(at.full) < times*p.pace.RetryCap
}
