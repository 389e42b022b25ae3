package sqlite_test

import (
	"compress/gzip"
	"context"
	"database/sql"
	"flag"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// update writes the oldest database again. Once a version has been released its file stays as it is for ever: other
// versions add theirs.
var update = flag.Bool("update", false, "write testdata/schema-1.db.gz anew")

const oldest = "testdata/schema-1.db.gz"

// TestMigrateTheOldestFile opens a file that has nothing but the log, as the first step of the schema made it, with
// entries of every aggregate.
func TestMigrateTheOldestFile(t *testing.T) {
	if *update {
		writeOldest(t)
	}
	dir := t.TempDir()
	unpack(t, oldest, filepath.Join(dir, "settle.db"))
	s, err := sqlite.Open(context.Background(), dir, sqlite.Options{Now: (&storetest.Clock{Time: markettest.Start}).Now})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	ctx := context.Background()
	rooms, err := s.Rooms(ctx, rooms.RoomFilter{})
	expect.NoError(t, err)
	expect.Len(t, rooms, 1)
	expect.Equal(t, rooms[0].Title, "Quiet double room")
	bookings, err := s.Bookings(ctx, bookings.BookingFilter{})
	expect.NoError(t, err)
	expect.Len(t, bookings, 1)
	expect.Equal(t, bookings[0].State, core.StateConfirmed)
	arrivals, err := s.Arrivals(ctx, guests.ArrivalFilter{})
	expect.NoError(t, err)
	expect.Len(t, arrivals, 1)
	report, err := s.Verify(ctx, nil)
	expect.NoError(t, err)
	expect.Len(t, report.Problems, 0)
	expect.AtLeast(t, report.Entries, 15)
	before := storetest.Digest(t, s)
	if err := s.Rebuild(ctx); err != nil || storetest.Digest(t, s) != before {
		t.Errorf("a rebuild comes to something else (%v)", err)
	}
}

func unpack(t *testing.T, from, to string) {
	t.Helper()
	f, err := os.Open(from)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	z, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	b, err := io.ReadAll(z)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(to, b, 0o600); err != nil {
		t.Fatal(err)
	}
}

// writeOldest takes a file of today back to the first step.
func writeOldest(t *testing.T) {
	t.Helper()
	dir := t.TempDir()
	if err := lived(t, dir).Close(); err != nil {
		t.Fatal(err)
	}
	tamper(t, dir, "ALTER TABLE part RENAME TO private; ALTER TABLE device DROP COLUMN revision; DROP INDEX private_owed")
	script, err := os.ReadFile("migrations/0001_log.sql")
	if err != nil {
		t.Fatal(err)
	}
	for _, table := range tables(t, dir) {
		if table != "migration" && !strings.Contains(string(script), "CREATE TABLE "+table+" ") {
			tamper(t, dir, "DROP TABLE "+table)
		}
	}
	tamper(t, dir, "DELETE FROM migration WHERE number > 1; UPDATE aggregate SET state = NULL; VACUUM")
	packFile(t, filepath.Join(dir, "settle.db"), oldest)
}

func packFile(t *testing.T, from, to string) {
	t.Helper()
	b, err := os.ReadFile(from)
	if err != nil {
		t.Fatal(err)
	}
	f, err := os.Create(to)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	z := gzip.NewWriter(f)
	if _, err := z.Write(b); err != nil {
		t.Fatal(err)
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
}

func tables(t *testing.T, dir string) []string {
	t.Helper()
	db, err := sql.Open("sqlite3", filepath.Join(dir, "settle.db"))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	rows, err := db.Query("SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%'")
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	var names []string
	for rows.Next() {
		var name string
		if err := rows.Scan(&name); err != nil {
			t.Fatal(err)
		}
		names = append(names, name)
	}
	if err := rows.Err(); err != nil {
		t.Fatal(err)
	}
	return names
}

// TestStepsComeInAnyOrder takes a step that a file has not seen although it has seen later ones.
func TestStepsComeInAnyOrder(t *testing.T) {
	dir := t.TempDir()
	if err := lived(t, dir).Close(); err != nil {
		t.Fatal(err)
	}
	tamper(t, dir, "DROP TABLE erased; DELETE FROM migration WHERE number = 11")
	for range 2 {
		s, err := sqlite.Open(context.Background(), dir, sqlite.Options{Now: (&storetest.Clock{Time: markettest.Start}).Now})
		if err != nil {
			t.Fatal(err)
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
		if !slices.Contains(tables(t, dir), "erased") {
			t.Error("the step was not taken")
		}
	}
	tamper(t, dir, "INSERT INTO migration (number, name) VALUES (999, '0999_later')")
	if _, err := sqlite.Open(context.Background(), dir, sqlite.Options{}); core.CodeOf(err) != core.Unavailable {
		t.Errorf("a file of a newer Settle: %v", err)
	}
}

// TestAnotherSchema opens files whose projections an older and a newer program made.
func TestAnotherSchema(t *testing.T) {
	dir, o := t.TempDir(), sqlite.Options{Now: (&storetest.Clock{Time: markettest.Start}).Now}
	if err := lived(t, dir).Close(); err != nil {
		t.Fatal(err)
	}
	tamper(t, dir, "CREATE TABLE obsolete (a); ALTER TABLE room DROP COLUMN bed; UPDATE projection SET hash = 'other', rules = rules + 1, tables = tables || ' obsolete'")
	if _, err := sqlite.Open(t.Context(), dir, o); core.CodeOf(err) != core.Unavailable {
		t.Fatalf("got %v, want the newer file refused", err)
	}
	tamper(t, dir, "UPDATE projection SET rules = rules - 2")
	s, err := sqlite.Open(t.Context(), dir, o)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if rooms, err := s.Rooms(t.Context(), rooms.RoomFilter{}); err != nil || len(rooms) != 1 {
		t.Errorf("got %d rooms (%v), want 1", len(rooms), err)
	}
	if slices.Contains(tables(t, dir), "obsolete") {
		t.Error("the older program's table is still there")
	}
}

// TestStoredFilesOpen opens the file that each release has left in testdata.
func TestStoredFilesOpen(t *testing.T) {
	fresh := t.TempDir()
	expect.NoError(t, lived(t, fresh).Close())
	files := must[[]string](t)(filepath.Glob("testdata/schema-*.db.gz"))
	if len(files) < 3 {
		t.Fatalf("got %d stored files, want at least 3", len(files))
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			dir := t.TempDir()
			unpack(t, file, filepath.Join(dir, "settle.db"))
			s := must[*sqlite.Store](t)(sqlite.Open(t.Context(), dir, sqlite.Options{}))
			defer s.Close()
			expect.Len(t, must[sqlite.Report](t)(s.Verify(t.Context(), nil)).Problems, 0)
			expect.Equal(t, slices.Sorted(slices.Values(tables(t, dir))), slices.Sorted(slices.Values(tables(t, fresh))))
			if rooms, err := s.CountRooms(t.Context(), rooms.RoomFilter{}); rooms == 0 {
				t.Errorf("got no rooms (%v)", err)
			}
		})
	}
}

func TestNewerSchema(t *testing.T) {
	dir := t.TempDir()
	s := storetest.FoundIn(t, dir, &storetest.Clock{Time: time.Now()})
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	tamper(t, dir, "INSERT INTO migration (number, name) VALUES (999, 'from the future')")
	_, err := sqlite.Open(context.Background(), dir, sqlite.Options{})
	wantSentence(t, err)
	if core.CodeOf(err) != core.Unavailable || !strings.Contains(err.Error(), "newer version") {
		t.Errorf("of a newer file: %v", err)
	}
}
