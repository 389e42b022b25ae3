package gossip_test

import (
	"bytes"
	"crypto/tls"
	"errors"
	"io"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/gossip/memnet"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
	"settle.example/settle/sync/replica/replicatest"
)

// trust is always-on machines, and desktops that open no port, in a bubble.
type trust struct {
	t       *testing.T
	network *memnet.Net
	members *members
	sites   []*site
}

func inTrust(t *testing.T, machines int, f func(*testing.T, *trust)) {
	bubble(t, func(t *testing.T) {
		w := &trust{t: t, network: memnet.New(), members: newMembers(upTo(machines)...)}
		defer func() {
			var nodes []*gossip.Node
			for _, s := range w.sites {
				nodes = append(nodes, s.node)
			}
			stopAll(t, nodes)
		}()
		f(t, w)
	})
}

func (w *trust) open(c gossip.Config) *site {
	w.sites = append(w.sites, open(w.t, c))
	return w.sites[len(w.sites)-1]
}

func (w *trust) node(i, places int) gossip.Config {
	c := configOf(w.network, i, w.members)
	c.AlwaysOn, c.Pool = true, hostOf(i)
	c.SetMaxLinks(places)
	return c
}

func (w *trust) desktop(i int, nodes ...int) gossip.Config {
	c := configOf(w.network, i, w.members)
	book := &memoryBook{}
	for _, n := range nodes {
		book.all = append(book.all, gossip.Address{Device: deviceOf(n), Address: addressOf(n), AlwaysOn: true})
	}
	c.Listen, c.Book = "", book
	return c
}

func toldBusy(t *testing.T, s *site) bool {
	return slices.ContainsFunc(s.node.Status(t.Context()).Peers, func(p gossip.Peer) bool { return p.Busy && p.Link == nil })
}

func TestEveryWaitingMachineGetsATurn(t *testing.T) {
	const places, desktops = 2, 12
	inTrust(t, 1+desktops, func(t *testing.T, w *trust) {
		node := w.open(w.node(0, places))
		for i := 1; i <= desktops; i++ {
			w.open(w.desktop(i, 0)).act(t)
		}
		<-time.After(5 * time.Second)
		m, told := node.node.Metrics(), 0
		expect.Equal(t, [3]uint64{m.Places, m.PlacesTaken, m.Waiting}, [3]uint64{places, places, desktops - places})
		for _, s := range w.sites {
			if toldBusy(t, s) {
				told++
			}
		}
		expect.Equal(t, told, desktops-places)

		// Nobody has a second turn before all have had one, so five turns of 30 seconds and their calls are enough.
		eventually(t, 5*50*time.Second, "the node has every change", func() bool {
			expect.AtMost(t, linksOf(t, node.node), places)
			return node.log.Entries() == desktops
		})
		eventually(t, 6*50*time.Second, "all have every change", func() bool { return equal(desktops, w.sites...) })
	})
}

func TestAMachineThatHasGoneLosesItsPlaceInLine(t *testing.T) {
	inTrust(t, 4, func(t *testing.T, w *trust) {
		node := w.open(w.node(0, 1))
		for i := 1; i <= 3; i++ {
			w.open(w.desktop(i, 0)).act(t)
			<-time.After(2 * time.Second)
		}
		stop(t, w.sites[2].node)
		eventually(t, 70*time.Second, "the last has had its turn", func() bool { return node.log.Entries() == 2 })
		stop(t, w.sites[1].node)
		eventually(t, 2*time.Minute, "nobody waits", func() bool { return node.node.Metrics().Waiting == 0 })
		expect.Equal(t, linksOf(t, w.sites[3].node), 1)
	})
}

func TestAReservedMachineAlwaysHasAPlace(t *testing.T) {
	inTrust(t, 4, func(t *testing.T, w *trust) {
		c := w.node(0, 1)
		c.Reserved = func(id oplog.DeviceID) bool { return id == deviceOf(3) }
		node := w.open(c)
		w.open(w.desktop(1, 0))
		w.open(w.desktop(2, 0))
		<-time.After(5 * time.Second)
		other := w.open(w.desktop(3, 0))
		other.act(t)
		eventually(t, time.Second, "its change has come", func() bool { return node.log.Entries() == 1 })
		<-time.After(10 * time.Minute)
		expect.Equal(t, other.node.Metrics().Dials, 1)
		expect.Equal(t, linksOf(t, other.node), 1)
	})
}

func TestADesktopTriesAnotherNodeAndLeavesTheBusyOneAlone(t *testing.T) {
	inTrust(t, 4, func(t *testing.T, w *trust) {
		full, other := w.open(w.node(0, 1)), w.open(w.node(1, 1))
		first := w.open(w.desktop(2, 0))
		<-time.After(2 * time.Second)
		w.open(w.desktop(3, 0, 1)).act(t)
		<-time.After(5 * time.Minute)
		expect.Equal(t, other.log.Entries(), 1)
		expect.Equal(t, full.node.Metrics().TurnedAway, 1)
		expect.Equal(t, first.node.Metrics().Dials, 1)
	})
}

func TestADesktopKeepsTwoNodes(t *testing.T) {
	inTrust(t, 9, func(t *testing.T, w *trust) {
		for i := range 8 {
			w.open(w.node(i, 10))
		}
		desktop := w.open(w.desktop(8, upTo(8)...))
		<-time.After(time.Minute)
		expect.Equal(t, linksOf(t, desktop.node), 2)
		for _, s := range w.sites[:8] {
			if linksOf(t, s.node) > 0 {
				stop(t, s.node)
			}
		}
		<-time.After(time.Minute)
		expect.Equal(t, linksOf(t, desktop.node), 2, "after both have stopped")
	})
}

func TestADesktopThatWatchesNodesNoticesWhicheverHasStopped(t *testing.T) {
	for stopped := range 4 {
		inTrust(t, 5, func(t *testing.T, w *trust) {
			for i := range 4 {
				if i != stopped {
					w.open(w.node(i, 10))
				}
			}
			c := w.desktop(4, upTo(4)...)
			c.WatchesNodes = true
			desktop := w.open(c)
			<-time.After(time.Minute)
			expect.Equal(t, desktop.node.Status(t.Context()).Silent, []string{addressOf(stopped)})
		})
	}
}

func TestAMachineThatJoinsAFullNodeWaitsItsTurn(t *testing.T) {
	inTrust(t, 2, func(t *testing.T, w *trust) {
		node := w.open(w.node(0, 1))
		w.members.admit = func(proof []*oplog.Run) (replica.Stored, bool) {
			stored, err := node.log.Store(t.Context(), proof)
			return stored, err == nil
		}
		w.open(w.desktop(1, 0)).act(t)
		<-time.After(2 * time.Second)
		c := w.desktop(2, 0)
		c.Admission = newMembers()
		_, err := c.Log.(*replicatest.Log).Write(keyOf(2), time.Now(), replicatest.Draft(1, 50))
		expect.NoError(t, err)
		c.Proof, err = c.Log.Read(t.Context(), []oplog.Range{{Device: deviceOf(2), From: 1, To: 1}}, 1<<20)
		expect.NoError(t, err)
		joiner := w.open(c)
		eventually(t, 2*time.Second, "it is told", func() bool { return toldBusy(t, joiner) })
		expect.Equal(t, linksOf(t, node.node), 1)
		eventually(t, time.Minute, "it has caught up", func() bool { return equal(2, node, joiner) })
	})
}

// Released versions give these bytes to ReadFrame, whose error ends the link without blaming the node.
func TestTheBusySignalIsNoFrame(t *testing.T) {
	inTrust(t, 3, func(t *testing.T, w *trust) {
		w.open(w.node(0, 1))
		w.open(w.desktop(1, 0))
		<-time.After(2 * time.Second)
		raw, err := w.network.Machine(hostOf(2)).Dial(t.Context(), addressOf(0))
		expect.NoError(t, err)
		defer raw.Close()
		config, err := gossip.ClientConfig(keyOf(2), gossip.ProtocolLog)
		expect.NoError(t, err)
		said, err := io.ReadAll(tls.Client(raw, config))
		expect.NoError(t, err)
		expect.Equal(t, said, []byte{0xff, 0xff, 0xff, 0xff})
		_, err = replica.ReadFrame(bytes.NewReader(said))
		expect.Equal(t, errors.Is(err, replica.ErrFrame), true)
	})
}

// All start at once behind one address, as on a remote desktop server. Time is virtual.
func TestMondayMorning(t *testing.T) {
	desktops := max(200, expect.Rounds(1000))
	inTrust(t, 1+desktops, func(t *testing.T, w *trust) {
		c := w.node(0, desktops)
		node := w.open(c)
		node.act(t)
		for i := 1; i <= desktops; i++ {
			d := w.desktop(i, 0)
			d.Network = w.network.Machine(hostOf(1))
			w.open(d)
		}
		catchUp := func(entries int) {
			<-time.After(2 * time.Minute)
			expect.Equal(t, equal(entries, w.sites...), true)
			m := node.node.Metrics()
			expect.Equal(t, int(m.Accepted), desktops, "handshakes")
			expect.AtMost(t, int(m.TurnedAway), 8*desktops)
			expect.AtMost(t, int(m.FramesOut), 6*desktops)
		}
		catchUp(1)
		stop(t, node.node)
		node.act(t)
		node.node = start(t, c)
		catchUp(2)
	})
}

// A machine keeps connections with 256 others of its pool. It must still answer all the rest.
func TestPacketsReachEveryMemberOfALargePool(t *testing.T) {
	const others = 300
	bubble(t, func(t *testing.T) {
		network := memnet.New()
		sender := gossip.NewPoolEnd(t, network.Machine(hostOf(0)), keyOf(0))
		for i := 1; i <= others; i++ {
			receiver := gossip.NewPoolEnd(t, network.Machine(hostOf(i)), keyOf(i))
			expect.Equal(t, sender.Reaches(receiver), true, i)
			expect.Equal(t, receiver.Reaches(sender), true, i)
		}
		expect.Equal(t, sender.Connections(), 256)
	})
}
