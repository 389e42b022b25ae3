package replication_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

// TestInvitationsNameEachNodeOnceFirst: where it answered here, then where it says that it is; none that was silent for
// sixty days.
func TestInvitationsNameEachNodeOnceFirst(t *testing.T) {
	founder := found(t)
	var nodes []*sqlite.Store
	for _, name := range []string{"Tom Price", "Ada Price", "Bea Moss"} { // invited by one name they would be one person
		n := join(t, invited(t, founder, members.InvitePerson{Name: name, Org: "RA2", Roles: core.RoleLead}))
		hand(t, founder, n)
		nodes = append(nodes, n)
	}
	do(t, nodes[0], members.PlaceNode{Addresses: []string{"one.example:7946", "10.0.0.1:7946"}})
	do(t, nodes[1], members.PlaceNode{Addresses: []string{"two.example:7946"}})
	for _, n := range nodes {
		hand(t, n, founder)
	}
	met := now()
	if err := founder.SaveAddresses(t.Context(), []sqlite.Address{
		{Device: oplog.DeviceID(nodes[0].Device()), Address: "10.0.0.1:7946", At: met},
		{Device: oplog.DeviceID(nodes[2].Device()), Address: "three.example:7946", AlwaysOn: true, At: met.AddDate(0, 0, -61)},
	}); err != nil {
		t.Fatal(err)
	}
	names := func(at time.Time) (all []string) {
		named, err := replication.NodeAddresses(t.Context(), founder, at)
		if err != nil {
			t.Fatal(err)
		}
		for _, a := range named {
			all = append(all, a.HostPort)
		}
		return all
	}
	got := names(met.Add(time.Minute))
	if len(got) != 3 || !slices.Contains(got[:2], "10.0.0.1:7946") || !slices.Contains(got[:2], "two.example:7946") || got[2] != "one.example:7946" {
		t.Errorf("named are %v", got)
	}
	do(t, founder, members.RevokeDevice{Device: nodes[1].Device()})
	if got := names(met.Add(time.Minute)); slices.Contains(got, "two.example:7946") {
		t.Errorf("a node that was removed is named: %v", got)
	}
	if got := names(met.AddDate(0, 0, 70)); len(got) != 0 {
		t.Errorf("nodes that were silent are named: %v", got)
	}
}

// TestSharedIsWhatSomebodyShows: a bundle that comes back shows what its maker holds; if they are removed, it waits again.
func TestSharedIsWhatSomebodyShows(t *testing.T) {
	founder := found(t)
	host := join(t, invited(t, founder, lead))
	hand(t, founder, host)
	hand(t, host, founder)
	hand(t, founder, host)
	do(t, host, anArrival())
	waits := func() uint64 {
		s, err := replication.CurrentStatus(t.Context(), host)
		if err != nil {
			t.Fatal(err)
		}
		return s.Waits()
	}
	if waits() == 0 {
		t.Fatal("nobody has it, and nothing waits")
	}
	file := t.TempDir() + "/there"
	export := func(from *sqlite.Store, to string) {
		if _, err := replication.Export(t.Context(), from, to, replication.Exporting{}); err != nil {
			t.Fatal(err)
		}
	}
	export(host, file)
	take(t, founder, file)
	if waits() == 0 {
		t.Error("what was put on a stick counts as shared")
	}
	export(founder, file+"back")
	take(t, host, file+"back")
	if n := waits(); n != 0 {
		t.Errorf("the founder shows that they hold all, and %d wait", n)
	}
}
