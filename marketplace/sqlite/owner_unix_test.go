//go:build unix

package sqlite_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// TestWhatRootMakesIsTheOwners works in the folder of another account, as far as this one may: all that it makes there the
// other can open.
func TestWhatRootMakesIsTheOwners(t *testing.T) {
	dir, c := t.TempDir(), &storetest.Clock{Time: markettest.Start}
	owner := os.Getuid()
	if owner == 0 {
		owner = 4711
		if err := os.Chown(dir, owner, owner); err != nil {
			t.Fatal(err)
		}
	}
	s := storetest.FoundIn(t, dir, c)
	reissued(t, s)
	release, ok, err := s.Lock("replication")
	if err != nil || !ok {
		t.Fatalf("no lock: %v", err)
	}
	release() // its file stays
	backup := filepath.Join(dir, "backup")
	if err := s.Backup(t.Context(), backup, nil); err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	again, err := sqlite.Open(t.Context(), dir, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	storetest.Do(t, again, pair())
	if err := again.Close(); err != nil {
		t.Fatal(err)
	}
	c.Time = c.Time.Add(1)
	restore(t, backup, dir, "", c)
	seen := 0
	err = filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := e.Info()
		if err != nil {
			return err
		}
		seen++
		if got := int(info.Sys().(*syscall.Stat_t).Uid); got != owner {
			t.Errorf("%s belongs to %d, not to %d", path, got, owner)
		}
		return nil
	})
	if err != nil || seen < 10 {
		t.Errorf("only %d files were seen (%v)", seen, err)
	}
}
