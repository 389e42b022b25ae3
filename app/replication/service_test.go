package replication_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

func countArrivals(t testing.TB, s *sqlite.Store) int {
	t.Helper()
	n, err := s.CountArrivals(t.Context(), guests.ArrivalFilter{})
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func anArrival() arrivals.RecordArrival {
	return arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(now().AddDate(0, 0, 35)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"},
	}
}

// pair is a founder and a member, connected until the test ends.
func pair(t *testing.T) (first, second *sqlite.Store, a, b *replication.Service) {
	t.Helper()
	first = found(t)
	a = start(t, first)
	t.Cleanup(func() { stop(t, a) })
	second = join(t, invited(t, first, lead, at(first, a)))
	b = start(t, second)
	t.Cleanup(func() { stop(t, b) })
	member(t, second)
	equal(t, first, second)
	return first, second, a, b
}

func TestAnActOnOneIsReadableOnTheOther(t *testing.T) {
	first, second, a, b := pair(t)
	do(t, first, anArrival())
	eventually(t, "the other reads it", func() bool { return countArrivals(t, second) == 1 })
	do(t, second, anArrival())
	eventually(t, "and the other way", func() bool { return countArrivals(t, first) == 2 })
	equal(t, first, second)
	eventually(t, "both say that all is shared", func() bool {
		x, y := a.Status(), b.Status()
		return x.InStep == 1 && y.InStep == 1 && x.Waits() == 0 && x.SharedBy == 1 && y.Entries == x.Entries
	})
	if _, waits, err := replication.WaitsToJoin(t.Context(), second); waits || err != nil {
		t.Errorf("it still waits (%v)", err)
	}
	eventually(t, "of what was kept for joining only the key of a first bundle is left", func() bool {
		kept, err := second.Setting(t.Context(), "replication.joining")
		return err == nil && strings.Contains(kept, `"opening"`) && !strings.Contains(kept, `"addresses"`) && !strings.Contains(kept, `"person"`)
	})
}

func TestAnInvitationWorksWhileTheRegistrarIsOff(t *testing.T) {
	registrar := found(t)
	a := start(t, registrar)
	second := join(t, invited(t, registrar, lead, at(registrar, a)))
	b := start(t, second)
	defer stop(t, b)
	member(t, second)
	equal(t, registrar, second)
	invitation := invited(t, registrar, host, at(registrar, a), at(second, b))
	equal(t, registrar, second) // the entry that invites has arrived there
	stop(t, a)
	third := join(t, invitation)
	c := start(t, third)
	defer stop(t, c)
	member(t, third)
	me, err := third.Me(t.Context())
	expect.NoError(t, err)
	expect.Equal(t, me.Name, "Ann Lee")
	expect.Equal(t, me.Roles, core.RoleHost)
	again := start(t, registrar, at(second, b))
	defer stop(t, again)
	eventually(t, "the registrar knows her", func() bool { return admissionAt(t, registrar, third) == sqlite.AdmissionPartial })
}

func TestAJoinerGoesOnAfterARestart(t *testing.T) {
	first := found(t)
	a := start(t, first)
	where := at(first, a)
	invitation := invited(t, first, lead, where)
	stop(t, a)
	dir := t.TempDir()
	second, err := replication.Join(t.Context(), dir, invitation, options)
	if err != nil {
		t.Fatal(err)
	}
	b := start(t, second)
	stop(t, b)
	if err := second.Close(); err != nil {
		t.Fatal(err)
	}
	if second, err = sqlite.Open(t.Context(), dir, options); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(closing(t, second))
	j, waits, err := replication.WaitsToJoin(t.Context(), second)
	expect.NoError(t, err)
	expect.Equal(t, waits, true)
	expect.Equal(t, j.Person, "Tom Price")
	expect.NotEqual(t, j.System, "")
	expect.Len(t, j.Addresses, 1)
	expect.Equal(t, j.Addresses[0], where.Address)
	b = start(t, second)
	defer stop(t, b)
	o := loopback()
	o.Listen = where.Address
	if a, err = replication.Start(t.Context(), first, o); err != nil {
		t.Fatal(err)
	}
	defer stop(t, a)
	member(t, second)
	equal(t, first, second)
}

// revoke removes a device.
type revoke struct{ device core.DeviceID }

func (c revoke) Decide(v command.View) ([]core.Draft, error) {
	return []core.Draft{{Subject: v.System().ID, Fact: &core.MemberRevoked{Device: c.device, LastGood: v.Head(c.device)}}}, nil
}

func TestARemovedDeviceIsCutOffAndTold(t *testing.T) {
	first, second, a, b := pair(t)
	do(t, first, revoke{second.Device()})
	eventually(t, "the first has no link any more", func() bool { return a.Status().Linked() == 0 })
	eventually(t, "the second knows why", func() bool { return b.Status().Trouble == replication.TroubleRevoked })
	do(t, first, anArrival())
	eventually(t, "the first waits to share", func() bool { return a.Status().Waits() > 0 })
	if held(t, second) >= held(t, first) {
		t.Error("what came later reached the removed device")
	}
	b.Look(t.Context())
	if _, err := second.Arrivals(t.Context(), guests.ArrivalFilter{}); !errors.Is(err, visibility.ErrRemoved) {
		t.Errorf("the removed device still answers queries: %v", err)
	}
}

func TestOneProcessAtATime(t *testing.T) {
	s := found(t)
	a := start(t, s)
	if _, err := replication.Start(t.Context(), s, loopback()); !errors.Is(err, replication.ErrElsewhere) {
		t.Errorf("a second one: %v", err)
	}
	eventually(t, "the file tells others", func() bool {
		r := replication.ReadStatus(s.Dir())
		return r.Connected && r.Listens == a.Address() && r.Device == oplog.DeviceID(s.Device())
	})
	stop(t, a)
	r := replication.ReadStatus(s.Dir())
	expect.Equal(t, r.Connected, false)
	expect.NotEqual(t, r.Entries, 0)
}

func TestASessionTakesOverAndGivesBack(t *testing.T) {
	s := found(t)
	node := start(t, s)
	eventually(t, "the node's file is there", func() bool { return replication.ReadStatus(s.Dir()).Connected })
	desktop := replication.Connect(t.Context(), s, loopback(), nil)
	eventually(t, "the desktop shows the node's status", func() bool {
		now := desktop.Status()
		return now.Elsewhere && now.Listens == node.Address()
	})
	stop(t, node)
	eventually(t, "it takes over", func() bool { now := desktop.Status(); return now.Connected && !now.Elsewhere && now.Listens != "" })
	desktop.Close()
	again := start(t, s)
	stop(t, again)
}

func TestATakenPortLeavesDialling(t *testing.T) {
	first := found(t)
	a := start(t, first)
	defer stop(t, a)
	second := join(t, invited(t, first, lead, at(first, a)))
	o := loopback()
	o.Listen = a.Address()
	if _, err := replication.Start(t.Context(), second, o); core.CodeOf(err) != core.Unavailable || !strings.Contains(core.Sentence(err), o.Listen) {
		t.Errorf("one that is to accept others says %v", err)
	}
	o.Outbound = true
	b, err := replication.Start(t.Context(), second, o)
	if err != nil {
		t.Fatal(err)
	}
	defer stop(t, b)
	member(t, second)
	equal(t, first, second)
	eventually(t, "it says that the port is taken", func() bool { now := b.Status(); return now.PortTaken && now.Listens == "" })
}

func TestABriefVisitCountsAsShared(t *testing.T) {
	ann := found(t)
	node := start(t, ann)
	defer stop(t, node)
	bob := join(t, invited(t, ann, lead, at(ann, node)))
	once(t, bob)
	for range 3 {
		do(t, ann, anArrival())
		written, err := ann.Length(t.Context())
		expect.NoError(t, err)
		once(t, bob)
		eventually(t, "the sender knows what the visitor fetched", func() bool { return node.Status().Shared >= written })
	}
}

// A host's address is for the host alone until somebody has booked: neither the leads of the host's organisation nor a
// coordinator read it, also where that organisation keeps no recovery key of its own.
func TestAddressIsTheHostsAlone(t *testing.T) {
	for _, org := range []string{"RA2", "RTP"} {
		t.Run(org, func(t *testing.T) {
			coordinator := found(t)
			theirs := members.InvitePerson{Name: "Ann Lee", Org: org, Roles: core.RoleHost}
			hosts := join(t, invited(t, coordinator, theirs))
			theirs.Name, theirs.Roles = "Tom Price", core.RoleLead
			leads := join(t, invited(t, coordinator, theirs))
			all := []*sqlite.Store{coordinator, hosts, leads}
			share(t, all)
			room := list(t, hosts, 1)[0]
			share(t, all)
			for i, want := range []string{"", "1 Mill Lane, Guildford", ""} {
				d, err := all[i].RoomDetail(t.Context(), room)
				if err != nil || d.Address != want {
					t.Errorf("store %d reads %q, not %q: %v", i, d.Address, want, err)
				}
			}
		})
	}
}

// share brings stores to hold the same, duties and all.
func share(t *testing.T, all []*sqlite.Store) {
	t.Helper()
	for range 3 {
		for _, from := range all {
			for _, to := range all {
				if from != to {
					hand(t, from, to)
				}
			}
		}
	}
}

// countingReads reports how many logs the first read covers.
type countingReads struct {
	replica.Log
	logs chan int
}

func (l countingReads) Read(ctx context.Context, ranges []oplog.Range, maxBytes int) ([]*oplog.Run, error) {
	if ranges[0].From == 1 { // not a push of new entries
		select {
		case l.logs <- len(ranges):
		default:
		}
	}
	return l.Log.Read(ctx, ranges, maxBytes)
}

// The sender has unshared entries. If that delayed its log, the entries that depend on it would be folded twice.
func TestCatchUpFetchesAllLogsTogether(t *testing.T) {
	founder := found(t)
	hand(t, join(t, invited(t, founder, lead)), founder)
	logs := make(chan int, 1)
	o := loopback()
	o.Tune = func(c *gossip.Config) {
		loopback().Tune(c)
		c.Log = countingReads{c.Log, logs}
	}
	sender, err := replication.Start(t.Context(), founder, o)
	expect.NoError(t, err)
	defer stop(t, sender)

	once(t, join(t, invited(t, founder, alwaysOn, at(founder, sender))))
	expect.Equal(t, <-logs, 2)
}
