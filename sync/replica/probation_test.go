package replica_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
	"settle.example/settle/sync/replica/replicatest"
)

// TestAStrangerThatWasCalledIsAskedWhoLetItIn: a node was replaced, and whoever calls it has not heard of the new one.
func TestAStrangerThatWasCalledIsAskedWhoLetItIn(t *testing.T) {
	author, _ := theirs(t) // a member, and has written more than is here
	member := map[oplog.DeviceID]bool{author.Device: true}
	local := replica.Held{Device: replicatest.ID("self"), Seq: 3, Hash: hash(3)}
	known := replica.Held{Device: author.Device, Seq: 10, Hash: hash(1)}
	begin := func(dialled bool) *desk {
		d := newDesk(t)
		d.e = replica.New(replica.Config{
			System: replicatest.System, Self: local.Device, Knows: func(id oplog.DeviceID) bool { return member[id] },
		}, []replica.Held{local, known}, nil)
		d.step(replica.Opened{Link: theLink, Peer: peer, Dialled: dialled, Standing: replica.Unknown})
		proof, err := replica.ProofFrame(proofOf(t, "peer"))
		if err != nil {
			t.Fatal(err)
		}
		d.receive(proof)
		return d.step(replica.Judged{Link: theLink, Standing: replica.Unknown})
	}
	if closed, ok := find[replica.Close](begin(false).out); !ok || closed.Reason != replica.NotAMember {
		t.Error("a stranger that called is asked")
	}
	d := begin(true)
	d.wantSent("hello")
	d.receive(replica.HelloFrame(replicatest.System, replica.Digest{7}))
	d.wantSent("cuts", "heads")
	for _, f := range d.out {
		if s, ok := f.(replica.Send); ok && replica.Kind(s.Frame) == "heads" && len(s.Frame) > 8 {
			t.Errorf("a stranger is told what is held here: %d bytes", len(s.Frame))
		}
	}
	stranger := replica.Held{Device: replicatest.ID("stranger"), Seq: 500, Hash: hash(4)}
	d.receive(replica.HeadsFrame(true, inOrder(author, stranger)...))
	want, ok := find[replica.Send](d.out)
	if !ok {
		t.Fatal("nothing is asked for")
	}
	ranges, err := replica.Ranges(want.Frame)
	expect.NoError(t, err)
	expect.Len(t, ranges, 2)
	for _, r := range ranges {
		if r.Device == author.Device && (r.From != 11 || r.To != author.Seq) || r.Device == stranger.Device && (r.From != 1 || r.To != 1) {
			t.Errorf("asked for %d to %d of %v", r.From, r.To, r.Device)
		}
	}
	p := d.e.Peers()[0]
	expect.Equal(t, p.InStep, false)
	expect.Equal(t, p.Standing, replica.Unknown)
	d.step(replica.Judged{Link: theLink, Standing: replica.Member})
	d.wantSent("cuts", "heads")

	d = begin(true)
	d.receive(replica.HelloFrame(replicatest.System, replica.Digest{7}))
	if d.receive(replica.WantBlob(replica.BlobID{1}, 0)); d.closed() != replica.NoReason {
		t.Error("a new node that lacks a photo is dropped")
	}
	d.wantSent()
	d.receive(replica.WantFrame(1000, oplog.Range{Device: author.Device, From: 1, To: 5}))
	if closed, ok := find[replica.Close](d.out); !ok || closed.Reason != replica.OutOfPlace {
		t.Error("a stranger is given entries")
	}
}

func inOrder(a, b replica.Held) []replica.Held {
	if a.Device.Compare(b.Device) > 0 {
		a, b = b, a
	}
	return []replica.Held{a, b}
}
