package sqlite_test

import (
	"context"
	"database/sql"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestDiskFull(t *testing.T) {
	s, _ := storetest.Found(t)
	storetest.Do(t, s, pair())
	if err := sqlite.Tune(s, "PRAGMA max_page_count = 1"); err != nil { // no more than it has now
		t.Fatal(err)
	}
	var refused error
	for range 500 {
		before := length(t, s)
		if _, refused = s.Do(context.Background(), pair()); refused == nil {
			continue
		}
		if length(t, s) != before {
			t.Error("half an act was written")
		}
		break
	}
	if core.CodeOf(refused) != core.Unavailable || !strings.Contains(refused.Error(), "disk is full") {
		t.Fatalf("on a full disk an act answers %v", refused)
	}
	wantSentence(t, refused)
	if err := s.SetSetting(t.Context(), "none", ""); err != nil { // it changes nothing, so it tells nothing of the disk
		t.Fatal(err)
	}
	if err := s.Refused(); err == nil || !strings.Contains(err.Error(), "disk is full") {
		t.Errorf("after a refused write the store says %v", err)
	}
	if err := sqlite.Tune(s, "PRAGMA max_page_count = 1000000"); err != nil {
		t.Fatal(err)
	}
	storetest.Do(t, s, pair())
	if err := s.Refused(); err != nil {
		t.Errorf("after a write that succeeded the store says %v", err)
	}
	report, err := s.Verify(context.Background(), nil)
	if err != nil || len(report.Problems) > 0 {
		t.Errorf("verify: %v %q", err, report.Problems)
	}
}

func TestRaceLockedTooLong(t *testing.T) {
	dir, c := t.TempDir(), &storetest.Clock{Time: time.Now()}
	s := storetest.FoundIn(t, dir, c)
	other, err := sqlite.Open(context.Background(), dir, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	for _, statement := range []string{"PRAGMA busy_timeout = 20"} {
		if err := sqlite.Tune(other, statement); err != nil {
			t.Fatal(err)
		}
	}
	if err := sqlite.Tune(s, "BEGIN IMMEDIATE"); err != nil {
		t.Fatal(err)
	}
	_, err = other.Do(context.Background(), pair())
	wantSentence(t, err)
	if core.CodeOf(err) != core.Unavailable || !strings.Contains(err.Error(), "another Settle window") {
		t.Errorf("while another writes: %v", err)
	}
	if _, err := other.Me(context.Background()); err != nil {
		t.Errorf("reading waits as well: %v", err)
	}
	if err := sqlite.Tune(s, "ROLLBACK"); err != nil {
		t.Fatal(err)
	}
	storetest.Do(t, other, pair())
}

// TestRaceTwoWriters lets two stores on one folder act at the same time: one log comes of it.
func TestRaceTwoWriters(t *testing.T) {
	dir, c := t.TempDir(), &storetest.Clock{Time: time.Now()}
	s := storetest.FoundIn(t, dir, c)
	start := length(t, s)
	other, err := sqlite.Open(context.Background(), dir, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	const acts = 25
	var writers sync.WaitGroup
	for _, w := range []*sqlite.Store{s, other, s} {
		writers.Go(func() {
			for range acts {
				if _, err := w.Do(context.Background(), pair()); err != nil {
					t.Error(err)
				}
			}
		})
	}
	writers.Wait()
	if n := length(t, other) - start; n != 3*acts*2 {
		t.Errorf("the log grew by %d entries", n)
	}
	report, err := other.Verify(context.Background(), nil)
	expect.NoError(t, err)
	expect.Len(t, report.Problems, 0)
	expect.Equal(t, report.Devices, 1)
}

// TestRaceTwoProcesses lets two more processes act while this one does.
func TestRaceTwoProcesses(t *testing.T) {
	dir := t.TempDir()
	s := storetest.FoundIn(t, dir, &storetest.Clock{Time: time.Now()})
	start := length(t, s)
	var processes sync.WaitGroup
	for range 2 {
		processes.Go(func() {
			if out, err := childCommand("act-often", dir).CombinedOutput(); err != nil {
				t.Errorf("%v: %s", err, out)
			}
		})
	}
	for range oftenActs {
		storetest.Do(t, s, pair())
	}
	processes.Wait()
	if n := length(t, s) - start; n != 3*oftenActs*2 {
		t.Errorf("the log grew by %d entries", n)
	}
	homes, err := s.Homes(context.Background())
	if err != nil || len(homes) != 3*oftenActs*2 {
		t.Errorf("there are %d homes (%v)", len(homes), err)
	}
	report, err := s.Verify(context.Background(), nil)
	expect.NoError(t, err)
	expect.Len(t, report.Problems, 0)
	expect.Equal(t, report.Devices, 1)
}

// TestWhoWaitsForTheDisk: local entries are on disk before anybody is notified. Received entries follow soon after.
func TestWhoWaitsForTheDisk(t *testing.T) {
	founder, c := storetest.Found(t)
	lead := storetest.Invite(t, founder, c, t.TempDir(), "Tom Price", "RA2", core.RoleLead)
	want := func(waits bool, of string) {
		t.Helper()
		if waited, err := sqlite.WaitedForDisk(founder); err != nil || waited != waits {
			t.Errorf("%s: on disk at once: %v (%v)", of, waited, err)
		}
	}
	if own := storetest.Carry(t, lead, founder).Held; len(own) != 2 {
		t.Fatalf("a new lead made %d logs grow: the founder's device grants keys", len(own))
	}
	want(true, "a new member, to whom keys are granted")
	storetest.Exchange(t, founder, lead)
	storetest.Do(t, lead, pair())
	storetest.Carry(t, lead, founder)
	want(false, "what a member wrote")
	storetest.Do(t, founder, pair())
	want(true, "an act")
}

// TestFailedFlush: data that a failed fsync may have lost is written again before anything depends on it.
func TestFailedFlush(t *testing.T) {
	dir, c := t.TempDir(), &storetest.Clock{Time: markettest.Start}
	founder := storetest.FoundIn(t, dir, c)
	lead := storetest.Invite(t, founder, c, t.TempDir(), "Tom Price", "RA2", core.RoleLead)
	storetest.Exchange(t, founder, lead)
	failure := errors.New("the disk does not answer")
	sqlite.Flushes(founder, func() (err error) { // a system says so once
		err, failure = failure, nil
		return err
	})
	storetest.Do(t, lead, pair())
	storetest.Carry(t, lead, founder)
	if err := founder.Flush(context.Background()); err != nil {
		t.Fatal(err)
	}
	if digestWithoutLog(t, dir, c) != storetest.Digest(t, founder) {
		t.Error("the file lacks something that was flushed")
	}
}

// TestPlacesAfterMuchCameIn: after a catch-up the WAL is checkpointed in the background, not by a command, once no
// reader uses it.
func TestPlacesAfterMuchCameIn(t *testing.T) {
	dir, c := t.TempDir(), &storetest.Clock{Time: markettest.Start}
	s := storetest.FoundIn(t, dir, c)
	endReading := readLong(t, dir)
	sqlite.ComesIn(s, time.Now().Add(time.Hour))
	storetest.Do(t, s, pair())
	calm := func() { // any transaction sees to it
		t.Helper()
		sqlite.ComesIn(s, time.Time{})
		if err := s.SetSetting(t.Context(), "window", "1280x800"); err != nil {
			t.Fatal(err)
		}
		sqlite.ComesIn(s, time.Time{})
	}
	calm()
	endReading()
	calm() // hears that something was left
	calm()
	if digestWithoutLog(t, dir, c) != storetest.Digest(t, s) {
		t.Error("something is in the write-ahead log alone")
	}
	calm()
	storetest.Do(t, s, pair())
	sqlite.ComesIn(s, time.Time{})
	if digestWithoutLog(t, dir, c) == storetest.Digest(t, s) {
		t.Error("a single act is placed at once")
	}
}

// readLong holds a read transaction open, as a backup does, until the returned function is called.
func readLong(t *testing.T, dir string) (end func()) {
	t.Helper()
	db, err := sql.Open("sqlite3", filepath.Join(dir, "settle.db"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(storetest.Closing(t, db))
	reading, err := db.Begin()
	if err != nil {
		t.Fatal(err)
	}
	var entries int
	if err := reading.QueryRow("SELECT count(*) FROM entry").Scan(&entries); err != nil {
		t.Fatal(err)
	}
	return func() {
		t.Helper()
		if err := reading.Rollback(); err != nil {
			t.Fatal(err)
		}
	}
}

// digestWithoutLog is the digest of what is in the data file itself.
func digestWithoutLog(t *testing.T, dir string, c *storetest.Clock) string {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(dir, "settle.db"))
	if err != nil {
		t.Fatal(err)
	}
	alone := t.TempDir()
	if err := os.WriteFile(filepath.Join(alone, "settle.db"), data, 0o600); err != nil {
		t.Fatal(err)
	}
	again, err := sqlite.Open(context.Background(), alone, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(storetest.Closing(t, again))
	return storetest.Digest(t, again)
}
