package gossip

import (
	"errors"
	"sync/atomic"
	"time"

	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// visitState is what the visits with a device have shown.
type visitState struct {
	Visited
	until   time.Time // it counts as connected until then, unless a visit fails
	in, out uint64
}

// protocolsFor chooses what to offer at an address. A refusal there overrules the standings once.
func (n *Node) protocolsFor(at endpoint) []string {
	isPartial := n.isPartial(n.self) || n.isPartial(at.device)
	if at.offer == protocolVisit || at.offer == "" && isPartial {
		return []string{protocolVisit, protocolLog} // an earlier version only has the second, and is told so there
	}
	return []string{protocolLog}
}

func (n *Node) isPartial(id oplog.DeviceID) bool {
	return n.config.Admission.Standing(id) == replica.Partial
}

// visitAt makes a visit on a connection that this machine has dialled. A source then keeps its place among the outbound
// links for the pause, so that a partial machine has as few sources as a full one has links.
func (n *Node) visitAt(conn *connection) {
	changed := n.changes.next()
	pause, err := n.visit(conn)
	switch {
	case errors.Is(err, errNeedsLog):
		n.peers.linkEnded(conn.address, false, time.Now())
		n.dialAgain(conn.address, protocolLog)
		return
	case err != nil:
		n.peers.linkEnded(conn.address, false, time.Now())
		return
	case n.isPartial(conn.device):
		n.peers.restUntil(conn.address, time.Now().Add(jittered(pause)))
		return
	}
	n.running.Go(func() {
		select {
		case <-time.After(jittered(pause)):
			n.peers.linkEnded(conn.address, true, time.Now()) // so that other sources have their turn
		case <-changed:
			n.peers.restUntil(conn.address, time.Time{})
			n.seekSoon()
		case <-n.ctx.Done():
		}
	})
}

// turnToVisit ends a link with a partial member at one end.
func (l *loop) turnToVisit(k *link) {
	l.forget(k)
	k.finish()
	if k.conn.dialled {
		l.node.dialAgain(k.conn.address, protocolVisit)
	}
}

func (n *Node) dialAgain(address, protocol string) {
	n.peers.offerNext(address, protocol)
	n.seekSoon()
}

// toCall returns the endpoints to dial now. A full machine dials partial ones apart from its links, and only those that
// do not come to it.
func (n *Node) toCall(now time.Time) []endpoint {
	isPartial := func(at *endpoint) bool { return n.isPartial(at.device) }
	if !n.isPartial(n.self) {
		return append(n.peers.toDial(n.config.Degree, now, n.allowed, isPartial), n.peers.toVisit(now, n.isPartial)...)
	}
	degree := n.config.Degree
	if n.peers.visitsNode(now) {
		degree = min(degree, spare)
	}
	// A server may have gained its role since she last heard, and be the only machine that can tell her.
	return n.peers.toDial(degree, now, n.allowed, func(at *endpoint) bool { return isPartial(at) && !at.fixed && !n.peers.of(at).alwaysOn })
}

// callsAtOnce bounds a full machine's dials to partial ones.
const callsAtOnce = 4

func (p *peers) toVisit(now time.Time, isPartial func(oplog.DeviceID) bool) (chosen []endpoint) {
	p.mu.Lock()
	defer p.mu.Unlock()
	free := callsAtOnce
	var can []*endpoint
	for _, at := range p.endpoints {
		switch d := p.of(at); {
		case !isPartial(at.device):
		case at.dial.busy:
			free--
		case at.dial.due(now) && (d.visit.until.Before(now) || !d.comesToUs):
			can = append(can, at)
		}
	}
	p.byRank(can, now)
	for _, at := range can[:min(len(can), max(free, 0))] {
		at.dial.busy, at.answered, at.dialled = true, false, now
		chosen = append(chosen, *at)
	}
	return chosen
}

// visitsNode reports whether an always-on machine is answering this one's visits.
func (p *peers) visitsNode(now time.Time) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, d := range p.devices {
		if d.alwaysOn && d.visit.until.After(now) {
			return true
		}
	}
	return false
}

// visitPause grows with the number of visitors, so that a few hear of changes soon and many do not swamp their source.
func (p *peers) visitPause(now time.Time) time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	if now.Sub(p.counted) > p.pace.Visit {
		p.visitors, p.counted = 0, now
		for _, d := range p.devices {
			if d.visit.until.After(now) {
				p.visitors++
			}
		}
	}
	return p.pace.Visit * time.Duration(min(1+p.visitors/visitorsPerPause, longestPause))
}

// visited records a visit, and reports whether the device did not count as connected.
func (p *peers) visited(id oplog.DeviceID, v *visit, now time.Time) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	d := p.device(id)
	isFirst := d.visit.until.Before(now)
	d.visit = visitState{v.result, now.Add(2*v.pause + p.pace.Retry + p.pace.Seek), d.visit.in + v.in, d.visit.out + v.out}
	d.seen, d.comesToUs, p.dirty = later(d.seen, now), !v.conn.dialled, p.dirty || isFirst
	return isFirst
}

func (p *peers) visitFailed(id oplog.DeviceID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.device(id).visit.until = time.Time{}
}

// asLink describes recent visits as if they were a link. It is nil if there are none.
func (v visitState) asLink(id oplog.DeviceID, now time.Time) *replica.PeerState {
	if v.until.Before(now) {
		return nil
	}
	return &replica.PeerState{Peer: id, Standing: replica.Member, InStep: v.InStep, Own: v.Own, In: v.in, Out: v.out}
}

// restUntil ends a dial that succeeded.
func (p *peers) restUntil(address string, next time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if at := p.endpoints[address]; at != nil {
		at.dial = attempt{next: next}
	}
}

// hurriedDials allows for a visit that needed the log's protocol, and for that link.
const hurriedDials = 2

// offerNext sets the protocol of the next dial, and makes that due unless several have failed.
func (p *peers) offerNext(address, protocol string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if at := p.endpoints[address]; at != nil {
		if at.offer, at.self = protocol, false; at.dial.fails <= hurriedDials {
			at.dial.next = time.Time{}
		}
	}
}

// broadcast wakes whoever waits for the next event.
type broadcast struct {
	waiting atomic.Pointer[chan struct{}]
}

func (b *broadcast) next() <-chan struct{} {
	for {
		if c := b.waiting.Load(); c != nil {
			return *c
		}
		b.waiting.CompareAndSwap(nil, new(make(chan struct{})))
	}
}

func (b *broadcast) send() {
	if c := b.waiting.Swap(nil); c != nil {
		close(*c)
	}
}
