package sqlite

import (
	"context"
	"errors"
	"path/filepath"
	"time"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/identity"
)

// Restoring holds the options for Restore.
type Restoring struct {
	Recovery   string // the recovery file, where this device's old key is lost
	Passphrase string // of the recovery file
	Progress   Progress
	Options    Options
	// AsRegistrar also uses the recovery file to make the backup's owner a registrar. A partial backup is then refused.
	AsRegistrar bool
	// CheckOwner may be nil. It is told whose backup it is before anything changes, and stops the restore by failing.
	CheckOwner func(computer.BackupOwner) error

	root  *identity.Recovery // the keys in the recovery file, if there is one
	spare *identity.Spare    // what a replacement file found in the backup
}

// Restored is the result of Restore.
type Restored struct {
	// MayWrite is false if neither the old key nor a recovery file was available; Sentence then says what to do.
	// Otherwise Sentence says what no backup can restore. It starts with any warning about this backup.
	MayWrite bool
	Sentence string
	// Damaged is true if some of the restored records are damaged. They are restored, in case there is no other backup.
	Damaged bool
	// Kept is the new path of the previous database, or empty if there was none.
	Kept string
}

var errPartialBackup = core.Errorf(core.Refused, "You cannot become a registrar with this backup, because it only holds one "+
	"member’s own records. Nothing has been restored. Use a backup from a lead’s, coordinator’s or always-on computer. "+
	"Or restore this backup without becoming a registrar.")

const restoringName = "settle.db.restoring"

// sinceTheBackup explains that work done after the backup returns only if a peer holds it.
const sinceTheBackup = "Your data has been restored from the backup. Any later changes that you shared will be restored " +
	"from the other computers. Once you have connected, check your latest work. If any changes were not shared and are missing, enter them again."

// Restore restores a backup into dir. The source is a file from Backup, a copied database with its WAL, or a data
// folder. The store gets a new device identity for the same person, so that no sequence number of the old log is used
// twice. The old key names the new one if it is still in the folder; otherwise the recovery file does. With neither,
// an encrypted backup fails with Refused, and any other source is read-only. An existing database, damaged or not, is
// kept under another name. Restore fails with Damaged if the backup is corrupt, and with Unavailable if Settle has the
// folder open.
func Restore(ctx context.Context, file, dir string, r Restoring) (*Store, Restored, error) {
	s, done, err := restore(ctx, file, dir, r)
	return s, done, db.Explain(err)
}

func restore(ctx context.Context, file, dir string, r Restoring) (*Store, Restored, error) {
	release, err := claimFolder(dir, r.Options)
	if err != nil {
		return nil, Restored{}, err
	}
	defer release()
	coming := filepath.Join(dir, restoringName)
	if err := removeDatabase(coming); err != nil {
		return nil, Restored{}, err
	}
	if r.Recovery != "" {
		root, err := identity.ReadRecovery(r.Recovery, r.Passphrase)
		if err != nil {
			return nil, Restored{}, recoveryUnread(err)
		}
		if root.IsReplacement() && r.AsRegistrar {
			return nil, Restored{}, errReplacementAppointsNobody
		}
		r.root = &root
	}
	missing, err := r.fetch(ctx, file, coming)
	if err == nil && r.root != nil && r.root.IsReplacement() {
		r.spare, err = spareIn(file, r.root.Backups)
	}
	if err != nil {
		return nil, Restored{}, errors.Join(err, removeDatabase(coming))
	}
	why, err := takeIdentity(ctx, coming, dir, r)
	if err != nil {
		return nil, Restored{}, errors.Join(err, removeDatabase(coming))
	}
	if running(dir) || Exists(dir) && inUse(filepath.Join(dir, fileName)) {
		return nil, Restored{}, errors.Join(errFolderInUse(dir), removeDatabase(coming))
	}
	kept, err := setAside(dir, r.Options.time())
	if err != nil {
		return nil, Restored{}, errors.Join(err, removeDatabase(coming))
	}
	before, _ := identity.Inspect(filepath.Join(dir, keysName)) // a new computer has no key
	if err := disk.Rename(coming, filepath.Join(dir, fileName)); err != nil {
		return nil, Restored{}, err
	}
	if err := syncDir(dir); err != nil {
		return nil, Restored{}, err
	}
	s, err := Open(ctx, dir, r.Options)
	if err != nil {
		return nil, Restored{Kept: kept}, err
	}
	if kept == "" { // a new installation
		for key, value := range r.Options.FirstSettings {
			if err := s.SetSetting(ctx, key, value); err != nil {
				return nil, Restored{}, errors.Join(err, s.Close())
			}
		}
	}
	if r.root != nil {
		s.retireUnreadableRecovery()
	}
	done := Restored{MayWrite: s.device() != nil, Sentence: why, Kept: kept}
	if done.MayWrite && r.root != nil && r.AsRegistrar {
		if err := s.Recover(ctx, r.Recovery, r.Passphrase); err != nil && !errors.Is(err, core.ErrRefused) {
			return nil, Restored{Kept: kept}, errors.Join(err, s.Close())
		}
	}
	if done.MayWrite {
		done.Sentence = sinceTheBackup + s.leftToDo(ctx, r.root)
	}
	switch now, _ := s.Protection(); {
	case !done.MayWrite:
	case now == identity.WayPassphrase && r.root != nil:
		done.Sentence += " The passphrase that you gave for this computer is now the one that unlocks it."
	case now != identity.WayPassphrase && before.Way == identity.WayPassphrase:
		done.Sentence += " This computer no longer has a passphrase. Set a new one in Settings (or with settlectl passphrase set)."
	}
	if done.Damaged, err = s.checkRestored(ctx); err != nil {
		return nil, Restored{Kept: kept}, errors.Join(err, s.Close())
	}
	if done.Damaged {
		done.Sentence = msgRestoredDamage + " " + done.Sentence
	}
	if missing != "" {
		done.Sentence = missing + " " + done.Sentence
	}
	return s, done, nil
}

const msgRestoredDamage = "Some records in this backup are damaged. Restore an earlier backup, or join again with a new invitation."

// checkRestored rebuilds whatever is wrong in the projections, and reports damage that it cannot mend.
func (s *Store) checkRestored(ctx context.Context) (damaged bool, _ error) {
	report, err := s.Verify(ctx, nil)
	switch {
	case isDamage(err):
		return true, nil
	case err == nil && report.Stale:
		return false, s.Rebuild(ctx)
	}
	return len(report.Problems) > 0, err
}

func (o Options) time() time.Time {
	if o.Now != nil {
		return o.Now()
	}
	return time.Now()
}

// databaseSuffixes are the suffixes of a database and its side files, which must move together.
var databaseSuffixes = []string{"", "-wal", "-shm", "-journal"}

func removeDatabase(path string) error {
	for _, tail := range databaseSuffixes {
		if err := removeIfExists(path + tail); err != nil {
			return err
		}
	}
	return nil
}

// inUse reports whether another connection has the file open. It tries to leave WAL mode, which needs exclusive access.
// A file that is too damaged for this test counts as unused.
func inUse(path string) bool {
	c, err := db.Connect(path, "_busy_timeout=500")
	if err != nil {
		return false
	}
	err = c.Script("PRAGMA journal_mode = DELETE")
	var mode string
	if err == nil {
		err = c.Row("PRAGMA journal_mode", &mode)
	}
	busy := mode == "wal" || db.IsBusy(err)
	return errors.Join(c.Close()) == nil && busy
}
