package replica_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
	"settle.example/settle/sync/replica/replicatest"
)

func TestHintsAreNoticedWhenNobodyBringsThem(t *testing.T) {
	h, _ := theirs(t)
	d := newDesk(t)
	d.step(replica.Hinted{Device: h.Device, Seq: 5})
	d.now = d.now.Add(time.Minute)
	d.step(replica.Tick{})
	if n, ok := find[replica.Notice](d.out); !ok || n.Kind != replica.LogLacking || n.Seq != 5 {
		t.Errorf("nobody is told that a log is lacking: %v", d.out)
	}
}

// An earlier hint, true or false, does not suppress later ones.
func TestHintsAreToldAgain(t *testing.T) {
	h, _ := theirs(t)
	d := newDesk(t)
	reported := 0
	for _, seq := range []uint64{1 << 60, h.Seq} {
		d.step(replica.Hinted{Device: h.Device, Seq: seq})
		for range 3 { // reported, then forgotten, then nothing
			d.now = d.now.Add(replica.DefaultLimits().Retry)
			d.step(replica.Tick{})
			if n, ok := find[replica.Notice](d.out); ok && n.Kind == replica.LogLacking && n.Seq == seq {
				reported++
			}
		}
	}
	if reported != 2 {
		t.Errorf("two hints of a log that nobody brings were told %d times", reported)
	}
}

// A log that still grows is not lacking, however late it is.
func TestALogThatGrowsIsNotLacking(t *testing.T) {
	limits, writer := replica.DefaultLimits(), replicatest.ID("writer")
	d := newDesk(t)
	d.step(replica.Hinted{Device: writer, Seq: 30})
	quiet := func(when string) {
		t.Helper()
		d.now = d.now.Add(limits.Quiet * 3 / 4)
		d.step(replica.Tick{})
		_, ok := find[replica.Notice](d.out)
		expect.Equal(t, ok, false, when)
	}
	for _, seq := range []uint64{10, 20, 25} {
		d.step(replica.Grown{Held: []replica.Held{{Device: writer, Seq: seq, Hash: oplog.Hash{byte(seq)}}}})
		quiet("though it grows")
	}
	d.now = d.now.Add(limits.Quiet)
	d.step(replica.Tick{})
	if n, ok := find[replica.Notice](d.out); !ok || n.Kind != replica.LogLacking {
		t.Errorf("a log at rest is not lacking: %v", d.out)
	}
}

// What a link can bring is late and not lacking, until the link has stalled or is gone.
func TestWhatALinkCanBringIsNotLackingYet(t *testing.T) {
	h, _ := theirs(t)
	limits := replica.DefaultLimits()
	for _, c := range []struct {
		name string
		ends func(d *desk)
	}{
		{"gone", func(d *desk) { d.step(replica.Closed{Link: theLink}); d.now = d.now.Add(limits.Quiet) }},
		{"stalled", func(d *desk) { d.now = d.now.Add(limits.Stall) }},
	} {
		for name, hinted := range map[string]oplog.DeviceID{"": h.Device, " busy with another log": replicatest.ID("other")} {
			t.Run(c.name+name, func(t *testing.T) { comesLate(t, h, hinted, c.ends) })
		}
	}
}

func comesLate(t *testing.T, h replica.Held, hinted oplog.DeviceID, ends func(d *desk)) {
	limits := replica.DefaultLimits()
	d := newDesk(t).met(replica.Digest{1})
	d.receive(replica.HeadsFrame(true, h)) // and is asked for it
	d.step(replica.Hinted{Device: hinted, Seq: h.Seq + 5})
	d.now = d.now.Add(2 * limits.Quiet)
	d.step(replica.Tick{})
	_, ok := find[replica.Notice](d.out) // a log that may be on its way is not lacking
	expect.Equal(t, ok, false)
	ends(d)
	d.step(replica.Tick{})
	if n, ok := find[replica.Notice](d.out); !ok || n.Kind != replica.LogLacking {
		t.Errorf("nobody is told that a log is lacking: %v", d.out)
	}
}
