package sqlite_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestABackupShowsNothingWithoutAKey(t *testing.T) {
	_, backup, _, c := backedUp(t)
	file, err := os.ReadFile(backup)
	expect.NoError(t, err)
	for _, plain := range []string{"SQLite format", "CREATE TABLE", storetest.Founding(c.Time).Person} {
		expect.Equal(t, bytes.Contains(file, []byte(plain)), false, plain)
	}
	to := t.TempDir()
	_, _, err = sqlite.Restore(t.Context(), backup, to, sqlite.Restoring{})
	expect.Equal(t, core.CodeOf(err), core.Refused)
	expect.Equal(t, sqlite.Exists(to), false)
}

func TestAnUnencryptedBackupStillRestoresWithoutAKey(t *testing.T) {
	s, backup := lived(t, t.TempDir()), filepath.Join(t.TempDir(), "old.db")
	expect.NoError(t, errors.Join(s.BackUpUnencrypted(t.Context(), backup), s.Close()))
	c := &storetest.Clock{Time: markettest.Start.AddDate(0, 0, 1)}
	restored, done := restore(t, backup, t.TempDir(), "", c)
	wantReadOnly(t, restored, done)
	restored, _ = restore(t, backup, t.TempDir(), filepath.Join(s.Dir(), sqlite.RecoveryName), c)
	wantOpens(t, restored)
}

func TestAnAlteredBackupIsRefused(t *testing.T) {
	dir, backup, _, c := backedUp(t)
	whole, err := os.ReadFile(backup)
	expect.NoError(t, err)
	flipped := slices.Clone(whole)
	flipped[len(whole)/2] ^= 1
	for want, files := range map[string][][]byte{
		"not a complete Settle backup": {flipped, whole[:len(whole)-1], whole[:len(whole)/2], whole[:40], whole[:5]},
		"newer version":                {bytes.Replace(whole, []byte("backup 1"), []byte("backup 3"), 1)},
	} {
		for _, file := range files {
			expect.NoError(t, os.WriteFile(backup, file, 0o600))
			_, _, err := sqlite.Restore(t.Context(), backup, dir, sqlite.Restoring{Options: sqlite.Options{Now: c.Now}})
			expect.Contains(t, core.Sentence(err), want, len(file))
		}
	}
}

func TestBackingUpAndRestoringBothReportDamagedRecords(t *testing.T) {
	for name, damage := range map[string]string{
		"a change":   "UPDATE entry SET body = CAST(body || 'x' AS BLOB) WHERE id = (SELECT max(id) - 1 FROM entry)",
		"an address": "UPDATE part SET bytes = CAST(bytes || 'x' AS BLOB) WHERE entry = (SELECT max(entry) FROM part WHERE bytes IS NOT NULL)",
		"a title":    "UPDATE text SET value = value || 'x'",
	} {
		t.Run(name, func(t *testing.T) {
			dir, _, _, c := backedUp(t)
			tamper(t, dir, damage)
			backup := filepath.Join(t.TempDir(), "latest.backup")
			change(t, dir, sqlite.Options{Now: c.Now}, func(s *sqlite.Store) error {
				expect.Equal(t, errors.Is(s.Backup(t.Context(), backup, nil), sqlite.ErrBackedUpDamage), true)
				return nil
			})
			_, done := restore(t, backup, dir, "", c)
			expect.Equal(t, done.Damaged, true)
			expect.Contains(t, done.Sentence, "Restore an earlier backup")
		})
	}
}

func TestARestoreRebuildsWrongLists(t *testing.T) {
	dir, _, _, c := backedUp(t)
	tamper(t, dir, "UPDATE aggregate SET state = x'00' WHERE state IS NOT NULL")
	s, done := restore(t, dir, dir, "", c)
	expect.Equal(t, done.Damaged, false)
	report, err := s.Verify(t.Context(), nil)
	expect.NoError(t, err)
	expect.Len(t, report.Problems, 0)
}

func TestTwoBackupsCanBeMadeAtOnce(t *testing.T) {
	s, apart := lived(t, t.TempDir()), t.TempDir()
	defer storetest.Closing(t, s)()
	second := filepath.Join(apart, "second.backup")
	expect.NoError(t, s.Backup(t.Context(), filepath.Join(apart, "first.backup"), func(done, total int) {
		if done == total {
			expect.NoError(t, s.Backup(t.Context(), second, nil))
		}
	}))
	restored, done := restore(t, second, t.TempDir(), filepath.Join(s.Dir(), sqlite.RecoveryName), &storetest.Clock{Time: markettest.Start.AddDate(0, 0, 1)})
	expect.Equal(t, done.Damaged, false)
	wantOpens(t, restored)
}

func TestAnInterruptedBackupsSnapshotIsDeleted(t *testing.T) {
	dir, o := keyed(t, sqlite.Options{})
	left := filepath.Join(dir, "snapshot.db")
	expect.NoError(t, os.WriteFile(left, []byte("details that are later erased"), 0o600))
	expect.NoError(t, writes(dir, o))
	_, err := os.Stat(left)
	expect.Equal(t, os.IsNotExist(err), true)
}
