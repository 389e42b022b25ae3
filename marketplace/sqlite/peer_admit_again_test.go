package sqlite_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/identity"
)

// usedOnce is a founder, and an invitation that one device has used.
func usedOnce(t *testing.T) (*sqlite.Store, *storetest.Clock, identity.Invitation) {
	t.Helper()
	founder, c := storetest.Found(t)
	i, err := founder.Invite(context.Background(), members.InvitePerson{Name: "Tom Price", Org: "RA2", Roles: core.RoleLead})
	if err != nil {
		t.Fatal(err)
	}
	if _, ok, err := founder.Admit(context.Background(), proofOf(t, joinWith(t, c, i))); !ok || err != nil {
		t.Fatal(ok, err)
	}
	return founder, c, i
}

// tryAgain shows the use of another device, and keeps that somebody did.
func tryAgain(t *testing.T, founder, other *sqlite.Store, from string) {
	t.Helper()
	_, ok, err := founder.Admit(context.Background(), proofOf(t, other))
	again, is := errors.AsType[*sqlite.UsedAgain](err)
	if ok || !is || again.Device != other.Device() || again.Error() == "" {
		t.Fatalf("admitted %v (%v)", ok, err)
	}
	if err := founder.KeepTry(context.Background(), again, from); err != nil {
		t.Fatal(err)
	}
}

func triesIn(t *testing.T, s *sqlite.Store) []query.InvitationTry {
	t.Helper()
	rows, err := s.Invitations(context.Background())
	if err != nil || len(rows) != 1 {
		t.Fatal(len(rows), err)
	}
	return rows[0].Again
}

func TestWhoTriesAnInvitationAgainIsKept(t *testing.T) {
	founder, c, i := usedOnce(t)
	before, err := founder.Digest(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	other := joinWith(t, c, i)
	told := 0
	defer founder.Subscribe(func(c core.Change) {
		if c.Members() {
			told++
		}
	})()
	tryAgain(t, founder, other, "192.0.2.7")
	if told != 1 {
		t.Errorf("those who look at the invitations were told %d times", told)
	}
	first := c.Time
	got := triesIn(t, founder)
	expect.Len(t, got, 1)
	expect.Equal(t, got[0], query.InvitationTry{Device: other.Device(), From: "192.0.2.7", At: core.InstantOf(first)})
	c.Time = c.Time.Add(time.Minute)
	tryAgain(t, founder, other, "192.0.2.7")
	got = triesIn(t, founder) // not every call is written
	expect.Len(t, got, 1)
	expect.Equal(t, got[0].At, core.InstantOf(first))
	c.Time = c.Time.Add(time.Hour)
	tryAgain(t, founder, other, strings.Repeat("9", 500))
	got = triesIn(t, founder)
	expect.Len(t, got, 1)
	expect.Equal(t, got[0].At, core.InstantOf(c.Time))
	expect.AtMost(t, len(got[0].From), 64)
	if after, err := founder.Digest(context.Background()); err != nil || after != before {
		t.Errorf("it is in the log (%v)", err)
	}
	c.Time = c.Time.AddDate(0, 0, 91)
	expect.Len(t, triesIn(t, founder), 0) // it is not kept for ever
}

// TestAFloodOfTriesIsBounded: whoever has an invitation can make as many devices as they like.
func TestAFloodOfTriesIsBounded(t *testing.T) {
	founder, c, i := usedOnce(t)
	for n := range 12 {
		c.Time = c.Time.Add(time.Hour)
		tryAgain(t, founder, joinWith(t, c, i), fmt.Sprintf("192.0.2.%d", n))
	}
	got := triesIn(t, founder)
	expect.Len(t, got, 8)
	expect.Equal(t, got[0].From, "192.0.2.11")
	expect.Equal(t, got[7].From, "192.0.2.4")
}

// TestAUseOfAnotherKeyIsNoTry: without the invitation's key nobody learns whether it was used, and nothing is kept.
func TestAUseOfAnotherKeyIsNoTry(t *testing.T) {
	founder, c, i := usedOnce(t)
	i.OneUse = identity.NewOneUseKey()
	if _, ok, err := founder.Admit(context.Background(), proofOf(t, joinWith(t, c, i))); ok || err != nil {
		t.Errorf("admitted %v (%v)", ok, err)
	}
}

// TestAUseInTheLogIsNoTry: everybody sees there that the invitation was used twice.
func TestAUseInTheLogIsNoTry(t *testing.T) {
	founder, c, i := usedOnce(t)
	other := joinWith(t, c, i)
	if _, err := founder.Append(context.Background(), firstRun(t, other)); err != nil {
		t.Fatal(err)
	}
	tryAgain(t, founder, other, "192.0.2.7")
	expect.Len(t, triesIn(t, founder), 0)
}
