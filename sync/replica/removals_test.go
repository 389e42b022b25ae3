package replica_test

import (
	"context"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
	"settle.example/settle/sync/replica/replicatest"
	"settle.example/settle/sync/simnet"
)

var (
	removal = replica.Place{Device: replicatest.ID("coordinator"), Seq: 600}
	booking = replica.Place{Device: replicatest.ID("lead"), Seq: 1}
)

// removing is a log in which the coordinator's last entry removes the host.
type removing struct{ *replicatest.Log }

func (l removing) holds(at replica.Place) bool {
	_, _, _, held := l.Link(at)
	return held
}

func (l removing) Removals(context.Context) (replica.Removals, error) {
	if !l.holds(removal) {
		return replica.Removals{}, nil
	}
	return replica.Removals{Places: []replica.Place{removal}, Devices: map[oplog.DeviceID]bool{replicatest.ID("host"): true}}, nil
}

type remover struct{ *simnet.Computer }

func (c remover) Log() replica.Log { return removing{c.Disk} }

// afterARemoval returns four unconnected computers. The lead has heard of the removal and made a booking.
func afterARemoval(t *testing.T, seed uint64) (*simnet.World, map[string]*simnet.Node, map[string]*simnet.Computer) {
	w, nodes, computers := slow(seed), map[string]*simnet.Node{}, map[string]*simnet.Computer{}
	for _, name := range []string{"coordinator", "lead", "colleague", "host"} {
		c := simnet.NewComputer(name, replicatest.New(nil))
		if name == "coordinator" || name == "lead" {
			write(t, c.Disk, "coordinator", 200, 200, 200)
		}
		if name == "lead" {
			write(t, c.Disk, "lead", 1)
		}
		nodes[name], computers[name] = w.Add(name, replicatest.IDOf(c.Key), remover{c}), c
	}
	return w, nodes, computers
}

// The host's link to a colleague never closes here, as if that colleague were slow to act on the removal.
func TestNoEntryOvertakesARemoval(t *testing.T) {
	for seed := range expect.Rounds[uint64](100) {
		w, nodes, computers := afterARemoval(t, seed)
		w.Dial(nodes["host"], nodes["colleague"])
		w.DialLimited(nodes["coordinator"], nodes["colleague"], w.Rand().IntN(20_000))
		w.DialLimited(nodes["lead"], nodes["colleague"], w.Rand().IntN(100_000))
		w.After(time.Minute, func() { w.Dial(nodes["colleague"], nodes["lead"]) })
		colleague, host := removing{computers["colleague"].Disk}, removing{computers["host"].Disk}
		overtook := w.Until(2*time.Minute, func() bool { return colleague.holds(booking) && !colleague.holds(removal) || host.holds(booking) })
		expect.Equal(t, overtook, false, "seed", seed)
		expect.Equal(t, colleague.holds(booking), true, "seed", seed)
	}
}

// The colleague asks the coordinator for the removal and the lead for the booking, at about the same time.
func TestEntriesThatWaitedFollowTheRemovalPromptly(t *testing.T) {
	for seed := range expect.Rounds[uint64](100) {
		w, nodes, computers := afterARemoval(t, seed)
		w.Dial(nodes["coordinator"], nodes["colleague"])
		w.After(time.Duration(w.Rand().IntN(100))*time.Millisecond, func() { w.Dial(nodes["lead"], nodes["colleague"]) })
		colleague := removing{computers["colleague"].Disk}
		expect.Equal(t, w.Until(time.Minute, func() bool { return colleague.holds(removal) }), true, "seed", seed)
		expect.Equal(t, w.Until(2*time.Second, func() bool { return colleague.holds(booking) }), true, "seed", seed)
	}
}
