package gossip

import (
	"bytes"
	"context"
	"crypto"
	"crypto/tls"
	"io"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/mdns"
	"github.com/hashicorp/memberlist"

	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// What tests in package gossip_test see of the inside.

const (
	MaxPacket      = maxPacket
	MaxProxyAnswer = maxProxyAnswer
	ProtocolLog    = protocolLog
	ProtocolGossip = protocolGossip
	HintSize       = hintSize
	DigestSize     = digestSize
	MaxHints       = maxHints
)

var (
	ErrPacket       = errPacket
	ErrExchange     = errExchange
	ErrGreeting     = errGreeting
	ErrOtherDevice  = errOtherDevice
	ErrProxyLogin   = errProxyLogin
	ErrProxyWindows = errProxyWindows
	ErrProxyAnswer  = errProxyAnswer
)

func ReadPacket(r io.Reader) ([]byte, error) { return readPacket(r) }

func AppendPacket(b, p []byte) []byte { return appendPacket(b, p) }

func ReadGreeting(r io.Reader) (byte, string, error) { return readGreeting(r) }

func ReadConnectAnswer(r io.Reader) error { return readConnectAnswer(r) }

func ReadExchangeHead(b []byte) ([]byte, error) { return readExchangeHead(bytes.NewReader(b)) }

func DecodeHint(b []byte) (oplog.DeviceID, uint64, error) {
	h, err := decodeHint(b)
	return h.device, h.seq, err
}

func EncodeHint(d oplog.DeviceID, seq uint64) []byte { return hint{d, seq}.encode() }

func DecodeDigest(b []byte) (oplog.DeviceID, replica.Digest, error) { return decodeDigest(b) }

func EncodeDigest(d oplog.DeviceID, digest replica.Digest) []byte { return encodeDigest(d, digest) }

// Hints is the queue of hints of a pool of so many.
type Hints struct{ *hints }

func NewHints(mult, members int) Hints { return Hints{newHints(mult, func() int { return members })} }

func (h Hints) Add(d oplog.DeviceID, seq uint64) bool { return h.add(hint{d, seq}) }

func (h Hints) Take(overhead, limit int) [][]byte { return h.take(overhead, limit) }

// Gate is the limiter.
type Gate struct{ *limiter }

func NewGate(l Limits) Gate { return Gate{newLimiter(l)} }

func (g Gate) Begin(from string, now time.Time) bool { return g.begin(from, now) }

func (g Gate) Shaken(from string, well bool) { g.finish(from, well) }

func (g Gate) Closed() { g.closed() }

func (g Gate) Callers() int { return len(g.callers) }

func CallerOf(address string) string { return callerOf(address) }

// ClientConfig is how a device dials.
func ClientConfig(key crypto.Signer, protocols ...string) (*tls.Config, error) {
	cert, _, err := certificate(key)
	if err != nil {
		return nil, err
	}
	return tlsConfig(cert, protocols...), nil
}

// SetQuery has the local network asked in another way until the returned function is called.
func SetQuery(ask func(context.Context, *mdns.QueryParam) error) (restore func()) {
	before := query
	query = ask
	return func() { query = before }
}

// Announcement is what the local network learns of a machine.
func Announcement(self oplog.DeviceID, listening net.Addr) (*mdns.MDNSService, error) {
	return announcement(self, listening)
}

// Discovered reads an announcement.
func Discovered(e *mdns.ServiceEntry) ([]Address, error) { return discovered(e) }

// Calls is how a machine chooses whom to call, among members of its pool.
type Calls struct{ *peers }

func NewCalls(self oplog.DeviceID, others ...Address) Calls {
	c := Calls{newPeers(self, LANPace())}
	for _, a := range others {
		c.joined(a.Device, a.Address, false, a.Seen)
	}
	return c
}

func (c Calls) Lacks(d oplog.DeviceID, now time.Time) { c.markLacking(d, now) }

// Called is whom it calls now.
func (c Calls) Called(degree int, now time.Time) []Address {
	var called []Address
	for _, at := range c.toDial(degree, now, func(oplog.DeviceID) bool { return true }, func(*endpoint) bool { return false }) {
		called = append(called, Address{Device: at.device, Address: at.address})
	}
	return called
}

// Linked is whom it calls now where all of them answer.
func (c Calls) Linked(degree int, now time.Time) (linked []oplog.DeviceID) {
	for _, a := range c.Called(degree, now) {
		c.reached(a.Address, a.Device, degree, now)
		c.linked(a.Device, 1, now)
		linked = append(linked, a.Device)
	}
	return linked
}

// PoolEnd is a machine's transport for its pool, without memberlist.
type PoolEnd struct{ *transport }

func NewPoolEnd(t *testing.T, network Network, key crypto.Signer) PoolEnd {
	cert, self, err := certificate(key)
	if err != nil {
		t.Fatal(err)
	}
	listener, err := network.Listen(":7946")
	if err != nil {
		t.Fatal(err)
	}
	d := &dialler{network: network, cert: cert, timeout: time.Second, counters: &counters{}}
	end := newTransport(self, "", *listener.Addr().(*net.TCPAddr), d, func(oplog.DeviceID) bool { return true })
	s := newServer(listener, cert, DefaultLimits(), d.counters, end.accept)
	t.Cleanup(func() {
		s.close()
		_ = end.Shutdown()
	})
	return PoolEnd{end}
}

// Reaches sends a ping, and reports whether it arrives. It needs a bubble.
func (p PoolEnd) Reaches(other PoolEnd) bool {
	_, err := p.WriteToAddress([]byte{0, 0x80}, memberlist.Address{Name: other.self.String(), Addr: other.advertise.String()})
	synctest.Wait()
	select {
	case <-other.packets:
		return err == nil
	default:
		return false
	}
}

func (p PoolEnd) Connections() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.conns)
}
