//go:build trials

package sqlite_test

import (
	"fmt"
	"runtime"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// allocationsOf stands in for time: reading or folding an entry, and running a statement, each allocate several times.
func allocationsOf(f func()) int {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return int(after.Mallocs - before.Mallocs)
}

// crowded returns a registrar's, a lead's and a host's computer in a system of hosts, a third of whom have left.
func crowded(t *testing.T, memberCount int) (map[string]*sqlite.Store, *storetest.Clock) {
	l := newLogs(t, t.TempDir(), false)
	for i := range memberCount {
		host := l.world.Join(fmt.Sprint("Host ", i), "RA2", core.RoleHost)
		if i%3 == 0 {
			l.world.Founder.Do(members.RevokeDevice{Device: host.ID, Reason: core.ReasonLeft})
		}
	}
	registrar, c := hosted(t, l.filled(t), l), &storetest.Clock{Time: l.world.Now()}
	all := map[string]*sqlite.Store{
		"registrar": registrar,
		"lead":      storetest.Invite(t, registrar, c, t.TempDir(), "Tom Price", "RA2", core.RoleLead),
		"host":      storetest.Invite(t, registrar, c, t.TempDir(), "Ann Lee", "RA2", core.RoleHost),
	}
	for _, name := range []string{"lead", "host", "lead"} {
		storetest.Exchange(t, registrar, all[name])
	}
	return all, c
}

// costOfMember returns what each computer spends on a new member's invitation, join and ring, and on the grants to them.
func costOfMember(t *testing.T, all map[string]*sqlite.Store, c *storetest.Clock, roles core.Roles) map[string]int {
	ctx, registrar, costs := t.Context(), all["registrar"], map[string]int{}
	share := func(from *sqlite.Store) {
		for name, to := range all {
			runs := runsFor(t, from.Device(), from, to)
			costs[name] += allocationsOf(func() { storetest.Must(to.Append(ctx, runs...)) })
		}
	}
	joiner := storetest.Invite(t, registrar, c, t.TempDir(), fmt.Sprint("Sam Example ", int(roles)), "RA2", roles)
	share(registrar)
	share(joiner)
	share(registrar)
	storetest.Carry(t, registrar, joiner)
	email := "sam@example.org"
	storetest.Do(t, joiner, amend.SetContact{Email: &email})
	share(joiner)
	return costs
}

func TestTheCostOfMembersDoesNotGrow(t *testing.T) {
	const few, many = 15, 150
	small, smallClock := crowded(t, few)
	large, largeClock := crowded(t, many)
	for _, roles := range []core.Roles{core.RoleVolunteer, core.RoleHost, core.RoleLead} {
		among := costOfMember(t, small, smallClock, roles)
		for name, cost := range costOfMember(t, large, largeClock, roles) {
			expect.AtMost(t, cost, among[name]*5/4, "allocations for a new member on the computer of a", name, roles)
		}
	}

	opening := func(s *sqlite.Store, c *storetest.Clock) int {
		return allocationsOf(func() { expect.Equal(t, sqlite.ProofsChecked(reopen(t, s, c)), 0, "proofs checked again on opening") })
	}
	each := (opening(large["host"], largeClock) - opening(small["host"], smallClock)) / (many - few)
	expect.AtMost(t, each, 100, "allocations for each member on opening")
}
