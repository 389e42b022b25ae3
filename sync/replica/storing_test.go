package replica_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
	"settle.example/settle/sync/replica/replicatest"
)

// TestDigestsAreComparedOnceAllIsStored: before that they differ for no reason, and both ends would list all they hold.
func TestDigestsAreComparedOnceAllIsStored(t *testing.T) {
	h, runs := theirs(t)
	quiet := 2 * replica.DefaultLimits().Quiet
	d := newDesk(t).met(replica.Digest{1})
	d.receive(replica.HeadsFrame(true, h))
	d.receive(replica.RunsFrames(true, true, runs[0])[0])
	store, ok := find[replica.Store](d.out)
	if !ok {
		t.Fatalf("nothing is stored: %v", d.out)
	}
	d.now = d.now.Add(quiet)
	d.step(replica.Tick{})
	d.wantSent()
	d.step(replica.StoreDone{ID: store.ID, Stored: replica.Stored{Held: []replica.Held{h}}})
	d.now = d.now.Add(quiet)
	d.step(replica.Tick{})
	d.wantSent("heads") // to whoever sent it: it is stored
	d.now = d.now.Add(quiet)
	d.step(replica.Tick{})
	d.wantSent("check")
}

// TestSentIsNotStored: a peer that was sent entries holds them once it has said so, or has shown the same digest.
func TestSentIsNotStored(t *testing.T) {
	l := replicatest.New(nil)
	write(t, l, "self", 3)
	held, _ := l.Held(t.Context())
	local := held[0]
	for _, c := range []struct {
		name     string
		confirms func(d *desk)
		want     uint64
	}{
		{"nothing more is heard", func(*desk) {}, 0},
		{"a part is stored", func(d *desk) {
			d.receive(replica.HeadsFrame(false, replica.Held{Device: local.Device, Seq: 2, Hash: hash(1)}))
		}, 2},
		{"all is stored", func(d *desk) { d.receive(replica.HeadsFrame(false, local)) }, 3},
		{"it shows its digest", func(d *desk) { d.receive(replica.CheckFrame(false, d.e.Digest())) }, 3},
	} {
		t.Run(c.name, func(t *testing.T) {
			d := newDesk(t, local).met(replica.Digest{1})
			d.receive(replica.HeadsFrame(true))
			d.receive(replica.WantFrame(1<<20, oplog.Range{Device: local.Device, From: 1, To: 3}))
			read, ok := find[replica.Read](d.out)
			if !ok {
				t.Fatalf("nothing is read: %v", d.out)
			}
			runs, _ := l.Read(t.Context(), read.Ranges, read.MaxBytes)
			d.step(replica.ReadDone{ID: read.ID, Runs: runs})
			d.wantSent("runs")
			c.confirms(d)
			if p := d.e.Peers()[0]; p.Own != c.want || p.InStep != (c.want == 3) {
				t.Errorf("it counts as holding %d of 3, in step %v", p.Own, p.InStep)
			}
		})
	}
}

func TestFaultsCloseTheLinkThatBroughtThem(t *testing.T) {
	h, runs := theirs(t)
	cases := []struct {
		name   string
		fault  error
		closed replica.Reason
	}{
		{"broken chain", oplog.ErrBroken, replica.Faulty},
		{"forged signature", oplog.ErrSignature, replica.Faulty},
		{"damaged", oplog.ErrDamaged, replica.Faulty},
		{"another system", oplog.ErrWrongSystem, replica.Faulty},
		{"here already", oplog.ErrDuplicate, replica.NoReason},
		{"a gap", oplog.ErrGap, replica.NoReason},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			d := newDesk(t).met(replica.Digest{1})
			d.receive(replica.HeadsFrame(true, h))
			d.receive(replica.RunsFrames(true, true, runs[0])[0])
			store, _ := find[replica.Store](d.out)
			d.step(replica.Opened{Link: 8, Peer: replicatest.ID("honest"), Standing: replica.Member})
			d.step(replica.Received{Link: 8, Frame: replica.HelloFrame(replicatest.System, replica.Digest{2})})
			d.step(replica.Received{Link: 8, Frame: replica.HeadsFrame(true, h)})
			d.wantSent() // the other is being asked
			d.step(replica.StoreDone{ID: store.ID, Stored: replica.Stored{Faults: []error{&oplog.ChainError{Device: h.Device, Seq: 3, Err: c.fault}}}})
			if d.closed() != c.closed {
				t.Errorf("closed for %v, want %v", d.closed(), c.closed)
			}
			if c.closed != replica.NoReason {
				d.wantSent("want") // now the honest one is
			}
		})
	}
}

// A link that keeps pushing single entries does not block others that could send all at once.
func TestPushesDoNotHoldUpWhatOthersBring(t *testing.T) {
	l := replicatest.New(nil)
	var pushed []*oplog.Run
	for seq := range uint64(2) {
		write(t, l, "author", 1)
		held, _ := l.Held(t.Context())
		all, _ := l.Read(t.Context(), []oplog.Range{{Device: held[0].Device, From: seq + 1, To: seq + 1}}, 1)
		pushed = append(pushed, all[0])
	}
	first := replica.Held{Device: pushed[0].Device, Seq: 1, Hash: pushed[0].Hash}
	d := newDesk(t).met(replica.Digest{1})
	d.receive(replica.HeadsFrame(true))
	d.metToo(6, "other")
	d.receive(replica.RunsFrames(false, false, pushed[0])[0])
	store, ok := find[replica.Store](d.out)
	if !ok {
		t.Fatalf("what is pushed is not stored: %v", d.out)
	}
	d.step(replica.Received{Link: 6, Frame: replica.HeadsFrame(true, replica.Held{Device: first.Device, Seq: 100, Hash: oplog.Hash{1}})})
	d.receive(replica.RunsFrames(false, false, pushed[1])[0])
	d.step(replica.StoreDone{ID: store.ID, Stored: replica.Stored{Held: []replica.Held{first}}})
	if s, ok := find[replica.Send](d.out); !ok || s.Link != 6 || !slices.Contains(d.sent(), "want") {
		t.Errorf("the other link is not asked once what came is stored: %v", d.out)
	}
}

// While a link brings more, a small batch waits as long as the last took to be stored, so that it grows.
func TestALotGathersWhileMoreComes(t *testing.T) {
	h, runs := theirs(t)
	other := replica.Held{Device: replicatest.ID("other log"), Seq: 5, Hash: oplog.Hash{1}}
	const took, gathers = 300 * time.Millisecond, 4 * 300 * time.Millisecond
	for _, c := range []struct {
		name string
		then func(d *desk)
	}{
		{"its time has come", func(d *desk) { d.now = d.now.Add(gathers); d.step(replica.Tick{}) }},
		{"no more comes", func(d *desk) { d.receive(replica.RunsFrames(true, true, runs[0])[0]) }},
	} {
		t.Run(c.name, func(t *testing.T) {
			d := newDesk(t).met(replica.Digest{1})
			d.receive(replica.HeadsFrame(true, h, other))
			first := written(t, "first", 1)
			d.receive(replica.RunsFrames(false, false, first)[0])
			store, ok := find[replica.Store](d.out)
			if !ok {
				t.Fatalf("the first entry is not stored at once: %v", d.out)
			}
			d.now = d.now.Add(took)
			held := replica.Held{Device: first.Device, Seq: first.Last(), Hash: oplog.Hash{2}}
			d.step(replica.StoreDone{ID: store.ID, Stored: replica.Stored{Held: []replica.Held{held}}})
			second := written(t, "second", 1)
			d.receive(replica.RunsFrames(false, false, second)[0])
			if _, ok := find[replica.Store](d.out); ok {
				t.Error("the next is stored at once, though more comes")
			}
			if !d.wake.After(d.now) || d.wake.After(d.now.Add(gathers)) {
				t.Errorf("at %v, the engine asks to be woken at %v", d.now, d.wake)
			}
			c.then(d)
			if store, ok := find[replica.Store](d.out); !ok || store.Runs[0].Device != second.Device {
				t.Errorf("the next is not stored: %v", d.out)
			}
		})
	}
}

// written is what a device wrote.
func written(t *testing.T, author string, entries int) *oplog.Run {
	t.Helper()
	l := replicatest.New(nil)
	write(t, l, author, entries)
	held, _ := l.Held(t.Context())
	all, _ := l.Read(t.Context(), []oplog.Range{{Device: held[0].Device, From: 1, To: uint64(entries)}}, 1<<20)
	return all[0]
}

func TestAFullDiskIsTriedAgain(t *testing.T) {
	w := slow(1)
	full := replicatest.New(nil)
	write(t, full, "host", 100, 100)
	a, ca := add(w, "left", full)
	b, cb := add(w, "right", nil)
	cb.Disk.Fail(errors.New("no space"))
	w.Dial(a, b)
	w.Run(time.Minute)
	if cb.Disk.Entries() != 0 {
		t.Fatal("the disk did not fail")
	}
	cb.Disk.Fail(nil)
	ca.Disk.Fail(errors.New("and the other cannot read"))
	w.Run(time.Minute)
	ca.Disk.Fail(nil)
	w.Run(5 * time.Minute)
	equal(t, ca, cb)
}
