package sqlite_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// TestRestoreOfACopiedFolder restores data files that somebody copied while Settle was open, with what lay beside them or
// without. All that was saved comes back, or the restore says what may be missing.
func TestRestoreOfACopiedFolder(t *testing.T) {
	const many = 20
	c := &storetest.Clock{Time: markettest.Start}
	live, other := t.TempDir(), t.TempDir()
	s := storetest.FoundIn(t, live, c)
	storetest.AddArrival(t, s, c, "RA2")
	storetest.Do(t, storetest.FoundIn(t, other, c), pair())
	if err := sqlite.Tune(s, "PRAGMA wal_checkpoint(TRUNCATE)"); err != nil {
		t.Fatal(err)
	}
	for range many - 1 {
		storetest.AddArrival(t, s, c, "RA2")
	}
	copied := func(t *testing.T, names ...string) string {
		t.Helper()
		dir := t.TempDir()
		for _, name := range names {
			if err := copyFileTo(filepath.Join(dir, name), filepath.Join(live, name)); err != nil {
				t.Fatal(err)
			}
		}
		return dir
	}
	for name, want := range map[string]struct {
		from    func(t *testing.T) string
		least   int
		missing string
	}{
		"with its log": {func(t *testing.T) string { return filepath.Join(copied(t, "settle.db", "settle.db-wal"), "settle.db") }, many, ""},
		"the folder":   {func(t *testing.T) string { return copied(t, "settle.db", "settle.db-wal", "settle.db-shm") }, many, ""},
		"an old index": {func(t *testing.T) string {
			dir := copied(t, "settle.db", "settle.db-wal")
			if err := copyFileTo(filepath.Join(dir, "settle.db-shm"), filepath.Join(other, "settle.db-shm")); err != nil {
				t.Fatal(err)
			}
			return dir
		}, many, ""},
		"without its log": {func(t *testing.T) string { return copied(t, "settle.db") }, 1, "Check the original folder for a file called settle.db-wal"},
		"a log cut short": {func(t *testing.T) string {
			dir := copied(t, "settle.db", "settle.db-wal")
			log := filepath.Join(dir, "settle.db-wal")
			if info, err := os.Stat(log); err != nil || os.Truncate(log, info.Size()/2) != nil {
				t.Fatalf("the log cannot be cut (%v)", err)
			}
			return dir
		}, 2, "settle.db-wal is incomplete"},
		"another's log": {func(t *testing.T) string {
			dir := copied(t, "settle.db")
			if err := copyFileTo(filepath.Join(dir, "settle.db-wal"), filepath.Join(other, "settle.db-wal")); err != nil {
				t.Fatal(err)
			}
			return dir
		}, 1, "settle.db-wal because it does not match"},
	} {
		t.Run(name, func(t *testing.T) {
			from := want.from(t)
			beside := strings.TrimSuffix(from, "settle.db")
			before := namesIn(t, beside)
			restored, done := restore(t, from, t.TempDir(), filepath.Join(live, sqlite.RecoveryName), c)
			all, err := restored.Arrivals(t.Context(), guests.ArrivalFilter{})
			if err != nil || len(all) < want.least || len(all) > many {
				t.Errorf("%d arrivals came back of %d (%v)", len(all), many, err)
			}
			if !strings.Contains(done.Sentence, want.missing) || want.missing == "" && strings.Contains(done.Sentence, "-wal") {
				t.Errorf("it says %q", done.Sentence)
			}
			if after := namesIn(t, beside); !slices.Equal(before, after) {
				t.Errorf("beside the backup there was %v, and is %v", before, after)
			}
			if r, err := restored.Verify(t.Context(), nil); err != nil || len(r.Problems) > 0 {
				t.Errorf("verify: %q (%v)", r.Problems, err)
			}
		})
	}
	_, _, err := sqlite.Restore(t.Context(), t.TempDir(), t.TempDir(), sqlite.Restoring{})
	wantSentence(t, err)
	if core.CodeOf(err) != core.NotFound {
		t.Errorf("an empty folder: %v", err)
	}
}

func copyFileTo(to, from string) error {
	b, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	return os.WriteFile(to, b, 0o600)
}

func namesIn(t *testing.T, dir string) (names []string) {
	t.Helper()
	files, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		names = append(names, f.Name())
	}
	return names
}
