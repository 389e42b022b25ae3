package sqlite_test

import (
	"context"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// TestRemovedByMistake: whoever is invited again takes the invitation up in the old folder, and what they had shared with
// nobody counts. A computer that was lost is not believed.
func TestRemovedByMistake(t *testing.T) {
	ctx := context.Background()
	for reason, want := range map[core.Reason]int{core.ReasonOther: 2, core.ReasonLost: 1} {
		founder, c := storetest.Found(t)
		lead := storetest.Invite(t, founder, c, t.TempDir(), "Lea Lead", "RA2", core.RoleLead)
		storetest.Exchange(t, founder, lead)
		storetest.AddArrival(t, lead, c, "RA2")
		storetest.Exchange(t, founder, lead)
		me, err := lead.Me(ctx)
		if err != nil {
			t.Fatal(err)
		}
		old := lead.Device()
		c.Time = c.Time.Add(time.Hour)
		storetest.AddArrival(t, lead, c, "RA2") // that nobody else has
		storetest.Do(t, founder, members.RevokeDevice{Device: old, Reason: reason})
		c.Time = c.Time.Add(time.Hour)
		i, err := founder.Invite(ctx, members.InvitePerson{Person: me.Person})
		if err != nil {
			t.Fatal(err)
		}
		if err := lead.JoinAgain(ctx, i); err != nil {
			t.Fatal(err)
		}
		if err := lead.Abandon(ctx); core.CodeOf(err) != core.Refused {
			t.Fatalf("to stop joining takes her work away: %v", err)
		}
		storetest.Exchange(t, founder, lead)
		again, err := lead.Me(ctx)
		expect.NoError(t, err, again.Actor)
		expect.Equal(t, again.Person, me.Person, again.Actor)
		expect.NotEqual(t, again.Device, old, again.Actor)
		if n := countArrivals(t, founder); n != want {
			t.Errorf("removed as %v, %d of two newcomers are there, not %d", reason, n, want)
		}
		storetest.Do(t, lead, rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"})
		storetest.Exchange(t, founder, lead)
	}
}
