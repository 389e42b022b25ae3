package gossip

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"strconv"
	"sync/atomic"
	"time"

	"settle.example/settle/sync/oplog"
)

// errOtherDevice means that an unexpected device answered at the dialled address.
var errOtherDevice = errors.New("a different computer is using that address")

// dialler opens connections to other devices.
type dialler struct {
	network  Network
	cert     tls.Certificate
	timeout  time.Duration // for a connection and its handshake
	counters *counters
	proxy    atomic.Value // the last proxyError, or an empty one once a dial has got through
}

// dial connects to the address with one of the protocols. want is the expected device; zero accepts any.
func (d *dialler) dial(ctx context.Context, address string, want oplog.DeviceID, protocols ...string) (*connection, error) {
	if err := CheckAddress(address); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, d.timeout)
	defer cancel()
	d.counters.dials.Add(1)
	raw, err := d.network.Dial(ctx, address)
	if fault, ok := errors.AsType[proxyError](err); ok || err == nil || errors.Is(err, errBeyondProxy) {
		d.proxy.Store(fault)
	}
	if err != nil {
		d.counters.dialsFailed.Add(1)
		return nil, err
	}
	config := tlsConfig(d.cert, protocols...)
	if protocols[0] == protocolGossip {
		// Addresses need no post-quantum protection, and the handshake is a third faster without it.
		config.CurvePreferences = []tls.CurveID{tls.X25519}
	}
	conn := tls.Client(raw, config)
	if err := conn.HandshakeContext(ctx); err != nil {
		d.counters.dialsFailed.Add(1)
		shut(raw)
		return nil, err
	}
	device, err := deviceOf(conn.ConnectionState())
	if err == nil && !want.IsZero() && device != want {
		err = errOtherDevice
	}
	if err != nil {
		d.counters.dialsFailed.Add(1)
		shut(conn)
		return nil, err
	}
	return &connection{Conn: conn, device: device, protocol: conn.ConnectionState().NegotiatedProtocol, dialled: true, address: address}, nil
}

// maxAddress bounds an address, in bytes: a DNS name has at most 253.
const maxAddress = 261

// CheckAddress returns an error for a person unless the address is host:port, with an IPv6 host in brackets.
func CheckAddress(address string) error {
	host, port, err := net.SplitHostPort(address)
	if err != nil || host == "" || len(address) > maxAddress {
		return fmt.Errorf("enter a computer name or IP address and a port, such as settle.trust.example:7946")
	}
	if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 {
		return fmt.Errorf("the port in an address must be a number from 1 to 65535")
	}
	for _, c := range []byte(host) {
		switch {
		case c >= 'a' && c <= 'z', c >= 'A' && c <= 'Z', c >= '0' && c <= '9':
		case c == '.', c == '-', c == '_', c == ':', c == '%':
		default:
			return fmt.Errorf("the name in an address must only include letters, numbers, dots and hyphens")
		}
	}
	return nil
}
