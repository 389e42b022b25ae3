//go:build trials

package simulation_test

import (
	"strings"
	"testing"

	"settle.example/settle/marketplace/core"
)

// broken is how a test breaks the system on purpose, before the storm or after it.
type broken struct{ before, after func(*world) }

// TestTheSimulationSees breaks invariants and expects the simulation to report them.
func TestTheSimulationSees(t *testing.T) {
	cases := []struct {
		name, want string
		broken     broken
	}{
		{"a disk that forgets what was acknowledged", "is lost", broken{after: func(w *world) {
			m := w.machines[2]
			m.node.Restart()
			disk := m.Disk.Copy()
			m.write(core.Draft{Fact: &core.LetterWritten{}})
			m.Disk = disk
			m.reload()
		}}},
		{"a rule that gives a keeper taken nights", "two guests", broken{before: func(w *world) {
			w.memo.watch = func(sys *membership, f *folded) {
				if f.room == nil {
					return
				}
				for _, b := range f.room.Bookings { // accept every request, even overlapping ones
					if b.State == core.StateRequested || b.State == core.StateDeclined {
						b.State, b.Held = core.StateAccepted, b.Facts.Dates
					}
				}
				w.check(sys, f)
			}
		}}},
		{"a rule that lets a host do what a coordinator may", "without authority", broken{before: func(w *world) {
			m := w.named(mallory)
			who := m.view().Actor().Person
			w.memo.rule = func(sys *membership) {
				if p := sys.Persons[who]; p != nil {
					p.Terms[len(p.Terms)-1].Roles |= core.RoleCoordinator | core.RoleRegistrar
				}
			}
		}}},
		{"a machine that folds an entry otherwise", "otherwise", broken{before: func(w *world) {
			m := w.machines[3]
			local := newMemo(w.memo.base)
			local.mutate = func(e *entry) {
				if fact, ok := e.Fact.(*core.ArrivalRecorded); ok {
					fact.Facts.Nights++
				}
			}
			m.state.memo = local
		}}},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			for seed := uint64(2); seed < 60; seed += 2 {
				if w := simulate(seed, nil, &c.broken); strings.Contains(w.wrong, c.want) {
					return
				} else if w.wrong != "" {
					t.Logf("seed %d: %s", seed, w.wrong)
				}
			}
			t.Errorf("the simulation does not see it")
		})
	}
}
