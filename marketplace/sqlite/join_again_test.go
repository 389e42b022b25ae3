package sqlite_test

import (
	"context"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// TestRemovedByMistake: whoever is invited again takes the invitation up in the old folder, and what they had shared with
// nobody counts. A computer that was lost is not believed.
func TestRemovedByMistake(t *testing.T) {
	ctx := context.Background()
	for reason, want := range map[core.Reason]int{core.ReasonOther: 2, core.ReasonLost: 1} {
		founder, c := found(t)
		lead := invite(t, founder, c, t.TempDir(), "Lea Lead", "RA2", core.RoleLead)
		even(t, founder, lead)
		theArrival(t, lead, c, "RA2")
		even(t, founder, lead)
		me, err := lead.Me(ctx)
		if err != nil {
			t.Fatal(err)
		}
		old := lead.Device()
		c.now = c.now.Add(time.Hour)
		theArrival(t, lead, c, "RA2") // that nobody else has
		do(t, founder, members.RevokeDevice{Device: old, Reason: reason})
		c.now = c.now.Add(time.Hour)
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
		even(t, founder, lead)
		again, err := lead.Me(ctx)
		expect.NoError(t, err, again.Actor)
		expect.Equal(t, again.Person, me.Person, again.Actor)
		expect.NotEqual(t, again.Device, old, again.Actor)
		if n := countArrivals(t, founder); n != want {
			t.Errorf("removed as %v, %d of two newcomers are there, not %d", reason, n, want)
		}
		do(t, lead, rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"})
		even(t, founder, lead)
	}
}
