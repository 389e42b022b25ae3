package gossip

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"sync"
	"time"

	"settle.example/settle/sync/oplog"
)

// connection is a TLS connection to an authenticated device.
type connection struct {
	*tls.Conn
	device   oplog.DeviceID // at the other end
	protocol string         // that ALPN chose
	dialled  bool           // by us
	address  string         // that we dialled, or that the other end dialled from

	once   sync.Once
	closed func() // releases its share of the limits; nil if outbound
}

// Close closes the connection without TLS close_notify. That could block on a peer that has stopped reading, and frames
// carry their length anyway.
func (c *connection) Close() error {
	err := c.NetConn().Close()
	c.once.Do(func() {
		if c.closed != nil {
			c.closed()
		}
	})
	return err
}

// from returns the dialled address, or the host of an inbound connection.
func (c *connection) from() string {
	if host, _, err := net.SplitHostPort(c.address); err == nil && !c.dialled {
		return host
	}
	return c.address
}

// shut closes c and ignores the error.
func shut(c io.Closer) { _ = c.Close() }

// CloseWrite half-closes the connection.
func (c *connection) CloseWrite() {
	_ = c.Conn.CloseWrite() // the connection is ending anyway
	if half, ok := c.NetConn().(interface{ CloseWrite() error }); ok {
		_ = half.CloseWrite()
	}
}

// server accepts connections within limits, and passes them on after the handshake.
type server struct {
	listener net.Listener
	config   *tls.Config
	timeout  time.Duration
	accept   func(*connection) // takes over the connection; runs on a server goroutine
	counters *counters

	mu          sync.Mutex
	limiter     *limiter
	handshaking map[net.Conn]struct{}
	shut        bool
	serving     sync.WaitGroup
}

func newServer(listener net.Listener, cert tls.Certificate, limits Limits, c *counters, accept func(*connection)) *server {
	d := &server{
		listener: listener, config: tlsConfig(cert, protocolVisit, protocolLog, protocolGossip),
		timeout: limits.HandshakeTimeout, accept: accept, counters: c,
		limiter: newLimiter(limits), handshaking: map[net.Conn]struct{}{},
	}
	d.serving.Go(d.serve)
	return d
}

// serve accepts until close.
func (d *server) serve() {
	const longest = time.Second
	wait := 5 * time.Millisecond
	for {
		conn, err := d.listener.Accept()
		switch {
		case errors.Is(err, net.ErrClosed):
			return
		case err != nil: // such as too many open files: back off
			if d.isShut() {
				return
			}
			d.counters.acceptErrors.Add(1)
			pause := time.NewTimer(wait)
			<-pause.C
			wait = min(2*wait, longest)
			continue
		}
		wait = 5 * time.Millisecond
		from := callerOf(conn.RemoteAddr().String())
		if !d.begin(conn, from) {
			d.counters.turnedAway.Add(1)
			shut(conn)
			continue
		}
		d.serving.Go(func() { d.handshake(conn, from) })
	}
}

func (d *server) isShut() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.shut
}

func (d *server) begin(conn net.Conn, from string) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.shut || !d.limiter.begin(from, time.Now()) {
		return false
	}
	d.handshaking[conn] = struct{}{}
	return true
}

// handshake runs the TLS handshake and passes the connection on.
func (d *server) handshake(raw net.Conn, from string) {
	ctx, cancel := context.WithTimeout(context.Background(), d.timeout)
	defer cancel()
	conn := tls.Server(raw, d.config)
	err := conn.HandshakeContext(ctx)
	var device oplog.DeviceID
	if err == nil {
		device, err = deviceOf(conn.ConnectionState())
	}
	d.mu.Lock()
	delete(d.handshaking, raw)
	ok := err == nil && !d.shut
	d.limiter.finish(from, ok)
	d.mu.Unlock()
	if !ok {
		d.counters.handshakesFailed.Add(1)
		shut(raw)
		return
	}
	d.counters.accepted.Add(1)
	d.accept(&connection{
		Conn: conn, device: device, protocol: conn.ConnectionState().NegotiatedProtocol,
		address: raw.RemoteAddr().String(), closed: d.release,
	})
}

func (d *server) release() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.limiter.closed()
}

// close stops accepting, aborts all handshakes and waits for them. Connections already passed on stay open.
func (d *server) close() {
	d.mu.Lock()
	d.shut = true
	for conn := range d.handshaking {
		shut(conn)
	}
	d.mu.Unlock()
	shut(d.listener)
	d.serving.Wait()
}
