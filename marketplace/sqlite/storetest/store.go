package storetest

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/db"
)

// Found founds a rehearsal system in a folder of its own and closes it with the test.
func Found(t testing.TB, change ...func(*sqlite.Founding)) (*sqlite.Store, *Clock) {
	t.Helper()
	c := &Clock{Time: markettest.Start}
	return FoundIn(t, WithTables(t, t.TempDir()), c, change...), c
}

// WithTables gives a new folder an empty data file, because running the migrations for every store took a sixth of
// the tests' time. Tests of founding and joining themselves start from an empty folder.
func WithTables(t testing.TB, dir string) string {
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

// FoundIn is like [Found] for a given folder and clock.
func FoundIn(t testing.TB, dir string, c *Clock, change ...func(*sqlite.Founding)) *sqlite.Store {
	t.Helper()
	f := Founding(c.Time)
	for _, set := range change {
		set(&f)
	}
	s, err := sqlite.Found(context.Background(), dir, f, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatalf("found: %v", err)
	}
	t.Cleanup(Closing(t, s))
	return s
}

// Closing returns a function that closes s, and fails the test if it cannot.
func Closing(t testing.TB, s io.Closer) func() {
	return func() {
		if err := s.Close(); err != nil {
			t.Errorf("close: %v", err)
		}
	}
}

// Founding describes the practice system that [Found] sets up.
func Founding(now time.Time) sqlite.Founding {
	f := markettest.Founding(core.DateOf(now))
	return sqlite.Founding{
		System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap,
	}
}

// Do runs a command that must succeed.
func Do(t testing.TB, s *sqlite.Store, c command.Command) command.Receipt {
	t.Helper()
	r, err := s.Do(context.Background(), c)
	expect.NoError(t, err, c)
	return r
}

// Invite lets somebody into the system of s, on a device whose data is in dir.
func Invite(t testing.TB, s *sqlite.Store, c *Clock, dir, name, org string, roles core.Roles) *sqlite.Store {
	t.Helper()
	i, err := s.Invite(context.Background(), members.InvitePerson{Name: name, Org: org, Roles: roles})
	if err != nil {
		t.Fatal(err)
	}
	joined, err := sqlite.Join(context.Background(), WithTables(t, dir), i, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(Closing(t, joined))
	return joined
}

// PersonAt returns the user of a store.
func PersonAt(t *testing.T, s *sqlite.Store) core.ID {
	t.Helper()
	me, err := s.Me(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return me.Person
}

// Must returns v, and panics if there is an error.
func Must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// CapForEngland gives a new system every rental area, so that Home does not ask for the rest.
func CapForEngland(t *testing.T) func(*sqlite.Founding) {
	reference, err := assets.Builtin()
	expect.NoError(t, err)
	return func(f *sqlite.Founding) {
		f.Cap.Areas = rentcap.FirstCap(reference, f.Cap.From).Areas
	}
}
