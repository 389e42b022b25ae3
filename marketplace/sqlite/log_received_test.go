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
	"settle.example/settle/marketplace/sqlite/storetest"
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
			node, at := storetest.Found(t)
			lead := storetest.Invite(t, node, at, t.TempDir(), "Lea Lead", "RA2", core.RoleLead)
			registrar := storetest.Invite(t, node, at, t.TempDir(), "Cat Registrar", "RA2", core.RoleRegistrar)
			storetest.Exchange(t, node, lead)
			storetest.Exchange(t, node, registrar)
			at.Time = at.Time.Add(3 * time.Hour)
			storetest.AddArrival(t, lead, at, "RA2")
			storetest.AddArrival(t, lead, at, "RA2")
			storetest.Carry(t, lead, node)
			at.Time = at.Time.Add(2 * time.Hour)
			storetest.AddArrival(t, lead, at, "RA2")
			storetest.Carry(t, lead, node)
			remove := members.RevokeDevice{Device: lead.Device(), Reason: core.ReasonLost}
			if c.since > 0 {
				remove.Since = core.InstantOf(at.Time.Add(-c.since))
				last, err := registrar.WrittenBefore(ctx, lead.Device(), remove.Since)
				if err != nil {
					t.Fatal(err)
				}
				remove.LastGood = &last
			}
			storetest.Do(t, registrar, remove)
			storetest.Carry(t, registrar, node)
			if n := countArrivals(t, node); n != c.want {
				t.Errorf("of three newcomers %d are there as the removal comes, not %d", n, c.want)
			}
			storetest.AddArrival(t, lead, at, "RA2") // by whoever has the laptop
			storetest.Carry(t, lead, node)
			storetest.Exchange(t, node, registrar)
			expect.Equal(t, storetest.Digest(t, registrar), storetest.Digest(t, node))
			if n := countArrivals(t, node); n != c.want {
				t.Errorf("of three newcomers and one by a thief %d are there, not %d", n, c.want)
			}
			before := storetest.Digest(t, node)
			if err := node.Rebuild(ctx); err != nil || storetest.Digest(t, node) != before {
				t.Errorf("a rebuild comes to something else (%v)", err)
			}
		})
	}
}

// TestWhenLogsCame is what a computer remembers of that for sixty days.
func TestWhenLogsCame(t *testing.T) {
	ctx := context.Background()
	node, at := storetest.Found(t)
	lead := storetest.Invite(t, node, at, t.TempDir(), "Lea Lead", "RA2", core.RoleLead)
	storetest.Exchange(t, node, lead)
	began := at.Time
	held := map[time.Duration]uint64{}
	for minute := time.Duration(1); minute < 70*24*60; minute += 1 + minute/3 {
		at.Time = began.Add(minute * time.Minute)
		storetest.Do(t, lead, rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"})
		storetest.Carry(t, lead, node)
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
		if recent := at.Time.Sub(began.Add(after)) < 47*time.Hour; got > want || recent && got != want {
			t.Errorf("after %v it held %d entries, and remembers %d", after, want, got)
		}
	}
}
