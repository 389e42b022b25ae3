package sqlite_test

import (
	"context"
	"math/rand/v2"
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/oplog"
)

// older is a file as the release with schema 18 left it: with entries of kinds that it did not know, each under a
// subject of its own and of no kind. Two rooms are in it, and of one until when its checks hold, said twice.
const older = "testdata/schema-18.db.gz"

// TestAfterAnUpgrade reads what an older version could not: as if it had known the kinds when the entries came.
func TestAfterAnUpgrade(t *testing.T) {
	ctx := context.Background()
	dir := t.TempDir()
	unpack(t, older, filepath.Join(dir, "settle.db"))
	open := func() *sqlite.Store {
		s, err := sqlite.Open(ctx, dir, sqlite.Options{Now: (&storetest.Clock{Time: markettest.Start.Add(time.Hour)}).Now})
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	s := open()
	defer storetest.Closing(t, s)()
	report, err := s.Verify(ctx, nil)
	if err != nil || len(report.Problems) > 0 {
		t.Errorf("verify: %v %q", err, report.Problems)
	}
	rooms, err := s.Rooms(ctx, rooms.RoomFilter{})
	expect.NoError(t, err)
	expect.Len(t, rooms, 2)
	var until []core.Date
	for _, r := range rooms {
		d, err := s.RoomDetail(ctx, r.Room)
		if err != nil {
			t.Fatal(err)
		}
		if d.NeedsNewer {
			t.Error("a room still needs a newer Settle")
		}
		if d.CheckedUntil > 0 && d.CheckedUntil.Time().Year() == 2027 {
			until = append(until, d.CheckedUntil)
		}
	}
	if want := core.NewDate(2027, time.April, 13); len(until) != 1 || until[0] != want {
		t.Errorf("the checks hold until %v, not %v", until, want)
	}
	system, _, err := s.Identity(ctx)
	if err != nil {
		t.Fatal(err)
	}
	fresh, err := sqlite.Follow(ctx, t.TempDir(), system, true, sqlite.Options{Now: (&storetest.Clock{Time: markettest.Start.Add(time.Hour)}).Now})
	if err != nil {
		t.Fatal(err)
	}
	defer storetest.Closing(t, fresh)()
	storetest.Carry(t, s, fresh)
	if storetest.Digest(t, s) != storetest.Digest(t, fresh) {
		t.Error("who has the same entries from others comes to something else")
	}
}

// TestVerifyFindsWhatIsMisfiled is shown files whose subjects stand under another kind than the log says, or whose
// entries lie with another record.
func TestVerifyFindsWhatIsMisfiled(t *testing.T) {
	ctx := context.Background()
	template := t.TempDir()
	if err := lived(t, template).Close(); err != nil {
		t.Fatal(err)
	}
	for name, change := range map[string]string{
		"a room of no kind":                         "UPDATE aggregate SET kind = 0, born = 0 WHERE kind = 3",
		"a letter of no kind":                       "UPDATE aggregate SET kind = 0, born = 0 WHERE kind = 6",
		"an arrival taken for a part of the system": "UPDATE aggregate SET kind = 1, born = 0 WHERE kind = 4",
		"a check by itself": `INSERT INTO aggregate (id, subject, kind, born) VALUES (1000, zeroblob(16), 0, 0);
			UPDATE entry SET aggregate = 1000 WHERE instr(body, CAST('room.checked' AS BLOB))`,
	} {
		t.Run(name, func(t *testing.T) {
			dir := copyDir(t, template)
			s, err := sqlite.Open(ctx, dir, sqlite.Options{Now: (&storetest.Clock{Time: markettest.Start}).Now})
			if err != nil {
				t.Fatal(err)
			}
			was := storetest.Digest(t, s)
			if err := s.Close(); err != nil {
				t.Fatal(err)
			}
			tamper(t, dir, change)
			if s, err = sqlite.Open(ctx, dir, sqlite.Options{Now: (&storetest.Clock{Time: markettest.Start}).Now}); err != nil {
				t.Fatal(err)
			}
			defer storetest.Closing(t, s)()
			report, err := s.Verify(ctx, nil)
			expect.NoError(t, err)
			expect.Len(t, report.Problems, 1)
			expect.Equal(t, report.Stale, true)
			if err := s.Rebuild(ctx); err != nil {
				t.Fatal(err)
			}
			report, err = s.Verify(ctx, nil)
			expect.NoError(t, err)
			expect.Len(t, report.Problems, 0)
			if storetest.Digest(t, s) != was {
				t.Error("the digest is another one")
			}
		})
	}
}

// TestAttachedEntries folds entries with the records that they name, in whatever order they come, and leaves out those
// that are on another subject than their own or name nothing.
func TestAttachedEntries(t *testing.T) {
	l := newLogs(t, t.TempDir(), false)
	room := l.world.Founder.Room()
	until := l.world.Today() + 100
	l.take()
	good := encoded(t, core.RoomChecked{Room: room, Until: until})
	l.raw(l.world.Founder, oplog.Draft{Kind: "room.checked", Version: 1, Facts: good})
	l.raw(l.world.Founder, oplog.Draft{Kind: "room.checked", Version: 1, Subject: oplog.ID(room), Facts: encoded(t, core.RoomChecked{Room: room, Until: until + 1})})
	l.raw(l.world.Founder, oplog.Draft{Kind: "room.checked", Version: 1, Facts: encoded(t, core.RoomChecked{Until: until})})
	l.raw(l.world.Founder, oplog.Draft{Kind: "room.checked", Version: 9, Facts: good})
	var digests []string
	for seed := range uint64(4) {
		r := rand.New(rand.NewPCG(seed, 1))
		s := l.follow(t, t.TempDir(), true)
		fill(t, s, r, l.runs(r, false))
		digests = append(digests, storetest.Digest(t, s))
		outcomes, err := sqlite.Outcomes(s)
		if err != nil || outcomes["malformed"] != 2 || outcomes["newer"] != 1 || outcomes[""] != l.entries()-3 {
			t.Errorf("the outcomes are %v (%v)", outcomes, err)
		}
		if d, err := s.RoomDetail(t.Context(), room); err != nil || d.CheckedUntil != until || d.NeedsNewer {
			t.Errorf("the checks hold until %v (%v)", d.CheckedUntil, err)
		}
		report, err := s.Verify(t.Context(), nil)
		expect.NoError(t, err)
		expect.Len(t, report.Problems, 0)
		if digests[0] != digests[seed] {
			t.Error("in another order it comes to something else")
		}
	}
}

// TestAttachedEntriesAreWrittenAgain has two copies of a computer list a room each: after the cut, what was said of it
// finds it under its new id.
func TestAttachedEntriesAreWrittenAgain(t *testing.T) {
	founder, c := storetest.Found(t)
	dir := t.TempDir()
	host := storetest.Invite(t, founder, c, dir, "Siân Rees", "RA2", core.RoleHost)
	storetest.Exchange(t, founder, host)
	one, two, shared := twins(t, host, dir, c)
	today := core.DateOf(c.Time)
	for i, s := range []*sqlite.Store{one, two} {
		c.Time = c.Time.Add(time.Minute)
		room := storetest.AddRoom(t, s, c, int32(i))
		storetest.Do(t, s, rooms.ChangeRoom{Room: room, Facts: detail(t, s, room).Facts, Safety: &rooms.RoomSafety{
			VouchedBy: "Ann", Gas: today, SmokeAlarm: today, COAlarm: today, Electrical: today,
		}})
	}
	everywhere(t, one, two, shared, founder)
	for _, s := range []*sqlite.Store{one, two} {
		expect.AtMost(t, reissued(t, s).Left, 0)
		storetest.Exchange(t, founder, s)
	}
	rooms, err := founder.Rooms(t.Context(), rooms.RoomFilter{})
	if err != nil || len(rooms) != 2 {
		t.Fatalf("%d rooms (%v)", len(rooms), err)
	}
	for _, r := range rooms {
		if d, err := founder.RoomDetail(t.Context(), r.Room); err != nil || d.CheckedUntil.IsZero() {
			t.Errorf("until when its checks hold is gone (%v)", err)
		}
	}
}

func detail(t *testing.T, s *sqlite.Store, room core.ID) rooms.RoomDetail {
	t.Helper()
	d, err := s.RoomDetail(t.Context(), room)
	if err != nil {
		t.Fatal(err)
	}
	return d
}
