package replica_test

import (
	"bytes"
	"context"
	"fmt"
	"testing"
	"time"

	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
	"settle.example/settle/sync/replica/replicatest"
	"settle.example/settle/sync/simnet"
)

func TestOwedPartsAreFetched(t *testing.T) {
	const entries = 700
	parts := make([]oplog.Draft, entries)
	for i := range parts {
		parts[i] = replicatest.WithText(replicatest.Draft(i, 50), fmt.Sprint(i, string(bytes.Repeat([]byte("x"), 20*i))))
	}
	whole := replicatest.New(nil)
	for i := range 70 {
		if _, err := whole.Write(replicatest.Key("host"), replicatest.Noon, parts[10*i:10*i+10]...); err != nil {
			t.Fatal(err)
		}
	}
	lose := func(every int) *replicatest.Log {
		l := whole.Copy()
		for i := range entries {
			if i%every == 0 {
				l.Lose(replica.Place{Device: replicatest.ID("host"), Seq: uint64(i + 1)})
			}
		}
		return l
	}
	w := slow(2)
	a, ca := add(w, "left", lose(1))
	b, cb := add(w, "right", lose(2))
	c, cc := add(w, "third", lose(3))
	w.Dial(a, b)
	w.Run(time.Minute)
	w.Dial(a, c)
	w.Run(10 * time.Minute)
	for i, l := range []*replicatest.Log{ca.Disk, cc.Disk} {
		owed, _ := l.Owed(t.Context(), entries)
		if want := entries/6 + 1; len(owed) != want {
			t.Errorf("log %d: %d parts are owed, want the %d that nobody has", i, len(owed), want)
		}
	}
	d, _ := add(w, "has all", whole.Copy())
	w.Dial(d, a)
	w.Dial(d, c)
	w.Dial(c, b)
	w.Run(10 * time.Minute)
	equal(t, ca, cb, cc)
	if ca.Disk.Digest() != whole.Digest() {
		t.Error("parts are still owed")
	}
}

func TestAPartThatIsNotTheOneClosesTheLink(t *testing.T) {
	whole := replicatest.New(nil)
	if _, err := whole.Write(replicatest.Key("host"), replicatest.Noon, replicatest.WithText(replicatest.Draft(1, 50), "by the park")); err != nil {
		t.Fatal(err)
	}
	poor := whole.Copy()
	at := replica.Place{Device: replicatest.ID("host"), Seq: 1}
	poor.Lose(at)
	w := slow(2)
	a, ca := add(w, "left", poor)
	b := w.Add("liar", replicatest.ID("liar"), &liar{Computer: simnet.NewComputer("liar", whole), part: []byte("by the sea")})
	link := w.Dial(a, b)
	w.Run(time.Minute)
	if link.Open() {
		t.Error("the link stands")
	}
	if owed, _ := ca.Disk.Owed(t.Context(), 9); len(owed) != 1 {
		t.Error("the wrong part was stored")
	}
}

// liar answers with parts that it made up.
type liar struct {
	*simnet.Computer
	part []byte
}

func (l *liar) Log() replica.Log { return lyingLog{l.Disk, l.part} }

type lyingLog struct {
	*replicatest.Log
	part []byte
}

func (l lyingLog) Part(_ context.Context, _ replica.Place) ([]byte, bool, error) {
	return l.part, true, nil
}

func TestALinkIsFetchingUntilThePeerHasAnsweredForMissingParts(t *testing.T) {
	for _, peerHasIt := range []bool{true, false} {
		theirs, draft := replicatest.New(nil), replicatest.WithText(replicatest.Draft(1, 50), "by the park")
		if _, err := theirs.Write(replicatest.Key("host"), replicatest.Noon, draft); err != nil {
			t.Fatal(err)
		}
		ours := theirs.Copy()
		ours.Lose(replica.Place{Device: replicatest.ID("host"), Seq: 1})
		if !peerHasIt {
			theirs = ours.Copy()
		}
		w := slow(2)
		a, ca := add(w, "left", ours)
		b, _ := add(w, "right", theirs)
		w.Dial(a, b)
		done := false
		for step := 0; step < 10_000 && !done; step++ {
			w.Run(time.Millisecond)
			peers := ca.Engine.Peers()
			done = len(peers) == 1 && peers[0].InStep && !peers[0].Fetching
		}
		if owed, _ := ca.Disk.Owed(t.Context(), 9); !done || (len(owed) == 0) != peerHasIt {
			t.Errorf("the peer has the part: %v; done: %v; owed: %d", peerHasIt, done, len(owed))
		}
	}
}
