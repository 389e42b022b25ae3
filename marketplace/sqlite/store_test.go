package sqlite_test

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/db"
)

// clock is a time that a test sets.
type clock struct{ now time.Time }

// Now returns the clock's time.
func (c *clock) Now() time.Time { return c.now }

// set moves the clock to 9:00 on a day.
func (c *clock) set(on core.Date) { c.now = on.Time().Add(9 * time.Hour) }

// runOn lets days pass while the stores are in use, so that they do not take it for a jump of the clock.
func (c *clock) runOn(t testing.TB, days int, stores ...*sqlite.Store) {
	t.Helper()
	for ; days > 0; days -= 7 {
		c.now = c.now.AddDate(0, 0, min(days, 7))
		for _, s := range stores {
			if err := s.Ripen(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
	}
}

// found founds a rehearsal system in a folder of its own and closes it with the test.
func found(t testing.TB, change ...func(*sqlite.Founding)) (*sqlite.Store, *clock) {
	t.Helper()
	c := &clock{now: markettest.Start}
	return foundIn(t, withTables(t, t.TempDir()), c, change...), c
}

// withTables gives a new folder an empty data file, because running the migrations for every store took a sixth of
// the tests' time. Tests of founding and joining themselves start from an empty folder.
func withTables(t testing.TB, dir string) string {
	t.Helper()
	file, err := emptyFile()
	expect.NoError(t, err)
	if !sqlite.Exists(dir) {
		expect.NoError(t, os.MkdirAll(dir, 0o700))
		expect.NoError(t, os.WriteFile(filepath.Join(dir, dataFile), file, 0o600))
	}
	return dir
}

const dataFile = "settle.db"

// emptyFile returns a data file that has its tables, and no system or key. It is made once.
var emptyFile = sync.OnceValues(func() (file []byte, err error) {
	dir, err := os.MkdirTemp("", "settle-empty")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	path := filepath.Join(dir, dataFile)
	c, err := db.Connect(path, "_synchronous=OFF")
	if err != nil {
		return nil, err
	}
	if err := errors.Join(c.Script("PRAGMA journal_mode = WAL"), c.Close()); err != nil { // writes the first page
		return nil, err
	}
	// Open runs the migrations before it finds that there is no system.
	if _, err := sqlite.Open(context.Background(), dir, sqlite.Options{}); core.CodeOf(err) != core.NotAMember {
		return nil, errors.Join(errors.New("the empty data file was not opened as expected"), err)
	}
	return os.ReadFile(path)
})

// foundIn is like [found] for a given folder and clock.
func foundIn(t testing.TB, dir string, c *clock, change ...func(*sqlite.Founding)) *sqlite.Store {
	t.Helper()
	f := founding(c.now)
	for _, set := range change {
		set(&f)
	}
	s, err := sqlite.Found(context.Background(), dir, f, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatalf("found: %v", err)
	}
	t.Cleanup(closing(t, s))
	return s
}

// closing returns a function that closes s, and fails the test if it cannot.
func closing(t testing.TB, s io.Closer) func() {
	return func() {
		if err := s.Close(); err != nil {
			t.Errorf("close: %v", err)
		}
	}
}

// founding describes the practice system that [found] sets up.
func founding(now time.Time) sqlite.Founding {
	f := markettest.Founding(core.DateOf(now))
	return sqlite.Founding{
		System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap,
	}
}

// do runs a command that must succeed.
func do(t testing.TB, s *sqlite.Store, c command.Command) command.Receipt {
	t.Helper()
	r, err := s.Do(context.Background(), c)
	expect.NoError(t, err, c)
	return r
}

func TestFoundAndDo(t *testing.T) {
	s, _ := found(t)
	r := do(t, s, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford"})
	expect.Len(t, r.Refs, 1)
	expect.Equal(t, r.Began[0], r.Subjects[0])
	me, err := s.Me(context.Background())
	expect.NoError(t, err)
	expect.Equal(t, me.Name, "Maya Okafor")
	expect.Equal(t, me.Rehearsal, true)
}

func TestStoresFromOneEmptyFileShareNoIdentity(t *testing.T) {
	dir := withTables(t, t.TempDir())
	expect.Len(t, sure(os.ReadDir(dir)), 1)
	one := foundIn(t, dir, &clock{now: markettest.Start})
	two, _ := found(t)
	expect.NotEqual(t, one.Device(), two.Device())
	expect.NotEqual(t, systemOf(t, one), systemOf(t, two))
}

func TestOnlyAPracticeSystemCanSkipFlushes(t *testing.T) {
	for _, practice := range []bool{true, false} {
		s, c := found(t, func(f *sqlite.Founding) { f.Rehearsal = practice })
		expect.Equal(t, s.SkipFlushes(t.Context()) == nil, practice)
		live(t, s, c, 0)
		expect.Equal(t, sure(sqlite.WaitedForDisk(s)), !practice)
	}
}
