package gossip_test

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/gossip/memnet"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
	"settle.example/settle/sync/replica/replicatest"
)

// site is a machine with its log.
type site struct {
	node *gossip.Node
	log  *replicatest.Log
	key  ed25519.PrivateKey
	acts int
}

// open starts a machine on the configuration's log.
func open(t testing.TB, c gossip.Config) *site {
	t.Helper()
	return &site{node: start(t, c), log: c.Log.(*replicatest.Log), key: c.Key.(ed25519.PrivateKey)}
}

// act writes an entry, as a person's act does.
func (s *site) act(t testing.TB) {
	t.Helper()
	s.acts++
	held, err := s.log.Write(s.key, time.Now(), replicatest.Draft(s.acts, 100))
	if err != nil {
		t.Fatal(err)
	}
	s.node.Grown(held)
}

// equal reports whether all logs are the same, with so many entries.
func equal(entries int, all ...*site) bool {
	for _, s := range all {
		if s.log.Entries() != entries || s.log.Digest() != all[0].log.Digest() {
			return false
		}
	}
	return true
}

func TestActsSpread(t *testing.T) {
	const n = 5
	all := newMembers(upTo(n)...)
	first := open(t, loopback(0, all))
	defer stop(t, first.node)
	sites := []*site{first}
	for i := 1; i < n; i++ {
		c := loopback(i, all)
		c.Peers = []gossip.Address{{Address: first.node.Address()}}
		if i == n-1 {
			c.Listen = "" // outbound only
		}
		s := open(t, c)
		defer stop(t, s.node)
		sites = append(sites, s)
	}
	for range 20 {
		for _, s := range sites {
			s.act(t)
		}
	}
	eventually(t, 20*time.Second, "equal logs", func() bool { return equal(20*n, sites...) })
	eventually(t, 20*time.Second, "a pool of all that listen, in step", func() bool {
		for i, s := range sites {
			status := s.node.Status(t.Context())
			want := n - 1
			if i == n-1 {
				want = 0
			}
			if status.Pool != want || status.Digest != sites[0].node.Status(t.Context()).Digest {
				return false
			}
			for _, p := range status.Peers {
				if p.Link != nil && (!p.Link.InStep || p.Link.Lacks != 0 || p.Link.Owes != 0) {
					return false
				}
			}
		}
		return true
	})
}

// watch collects notices.
type watch struct {
	mu      sync.Mutex
	notices []gossip.Notice
}

func (w *watch) notice(n gossip.Notice) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.notices = append(w.notices, n)
}

func (w *watch) has(kind replica.NoticeKind, reason replica.Reason) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.ContainsFunc(w.notices, func(n gossip.Notice) bool { return n.Kind == kind && n.Reason == reason })
}

func TestRevokedLearnsWhy(t *testing.T) {
	all := newMembers(0, 1)
	node := open(t, loopback(0, all))
	defer stop(t, node.node)
	var notices watch
	c := loopback(1, newMembers(0, 1))
	c.Listen, c.Notice = "", notices.notice
	c.Peers = []gossip.Address{{Address: node.node.Address()}}
	peer := open(t, c)
	defer stop(t, peer.node)
	eventually(t, 10*time.Second, "a link", func() bool { return linksOf(t, node.node) == 1 })
	all.set(deviceOf(1), replica.Revoked)
	node.node.MembersChanged()
	eventually(t, 5*time.Second, "the other side knows why", func() bool {
		return notices.has(replica.PeerRefused, replica.WasRevoked)
	})
	peer.act(t)
	node.act(t)
	eventually(t, 5*time.Second, "it is refused again", func() bool { return peer.node.Metrics().Dials > 2 })
	if node.log.Entries() != 1 || peer.log.Entries() != 1 {
		t.Errorf("entries passed: %d and %d", node.log.Entries(), peer.log.Entries())
	}
}

func TestJoinerIsAdmittedByItsProof(t *testing.T) {
	all := newMembers(0)
	node := open(t, loopback(0, all))
	defer stop(t, node.node)
	for range 3 {
		node.act(t)
	}
	all.admit = func(proof []*oplog.Run) (replica.Stored, bool) {
		stored, err := node.log.Store(t.Context(), proof)
		return stored, err == nil && proof[0].Device == deviceOf(1)
	}
	join := func(i int) *site {
		nobody := newMembers() // a joiner knows nobody by its own fold
		c := loopback(i, nobody)
		c.Listen = ""
		c.Peers = []gossip.Address{{Address: node.node.Address()}}
		log := c.Log.(*replicatest.Log)
		if _, err := log.Write(c.Key.(ed25519.PrivateKey), time.Now(), replicatest.Draft(1, 50)); err != nil {
			t.Fatal(err)
		}
		runs, err := log.Read(t.Context(), []oplog.Range{{Device: deviceOf(i), From: 1, To: 1}}, 1<<20)
		if err != nil || len(runs) != 1 {
			t.Fatal(runs, err)
		}
		c.Proof = runs
		return open(t, c)
	}
	joiner := join(1)
	defer stop(t, joiner.node)
	eventually(t, 10*time.Second, "equal logs", func() bool { return equal(4, node, joiner) })

	stranger := join(2)
	defer stop(t, stranger.node)
	eventually(t, 10*time.Second, "the stranger is refused", func() bool { return node.node.Metrics().LinksRefused > 0 })
	if stranger.log.Entries() != 1 {
		t.Errorf("a stranger got %d entries", stranger.log.Entries()-1)
	}
}

// A second call could be refused as a duplicate of the first, so one has to be enough.
func TestAReplacementAtTheSameAddressTakesOneCall(t *testing.T) {
	bubble(t, func(t *testing.T) {
		net, all := memnet.New(), newMembers(upTo(3)...)
		replacement, c := start(t, configOf(net, 0, all)), configOf(net, 1, all)
		c.Listen, c.Peers = "", []gossip.Address{{Address: addressOf(0), Device: deviceOf(2)}}
		caller := start(t, c)
		eventually(t, time.Minute, "a link", func() bool { return linksOf(t, caller) == 1 })
		if dials := caller.Metrics().Dials; dials != 1 {
			t.Errorf("it called %d times", dials)
		}
		stopAll(t, []*gossip.Node{replacement, caller})
	})
}

// Two trusts' pools, linked by outbound links alone, and a partition between them: both sides go on, and are equal
// within a minute of its healing.
func TestTrustsCutAndHeal(t *testing.T) {
	bubble(t, func(t *testing.T) {
		net := memnet.New()
		const n = 6 // 0, 1, 2 of one trust, 3, 4, 5 of another
		all := newMembers(upTo(n)...)
		var sites []*site
		for i := range n {
			c := configOf(net, i, all)
			c.Pool, c.AlwaysOn = "one", i%3 == 0
			if i >= 3 {
				c.Pool = "other"
			}
			c.Peers = []gossip.Address{{Address: addressOf(0)}, {Address: addressOf(3)}}
			if i == 5 {
				c.Listen = ""
			}
			sites = append(sites, open(t, c))
		}
		acts := 0
		act := func() {
			for _, s := range sites {
				s.act(t)
				acts++
			}
		}
		act()
		eventually(t, time.Minute, "equal logs", func() bool { return equal(acts, sites...) })
		eventually(t, time.Minute, "a pool of three, and one of the two others that listen", func() bool {
			return sites[0].node.Status(t.Context()).Pool == 3 && sites[3].node.Status(t.Context()).Pool == 2
		})
		net.Cut(func(a, b string) bool { return (a <= hostOf(2)) != (b <= hostOf(2)) })
		<-time.After(5 * time.Minute)
		act()
		eventually(t, time.Minute, "each side equal in itself", func() bool {
			return equal(acts-n/2, sites[:3]...) && equal(acts-n/2, sites[3:]...)
		})
		<-time.After(time.Hour)
		net.Heal()
		t.Log("healed after", eventually(t, time.Minute, "all equal again", func() bool { return equal(acts, sites...) }))
		var nodes []*gossip.Node
		for _, s := range sites {
			nodes = append(nodes, s.node)
		}
		stopAll(t, nodes)
	})
}

// bubble runs f in a bubble with virtual time, on one processor: where two run the timers of one bubble at once, the
// race detector of Go 1.26 corrupts its own memory and the process ends (golang/go issues 76691 and 78156). Races are
// found all the same: the detector looks at what happened before what, not at what ran beside it.
func bubble(t *testing.T, f func(*testing.T)) {
	t.Helper()
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	synctest.Test(t, f)
}

// keyOf makes the i-th key of a test.
func keyOf(i int) ed25519.PrivateKey {
	seed := make([]byte, ed25519.SeedSize)
	seed[0], seed[1], seed[2] = byte(i), byte(i>>8), 0x5e
	return ed25519.NewKeyFromSeed(seed)
}

func deviceOf(i int) oplog.DeviceID { return oplog.DeviceID(keyOf(i).Public().(ed25519.PublicKey)) }

// members is an Admission that a test decides.
type members struct {
	mu       sync.Mutex
	standing map[oplog.DeviceID]replica.Standing
	admit    func(proof []*oplog.Run) (replica.Stored, bool)
}

func newMembers(devices ...int) *members {
	m := &members{standing: map[oplog.DeviceID]replica.Standing{}}
	for _, i := range devices {
		m.standing[deviceOf(i)] = replica.Member
	}
	return m
}

func upTo(n int) []int {
	all := make([]int, n)
	for i := range all {
		all[i] = i
	}
	return all
}

func (m *members) Standing(d oplog.DeviceID) replica.Standing {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.standing[d]
}

func (m *members) set(d oplog.DeviceID, s replica.Standing) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.standing[d] = s
}

func (m *members) Admit(_ context.Context, _ string, proof []*oplog.Run) (replica.Stored, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.admit == nil {
		return replica.Stored{}, nil
	}
	stored, well := m.admit(proof)
	if well {
		m.standing[proof[len(proof)-1].Device] = replica.Member
	}
	return stored, nil
}

// hostOf is the i-th machine's address in memory, and addressOf where it listens.
func hostOf(i int) string { return fmt.Sprintf("10.0.%d.%d", i/200, 1+i%200) }

func addressOf(i int) string { return hostOf(i) + ":7946" }

// configOf is the i-th machine of a network in memory.
func configOf(net *memnet.Net, i int, admission gossip.Admission) gossip.Config {
	c := gossip.LAN()
	c.System, c.Key, c.Log, c.Admission = replicatest.System, keyOf(i), replicatest.New(oplog.VerifyRun), admission
	c.Network, c.Discover = net.Machine(hostOf(i)), false
	return c
}

func start(t testing.TB, c gossip.Config) *gossip.Node {
	t.Helper()
	n, err := gossip.Start(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func stop(t testing.TB, n *gossip.Node) {
	t.Helper()
	if err := n.Close(context.Background()); err != nil {
		t.Error(err)
	}
}

// stopAll stops the nodes of a bubble, and lets the last probe of memberlist end:
// its Shutdown does not wait for that.
func stopAll(t testing.TB, nodes []*gossip.Node) {
	t.Helper()
	for _, n := range nodes {
		stop(t, n)
	}
	<-time.After(time.Minute)
}

// eventually retries until what it asks for holds, and fails after a while.
func eventually(t testing.TB, within time.Duration, what string, holds func() bool) time.Duration {
	t.Helper()
	began := time.Now()
	tick := time.NewTicker(max(time.Millisecond, min(50*time.Millisecond, within/100)))
	defer tick.Stop()
	for !holds() {
		if time.Since(began) > within {
			t.Fatalf("after %v still not: %s", within, what)
		}
		<-tick.C
	}
	return time.Since(began)
}

// linksOf counts a node's links.
func linksOf(t testing.TB, n *gossip.Node) int {
	links := 0
	for _, p := range n.Status(t.Context()).Peers {
		if p.Link != nil {
			links++
		}
	}
	return links
}
