package sqlite_test

import (
	"context"
	"database/sql"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
)

// TestWhoWaitsForTheDisk: local entries are on disk before anybody is notified. Received entries follow soon after.
func TestWhoWaitsForTheDisk(t *testing.T) {
	founder, c := found(t)
	lead := invite(t, founder, c, t.TempDir(), "Tom Price", "RA2", core.RoleLead)
	want := func(waits bool, of string) {
		t.Helper()
		if waited, err := sqlite.WaitedForDisk(founder); err != nil || waited != waits {
			t.Errorf("%s: on disk at once: %v (%v)", of, waited, err)
		}
	}
	if own := carry(t, lead, founder).Held; len(own) != 2 {
		t.Fatalf("a new lead made %d logs grow: the founder's device grants keys", len(own))
	}
	want(true, "a new member, to whom keys are granted")
	even(t, founder, lead)
	do(t, lead, pair())
	carry(t, lead, founder)
	want(false, "what a member wrote")
	do(t, founder, pair())
	want(true, "an act")
}

// TestFailedFlush: data that a failed fsync may have lost is written again before anything depends on it.
func TestFailedFlush(t *testing.T) {
	dir, c := t.TempDir(), &clock{now: markettest.Start}
	founder := foundIn(t, dir, c)
	lead := invite(t, founder, c, t.TempDir(), "Tom Price", "RA2", core.RoleLead)
	even(t, founder, lead)
	failure := errors.New("the disk does not answer")
	sqlite.Flushes(founder, func() (err error) { // a system says so once
		err, failure = failure, nil
		return err
	})
	do(t, lead, pair())
	carry(t, lead, founder)
	if err := founder.Flush(context.Background()); err != nil {
		t.Fatal(err)
	}
	if digestWithoutLog(t, dir, c) != digest(t, founder) {
		t.Error("the file lacks something that was flushed")
	}
}

// TestPlacesAfterMuchCameIn: after a catch-up the WAL is checkpointed in the background, not by a command, once no
// reader uses it.
func TestPlacesAfterMuchCameIn(t *testing.T) {
	dir, c := t.TempDir(), &clock{now: markettest.Start}
	s := foundIn(t, dir, c)
	endReading := readLong(t, dir)
	sqlite.ComesIn(s, time.Now().Add(time.Hour))
	do(t, s, pair())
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
	if digestWithoutLog(t, dir, c) != digest(t, s) {
		t.Error("something is in the write-ahead log alone")
	}
	calm()
	do(t, s, pair())
	sqlite.ComesIn(s, time.Time{})
	if digestWithoutLog(t, dir, c) == digest(t, s) {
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
	t.Cleanup(closing(t, db))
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
func digestWithoutLog(t *testing.T, dir string, c *clock) string {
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
	t.Cleanup(closing(t, again))
	return digest(t, again)
}
