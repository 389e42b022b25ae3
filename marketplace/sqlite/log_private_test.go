package sqlite_test

import (
	"bytes"
	"context"
	"maps"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// TestPartsThatCameTogether follows private parts that lie in one row: each is served, goes on its own day and leaves the
// others alone.
func TestPartsThatCameTogether(t *testing.T) {
	ctx, c := context.Background(), &storetest.Clock{Time: markettest.Start}
	s := storetest.FoundIn(t, t.TempDir(), c)
	titles := map[string]core.Date{"Gorseberry cottage tour": 30, "Elderflower lane tour": 0, "Hawthorn hill tour": 60}
	for title, days := range titles {
		d := core.Draft{
			Fact:    &core.OfferMade{Facts: core.OfferFacts{Kind: core.OfferTour, Org: "RA2", Volunteer: person(t, s), Capacity: 1}},
			Private: core.Private{Text: map[core.Field]string{core.FieldTitle: title}},
		}
		if days > 0 {
			d.DeleteAfter = core.DateOf(c.Time) + days
		}
		storetest.Do(t, s, drafts{d})
	}
	follow := func(from *sqlite.Store, dir string) *sqlite.Store {
		to, err := sqlite.Follow(ctx, dir, systemOf(t, s), true, sqlite.Options{Now: c.Now})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(storetest.Closing(t, to))
		storetest.Carry(t, from, to)
		return to
	}
	same := func(a, b *sqlite.Store) {
		t.Helper()
		if !maps.EqualFunc(kept(t, a), kept(t, b), bytes.Equal) {
			t.Error("the private parts differ")
		}
		for _, at := range []*sqlite.Store{a, b} {
			r, err := at.Verify(ctx, nil)
			expect.NoError(t, err)
			expect.Len(t, r.Problems, 0)
			expect.Equal(t, r.Private, len(kept(t, a)))
		}
	}
	dir := t.TempDir()
	together := follow(s, dir)
	if sqlite.Packs(t, together) == 0 {
		t.Fatal("what came together lies apart: this test shows nothing")
	}
	same(s, together)
	same(together, follow(together, t.TempDir()))
	for _, days := range []int{31, 60} {
		c.RunOn(t, days-int(core.DateOf(c.Time)-core.DateOf(markettest.Start)), s, together)
		same(s, together)
		for title, last := range titles {
			if here := remains(t, dir, []byte(title)) != ""; here != (last == 0 || int(last) >= days) {
				t.Errorf("after %d days it is %v that %q is kept", days, here, title)
			}
		}
	}
}

// A hostile machine may sign entries whose private parts are empty: they are stored as any other.
func TestEmptyPartsAreStored(t *testing.T) {
	ctx, c := context.Background(), &storetest.Clock{Time: markettest.Start}
	s := storetest.FoundIn(t, t.TempDir(), c)
	system := systemOf(t, s)
	d, err := identity.New()
	if err != nil {
		t.Fatal(err)
	}
	w, err := oplog.NewWriter(d, system, oplog.Tip{}, oplog.ClockAt(c.Time))
	if err != nil {
		t.Fatal(err)
	}
	run := &oplog.Run{Device: d.ID(), First: 1, Prev: system}
	for range 3 {
		l, err := w.Append(c.Time, oplog.Draft{Kind: "room.moved", Version: 1, Subject: oplog.ID{1}, Facts: []byte{0xa0}, Private: []byte{}})
		if err != nil {
			t.Fatal(err)
		}
		run.Records = append(run.Records, l.Record)
	}
	heads, err := w.Heads()
	if err != nil {
		t.Fatal(err)
	}
	run.Hash, run.Signature = heads[0].Hash, heads[0].Signature
	done, err := s.Append(ctx, run)
	expect.NoError(t, err)
	expect.Equal(t, done.Entries, 3)
	expect.Len(t, done.Faults, 0)
	if part, ok, err := s.Part(ctx, oplog.Place{Device: d.ID(), Seq: 2}); err != nil || !ok || len(part) > 0 {
		t.Errorf("the second is %x, %v (%v)", part, ok, err)
	}
}

func TestADamagedPackIsFound(t *testing.T) {
	for name, query := range map[string]string{
		"sizes beyond the end": "UPDATE pack SET sizes = x'ffff7f'",
		"no sizes":             "UPDATE pack SET sizes = x''",
		"other bytes":          "UPDATE pack SET bytes = zeroblob(length(bytes))",
	} {
		t.Run(name, func(t *testing.T) {
			from, dir := lived(t, t.TempDir()), t.TempDir()
			c := &storetest.Clock{Time: markettest.Start}
			s, err := sqlite.Follow(context.Background(), dir, systemOf(t, from), false, sqlite.Options{Now: c.Now})
			if err != nil {
				t.Fatal(err)
			}
			storetest.Carry(t, from, s)
			if err := s.Close(); err != nil {
				t.Fatal(err)
			}
			tamper(t, dir, query)
			s, err = sqlite.Open(context.Background(), dir, sqlite.Options{Now: c.Now})
			if err != nil {
				t.Fatal(err)
			}
			defer s.Close()
			r, err := s.Verify(context.Background(), nil)
			expect.NoError(t, err)
			expect.NotEqual(t, len(r.Problems), 0)
		})
	}
}
