package gossip

import (
	"context"
	"crypto/tls"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// Node connects this machine to its peers. Its methods are safe for concurrent use and do not block on the network.
type Node struct {
	config   Config
	self     oplog.DeviceID
	cert     tls.Certificate
	dialler  *dialler
	peers    *peers
	counters *counters
	logger   *slog.Logger
	inbox    *inbox
	seekNow  chan struct{}      // wakes seek
	visitors chan struct{}      // one for each visit that is being answered
	changes  broadcast          // of the local log
	instance [instanceSize]byte // distinguishes this process from another with our key

	server *server // nil: outbound only

	mu   sync.Mutex
	pool *pool                  // nil: outbound only, or between two addresses
	held map[oplog.DeviceID]int // connections that a device opened

	digested      atomic.Pointer[replica.Digest]
	hearsStranger atomic.Bool // see visit.ask

	ctx      context.Context // ends at Close
	end      context.CancelFunc
	tasks    context.Context // ends when Close stops waiting for the disk
	endTasks context.CancelFunc
	running  sync.WaitGroup
}

// Start reads the log's heads and returns a node that connects in the background. ctx covers only the start.
func Start(ctx context.Context, config Config) (*Node, error) {
	if err := config.check(); err != nil {
		return nil, err
	}
	cert, self, err := certificate(config.Key)
	if err != nil {
		return nil, err
	}
	held, err := config.Log.Held(ctx)
	if err != nil {
		return nil, fmt.Errorf("reading what is held here: %w", err)
	}
	cuts, err := config.Log.Cuts(ctx)
	if err != nil {
		return nil, fmt.Errorf("reading which logs are cut: %w", err)
	}
	n := &Node{
		config: config, self: self, cert: cert, counters: &counters{}, logger: config.Logger, inbox: newInbox(), seekNow: make(chan struct{}, 1),
		peers: newPeers(self, config.Pace), instance: newInstance(),
		held: map[oplog.DeviceID]int{}, visitors: make(chan struct{}, maxVisitors),
	}
	n.peers.alwaysOn, n.peers.watchesNodes = config.AlwaysOn, config.WatchesNodes
	n.digested.Store(&replica.Digest{})
	n.dialler = &dialler{network: config.Network, cert: cert, timeout: config.Pace.Dial, counters: n.counters}
	n.peers.add(true, config.Peers...)
	if config.Book != nil {
		known, err := config.Book.Load(ctx)
		if err != nil {
			return nil, fmt.Errorf("reading the addresses of other machines: %w", err)
		}
		n.peers.add(false, known[:min(len(known), maxBook)]...)
	}
	n.ctx, n.end = context.WithCancel(context.WithoutCancel(ctx))
	n.tasks, n.endTasks = context.WithCancel(context.WithoutCancel(ctx))
	if err := n.listen(); err != nil {
		n.end()
		n.endTasks()
		return nil, err
	}
	engine := replica.New(replica.Config{
		System: config.System, Self: self, AlwaysOn: config.AlwaysOn, Proof: config.Proof, Limits: config.Engine, Knows: n.member,
		GivesWay: config.GivesWay, Shared: config.Shared, Clock: config.Clock,
	}, held, cuts)
	n.running.Go(newLoop(n, engine).run)
	n.running.Go(n.seek)
	if config.Book != nil {
		n.running.Go(n.keepBook)
	}
	if config.Discover {
		n.running.Go(n.discover)
	}
	n.logger.LogAttrs(n.ctx, slog.LevelInfo, "started", device("device", self), slog.Bool("listens", n.server != nil))
	return n, nil
}

// listen starts the server and enters the pool, unless the node is outbound only.
func (n *Node) listen() error {
	if n.config.Listen == "" {
		return nil
	}
	listener, err := n.config.Network.Listen(n.config.Listen)
	if err != nil {
		return fmt.Errorf("listening for other machines at %s: %w", n.config.Listen, err)
	}
	n.server = newServer(listener, n.cert, n.config.Limits, n.counters, n.accept)
	if err := n.enterPool(); err != nil {
		n.server.close()
		return err
	}
	return nil
}

// Close leaves the pool, closes every link and waits for all goroutines. The disk may finish its jobs until ctx ends.
func (n *Node) Close(ctx context.Context) error {
	stop := context.AfterFunc(ctx, n.endTasks)
	defer stop()
	n.end()
	n.leavePool(true)
	if n.server != nil {
		n.server.close()
	}
	n.running.Wait()
	n.endTasks()
	return nil
}

// Address is where this machine listens; empty if it does not.
func (n *Node) Address() string {
	if n.server == nil {
		return ""
	}
	return n.server.listener.Addr().String()
}

// Grown notifies the node that logs grew by local commands, another process or a bundle.
func (n *Node) Grown(held ...replica.Held) {
	n.inbox.put(func(i *inbox) { i.grow(held) })
	if slices.ContainsFunc(held, func(h replica.Held) bool { return h.Device == n.self }) {
		n.changes.send()
	}
}

// Forked notifies the node that a fork was proven here, as by a bundle.
func (n *Node) Forked(fork replica.Forked) {
	n.inbox.put(func(i *inbox) { i.forks = append(i.forks, fork) })
}

// Want asks for a photo.
func (n *Node) Want(blob replica.BlobID) { n.inbox.put(func(i *inbox) { i.want(blob) }) }

// Unshared sets the local photos that no peer is known to hold.
func (n *Node) Unshared(photos []replica.Photo) {
	n.inbox.put(func(i *inbox) { i.unshared = &replica.Unshared{Photos: slices.Clone(photos)} })
}

// MembersChanged notifies the node that Admission.Standing has changed. Links of former members close at once.
func (n *Node) MembersChanged() {
	n.inbox.put(func(i *inbox) { i.judge = true })
	if p := n.poolNow(); p != nil {
		p.transport.expel()
	}
}

// poolNow returns the current pool, or nil.
func (n *Node) poolNow() *pool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.pool
}

// AddPeers adds addresses, as of an invitation that was just opened. They are
// tried soon.
func (n *Node) AddPeers(peers ...Address) { n.peers.add(true, peers...) }

// member reports whether a device is an active member with which this one shares whole logs.
func (n *Node) member(id oplog.DeviceID) bool {
	return n.config.Admission.Standing(id) == replica.Member && !n.isPartial(n.self)
}

// standing returns a peer's membership. A machine that is still joining knows no members, so it trusts the peers that
// it dials: their entries are verified anyway.
func (n *Node) standing(conn *connection) replica.Standing {
	s := n.config.Admission.Standing(conn.device)
	if s != replica.Revoked && n.isPartial(n.self) {
		if s == replica.Unknown && !conn.dialled {
			return replica.Stranger
		}
		return replica.Partial
	}
	if s == replica.Unknown && (conn.dialled && n.config.Admission.Standing(n.self) == replica.Unknown || conn.device == n.self) {
		return replica.Member
	}
	return s
}

// allowed reports whether a device may be dialled. An unknown one may be a member with a new key, and must then prove
// it.
func (n *Node) allowed(id oplog.DeviceID) bool {
	return n.config.Admission.Standing(id) != replica.Revoked
}

// device names a device in a log line.
func device(key string, id oplog.DeviceID) slog.Attr { return slog.String(key, short(id)) }

// accept takes over an inbound connection.
func (n *Node) accept(conn *connection) {
	if !n.hold(conn) {
		n.counters.turnedAway.Add(1)
		shut(conn)
		return
	}
	switch {
	case conn.protocol == protocolVisit:
		n.running.Go(func() { _, _ = n.visit(conn) }) // it is the dialler who tries again
	case conn.protocol == protocolLog && conn.device == n.self:
		n.running.Go(func() { n.recognise(conn) })
	case conn.protocol == protocolLog:
		n.inbox.put(func(i *inbox) { i.open(conn) })
	case conn.device != n.self && n.member(conn.device):
		p := n.poolNow()
		if p == nil {
			shut(conn)
			return
		}
		p.transport.accept(conn)
	default:
		n.running.Go(func() {
			defer shut(conn)
			if conn.SetDeadline(time.Now().Add(greetingTimeout)) == nil {
				_, _ = conn.Write([]byte{answerNoMember})
			}
		})
	}
}

// hold counts the connections of a device, and reports whether it may have one
// more.
func (n *Node) hold(conn *connection) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.ctx.Err() != nil || n.held[conn.device] >= n.config.Limits.PerDevice {
		return false
	}
	n.held[conn.device]++
	before := conn.closed
	conn.closed = func() {
		before()
		n.mu.Lock()
		defer n.mu.Unlock()
		if n.held[conn.device]--; n.held[conn.device] == 0 {
			delete(n.held, conn.device)
		}
	}
	return true
}

// enterPool enters the pool at the address that others reach this machine at.
func (n *Node) enterPool() error {
	at, err := advertised(n.config.Advertise, n.server.listener.Addr())
	if err != nil {
		return err
	}
	t := newTransport(n.self, n.config.Pool, at, n.dialler, n.member)
	p, err := openPool(t, n.config.AlwaysOn, n.config.Pace, n)
	if err != nil {
		_ = t.Shutdown()
		return err
	}
	n.mu.Lock()
	ended := n.ctx.Err() != nil // Close was called meanwhile
	if !ended {
		n.pool = p
	}
	n.mu.Unlock()
	if ended {
		p.close()
	}
	return nil
}

// leavePool leaves the pool, and announces that if goodbye is set.
func (n *Node) leavePool(goodbye bool) {
	n.mu.Lock()
	p := n.pool
	n.pool = nil
	n.mu.Unlock()
	if p == nil {
		return
	}
	if goodbye {
		p.leave()
	}
	p.close()
	n.peers.leftPool()
}

// advertised returns the address at which others reach the listener.
func advertised(given string, listening net.Addr) (net.TCPAddr, error) {
	if given != "" {
		at, err := net.ResolveTCPAddr("tcp", given)
		if err != nil {
			return net.TCPAddr{}, fmt.Errorf("the address to be reached at: %w", err)
		}
		return *at, nil
	}
	at, ok := listening.(*net.TCPAddr)
	if !ok {
		return net.TCPAddr{}, fmt.Errorf("the address that other computers should connect to is not known. Enter that address")
	}
	if !at.IP.IsUnspecified() {
		return *at, nil
	}
	return net.TCPAddr{IP: firstAddress(), Port: at.Port}, nil
}
