package sqlite_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/identity"
)

var errNotSaved = errors.New("the copy was not saved")

// recoveryText returns what a move would save, and leaves the file where it is.
func recoveryText(t *testing.T, s *sqlite.Store) (text string) {
	err := s.ReleaseRecovery(t.Context(), func(file []byte) error {
		text = string(file)
		return errNotSaved
	})
	expect.Equal(t, errors.Is(err, errNotSaved), true, err)
	return text
}

// usableRecoveryFiles returns the files in a data folder that would work for someone who had copied it.
func usableRecoveryFiles(t *testing.T, dir string) (names []string) {
	files, err := os.ReadDir(dir)
	expect.NoError(t, err)
	for _, f := range files {
		if _, err := identity.ReadRecovery(filepath.Join(dir, f.Name()), ""); err == nil {
			names = append(names, f.Name())
		}
	}
	return names
}

func TestANewRecoveryFileIsProtectedAsTheKeyIs(t *testing.T) {
	for name, o := range map[string]sqlite.Options{"passphrase": {Passphrase: words}, "password store": {Vault: newVault()}, "neither": {}} {
		dir, o := keyed(t, o)
		expect.Equal(t, len(usableRecoveryFiles(t, dir)) > 0, name == "neither", name)
		change(t, dir, o, func(s *sqlite.Store) error {
			expect.Equal(t, s.Recovery().Locked, name != "neither", name)
			_, err := identity.ParseRecovery([]byte(recoveryText(t, s)), "")
			return err
		})
	}
}

// Whatever happens to the keys, and wherever locking or unlocking is cut short, the same file can still be moved. Once
// it has been locked, no copy of the folder gives it.
func TestTheWaitingRecoveryFileIsNeverLost(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		var o sqlite.Options
		if rapid.Bool().Draw(r, "password store") {
			o.Vault = newVault()
		}
		dir, o := keyed(t, o)
		var want string
		steps := []string{"passphrase", "no passphrase", "new key", "lock", "unlock", "killed locking", "killed unlocking"}
		for _, step := range rapid.SliceOfN(rapid.SampledFrom(steps), 3, 7).Draw(r, "steps") {
			change(t, dir, o, func(s *sqlite.Store) (err error) {
				if want == "" {
					want = recoveryText(t, s)
				}
				before := s.Recovery().Path
				file, err := os.ReadFile(before)
				expect.NoError(t, err)
				switch step {
				case "passphrase":
					o.Passphrase += words
					err = s.SetPassphrase(t.Context(), o.Passphrase)
				case "no passphrase":
					o.Passphrase = ""
					err = s.SetPassphrase(t.Context(), "")
				case "new key":
					err = s.Renew(t.Context())
				case "lock", "killed locking":
					err = s.LockRecovery()
					expect.Equal(t, len(usableRecoveryFiles(t, dir)) > 0, way(t, dir) == identity.WayPlain)
				default:
					err = s.UnlockRecovery()
				}
				if strings.HasPrefix(step, "killed") { // before the old form, and an unfinished file, were deleted
					unfinished := filepath.Join(dir, sqlite.RecoveryName+".123.tmp")
					err = errors.Join(err, os.WriteFile(before, file, 0o600), os.WriteFile(unfinished, []byte(want), 0o600))
					err = errors.Join(err, os.WriteFile(filepath.Join(dir, sqlite.RecoveryName), []byte(want), 0o600))
				}
				return err
			})
			change(t, dir, o, func(s *sqlite.Store) error {
				expect.Equal(t, recoveryText(t, s), want, step)
				return nil
			})
		}
	})
}

func TestLockingNeverReplacesAnotherRecoveryFile(t *testing.T) {
	dir, o := keyed(t, sqlite.Options{Passphrase: words})
	other := filepath.Join(dir, sqlite.RecoveryName)
	expect.NoError(t, os.WriteFile(other, []byte("another system’s"), 0o600))
	change(t, dir, o, func(s *sqlite.Store) error {
		expect.Contains(t, core.Sentence(s.LockRecovery()), "2 different recovery files")
		expect.NoError(t, os.Remove(other))
		expect.Contains(t, recoveryText(t, s), "settle recovery 1")
		return nil
	})
}

func TestANewSystemNeverReplacesALockedRecoveryFile(t *testing.T) {
	dir, o := keyed(t, sqlite.Options{Passphrase: words})
	expect.NoError(t, os.Remove(filepath.Join(dir, "settle.db")))
	_, err := sqlite.Found(t.Context(), dir, storetest.Founding(o.Now()), o)
	expect.Contains(t, core.Sentence(err), "recovery file for another system")
}
