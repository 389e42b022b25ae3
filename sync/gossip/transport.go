package gossip

import (
	"context"
	"errors"
	"net"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"

	"settle.example/settle/sync/oplog"
)

// Queue sizes and timeouts of the transport.
const (
	packetsWaiting  = 256              // in
	packetsPerQueue = 64               // out, to one device
	maxQueues       = 256              // devices with a packet queue
	maxPoolConns    = 768              // beyond them callers are turned away, so that links always have room
	queueIdle       = 90 * time.Second // then a connection for packets is closed
	greetingTimeout = 5 * time.Second
	writeTimeout    = 15 * time.Second
)

var errNoDeviceName = errors.New("a member of a pool is named by its device")

// transport carries memberlist over TLS. Packets share one connection to each device and, like datagrams, are dropped
// silently when a queue is full. Each exchange has a separate connection.
type transport struct {
	self      oplog.DeviceID
	pool      string
	dialler   *dialler
	member    func(oplog.DeviceID) bool
	advertise net.TCPAddr
	counters  *counters

	packets chan *memberlist.Packet
	streams chan net.Conn

	ctx     context.Context // ends at Shutdown
	end     context.CancelFunc
	running sync.WaitGroup

	mu       sync.Mutex
	queues   map[oplog.DeviceID]*sendQueue
	conns    map[*connection]struct{}
	refusals map[oplog.DeviceID]error // of members that rejected our greeting
	uses     uint64                   // of queues
	shut     bool
}

var _ memberlist.NodeAwareTransport = (*transport)(nil)

func newTransport(self oplog.DeviceID, pool string, advertise net.TCPAddr, d *dialler, member func(oplog.DeviceID) bool) *transport {
	ctx, end := context.WithCancel(context.Background())
	return &transport{
		self: self, pool: pool, dialler: d, member: member, advertise: advertise, counters: d.counters,
		packets: make(chan *memberlist.Packet, packetsWaiting), streams: make(chan net.Conn),
		ctx: ctx, end: end, queues: map[oplog.DeviceID]*sendQueue{}, conns: map[*connection]struct{}{},
		refusals: map[oplog.DeviceID]error{},
	}
}

// FinalAdvertiseAddr implements memberlist.Transport.
func (t *transport) FinalAdvertiseAddr(string, int) (net.IP, int, error) {
	return t.advertise.IP, t.advertise.Port, nil
}

// PacketCh implements memberlist.Transport.
func (t *transport) PacketCh() <-chan *memberlist.Packet { return t.packets }

// StreamCh implements memberlist.Transport.
func (t *transport) StreamCh() <-chan net.Conn { return t.streams }

// WriteTo implements memberlist.Transport. Nothing goes to an address without a
// device.
func (t *transport) WriteTo([]byte, string) (time.Time, error) { return time.Time{}, errNoDeviceName }

// DialTimeout implements memberlist.Transport.
func (t *transport) DialTimeout(string, time.Duration) (net.Conn, error) {
	return nil, errNoDeviceName
}

// WriteToAddress implements memberlist.NodeAwareTransport. It never blocks.
func (t *transport) WriteToAddress(b []byte, to memberlist.Address) (time.Time, error) {
	device, err := deviceNamed(to.Name)
	if err != nil {
		return time.Time{}, err
	}
	if len(b) == 0 || len(b) > maxPacket || !t.member(device) || device == t.self {
		t.counters.packetsDropped.Add(1)
		return time.Now(), nil
	}
	if l := t.queueFor(device, to.Addr); l == nil || !l.send(b) {
		t.counters.packetsDropped.Add(1)
	}
	return time.Now(), nil
}

// DialAddressTimeout implements memberlist.NodeAwareTransport.
func (t *transport) DialAddressTimeout(to memberlist.Address, timeout time.Duration) (net.Conn, error) {
	device, err := deviceNamed(to.Name)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(t.ctx, timeout)
	defer cancel()
	conn, err := t.call(ctx, to.Addr, device, kindExchange)
	if err != nil {
		return nil, err
	}
	return newExchange(&tracked{conn, t}), nil
}

// call dials a member and greets it.
func (t *transport) call(ctx context.Context, address string, device oplog.DeviceID, kind byte) (*connection, error) {
	conn, err := t.dialler.dial(ctx, address, device, protocolGossip)
	if err != nil {
		return nil, err
	}
	if !t.track(conn) {
		return nil, net.ErrClosed
	}
	err = greet(conn, kind, t.pool)
	t.mu.Lock()
	if errors.Is(err, errOtherPool) || errors.Is(err, errNoMember) {
		t.refusals[device] = err
	} else {
		delete(t.refusals, device)
	}
	t.mu.Unlock()
	if err != nil {
		t.drop(conn)
		return nil, err
	}
	return conn, nil
}

// refusal returns the error with which a member last rejected our greeting.
func (t *transport) refusal(device oplog.DeviceID) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.refusals[device]
}

// accept takes over a connection that a member opened.
func (t *transport) accept(conn *connection) {
	t.mu.Lock()
	full := len(t.conns) >= maxPoolConns
	t.mu.Unlock()
	if full {
		t.counters.turnedAway.Add(1)
		shut(conn)
		return
	}
	if !t.track(conn) {
		return
	}
	t.running.Go(func() {
		kind, err := answer(conn, t.pool)
		switch {
		case err != nil:
			t.drop(conn)
		case kind == kindExchange:
			select {
			case t.streams <- newExchange(&tracked{conn, t}):
			case <-t.ctx.Done():
				t.drop(conn)
			}
		default:
			t.adopt(conn)
		}
	})
}

// receive hands on the packets of a connection until it ends.
func (t *transport) receive(conn *connection) {
	defer t.drop(conn)
	for {
		if err := conn.SetReadDeadline(time.Now().Add(2 * queueIdle)); err != nil {
			return
		}
		p, err := readPacket(conn)
		if err != nil {
			if errors.Is(err, errPacket) {
				t.counters.packetsBad.Add(1)
			}
			return
		}
		t.counters.packetsIn.Add(1)
		select {
		case t.packets <- &memberlist.Packet{Buf: p, From: conn.RemoteAddr(), Timestamp: time.Now()}:
		default:
			t.counters.packetsDropped.Add(1)
		}
	}
}

// Shutdown implements memberlist.Transport. It closes every connection and waits for its goroutines. The node's server
// stays open.
func (t *transport) Shutdown() error {
	t.end()
	t.mu.Lock()
	t.shut = true
	for conn := range t.conns {
		shut(conn)
	}
	t.mu.Unlock()
	t.running.Wait()
	return nil
}

// expel closes the connections of former members. Closing one may take the node's lock, so that is done without ours.
func (t *transport) expel() {
	var gone []*connection
	t.mu.Lock()
	for conn := range t.conns {
		if !t.member(conn.device) {
			gone = append(gone, conn)
		}
	}
	t.mu.Unlock()
	for _, conn := range gone {
		shut(conn)
	}
}

// track registers a connection, or closes it after Shutdown.
func (t *transport) track(conn *connection) bool {
	t.mu.Lock()
	open := !t.shut
	if open {
		t.conns[conn] = struct{}{}
	}
	t.mu.Unlock()
	if !open {
		shut(conn)
	}
	return open
}

func (t *transport) drop(conn *connection) {
	shut(conn)
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.conns, conn)
}

// tracked is a connection that memberlist closes.
type tracked struct {
	*connection
	transport *transport
}

// Close implements net.Conn.
func (c *tracked) Close() error {
	c.transport.drop(c.connection)
	return nil
}

// deviceNamed returns the device of a member's name.
func deviceNamed(name string) (oplog.DeviceID, error) {
	var d oplog.DeviceID
	if err := d.UnmarshalText([]byte(name)); err != nil {
		return d, errNoDeviceName
	}
	return d, nil
}
