package sqlite_test

import (
	"context"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

func countArrivals(t testing.TB, s *sqlite.Store) int {
	t.Helper()
	n, err := s.CountArrivals(context.Background(), guests.ArrivalFilter{})
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// TestARemovalTakesNothingThatOthersHeld: a registrar whose computer was off removes a lost laptop. Whoever had its work by
// then says so with the removal, so that it is gone from no list in between; what came later does not count.
func TestARemovalTakesNothingThatOthersHeld(t *testing.T) {
	ctx := context.Background()
	for _, c := range []struct {
		name  string
		since time.Duration // before the removal
		want  int
	}{{"now", 0, 3}, {"an hour ago", time.Hour, 2}, {"before any of it", 5 * time.Hour, 0}} {
		t.Run(c.name, func(t *testing.T) {
			node, at := found(t)
			lead := invite(t, node, at, t.TempDir(), "Lea Lead", "RA2", core.RoleLead)
			registrar := invite(t, node, at, t.TempDir(), "Cat Registrar", "RA2", core.RoleRegistrar)
			even(t, node, lead)
			even(t, node, registrar)
			at.now = at.now.Add(3 * time.Hour)
			theArrival(t, lead, at, "RA2")
			theArrival(t, lead, at, "RA2")
			carry(t, lead, node)
			at.now = at.now.Add(2 * time.Hour)
			theArrival(t, lead, at, "RA2")
			carry(t, lead, node)
			remove := members.RevokeDevice{Device: lead.Device(), Reason: core.ReasonLost}
			if c.since > 0 {
				remove.Since = core.InstantOf(at.now.Add(-c.since))
				last, err := registrar.WrittenBefore(ctx, lead.Device(), remove.Since)
				if err != nil {
					t.Fatal(err)
				}
				remove.LastGood = &last
			}
			do(t, registrar, remove)
			carry(t, registrar, node)
			if n := countArrivals(t, node); n != c.want {
				t.Errorf("of three newcomers %d are there as the removal comes, not %d", n, c.want)
			}
			theArrival(t, lead, at, "RA2") // by whoever has the laptop
			carry(t, lead, node)
			even(t, node, registrar)
			expect.Equal(t, digest(t, registrar), digest(t, node))
			if n := countArrivals(t, node); n != c.want {
				t.Errorf("of three newcomers and one by a thief %d are there, not %d", n, c.want)
			}
			before := digest(t, node)
			if err := node.Rebuild(ctx); err != nil || digest(t, node) != before {
				t.Errorf("a rebuild comes to something else (%v)", err)
			}
		})
	}
}

// TestWhenLogsCame is what a computer remembers of that for sixty days.
func TestWhenLogsCame(t *testing.T) {
	ctx := context.Background()
	node, at := found(t)
	lead := invite(t, node, at, t.TempDir(), "Lea Lead", "RA2", core.RoleLead)
	even(t, node, lead)
	began := at.now
	held := map[time.Duration]uint64{}
	for minute := time.Duration(1); minute < 70*24*60; minute += 1 + minute/3 {
		at.now = began.Add(minute * time.Minute)
		do(t, lead, rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"})
		carry(t, lead, node)
		var err error
		if held[minute*time.Minute], err = lead.Length(ctx); err != nil {
			t.Fatal(err)
		}
	}
	for after, want := range held {
		got, err := node.WrittenBefore(ctx, lead.Device(), core.InstantOf(began.Add(after)))
		if err != nil {
			t.Fatal(err)
		}
		if recent := at.now.Sub(began.Add(after)) < 47*time.Hour; got > want || recent && got != want {
			t.Errorf("after %v it held %d entries, and remembers %d", after, want, got)
		}
	}
}
