package gossip_test

import (
	"context"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/replica"
	"settle.example/settle/sync/replica/replicatest"
)

// Two machines with one key notice each other, and the proof that they wrote two
// histories comes out.
func TestTwins(t *testing.T) {
	all := newMembers(0, 1)
	var twins atomic.Int32
	var notices watch
	configure := func(i int) gossip.Config {
		c := loopback(i, all)
		c.Twin, c.Notice = func() { twins.Add(1) }, notices.notice
		return c
	}
	c := configure(0)
	first := open(t, c)
	defer stop(t, first.node)
	first.act(t)
	d := configure(0)
	d.Listen, d.Log = "", first.log.Copy()
	d.Peers = []gossip.Address{{Address: first.node.Address()}}
	first.act(t)
	copied := &site{log: d.Log.(*replicatest.Log), key: keyOf(0), acts: 70}
	held, err := copied.log.Write(copied.key, time.Now(), replicatest.Draft(71, 100))
	if err != nil || held.Seq != 2 {
		t.Fatal(held, err)
	}
	copied.node = start(t, d)
	defer stop(t, copied.node)
	eventually(t, 10*time.Second, "both have noticed", func() bool { return twins.Load() >= 2 })
	eventually(t, 10*time.Second, "the fork is proven", func() bool { return notices.has(replica.LogForked, replica.NoReason) })
	eventually(t, 10*time.Second, "what came after is out of both", func() bool { return equal(1, first, copied) })
}

// A machine that calls its own address is no twin.
func TestOwnAddress(t *testing.T) {
	var twins atomic.Int32
	c := loopback(0, newMembers(0))
	c.Twin = func() { twins.Add(1) }
	listener, err := (&gossip.TCP{}).Listen("127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	c.Network, c.Peers = fixed{listener}, []gossip.Address{{Address: listener.Addr().String()}}
	n := start(t, c)
	defer stop(t, n)
	eventually(t, 5*time.Second, "it has called", func() bool { return n.Metrics().Accepted > 0 })
	eventually(t, 5*time.Second, "the call is over", func() bool { return len(n.Status(t.Context()).Peers) == 0 })
	if twins.Load() != 0 || n.Metrics().Twins != 0 {
		t.Error("it took itself for a twin")
	}
}

// fixed is a network that listens on a listener there is already.
type fixed struct{ listener net.Listener }

func (f fixed) Dial(ctx context.Context, address string) (net.Conn, error) {
	return (&gossip.TCP{}).Dial(ctx, address)
}

func (f fixed) Listen(string) (net.Listener, error) { return f.listener, nil }
