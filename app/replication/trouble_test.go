package replication_test

import (
	"context"
	"fmt"
	"os"
	"testing"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// twins are two copies of a member's folder that each went on by themselves, beside the founder.
func twins(t *testing.T) (founder *sqlite.Store, copies [2]*sqlite.Store) {
	t.Helper()
	founder = found(t)
	member := join(t, invited(t, founder, lead))
	take(t, founder, must(bundle(t, member, replication.Exporting{})))
	take(t, member, must(bundle(t, founder, replication.Exporting{})))
	copies[0], copies[1] = copyOf(t, member)
	for i, s := range copies {
		for range i + 1 {
			do(t, s, anArrival())
		}
	}
	return founder, copies
}

func TestACopiedDiskIsNoticedAndBothGoOn(t *testing.T) {
	founder, copies := twins(t)
	for _, s := range copies { // both histories are shared
		take(t, founder, must(bundle(t, s, replication.Exporting{})))
	}
	a := start(t, founder)
	defer stop(t, a)
	o := loopback()
	o.Tune = func(c *gossip.Config) {
		loopback().Tune(c)
		c.GivesWay = false // neither copy has heard that its bundle arrived, so one might renew its key automatically
	}
	var sessions [2]*replication.Session
	for i, s := range copies {
		sessions[i] = replication.Connect(t.Context(), s, o, nil)
		defer sessions[i].Close()
		sessions[i].AddPeers(at(founder, a))
	}
	eventually(t, "what both did is everywhere, without anyone renewing a key", func() bool {
		return countArrivals(t, founder) == 3 && countArrivals(t, copies[0]) == 3 && countArrivals(t, copies[1]) == 3
	})
	equal(t, founder, copies[0])
	equal(t, founder, copies[1])
	for i := range sessions {
		eventually(t, "the trouble is over", func() bool { return sessions[i].Status().Trouble == replication.TroubleNone })
	}
}

// copyOf is a second folder of a store that is closed for it, both open again.
func copyOf(t *testing.T, s *sqlite.Store) (same, second *sqlite.Store) {
	t.Helper()
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(s.Dir())); err != nil {
		t.Fatal(err)
	}
	return reopen(t, s.Dir()), reopen(t, dir)
}

func reopen(t *testing.T, dir string) *sqlite.Store {
	t.Helper()
	s, err := sqlite.Open(t.Context(), dir, options)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(closing(t, s))
	return s
}

// TestAFolderThatWasSetBackGivesWay: however much either history holds, by network or by stick, both are there in the end.
func TestAFolderThatWasSetBackGivesWay(t *testing.T) {
	for _, stick := range []bool{false, true} {
		for _, since := range []int{0, 1, 2, 5} {
			t.Run(fmt.Sprintf("%d written since, by stick %v", since, stick), func(t *testing.T) {
				t.Parallel()
				founder := found(t)
				member := join(t, invited(t, founder, lead))
				carry(t, member, founder, member)
				do(t, member, anArrival())
				fresh, old := copyOf(t, member)
				do(t, fresh, anArrival())
				do(t, fresh, anArrival())
				carry(t, fresh, founder)
				for range since {
					do(t, old, anArrival())
				}
				if stick {
					carry(t, founder, old, founder, old)
				} else {
					a := start(t, founder)
					defer stop(t, a)
					once(t, old, at(founder, a))
				}
				cuts, err := founder.Cuts(t.Context())
				if n := countArrivals(t, founder); n != 3+since || len(cuts) > 0 || err != nil || old.Device() == fresh.Device() {
					t.Errorf("%d arrivals and %d cuts (%v)", n, len(cuts), err)
				}
				equal(t, founder, old)
				if report, err := old.Verify(t.Context(), nil); err != nil || len(report.Problems) > 0 {
					t.Error(report.Problems, err)
				}
			})
		}
	}
}

// liar claims to hold more of a device's log than it does.
type liar struct {
	replica.Log
	of oplog.DeviceID
}

func (l liar) Held(ctx context.Context) ([]oplog.Held, error) {
	all, err := l.Log.Held(ctx)
	for i := range all {
		if all[i].Device == l.of {
			all[i].Seq += 5
			all[i].Hash[0] ^= 1
		}
	}
	return all, err
}

// everybody is an admission that trusts all.
type everybody struct{}

func (everybody) Standing(oplog.DeviceID) replica.Standing { return replica.Member }
func (everybody) Admit(context.Context, string, []*oplog.Run) (replica.Stored, error) {
	return replica.Stored{}, nil
}

// TestAMemberWhoLiesOfOurLogTroublesNobody: it says that it holds more of it than was ever written.
func TestAMemberWhoLiesOfOurLogTroublesNobody(t *testing.T) {
	first, second, a, b := pair(t)
	stop(t, b)
	system, key, err := second.Identity(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	c := gossip.Loopback()
	c.System, c.Key, c.Admission, c.Listen = system, key, everybody{}, ""
	c.Log, c.Peers = liar{replication.LogOf(second), oplog.DeviceID(first.Device())}, []gossip.Address{at(first, a)}
	n, err := gossip.Start(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := n.Close(context.Background()); err != nil {
			t.Error(err)
		}
	}()
	eventually(t, "the lie is told", func() bool {
		peers := a.Look(t.Context()).Peers
		return len(peers) == 1 && peers[0].Linked && peers[0].Lacks == 5
	})
	do(t, first, anArrival())
	eventually(t, "what is written goes out after it", func() bool { return a.Metrics().FramesOut > 0 && a.Look(t.Context()).Peers[0].Lacks < 5 })
	if now := a.Look(t.Context()); now.Trouble != replication.TroubleNone {
		t.Errorf("it is believed: %q", now.Trouble)
	}
}

func TestHowLongAKeyCountsAsCopied(t *testing.T) {
	noon := time.Date(2026, 11, 22, 12, 0, 0, 0, time.UTC)
	for _, c := range []struct {
		name  string
		s     replication.Status
		due   sqlite.Renewal
		twin  time.Time
		after bool
	}{
		{"nothing was seen", replication.Status{Own: 4}, sqlite.RenewalNotDue, time.Time{}, false},
		{"a fork is proven", replication.Status{Own: 4}, sqlite.RenewalForked, time.Time{}, true},
		{"a folder that moved", replication.Status{Own: 4}, sqlite.RenewalMoved, time.Time{}, false},
		{"more is elsewhere", replication.Status{Own: 4, Ahead: 5}, sqlite.RenewalNotDue, time.Time{}, true},
		{"as much is here", replication.Status{Own: 5, Ahead: 5}, sqlite.RenewalNotDue, time.Time{}, false},
		{"another with the key is there", replication.Status{Own: 4}, sqlite.RenewalNotDue, noon.Add(-time.Minute), true},
		{"it has gone", replication.Status{Own: 4}, sqlite.RenewalNotDue, noon.Add(-time.Hour), false},
	} {
		if got := replication.Copied(c.s, c.due, c.twin, noon); got != c.after {
			t.Errorf("%s: %v", c.name, got)
		}
	}
}

// TestAnotherSystemIsToldOf lets machines of two systems call each other: both are told, and where the other is.
func TestAnotherSystemIsToldOf(t *testing.T) {
	for _, c := range []struct {
		name   string
		second func(t *testing.T) *sqlite.Store
	}{
		{"members of two systems", func(t *testing.T) *sqlite.Store { return found(t) }},
		{"one that has not joined its own yet", func(t *testing.T) *sqlite.Store { return join(t, invited(t, found(t), lead)) }},
	} {
		t.Run(c.name, func(t *testing.T) {
			a := start(t, found(t))
			defer stop(t, a)
			b := start(t, c.second(t), gossip.Address{Address: a.Address()})
			defer stop(t, b)
			a.AddPeers(gossip.Address{Address: b.Address()})
			for who, where := range map[*replication.Service]string{a: b.Address(), b: a.Address()} {
				eventually(t, "each knows that the other is of another system, and where", func() bool {
					s := who.Status()
					return s.Trouble == replication.TroubleSystem && s.TroubleAt == where
				})
			}
		})
	}
}

// TestACallerOfAnotherSystemIsNoTrouble of the one that is called: it has nothing to repair.
func TestACallerOfAnotherSystemIsNoTrouble(t *testing.T) {
	a := start(t, found(t))
	defer stop(t, a)
	o := loopback()
	o.Listen, o.Peers = "", []gossip.Address{{Address: a.Address()}}
	b, err := replication.Start(t.Context(), found(t), o)
	if err != nil {
		t.Fatal(err)
	}
	defer stop(t, b)
	eventually(t, "the caller knows", func() bool { return b.Status().Trouble == replication.TroubleSystem })
	if now := a.Look(t.Context()); now.Trouble != replication.TroubleNone {
		t.Errorf("the one that was called says %q of %s", now.Trouble, now.TroubleAt)
	}
}

// TestOthersOfTheSystemMendIt finds a machine of the same system beside one of another.
func TestOthersOfTheSystemMendIt(t *testing.T) {
	a := start(t, found(t))
	defer stop(t, a)
	first := found(t)
	second := join(t, invited(t, first, lead))
	b := start(t, second, gossip.Address{Address: a.Address()})
	defer stop(t, b)
	eventually(t, "only another system answers", func() bool { return b.Status().Trouble == replication.TroubleSystem })
	c := start(t, first)
	defer stop(t, c)
	b.AddPeers(at(first, c))
	member(t, second)
	equal(t, first, second)
	eventually(t, "the right one answers", func() bool { return b.Status().Linked() == 1 })
}

func TestARemovedDeviceStillKnowsAfterARestartOffline(t *testing.T) {
	first := found(t)
	a := start(t, first)
	second := join(t, invited(t, first, lead, at(first, a)))
	once(t, second)
	do(t, first, revoke{second.Device()})
	eventually(t, "the first has no link any more", func() bool { return a.Status().Linked() == 0 })
	b := start(t, second)
	eventually(t, "the second knows why", func() bool { return b.Status().Trouble == replication.TroubleRevoked })
	stop(t, b)
	stop(t, a)

	b = start(t, second)
	b.Look(t.Context())
	stop(t, b)
	status, err := replication.CurrentStatus(t.Context(), second)
	expect.NoError(t, err)
	expect.Equal(t, status.Trouble, replication.TroubleRevoked)
	expect.NoError(t, replication.JoinAgain(t.Context(), second, invited(t, first, lead)))
}

// TestAnInvitationIsTriedAgain by a second computer: it is told what to do, whoever looks at the invitations where it
// called sees it, and the first goes on.
func TestAnInvitationIsTriedAgain(t *testing.T) {
	first := found(t)
	a := start(t, first)
	defer stop(t, a)
	i := invited(t, first, lead, at(first, a))
	second := join(t, i)
	b := start(t, second)
	defer stop(t, b)
	member(t, second)
	equal(t, first, second)
	before := digest(t, first)

	third := join(t, i)
	c := start(t, third)
	defer stop(t, c)
	eventually(t, "the second user is told", func() bool {
		s := c.Status()
		return s.Trouble == replication.TroubleUsed && s.TroubleAt == a.Address()
	})
	rows, err := first.Invitations(t.Context())
	expect.NoError(t, err) // the registrar is told
	expect.Len(t, rows, 1)
	expect.Len(t, rows[0].Again, 1)
	try := rows[0].Again[0]
	expect.Equal(t, try.Device, third.Device())
	expect.Equal(t, try.From, "127.0.0.1")
	expect.Equal(t, try.At.IsZero(), false)
	if digest(t, first) != before {
		t.Error("something of it is in the log")
	}
	do(t, second, anArrival())
	equal(t, first, second)
	rows, err = second.Invitations(t.Context()) // it was not sent on
	expect.NoError(t, err)
	expect.Len(t, rows, 1)
	expect.Len(t, rows[0].Again, 0)
}
