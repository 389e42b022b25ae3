package storetest

import (
	"context"
	"math"
	"testing"

	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/excerpt"
	"settle.example/settle/sync/oplog"
)

// Carry sends the entries that to lacks, through the wire encoding.
func Carry(t testing.TB, from, to *sqlite.Store) sqlite.Appended {
	t.Helper()
	ctx := context.Background()
	theirs, err := from.Vector(ctx)
	if err != nil {
		t.Fatal(err)
	}
	ours, err := to.Vector(ctx)
	if err != nil {
		t.Fatal(err)
	}
	var runs []*oplog.Run
	for _, missing := range ours.Missing(theirs) {
		err := from.Runs(ctx, missing, func(r *oplog.Run) error {
			b, err := r.MarshalBinary()
			if err != nil {
				return err
			}
			again := new(oplog.Run)
			runs = append(runs, again)
			return again.UnmarshalBinary(b)
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	done, err := to.Append(ctx, runs...)
	if err != nil || len(done.Faults) > 0 {
		t.Fatalf("append: %v %v", err, done.Faults)
	}
	return done
}

// Exchange synchronises two stores until neither lacks anything.
func Exchange(t testing.TB, a, b *sqlite.Store) {
	t.Helper()
	for range 8 {
		carried := Carry(t, a, b).Entries + Carry(t, b, a).Entries
		// A store does the duties that time has made due even when it receives nothing.
		if carried == 0 && !lacksEntries(t, a, b) && !lacksEntries(t, b, a) {
			if Digest(t, a) != Digest(t, b) {
				t.Fatal("with the same entries the digests differ")
			}
			return
		}
	}
	t.Fatal("they never come to an end")
}

// lacksEntries reports whether other has entries that s does not.
func lacksEntries(t testing.TB, s, other *sqlite.Store) bool {
	return len(Must(s.Vector(t.Context())).Missing(Must(other.Vector(t.Context())))) > 0
}

// Digest returns the hash of a store's folded state.
func Digest(tb testing.TB, s *sqlite.Store) string {
	tb.Helper()
	d, err := s.Digest(context.Background())
	if err != nil {
		tb.Fatalf("digest: %v", err)
	}
	return d
}

// ExchangeAll brings stores up to date with each other, through a hub.
func ExchangeAll(t *testing.T, hub *sqlite.Store, others ...*sqlite.Store) {
	t.Helper()
	for _, s := range others {
		Exchange(t, hub, s)
	}
	for _, s := range others {
		if lacksEntries(t, s, hub) {
			Exchange(t, hub, s)
		}
	}
}

// AnswerTo returns a source's answer to all that a partial computer holds.
func AnswerTo(t testing.TB, asker, source *sqlite.Store) sqlite.Answer {
	t.Helper()
	held := &excerpt.List{Whole: Must(asker.Heads(t.Context()))}
	if err := asker.FillList(t.Context(), held); err != nil {
		t.Fatal(err)
	}
	return Must(source.AnswerFor(t.Context(), oplog.Place{Device: oplog.DeviceID(asker.Device())}, held))
}

// Visit brings a host's or volunteer's computer and a source up to date, and leaves hers with only her own records.
func Visit(t testing.TB, asker, source *sqlite.Store) {
	t.Helper()
	for range 8 {
		sent := Carry(t, asker, source).Entries
		answer := AnswerTo(t, asker, source)
		runs := Must(source.ReadRuns(t.Context(), answer.Ranges, math.MaxInt))
		if done := Must(asker.TakeExcerpt(t.Context(), answer.Excerpt, runs...)); sent+done.Entries == 0 && !lacksEntries(t, source, asker) {
			return
		}
	}
	t.Fatal("they never come to an end")
}
