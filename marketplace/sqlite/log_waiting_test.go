package sqlite_test

import (
	"context"
	"math"
	"slices"
	"testing"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/oplog"
)

// TestManyWaitForNothing: entries that wait for ever do not slow down commands.
func TestManyWaitForNothing(t *testing.T) {
	founder, c := storetest.Found(t)
	host := storetest.Invite(t, founder, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	storetest.Exchange(t, founder, host)
	act := func() { storetest.Do(t, founder, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane"}) }
	before := testing.AllocsPerRun(5, act)
	if err := sqlite.Await(founder, 5000, core.Ref{Device: host.Device(), Seq: 1 << 30}); err != nil {
		t.Fatal(err)
	}
	if after := testing.AllocsPerRun(5, act); after > before+1000 {
		t.Errorf("an act allocates %.0f times where 5,000 rooms wait, and %.0f where none does", after, before)
	}
}

// awaiting is a node that a calendar was handed to, and waits for the log of the keeper before.
type awaiting struct {
	node, host *sqlite.Store
	old        core.DeviceID // of that log, which the host has
	now        func() time.Time
}

func newAwaiting(t *testing.T, o sqlite.Options) awaiting {
	t.Helper()
	ctx := context.Background()
	founder, c := storetest.Found(t)
	o.Now = c.Now
	host := storetest.Invite(t, founder, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	i, err := founder.Invite(ctx, members.InvitePerson{Name: "The node", Org: "RA2", Roles: core.RoleAlwaysOn})
	if err != nil {
		t.Fatal(err)
	}
	node, err := sqlite.Join(ctx, t.TempDir(), i, o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(storetest.Closing(t, node))
	storetest.Exchange(t, founder, node)
	storetest.Exchange(t, founder, host)
	room := storetest.AddRoom(t, host, c, 0)
	storetest.Carry(t, host, node)
	w := awaiting{node: node, host: host, old: host.Device(), now: c.Now}
	storetest.Do(t, host, rooms.AddHome{LodgerLimit: 2, Address: "2 Mill Lane, Guildford"})
	if _, err := host.Reissue(ctx); err != nil {
		t.Fatal(err)
	}
	storetest.Do(t, host, rooms.HandKeeper{Room: room, To: node.Device()})
	if carryLog(t, host, node, host.Device()) {
		t.Fatal("the node begins without the log of the first keeper")
	}
	return w
}

// TestAwaitedRoomIsGone lets rooms that are gone wait beside one that is there.
func TestAwaitedRoomIsGone(t *testing.T) {
	w := newAwaiting(t, sqlite.Options{})
	if err := sqlite.Await(w.node, 3, core.Ref{Device: w.old, Seq: 1}); err != nil {
		t.Fatal(err)
	}
	if !carryLog(t, w.host, w.node, w.old) {
		t.Error("beside rooms that are gone the node does not begin")
	}
}

// TestReaderGrowsALog lets another process that may not write take in what completes a log: the one that may begins
// with its next command.
func TestReaderGrowsALog(t *testing.T) {
	ctx := context.Background()
	w := newAwaiting(t, sqlite.Options{MachineID: "this one"})
	storetest.Do(t, w.node, rooms.AddHome{LodgerLimit: 1, Address: "5 Mill Lane"})
	reader, err := sqlite.Open(ctx, w.node.Dir(), sqlite.Options{Now: w.now, MachineID: "another"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(storetest.Closing(t, reader))
	if carryLog(t, w.host, reader, w.old) {
		t.Fatal("it writes on a machine that is not its own")
	}
	self := oplog.DeviceID(w.node.Device())
	before, err := w.node.Vector(ctx)
	if err != nil {
		t.Fatal(err)
	}
	storetest.Do(t, w.node, rooms.AddHome{LodgerLimit: 1, Address: "6 Mill Lane"})
	if after, err := w.node.Vector(ctx); err != nil || after[self] < before[self]+2 {
		t.Errorf("the node writes %d entries and does not begin (%v)", after[self]-before[self], err)
	}
}

// TestCompleteUpTo asks how far the log of a device is here.
func TestCompleteUpTo(t *testing.T) {
	ctx := context.Background()
	founder, c := storetest.Found(t)
	host := storetest.Invite(t, founder, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	storetest.Exchange(t, founder, host)
	vector, err := founder.Vector(ctx)
	if err != nil {
		t.Fatal(err)
	}
	last := vector[oplog.DeviceID(host.Device())]
	for _, c := range []struct {
		name string
		last core.Ref
		want bool
	}{
		{"its last entry", core.Ref{Device: host.Device(), Seq: last}, true},
		{"the one after", core.Ref{Device: host.Device(), Seq: last + 1}, false},
		{"past all that a file holds", core.Ref{Device: host.Device(), Seq: 1 << 40}, false},
		{"past what a column holds", core.Ref{Device: host.Device(), Seq: 1 << 63}, false},
		{"past all", core.Ref{Device: host.Device(), Seq: math.MaxUint64}, false},
		{"a stranger's", core.Ref{Device: core.DeviceID{1}, Seq: 1}, false},
		{"its own", core.Ref{Device: founder.Device(), Seq: 1 << 30}, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			var here bool
			if err := sqlite.InView(founder, func(v command.View) { here = v.Complete(c.last) }); err != nil || here != c.want {
				t.Errorf("complete: %v (%v)", here, err)
			}
		})
	}
}

// carryLog takes what to lacks of one device's log from from, and reports whether to wrote something itself because of it.
func carryLog(t *testing.T, from, to *sqlite.Store, device core.DeviceID) (wrote bool) {
	t.Helper()
	ctx := context.Background()
	held, err := to.Vector(ctx)
	if err != nil {
		t.Fatal(err)
	}
	var runs []*oplog.Run
	err = from.Runs(ctx, oplog.Range{Device: oplog.DeviceID(device), From: held[oplog.DeviceID(device)] + 1, To: math.MaxInt64}, func(r *oplog.Run) error {
		runs = append(runs, r)
		return nil
	})
	if err != nil || len(runs) == 0 {
		t.Fatalf("there is nothing to carry (%v)", err)
	}
	done, err := to.Append(ctx, runs...)
	if err != nil || len(done.Faults) > 0 {
		t.Fatalf("append: %v %v", err, done.Faults)
	}
	return slices.ContainsFunc(done.Held, func(h oplog.Held) bool { return h.Device == oplog.DeviceID(to.Device()) })
}

// TestAwaitedLogComesWithoutTheRoom hands a calendar on to a node that waits for the log of the keeper before. What
// completes it is not about the room.
func TestAwaitedLogComesWithoutTheRoom(t *testing.T) {
	ctx := context.Background()
	founder, c := storetest.Found(t)
	host := storetest.Invite(t, founder, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	dir := t.TempDir()
	node := storetest.Invite(t, founder, c, dir, "The node", "RA2", core.RoleLead)
	storetest.Exchange(t, founder, node)
	storetest.Exchange(t, founder, host)
	room := storetest.AddRoom(t, host, c, 0)
	storetest.Carry(t, host, node)
	storetest.Do(t, host, rooms.AddHome{LodgerLimit: 2, Address: "2 Mill Lane, Guildford"})
	old := host.Device()
	if _, err := host.Reissue(ctx); err != nil {
		t.Fatal(err)
	}
	storetest.Do(t, host, rooms.HandKeeper{Room: room, To: node.Device()})
	if carryLog(t, host, node, host.Device()) {
		t.Fatal("the node begins without the log of the first keeper")
	}
	if err := node.Close(); err != nil {
		t.Fatal(err)
	}
	node, err := sqlite.Open(ctx, dir, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(storetest.Closing(t, node))
	if !carryLog(t, host, node, old) {
		t.Error("with the log of the first keeper here the node does not begin")
	}
	storetest.Exchange(t, host, node)
}

// TestAwaitedLogEndsAtAFork takes a calendar over from a copied computer, for a node that has nothing of what is cut.
func TestAwaitedLogEndsAtAFork(t *testing.T) {
	ctx := context.Background()
	founder, one, _, c, proof := copiedAs(t, core.RoleLead)
	node := storetest.Invite(t, founder, c, t.TempDir(), "The node", "RA2", core.RoleLead)
	storetest.Exchange(t, founder, node)
	room := storetest.AddRoom(t, founder, c, 0)
	storetest.Do(t, founder, rooms.HandKeeper{Room: room, To: one.Device()})
	storetest.Carry(t, founder, one)
	storetest.Carry(t, one, founder)
	storetest.Do(t, founder, rooms.TakeKeeper{Room: room, To: node.Device()})
	if carryLog(t, founder, node, founder.Device()) {
		t.Fatal("the node begins without the log of the copied computer")
	}
	before, err := node.Vector(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if _, _, err := node.Fork(ctx, proof[0], proof[1]); err != nil {
		t.Fatal(err)
	}
	after, err := node.Vector(ctx)
	if self := oplog.DeviceID(node.Device()); err != nil || after[self] == before[self] {
		t.Errorf("once that log has ended the node does not begin (%v)", err)
	}
}
