package sqlite_test

import (
	"bytes"
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/sync/oplog"
)

func heads(t testing.TB, s *sqlite.Store) []oplog.Held {
	t.Helper()
	all, err := s.Heads(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// everything is the ranges of all that a store holds.
func everything(t testing.TB, s *sqlite.Store) []oplog.Range {
	t.Helper()
	var all []oplog.Range
	for _, h := range heads(t, s) {
		all = append(all, oplog.Range{Device: h.Device, From: 1, To: h.Seq})
	}
	return all
}

func TestReadRunsBringsTheEarliestFirst(t *testing.T) {
	l := newLogs(t, t.TempDir(), false)
	playOfflineHistory(l.world, rand.New(rand.NewPCG(3, 3)), 60)
	random := rand.New(rand.NewPCG(1, 1))
	s, ctx := l.follow(t, t.TempDir(), true), context.Background()
	fill(t, s, random, l.runs(random, false))
	other := l.follow(t, t.TempDir(), true)
	ranges := everything(t, s)
	for steps := 0; ; steps++ {
		runs, err := s.ReadRuns(ctx, ranges, 2000)
		if err != nil {
			t.Fatal(err)
		}
		if len(runs) == 0 {
			break
		}
		size, before := 0, oplog.Clock(0)
		for _, r := range runs {
			first, err := oplog.DecodeBody(oplog.Position{Device: r.Device, Seq: r.First}, r.Records[0].Body)
			if err != nil || first.Clock < before {
				t.Fatalf("a run that begins at clock %d follows one that begins at %d (%v)", first.Clock, before, err)
			}
			before = first.Clock
			for _, rec := range r.Records {
				size += len(rec.Body) + len(rec.Private)
			}
			i := slices.IndexFunc(ranges, func(x oplog.Range) bool { return x.Device == r.Device })
			if r.First != ranges[i].From {
				t.Fatalf("a run from %d, wanted from %d", r.First, ranges[i].From)
			}
			ranges[i].From = r.Last() + 1
		}
		if size > 2000 && len(runs) > 1 {
			t.Fatalf("%d bytes in %d runs", size, len(runs))
		}
		if done, err := other.Append(ctx, runs...); err != nil || len(done.Faults) > 0 {
			t.Fatalf("append: %v %v", err, done.Faults)
		}
		if steps > 1000 {
			t.Fatal("it never ends")
		}
	}
	if storetest.Digest(t, s) != storetest.Digest(t, other) || !slices.Equal(heads(t, s), heads(t, other)) {
		t.Error("what was read and taken in is not the same")
	}
}

func TestHeadsNameTheHashAtTheEnd(t *testing.T) {
	s, _ := storetest.Found(t)
	storetest.Do(t, s, pair())
	all := heads(t, s)
	expect.Len(t, all, 1)
	expect.Equal(t, all[0].Seq, length(t, s))
	expect.Equal(t, all[0].Hash.IsZero(), false)
	expect.Equal(t, all[0].Device, oplog.DeviceID(s.Device()))
	runs, err := s.ReadRuns(context.Background(), everything(t, s), 1)
	if err != nil || len(runs) != 1 {
		t.Fatalf("%d runs (%v)", len(runs), err)
	}
	if runs, err := s.ReadRuns(context.Background(), []oplog.Range{{Device: oplog.DeviceID{7}, From: 1, To: 9}, {Device: all[0].Device, From: 1 << 50, To: 1 << 51}}, 100); err != nil || len(runs) != 0 {
		t.Errorf("%d runs of what is not held (%v)", len(runs), err)
	}
}

func TestAdmission(t *testing.T) {
	s, c := storetest.Found(t)
	ctx := context.Background()
	lead := storetest.Invite(t, s, c, t.TempDir(), "Tom Price", "RA2", core.RoleLead)
	ask := func(at *sqlite.Store, id core.DeviceID) sqlite.Admission {
		t.Helper()
		a, err := at.Admission(ctx, oplog.DeviceID(id))
		if err != nil {
			t.Fatal(err)
		}
		return a
	}
	if got := ask(s, lead.Device()); got != sqlite.AdmissionUnknown {
		t.Errorf("before its entry is here the lead is %v", got)
	}
	var told []core.Change
	cancel := s.Subscribe(func(c core.Change) { told = append(told, c) })
	storetest.Exchange(t, s, lead)
	cancel()
	if !slices.ContainsFunc(told, core.Change.Members) {
		t.Error("nobody was told that members changed")
	}
	if got := ask(s, lead.Device()); got != sqlite.AdmissionMember {
		t.Errorf("once it is here the lead is %v", got)
	}
	if to, err := s.Recipients(ctx); err != nil || len(to.Full)+len(to.Partial) != 2 {
		t.Errorf("%d recipients (%v)", len(to.Full)+len(to.Partial), err)
	}
	var system core.ID
	storetest.Do(t, s, looking(func(v command.View) error { system = v.System().ID; return nil }))
	storetest.Do(t, s, drafts{{Subject: system, Fact: &core.MemberRevoked{Device: lead.Device(), LastGood: 1}}})
	if got := ask(s, lead.Device()); got != sqlite.AdmissionRevoked {
		t.Errorf("revoked the lead is %v", got)
	}
	if to, err := s.Recipients(ctx); err != nil || len(to.Full)+len(to.Partial) != 1 {
		t.Errorf("%d recipients once one is revoked (%v)", len(to.Full)+len(to.Partial), err)
	}
}

func TestOwedPartsComeLater(t *testing.T) {
	ctx := context.Background()
	s, c := storetest.Found(t)
	key := storetest.Do(t, s, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferTour, Capacity: 1}, Title: "A walk", Note: "Round the lake"}).Refs[0]
	bare, err := sqlite.Follow(ctx, t.TempDir(), systemOf(t, s), true, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(storetest.Closing(t, bare))
	runs, err := s.ReadRuns(ctx, everything(t, s), 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range runs {
		for i := range r.Records {
			if r.Records[i].State == oplog.Present {
				r.Records[i].State, r.Records[i].Private = oplog.Owed, nil
			}
		}
	}
	if done, err := bare.Append(ctx, runs...); err != nil || len(done.Faults) > 0 {
		t.Fatalf("append: %v %v", err, done.Faults)
	}
	var owed []oplog.Place
	for {
		some, err := bare.Owed(ctx, 2)
		if err != nil {
			t.Fatal(err)
		}
		fresh := false
		for _, p := range some {
			if !slices.Contains(owed, p) {
				owed, fresh = append(owed, p), true
			}
		}
		if !fresh {
			break
		}
	}
	at := oplog.Place{Device: oplog.DeviceID(key.Device), Seq: key.Seq}
	if !slices.Contains(owed, at) || len(owed) < 4 {
		t.Fatalf("owed are %v", owed)
	}
	if err := bare.PutPart(ctx, at, []byte("something else")); !errors.Is(err, core.ErrInvalid) {
		t.Errorf("a part that was not promised: %v", err)
	}
	if err := bare.PutPart(ctx, oplog.Place{Device: at.Device, Seq: 1 << 30}, []byte("x")); err != nil {
		t.Errorf("a part of an entry that is not here: %v", err)
	}
	for _, p := range owed {
		part, ok, err := s.Part(ctx, p)
		if err != nil || !ok {
			t.Fatalf("the part at %v: %v", p, err)
		}
		if _, there, err := bare.Part(ctx, p); err != nil || there {
			t.Fatalf("it is there before it came (%v)", err)
		}
		if err := bare.PutPart(ctx, p, part); err != nil {
			t.Fatal(err)
		}
		if again, there, err := bare.Part(ctx, p); err != nil || !there || !bytes.Equal(again, part) {
			t.Fatalf("what came is not what is there (%v)", err)
		}
	}
	offers, err := bare.Offers(ctx, volunteers.OfferFilter{})
	expect.NoError(t, err)
	expect.Len(t, offers, 1)
	expect.Equal(t, offers[0].Title, "A walk")
	if rest, err := bare.Owed(ctx, 9); err != nil || len(rest) != 0 {
		t.Errorf("still owed: %v (%v)", rest, err)
	}
	if report, err := bare.Verify(ctx, nil); err != nil || len(report.Problems) > 0 || storetest.Digest(t, bare) != storetest.Digest(t, s) {
		t.Errorf("verify: %v %q", err, report.Problems)
	}
}

func TestPhotosAreMissingUntilTheyCome(t *testing.T) {
	ctx := context.Background()
	s, c := storetest.Found(t)
	photo := []byte("not a real photo, but bytes with a hash")
	id, err := s.PutPhoto(ctx, photo)
	if err != nil {
		t.Fatal(err)
	}
	room := listed(t, s, storetest.Do(t, s, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford"}).Began[0])
	storetest.Do(t, s, rooms.AddPhoto{Room: room, Photo: id, Width: 10, Height: 10, Size: len(photo)})
	other, err := sqlite.Follow(ctx, t.TempDir(), systemOf(t, s), true, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(storetest.Closing(t, other))
	if err := other.PutBlob(ctx, photo); !errors.Is(err, core.ErrRefused) {
		t.Errorf("a photo that no room shows: %v", err)
	}
	storetest.Carry(t, s, other)
	missing, err := other.MissingBlobs(ctx, 5)
	if err != nil || !slices.Equal(missing, []core.BlobID{id}) {
		t.Fatalf("missing are %v (%v)", missing, err)
	}
	blob, ok, err := s.Blob(ctx, id)
	if err != nil || !ok {
		t.Fatal(err)
	}
	if err := other.PutBlob(ctx, blob); err != nil {
		t.Fatal(err)
	}
	if got, err := other.Photo(ctx, id); err != nil || !bytes.Equal(got, photo) {
		t.Errorf("the photo reads %q (%v)", got, err)
	}
	if missing, err := other.MissingBlobs(ctx, 5); err != nil || len(missing) != 0 {
		t.Errorf("still missing: %v (%v)", missing, err)
	}
	storetest.Do(t, s, rooms.RemovePhoto{Room: room, Photo: id})
	third, err := sqlite.Follow(ctx, t.TempDir(), systemOf(t, s), true, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(storetest.Closing(t, third))
	storetest.Carry(t, s, third)
	if missing, err := third.MissingBlobs(ctx, 5); err != nil || len(missing) != 0 {
		t.Errorf("a removed photo is asked for: %v (%v)", missing, err)
	}
}

func TestAddressesAreReplaced(t *testing.T) {
	ctx := context.Background()
	s, c := storetest.Found(t)
	node := sqlite.Address{Device: oplog.DeviceID{2}, Address: "node.ra2.example:7946", AlwaysOn: true, At: c.Time.UTC().Truncate(time.Second)}
	heard := sqlite.Address{Device: oplog.DeviceID{1}}
	first := []sqlite.Address{node, {Address: "10.0.0.7:7946"}, heard}
	for _, all := range [][]sqlite.Address{first, {heard, node}} {
		if err := s.SaveAddresses(ctx, all); err != nil {
			t.Fatal(err)
		}
	}
	all, err := s.Addresses(ctx)
	expect.NoError(t, err)
	expect.Equal(t, all, []sqlite.Address{node, heard})
	if err := s.SaveAddresses(ctx, []sqlite.Address{{Address: strings.Repeat("a", 256)}}); !errors.Is(err, core.ErrInvalid) {
		t.Errorf("an endless address: %v", err)
	}
	all, err = s.Addresses(ctx)
	expect.NoError(t, err)
	expect.Len(t, all, 2)
}

// A proof that makes no member leaves nothing behind; one that does is stored.
func TestAdmit(t *testing.T) {
	ctx := context.Background()
	s, c := storetest.Found(t)
	inv, err := s.Invite(ctx, members.InvitePerson{Name: "Bram Visser", Org: "RA2", Roles: core.RoleHost})
	if err != nil {
		t.Fatal(err)
	}
	guest, err := sqlite.Join(ctx, t.TempDir(), inv, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(storetest.Closing(t, guest))
	proof := firstRun(t, guest)
	forged := *proof
	forged.Device = oplog.DeviceID{9}
	got, ok, err := s.Admit(ctx, []*oplog.Run{&forged}) // a forged proof
	expect.Equal(t, ok, false)
	expect.NoError(t, err)
	expect.Equal(t, got.Entries, 0)
	before, err := s.Heads(ctx)
	if err != nil {
		t.Fatal(err)
	}
	done, ok, err := s.Admit(ctx, []*oplog.Run{proof})
	expect.NoError(t, err) // a good proof
	expect.Equal(t, ok, true)
	expect.Equal(t, done.Entries, 1)
	expect.NotEqual(t, len(done.Held), 0)
	if after, err := s.Heads(ctx); err != nil || len(after) != len(before)+1 {
		t.Errorf("%d logs after %d (%v)", len(after), len(before), err)
	}
	if all, err := s.Standings(ctx); err != nil || all[proof.Device] != sqlite.AdmissionPartial {
		t.Errorf("the standings are %v (%v)", all, err)
	}
}

func firstRun(t *testing.T, s *sqlite.Store) *oplog.Run {
	t.Helper()
	var first *oplog.Run
	device := oplog.DeviceID(s.Device())
	if err := s.Runs(context.Background(), oplog.Range{Device: device, From: 1, To: 1}, func(r *oplog.Run) error {
		first = r
		return nil
	}); err != nil || first == nil {
		t.Fatalf("no first run: %v", err)
	}
	return first
}

// The result lists exactly the logs that grew or were truncated since the last call.
func TestMovedSinceTellsWhatMoved(t *testing.T) {
	ctx := context.Background()
	founder, one, _, _, proof := copied(t)
	all, seen, err := founder.MovedSince(ctx, -1)
	expect.NoError(t, err)
	expect.Equal(t, slices.EqualFunc(all, heads(t, founder), func(m sqlite.Moved, h oplog.Held) bool { return m.Held == h && !m.Forked }), true)
	moved := func() []sqlite.Moved {
		t.Helper()
		m, now, err := founder.MovedSince(ctx, seen)
		if err != nil {
			t.Fatal(err)
		}
		seen = now
		return m
	}
	expect.Len(t, moved(), 0) // nothing moved
	storetest.Do(t, founder, rooms.AddHome{LodgerLimit: 1, Address: "9 Mill Lane"})
	m := moved()
	expect.Len(t, m, 1)
	expect.Equal(t, core.DeviceID(m[0].Device), founder.Device())
	expect.Equal(t, slices.Contains(heads(t, founder), m[0].Held), true)
	storetest.Carry(t, one, founder)
	device := oplog.DeviceID(one.Device())
	m = moved()
	expect.Len(t, m, 1)
	expect.Equal(t, m[0].Device, device)
	expect.Equal(t, m[0].Forked, false)
	cut, left, err := founder.Fork(ctx, proof[0], proof[1])
	if err != nil {
		t.Fatal(err)
	}
	m = moved()
	expect.Len(t, m, 1)
	expect.Equal(t, m[0].Held, left)
	expect.Equal(t, m[0].Forked, true)
	expect.Equal(t, m[0].Cut, cut)
}
