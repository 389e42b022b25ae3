package sqlite_test

import (
	"context"
	"errors"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/oplog"
)

// copied founds a system with a member, copies the member's folder, and lets both copies go on by themselves.
func copied(t *testing.T) (founder, one, two *sqlite.Store, c *storetest.Clock, proof [2]*oplog.Run) {
	t.Helper()
	return copiedAs(t, core.RoleHost)
}

func copiedAs(t *testing.T, roles core.Roles) (founder, one, two *sqlite.Store, c *storetest.Clock, proof [2]*oplog.Run) {
	t.Helper()
	ctx := context.Background()
	founder, c = storetest.Found(t)
	dir, twin := t.TempDir(), t.TempDir()
	one = storetest.Invite(t, founder, c, dir, "Tom Price", "RA2", roles)
	storetest.Exchange(t, founder, one)
	storetest.Do(t, one, rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"})
	storetest.Carry(t, one, founder)
	if err := one.Close(); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(twin, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	for i, d := range []string{dir, twin} {
		s, err := sqlite.Open(ctx, d, sqlite.Options{Now: c.Now})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(storetest.Closing(t, s))
		shared, err := s.Length(ctx)
		if err != nil {
			t.Fatal(err)
		}
		storetest.Do(t, s, rooms.AddHome{LodgerLimit: i + 1, Address: []string{"2 Mill Lane", "3 Mill Lane"}[i]})
		storetest.Do(t, s, rooms.AddHome{LodgerLimit: 2, Address: "4 Mill Lane"})
		if proof[i], err = runFrom(ctx, s, oplog.DeviceID(s.Device()), shared+1); err != nil || proof[i] == nil {
			t.Fatalf("no run (%v)", err)
		}
		if i == 0 {
			one = s
		} else {
			two = s
		}
	}
	return founder, one, two, c, proof
}

func runFrom(ctx context.Context, s *sqlite.Store, device oplog.DeviceID, from uint64) (run *oplog.Run, err error) {
	err = s.Runs(ctx, oplog.Range{Device: device, From: from, To: from}, func(r *oplog.Run) error {
		run = r
		return nil
	})
	return run, err
}

// Replicas that held one history, the other, neither or both copies' own come to the same.
func TestForkCutsTheLogEverywhere(t *testing.T) {
	ctx := context.Background()
	founder, one, two, c, proof := copied(t)
	before, err := founder.Digest(ctx)
	if err != nil {
		t.Fatal(err)
	}
	witness := func(of *sqlite.Store) *sqlite.Store {
		t.Helper()
		s, err := sqlite.Follow(ctx, t.TempDir(), systemOf(t, founder), true, sqlite.Options{Now: c.Now})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(storetest.Closing(t, s))
		storetest.Carry(t, of, s)
		return s
	}
	sawOne, sawTwo, sawNone := witness(one), witness(two), witness(founder)
	all := []*sqlite.Store{founder, one, two, sawOne, sawTwo, sawNone}
	for i, s := range all {
		cut, left, err := s.Fork(ctx, proof[i%2], proof[(i+1)%2])
		expect.NoError(t, err, i)
		expect.Equal(t, cut.Device, proof[0].Device, i)
		expect.Equal(t, cut.At, proof[0].First-1, i)
		expect.Equal(t, cut.Hash, proof[0].Prev, i)
		expect.Equal(t, left, oplog.Held{Device: cut.Device, Seq: cut.At, Hash: cut.Hash}, i)
		again, _, err := s.Fork(ctx, proof[0], proof[1])
		expect.NoError(t, err, i)
		expect.Equal(t, again, cut, i)
		if digest, err := s.Digest(ctx); err != nil || digest != before {
			t.Errorf("store %d is not as before the histories parted (%v)", i, err)
		}
		if r, err := s.Verify(ctx, nil); err != nil || len(r.Problems) > 0 {
			t.Errorf("store %d: %v (%v)", i, r.Problems, err)
		}
		done, err := s.Append(ctx, proof[0], proof[1]) // no more of the log is accepted
		expect.NoError(t, err, i)
		expect.Equal(t, done.Entries, 0, i)
		expect.Len(t, done.Faults, 0, i)
	}
	// A replica that does not know the device gets its log from one that truncated it, and needs no proof.
	late := witness(sawTwo)
	if _, _, err := late.Fork(ctx, proof[1], proof[0]); err != nil {
		t.Fatal(err)
	}
	if digest, err := late.Digest(ctx); err != nil || digest != before {
		t.Errorf("a late replica differs (%v)", err)
	}
	cuts, err := late.Cuts(ctx)
	expect.NoError(t, err)
	expect.Len(t, cuts, 1)
	if a, b, err := late.ForkProof(ctx, proof[0].Device); err != nil || a == nil || b == nil {
		t.Errorf("its proof is gone (%v)", err)
	}
}

// A truncated log is read to its end in runs that others can verify.
func TestCutLogIsPassedOn(t *testing.T) {
	ctx := context.Background()
	founder, one, _, c, proof := copied(t)
	if _, _, err := founder.Fork(ctx, proof[0], proof[1]); err != nil {
		t.Fatal(err)
	}
	storetest.Carry(t, one, founder)
	fresh, err := sqlite.Follow(ctx, t.TempDir(), systemOf(t, founder), true, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(storetest.Closing(t, fresh))
	if _, _, err := fresh.Fork(ctx, proof[0], proof[1]); err != nil {
		t.Fatal(err)
	}
	storetest.Carry(t, founder, fresh)
	storetest.Exchange(t, founder, fresh)
}

func TestForkRefusesWhatProvesNothing(t *testing.T) {
	ctx := context.Background()
	founder, _, _, _, proof := copied(t)
	if _, _, err := founder.Fork(ctx, proof[0], proof[0]); !errors.Is(err, oplog.ErrDamaged) {
		t.Errorf("one history twice: %v", err)
	}
	cuts, err := founder.Cuts(ctx)
	expect.NoError(t, err)
	expect.Len(t, cuts, 0)
}

// The device itself writes no more under its old key, and what it wrote last is kept.
func TestCutDeviceWritesNoMore(t *testing.T) {
	ctx := context.Background()
	_, one, _, _, proof := copied(t)
	if _, _, err := one.Fork(ctx, proof[0], proof[1]); err != nil {
		t.Fatal(err)
	}
	if _, err := one.Do(ctx, rooms.AddHome{LodgerLimit: 1, Address: "5 Mill Lane"}); core.CodeOf(err) != core.Unavailable {
		t.Errorf("it goes on: %v", err)
	}
}

// TestForkLeavesNoRowsBehind: a cut takes a home's first entry away, and what is left of it belongs to the system's fold. Its
// rows go all the same.
func TestForkLeavesNoRowsBehind(t *testing.T) {
	ctx := context.Background()
	l := newLogs(t, t.TempDir(), false)
	l.world.Founder.Home()
	l.take()
	id, random := oplog.DeviceID(l.world.Founder.ID), rand.New(rand.NewPCG(1, 1))
	home := l.links[id][len(l.links[id])-1]
	misplaced := l.raw(l.world.Founder, oplog.Draft{
		Kind: "member.roles", Version: 1, Subject: oplog.SubjectOf(id, home.Seq+2), Facts: encoded(t, core.MemberRoles{}),
	})
	l.raw(l.world.Founder, oplog.Draft{Kind: home.Kind, Version: home.Version, Facts: home.Facts})
	s := l.follow(t, t.TempDir(), true)
	fill(t, s, random, l.runs(random, false))
	var proof [2]*oplog.Run
	for i := range proof {
		proof[i] = l.run(id, l.links[id][misplaced.Seq:])
		l.links[id], l.heads[id] = slices.Clip(l.links[id][:misplaced.Seq]), slices.Clip(l.heads[id][:misplaced.Seq])
		l.raw(l.world.Founder, oplog.Draft{Kind: home.Kind, Version: home.Version, Facts: encoded(t, core.HomeAdded{})})
	}
	if _, _, err := s.Fork(ctx, proof[0], proof[1]); err != nil {
		t.Fatal(err)
	}
	left, err := s.Dump(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Rebuild(ctx); err != nil {
		t.Fatal(err)
	}
	if again, err := s.Dump(ctx); err != nil || !slices.Equal(left, again) {
		t.Errorf("after the cut there is\n%s\nand made anew\n%s (%v)", strings.Join(left, "\n"), strings.Join(again, "\n"), err)
	}
}
