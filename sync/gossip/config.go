package gossip

import (
	"context"
	"crypto"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// Config is what a Node has to know. LAN returns one that lacks only the first
// four fields.
type Config struct {
	// System is the id of this machine's system.
	System oplog.Hash
	// Key is the device's ed25519 key, as identity.Device is one. Its public
	// half is the device's id.
	Key crypto.Signer
	// Log is the store. Its methods are called from two goroutines, one of which
	// writes.
	Log replica.Log
	// Admission decides who is a member.
	Admission Admission

	// Visits serves partial members, or this machine if it is one. Nil refuses them.
	Visits Visits
	// Visited is called after each visit. It must not block.
	Visited func(oplog.DeviceID, Visited)

	// Proof is sent to peers that do not know this device: see replica.Config.
	Proof []*oplog.Run
	// AlwaysOn says that this machine is up day and night: others prefer it, and
	// it fetches photos in advance.
	AlwaysOn bool
	// WatchesNodes makes a desktop dial up to Degree always-on machines instead of 2, so that it notices one that stops.
	WatchesNodes bool
	// GivesWay, Shared and Clock are the engine's: see replica.Config.
	GivesWay bool
	Shared   uint64
	Clock    func() time.Time

	// Listen is the address to accept connections at, as ":7946". Empty means that no port is opened: this machine
	// dials others and replicates fully, but enters no pool.
	Listen string
	// Advertise is the address that others in the pool reach this machine at, if it is not that of Listen or of the
	// first network interface: "number:port".
	Advertise string
	// Pool names the pool to enter: machines that can all dial one another,
	// usually those of one trust. Those of other pools are linked to all the same.
	// Empty is a name like any other.
	Pool string
	// Peers are addresses known from the start, as an invitation names them.
	Peers []Address
	// Book keeps addresses between runs. Nil keeps none.
	Book AddressBook
	// Discover announces this machine on the local network by multicast DNS and
	// looks for others there: the service's name and port, addresses and the
	// device's id are to be seen, nothing else.
	Discover bool
	// Network connects; nil means FromEnvironment.
	Network Network

	// Degree is the number of outbound links. Peers are chosen pseudo-randomly, so that entries reach everybody in few
	// hops.
	Degree int
	// MaxLinks bounds the links that members open to this machine. More are told that it is busy, and take turns.
	MaxLinks int
	// Reserved reports whether a member always has a place, beyond MaxLinks. It must hold for few devices, and answer
	// from memory. Nil reserves none.
	Reserved func(oplog.DeviceID) bool
	// Limits bound what others can make this machine do.
	Limits Limits
	// Pace sets intervals and timeouts.
	Pace Pace
	// Engine bounds the engine's memory and timeouts. The zero value means replica.DefaultLimits.
	Engine replica.Limits

	// Twin is called when another machine shows this device's own key, as after a copy of the disk. It must not block.
	Twin func()
	// Removed is called when a device is refused because it was revoked. It must not block.
	Removed func(oplog.DeviceID)
	// Notice is called with the engine's notices. It must not block.
	Notice func(Notice)
	// Logger receives log lines. They hold the first eight digits of device ids, and no addresses. Nil logs nothing.
	Logger *slog.Logger
}

// Notice is an engine's notice with the peer's address.
type Notice struct {
	replica.Notice
	// Address is where this machine dials the peer, or empty.
	Address string
}

// Admission answers questions of membership. It must be safe for concurrent use.
type Admission interface {
	// Standing returns a device's membership. It is called often from the event loop and must answer from memory. Call
	// Node.MembersChanged when a result changes.
	Standing(device oplog.DeviceID) replica.Standing
	// Admit checks an unknown device's proof (see replica.Admit). A valid proof is stored, folded and returned as
	// Stored, and Standing then returns Member. An invalid proof stores nothing and is no error, except ErrUsed. from
	// is the dialled address, or the host of an inbound connection.
	Admit(ctx context.Context, from string, proof []*oplog.Run) (replica.Stored, error)
}

// ErrUsed means that another device has already used the admission that a proof depends on.
var ErrUsed = errors.New("another device took part by this proof")

// Pace sets intervals and timeouts.
type Pace struct {
	Gossip    time.Duration // between rounds of passing hints and addresses on within the pool
	Probe     time.Duration // between probes, of one member of the pool each
	Patience  time.Duration // for the answer to a probe
	Exchange  time.Duration // between exchanges of all addresses with one member of the pool
	Dial      time.Duration // for a connection to another machine, handshake included
	Seek      time.Duration // between checks for missing links and pool members
	Retry     time.Duration // before an address that failed is tried again; doubles at each failure
	RetryCap  time.Duration // and at most this long
	Visit     time.Duration // between a partial member's visits, if its source has few
	Heartbeat time.Duration // a link that is silent for three of these is dead
	Save      time.Duration // between writes of the address book
	Discover  time.Duration // between mDNS queries
	Refused   time.Duration // between log summaries of refused connections
}

// LANPace suits a trust's network and the internet between trusts. Links return within a minute after a partition.
func LANPace() Pace {
	return Pace{
		Gossip: 200 * time.Millisecond, Probe: 3 * time.Second, Patience: 1500 * time.Millisecond,
		Exchange: 30 * time.Second, Dial: 8 * time.Second, Seek: time.Second,
		Retry: time.Second, RetryCap: 15 * time.Second, Visit: 5 * time.Second, Heartbeat: 10 * time.Second,
		Save: 30 * time.Second, Discover: time.Minute, Refused: 10 * time.Second,
	}
}

// LAN returns the configuration of a desktop that listens on port 7946 of every
// address.
func LAN() Config {
	return Config{
		Listen: ":7946", Discover: true, Degree: 6, MaxLinks: 128,
		Limits: DefaultLimits(), Pace: LANPace(),
	}
}

// SetMaxLinks sets MaxLinks, and leaves room beside it for the pool, handshakes, strangers and reserved places.
func (c *Config) SetMaxLinks(n int) {
	c.MaxLinks, c.Limits.Connections = n, n+otherConnections
}

// otherConnections is more than the pool, handshakes, strangers and reserved places take together.
const otherConnections = 1280

// Loopback returns a fast configuration for machines on one computer: for tests and demonstrations.
func Loopback() Config {
	c := LAN()
	c.Listen, c.Discover, c.Network = "127.0.0.1:0", false, &TCP{}
	c.Pace.Gossip, c.Pace.Probe, c.Pace.Patience = 50*time.Millisecond, 250*time.Millisecond, 200*time.Millisecond
	c.Pace.Exchange, c.Pace.Dial, c.Pace.Seek = 2*time.Second, 2*time.Second, 50*time.Millisecond
	c.Pace.Retry, c.Pace.RetryCap, c.Pace.Visit = 50*time.Millisecond, time.Second, 200*time.Millisecond
	c.Pace.Heartbeat, c.Pace.Save, c.Pace.Refused = time.Second, time.Second, time.Second
	c.Limits.HandshakeRate, c.Limits.TotalRate, c.Limits.HandshakesPerAddress = 1000, 1000, 64
	return c
}

// check validates the configuration and fills in defaults.
func (c *Config) check() error {
	switch {
	case c.Key == nil, c.Log == nil, c.Admission == nil:
		return errors.New("gossip: Key, Log and Admission are needed")
	case c.Degree < 1, c.MaxLinks < 1:
		return errors.New("gossip: Degree and MaxLinks are at least 1")
	case c.Advertise != "":
		if err := CheckAddress(c.Advertise); err != nil {
			return fmt.Errorf("the address to be reached at: %w", err)
		}
	}
	if c.Network == nil {
		c.Network = FromEnvironment()
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	if c.Engine == (replica.Limits{}) {
		c.Engine = replica.DefaultLimits()
	}
	return CheckPool(c.Pool)
}
