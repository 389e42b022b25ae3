package gossip

import (
	"context"
	"log/slog"
	"slices"
	"time"

	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// Status is a snapshot of this machine's connections.
type Status struct {
	Self    oplog.DeviceID
	Address string // where it listens; empty: it does not
	Pool    int    // machines in the pool, this one too; 0: it is in none
	Digest  replica.Digest
	Peers   []Peer   // every device that is linked, in the pool or known by address
	Silent  []string // addresses that were dialled and where nobody answered
	Proxy   string   // what is wrong with the proxy, in sentences; empty: nothing is known
}

// Peer is another device.
type Peer struct {
	Device   oplog.DeviceID
	Address  string // where it was last reached; empty: inbound only
	AlwaysOn bool
	InPool   bool
	Silent   bool      // it was dialled and did not answer
	Busy     bool      // it has said lately that it has no place for this machine
	Seen     time.Time // when it was last connected with; zero: never
	// Link is the state of the link with it; nil if there is none.
	Link *replica.PeerState
	// Visits is true if Link describes recent visits instead.
	Visits bool
}

// Status returns a snapshot. After Close no peer has a link.
func (n *Node) Status(ctx context.Context) Status {
	s := Status{Self: n.self, Address: n.Address()}
	if p := n.poolNow(); p != nil && !n.isPartial(n.self) {
		s.Pool = p.members()
	}
	answer := make(chan view, 1)
	n.inbox.put(func(i *inbox) { i.ask(answer) })
	var v view
	select {
	case v = <-answer:
	case <-ctx.Done():
	}
	s.Digest = v.digest
	fault, _ := n.dialler.proxy.Load().(proxyError)
	s.Proxy = string(fault)
	links := v.links
	now := time.Now()
	s.Peers, s.Silent = n.peers.all(now), n.peers.silent()
	known := len(s.Peers)
	for i := range links {
		at, found := slices.BinarySearchFunc(s.Peers[:known], links[i].Peer, func(p Peer, id oplog.DeviceID) int { return p.Device.Compare(id) })
		if !found {
			at = len(s.Peers)
			s.Peers = append(s.Peers, Peer{Device: links[i].Peer})
		}
		if links[i].Standing != replica.Partial {
			s.Peers[at].Link, s.Peers[at].Seen, s.Peers[at].Visits = &links[i], now, false
		}
	}
	return s
}

// all returns every device, ordered by its id.
func (p *peers) all(now time.Time) []Peer {
	p.mu.Lock()
	defer p.mu.Unlock()
	all := slices.Grow([]Peer(nil), len(p.devices))
	for _, d := range p.devices {
		peer := Peer{Device: d.id, Address: d.pooled, AlwaysOn: d.alwaysOn, InPool: d.pooled != "", Seen: d.seen, Link: d.visit.asLink(d.id, now)}
		if peer.Visits = peer.Link != nil; peer.InPool {
			peer.Seen = now
		}
		all = append(all, peer)
	}
	slices.SortFunc(all, func(a, b Peer) int { return a.Device.Compare(b.Device) })
	best := map[oplog.DeviceID]*endpoint{}
	silent, busy := map[oplog.DeviceID]bool{}, map[oplog.DeviceID]bool{}
	for _, at := range p.endpoints {
		silent[at.device] = silent[at.device] || at.silent()
		busy[at.device] = busy[at.device] || p.wasFull(at, waitsFor, now)
		if at.before(best[at.device]) {
			best[at.device] = at
		}
	}
	for i := range all {
		all[i].Silent, all[i].Busy = silent[all[i].Device], busy[all[i].Device]
		if b := best[all[i].Device]; b != nil && all[i].Address == "" {
			all[i].Address = b.address
		}
	}
	return all
}

// notice logs an engine's notice and passes it to Config.Notice. k may be nil.
func (n *Node) notice(e replica.Notice, k *link) {
	attrs := []slog.Attr{slog.String("what", e.Kind.String())}
	if !e.Peer.IsZero() {
		attrs = append(attrs, device("peer", e.Peer))
	}
	if !e.Device.IsZero() {
		attrs = append(attrs, device("of", e.Device), slog.Uint64("seq", e.Seq))
	}
	level := slog.LevelInfo
	switch e.Kind {
	case replica.PeerRefused:
		attrs = append(attrs, slog.String("reason", e.Reason.String()))
		if e.Reason != replica.OnlyOwn {
			level = slog.LevelWarn
		}
	case replica.PeerForeign, replica.PeerOutdated:
		level = slog.LevelWarn
	case replica.RunRefused:
		n.counters.runsRefused.Add(1)
		level = slog.LevelWarn
	case replica.PhotoHeld, replica.PeerClock, replica.PeerLeft:
		level = slog.LevelDebug
	case replica.LogForked, replica.OwnLogAhead, replica.OwnLogGaveWay:
		level = slog.LevelWarn
	case replica.LogLacking:
		n.peers.markLacking(e.Device, time.Now())
	case replica.DiskFailed:
		n.counters.diskErrors.Add(1)
		attrs = append(attrs, slog.Any("err", e.Err))
		level = slog.LevelError
	}
	n.logger.LogAttrs(n.ctx, level, "notice", attrs...)
	if n.config.Notice != nil {
		n.config.Notice(Notice{Notice: e, Address: n.dialAddress(k)})
	}
}

// dialAddress returns the address at which this machine dials a link's peer, or "".
func (n *Node) dialAddress(k *link) string {
	switch {
	case k == nil:
		return ""
	case k.conn.dialled:
		return k.conn.address
	}
	return n.peers.addressOf(k.conn.device)
}
