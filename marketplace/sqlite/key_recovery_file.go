package sqlite

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// The recovery file waits in the founder's data folder, under one of these names, until it is moved or printed. Each
// step saves the new form before it deletes the old one, so a crash can leave both but never neither.
const (
	// RecoveryName is also the file's name once it has been moved.
	RecoveryName       = "recovery-key-keep-apart.txt"
	lockedRecoveryName = "locked-recovery-key-do-not-copy.txt"
)

// settingRecoveryKept is set once this computer has told the others that the file has left its data folder.
const settingRecoveryKept = "recovery.kept"

func (s *Store) plainRecoveryPath() string  { return filepath.Join(s.dir, RecoveryName) }
func (s *Store) lockedRecoveryPath() string { return filepath.Join(s.dir, lockedRecoveryName) }

func (s *Store) isKeyProtected() bool {
	way, err := s.Protection()
	return err == nil && way != identity.WayPlain && s.device() != nil
}

// Recovery returns the state of the recovery file in the data folder.
func (s *Store) Recovery() computer.RecoveryFile {
	switch {
	case onDisk(s.plainRecoveryPath()):
		return computer.RecoveryFile{Path: s.plainRecoveryPath(), Exposed: s.isKeyProtected()}
	case onDisk(s.lockedRecoveryPath()):
		return computer.RecoveryFile{Path: s.lockedRecoveryPath(), Locked: true}
	}
	return computer.RecoveryFile{}
}

// LockRecovery protects the waiting recovery file as this computer's key is protected, if it is.
func (s *Store) LockRecovery() error {
	if !s.Recovery().Exposed {
		return nil
	}
	return s.changeRecovery(func(text []byte) error {
		if err := identity.SaveLockedRecovery(s.lockedRecoveryPath(), text, s.device()); err != nil {
			return err
		}
		return s.removeRecovery(RecoveryName)
	})
}

// UnlockRecovery puts the usual file in the place of the locked one, so that it can be printed.
func (s *Store) UnlockRecovery() error {
	return s.changeRecovery(func(text []byte) error {
		if err := identity.SaveRecoveryText(s.plainRecoveryPath(), text); err != nil {
			return err
		}
		return s.removeRecovery(lockedRecoveryName)
	})
}

// ReleaseRecovery gives the text of the usual recovery file to keep. If that succeeds, it deletes the waiting file.
func (s *Store) ReleaseRecovery(ctx context.Context, keep func(text []byte) error) error {
	err := s.changeRecovery(func(text []byte) error {
		if err := keep(text); err != nil {
			return err
		}
		if errors.Join(s.removeRecovery(lockedRecoveryName), s.removeRecovery(RecoveryName)) != nil {
			return core.Errorf(core.Unavailable, "Your copy of the recovery file is ready, but the original "+
				"is still on this computer. You need to delete %s.", s.Recovery().Path)
		}
		return nil
	})
	if err == nil {
		s.announceRecoveryKept(ctx)
	}
	return err
}

// changeRecovery holds a lock, because locking and unlocking at once could delete both files.
func (s *Store) changeRecovery(change func(text []byte) error) error {
	release, ok, err := s.Lock("recovery")
	if !ok {
		return cmp.Or(db.Explain(err), error(core.Errorf(core.Unavailable,
			"Another Settle window or a settlectl command is using the recovery file. Try again in a minute.")))
	}
	defer release()
	defer s.BackupPlanChanged()
	text, err := s.recoveryText()
	if err != nil {
		return db.Explain(err)
	}
	return db.Explain(change(text))
}

func (s *Store) recoveryText() ([]byte, error) {
	plain, plainErr := os.ReadFile(s.plainRecoveryPath())
	if !onDisk(s.lockedRecoveryPath()) {
		if errors.Is(plainErr, fs.ErrNotExist) {
			return nil, core.Errorf(core.Unavailable, "Settle cannot find the recovery file in %s. "+
				"Check whether it has already been moved.", s.dir)
		}
		return plain, plainErr
	}
	unlocked, err := s.readLockedRecovery()
	switch {
	case plainErr != nil:
		return unlocked, err
	case err == nil && !bytes.Equal(plain, unlocked):
		return nil, core.Errorf(core.Refused, "There are 2 different recovery files in the data folder. "+
			"Move %s somewhere safe, then try again.", s.plainRecoveryPath())
	}
	return plain, nil
}

// readLockedRecovery also tries the former keys, because the computer may have had a new one since.
func (s *Store) readLockedRecovery() ([]byte, error) {
	keys, _ := s.locks.decryptionKeys(s.dir)
	text, err := identity.ReadLockedRecovery(s.lockedRecoveryPath(), keys...)
	if err != nil {
		return nil, keyError(err, core.Unavailable, "Settle cannot unlock the recovery file, because the file is "+
			"damaged or this computer’s earlier key is not available.")
	}
	return text, nil
}

// removeRecovery also removes any unfinished copy that a crash left.
func (s *Store) removeRecovery(name string) error {
	files, err := os.ReadDir(s.dir)
	for _, f := range files {
		if f.Name() == name || strings.HasPrefix(f.Name(), name) && strings.HasSuffix(f.Name(), ".tmp") {
			err = errors.Join(err, removeIfExists(filepath.Join(s.dir, f.Name())))
		}
	}
	return errors.Join(err, syncDir(s.dir))
}

// retireUnreadableRecovery follows a restore with a recovery file. If the passphrase of the waiting one was forgotten,
// nobody could ever do the task to move it.
func (s *Store) retireUnreadableRecovery() {
	if path := s.lockedRecoveryPath(); onDisk(path) {
		if _, err := s.readLockedRecovery(); err != nil {
			_ = disk.Rename(path, path+".old") // otherwise the task stays
		}
	}
}

// announceRecoveryKept records, once, that the file has left the founder's data folder, even if it was moved by hand.
// Other computers keep their last unencrypted backup until they hear. After a failure the next start tries again.
func (s *Store) announceRecoveryKept(ctx context.Context) {
	if announced, err := s.Setting(ctx, settingRecoveryKept); err != nil || announced != "" || s.Recovery().Path != "" {
		return
	}
	sys, err := s.foldedSystem(ctx)
	if err != nil {
		return
	}
	founder := sys.Founded.Device
	isFoundersFolder := s.Device() == founder || onDisk(formerKeyDir(s.dir, oplog.DeviceID(founder)))
	if isFoundersFolder && (accesslog.Export{File: accesslog.RecoveryFile}).Record(ctx, s) == nil {
		_ = s.SetSetting(ctx, settingRecoveryKept, "yes")
	}
}

// IsRecoveryKept reports whether the scheme's recovery file is known to be with a registrar. Until then,
// a lost computer could leave nobody able to open an encrypted backup.
func (s *Store) IsRecoveryKept(ctx context.Context) (bool, error) {
	return get(ctx, s.askEvenIfRemoved, func(a *asking) (bool, error) { return a.isRecoveryKept(ctx) })
}

// isRecoveryKept only believes a present registrar, because anyone else may have left with the file.
func (a *asking) isRecoveryKept(ctx context.Context) (bool, error) {
	if a.s.Recovery().Path != "" {
		return false, nil
	}
	isRegistrars := func(device core.DeviceID) bool {
		d := a.sys.Devices[device]
		return d != nil && a.sys.Reachable(d.Person) && a.sys.Persons[d.Person].Roles.Has(core.RoleRegistrar)
	}
	for id, d := range a.sys.Devices {
		if wasRestoredWithIt := d.Root && !a.sys.IsRecovery(id); wasRestoredWithIt && isRegistrars(id) {
			return true, nil
		}
	}
	saved, err := entriesWhere(ctx, a.querier, "id IN (SELECT entry FROM statement WHERE kind = ?)", core.DetailsSaved{}.Kind())
	return slices.ContainsFunc(saved, func(e storedEntry) bool {
		f, ok := factIn[*core.DetailsSaved](e)
		return ok && accesslog.File(f.File) == accesslog.RecoveryFile && isRegistrars(e.entry.Ref.Device)
	}), err
}
