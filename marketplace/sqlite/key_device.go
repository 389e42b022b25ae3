package sqlite

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"sync"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Vault is the operating system's keyring, which stores small secrets for this account outside the data folder. A
// device's key file is encrypted with a secret stored there under the device's id.
type Vault interface {
	// Secret returns the secret stored under name, or false if there is none.
	Secret(name string) (secret string, ok bool, err error)
	// Keep stores a secret under name, replacing any previous one.
	Keep(name, secret string) error
	// Forget deletes the secret stored under name, if any.
	Forget(name string) error
}

// keyLocks encrypts and decrypts the device keys of one folder. It prefers a passphrase, then the vault, then a plain
// file.
type keyLocks struct {
	mu         sync.Mutex
	passphrase string
	vault      Vault // nil where there is none
	forgetful  bool  // the folder outlives the vault, so nothing new may be kept there
}

func (o Options) locks(dir string) *keyLocks {
	forgetful := o.Vault != nil && o.VaultForgets != nil && o.VaultForgets(dir)
	return &keyLocks{passphrase: o.Passphrase, vault: o.Vault, forgetful: forgetful}
}

// open opens the device key in dir. Errors of the identity package mean that there is none, or a damaged one.
func (l *keyLocks) open(dir string) (*identity.Device, error) {
	file, err := identity.Inspect(dir)
	if err != nil {
		return nil, err
	}
	lock, err := l.lockToOpen(file)
	if err != nil {
		return nil, err
	}
	d, err := identity.Open(dir, lock)
	switch {
	case errors.Is(err, identity.ErrLocked):
		return nil, keyError(err, core.Locked, "Settle is locked. Enter your passphrase to continue.")
	case errors.Is(err, identity.ErrPassphrase):
		return nil, keyError(err, core.Locked, "That passphrase is not correct. Check that Caps Lock is off and try again.").On("passphrase")
	case errors.Is(err, identity.ErrNoSecret):
		return nil, keyError(err, core.Unavailable, msgNoSecret)
	}
	return d, err
}

// openAll returns a data folder's device keys that can be opened: the current one, then the former ones. locked is set if
// a key needs a passphrase.
func (l *keyLocks) openAll(dir string) (keys []*identity.Device, locked error) {
	for _, path := range append([]string{filepath.Join(dir, keysName)}, formerKeyDirs(dir)...) {
		d, err := l.open(path)
		switch {
		case err == nil:
			keys = append(keys, d)
		case errors.Is(err, core.ErrLocked):
			locked = err
		}
	}
	return keys, locked
}

// decryptionKeys is openAll for whatever was encrypted for this computer.
func (l *keyLocks) decryptionKeys(dir string) (keys []identity.Key, locked error) {
	devices, locked := l.openAll(dir)
	for _, d := range devices {
		keys = append(keys, d.Key())
	}
	return keys, locked
}

// lockToOpen returns the lock that should decrypt a key file.
func (l *keyLocks) lockToOpen(file identity.KeyFile) (identity.Lock, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if file.Way != identity.WaySecret {
		return identity.WithPassphrase(l.passphrase), nil
	}
	if l.vault == nil {
		return identity.Lock{}, keyError(nil, core.Unavailable, msgNoVault)
	}
	secret, ok, err := l.vault.Secret(file.Device.String())
	if err != nil {
		return identity.Lock{}, keyError(err, core.Unavailable, msgNoVault)
	}
	lock, err := identity.WithSecret(secret)
	if !ok || err != nil {
		return identity.Lock{}, keyError(errors.Join(identity.ErrNoSecret, err), core.Unavailable, msgNoSecret)
	}
	return lock, nil
}

const (
	msgNoSecret = "Settle cannot unlock your data, because the password is not in this computer's password store. " +
		"The password is only saved for the account and computer where Settle was set up. " +
		"If you copied the data folder, restore a backup using the recovery file. " +
		"You can also ask your Settle registrar (who manages access) to invite you again."
	msgNoVault = "Settle cannot unlock your data, because this computer's password store is not responding. " +
		"Sign in to this computer with the account you use for Settle. Then unlock the password store and try again."
)

func needsPassphrase() error {
	return core.Errorf(core.Locked, "Windows does not keep saved passwords on this computer after you log off. "+
		"Set a passphrase, so that you can open Settle again.").On(core.FieldNewPassphrase)
}

func keyError(err error, code core.Code, sentence string) *core.Error {
	e := core.Errorf(code, "%s", sentence)
	e.Err = err
	return e
}

// lockToSave returns the best available lock for encrypting a device's key.
func (l *keyLocks) lockToSave(id oplog.DeviceID) (identity.Lock, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.passphrase != "" || l.vault == nil {
		return identity.WithPassphrase(l.passphrase), nil
	}
	if l.forgetful {
		return identity.Lock{}, needsPassphrase()
	}
	name := id.String()
	secret, ok, err := l.vault.Secret(name)
	if err != nil {
		return identity.Lock{}, nil // no keyring is available: use a plain file
	}
	if !ok {
		if secret, err = identity.NewSecret(); err != nil {
			return identity.Lock{}, err
		}
		if l.vault.Keep(name, secret) != nil {
			return identity.Lock{}, nil
		}
		// Read the secret back: a keyring that loses it would lock the folder for ever.
		if kept, ok, err := l.vault.Secret(name); err != nil || !ok || kept != secret {
			return identity.Lock{}, nil
		}
	}
	return identity.WithSecret(secret)
}

// create generates a device key and stores it in dir.
func (l *keyLocks) create(dir string) (*identity.Device, error) {
	if _, err := identity.Inspect(dir); !errors.Is(err, identity.ErrNoDevice) {
		if err == nil {
			err = identity.ErrDeviceExists
		}
		return nil, err
	}
	d, err := identity.New()
	if err != nil {
		return nil, err
	}
	lock, err := l.lockToSave(d.ID())
	if err == nil {
		err = passphraseError(identity.Create(dir, d, lock))
	}
	if err != nil {
		return nil, err
	}
	return d, nil
}

// lockFolder takes the lock for operations on the whole folder, such as founding or restoring.
func lockFolder(dir string) (release func(), err error) {
	release, ok, err := db.LockFile(filepath.Join(dir, "found.lock"))
	if err == nil && !ok {
		err = core.Errorf(core.Unavailable, "Another Settle window or a settlectl command is using %s. "+
			"Wait for it to finish, then try again.", dir)
	}
	return release, err
}

// claimFolder creates and locks a folder that is about to get a data file, if it is in a suitable place.
func claimFolder(dir string, o Options) (release func(), err error) {
	if err := db.RefuseNetwork(dir); err != nil {
		return nil, err
	}
	if err := refuseSynced(dir, o); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	return lockFolder(dir)
}

const formerKeys = "former-keys"

// formerKeyDir returns the folder for the key of a predecessor of this device.
func formerKeyDir(dir string, id oplog.DeviceID) string {
	return filepath.Join(dir, formerKeys, id.String()[:16])
}

// formerKeyDirs returns the key folders of this device's predecessors.
func formerKeyDirs(dir string) []string {
	entries, err := os.ReadDir(filepath.Join(dir, formerKeys))
	if err != nil {
		return nil
	}
	var paths []string
	for _, e := range entries {
		paths = append(paths, filepath.Join(dir, formerKeys, e.Name()))
	}
	return paths
}

const nextKeys = "keys-next"

// swapKeys makes the next key the current one if the database names it. This also completes an interrupted restore or
// change of key.
func swapKeys(dir string, self core.DeviceID) error {
	next, err := identity.Inspect(filepath.Join(dir, nextKeys))
	if errors.Is(err, identity.ErrNoDevice) || err == nil && core.DeviceID(next.Device) != self {
		return nil
	}
	if err != nil {
		return err
	}
	if err := swap(dir, self); err != nil {
		// Another process may have done so at the same moment.
		if now, again := identity.Inspect(filepath.Join(dir, keysName)); again != nil || core.DeviceID(now.Device) != self {
			return err
		}
	}
	return syncDir(dir)
}

func swap(dir string, self core.DeviceID) error {
	if old, err := identity.Inspect(filepath.Join(dir, keysName)); err == nil {
		if core.DeviceID(old.Device) == self {
			return nil
		}
		if err := moveKey(filepath.Join(dir, keysName), formerKeyDir(dir, old.Device)); err != nil {
			return err
		}
	}
	return disk.Rename(filepath.Join(dir, nextKeys), filepath.Join(dir, keysName))
}

func moveKey(from, to string) error {
	if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
		return err
	}
	if err := identity.Belong(filepath.Dir(to)); err != nil {
		return err
	}
	return disk.Rename(from, to)
}

// Protection returns how this device's key is protected on disk, or WayPlain if there is no key.
func (s *Store) Protection() (identity.Way, error) {
	file, err := identity.Inspect(filepath.Join(s.dir, keysName))
	if errors.Is(err, identity.ErrNoDevice) {
		return identity.WayPlain, nil
	}
	return file.Way, db.Explain(err)
}

// SetPassphrase encrypts this device's current and former keys with a passphrase, which Open then needs. With an empty
// passphrase the vault protects them or, without a vault, only the file permissions. It fails with Invalid if the
// passphrase is too short, and with Locked if it is empty and the vault forgets. After any error the current key is
// unchanged.
func (s *Store) SetPassphrase(_ context.Context, passphrase string) error {
	release, err := lockFolder(s.dir)
	if err != nil {
		return db.Explain(err)
	}
	defer release()
	self := s.device()
	if self == nil {
		return errReadOnlyCopy
	}
	file, err := identity.Inspect(filepath.Join(s.dir, keysName))
	if err != nil {
		return db.Explain(err)
	}
	if file.Device != self.ID() {
		return core.Errorf(core.Changed, "This computer's security key has changed since you opened Settle. "+
			"Close Settle and open it again, then set the passphrase.")
	}
	next := &keyLocks{passphrase: passphrase, vault: s.locks.vault, forgetful: s.locks.forgetful}
	for _, dir := range formerKeyDirs(s.dir) {
		_ = s.locks.relock(dir, next) // one that cannot be opened stays as it is
	}
	if err := s.locks.relock(filepath.Join(s.dir, keysName), next); err != nil {
		return db.Explain(err)
	}
	s.locks.mu.Lock()
	s.locks.passphrase = passphrase
	s.locks.mu.Unlock()
	if s.Recovery().Locked && !s.isKeyProtected() {
		_ = s.UnlockRecovery() // the lock no longer protects it, but it can still be moved if this fails
	}
	return nil
}

// leaveForgetfulVault moves a key from the vault to the passphrase, while the vault still has its secret.
func (s *Store) leaveForgetfulVault(ctx context.Context) error {
	if !s.locks.forgetful || s.device() == nil {
		return nil
	}
	if way, err := s.Protection(); err != nil || way != identity.WaySecret {
		return err
	}
	if s.locks.passphrase == "" {
		return needsPassphrase()
	}
	return s.SetPassphrase(ctx, s.locks.passphrase)
}

// relock encrypts the key in dir again, using next.
func (l *keyLocks) relock(dir string, next *keyLocks) error {
	file, err := identity.Inspect(dir)
	if err != nil || file.Way == identity.WaySecret && next.passphrase == "" {
		return err
	}
	d, err := l.open(dir)
	if err != nil {
		return err
	}
	lock, err := next.lockToSave(d.ID())
	if err != nil {
		return err
	}
	if err := passphraseError(identity.Protect(dir, d, lock)); err != nil {
		return err
	}
	if file.Way == identity.WaySecret {
		_ = l.vault.Forget(d.ID().String()) // a leftover secret no longer opens anything
	}
	return nil
}

// passphraseError converts ErrWeakPassphrase into a message that states the requirements.
func passphraseError(err error) error {
	if !errors.Is(err, identity.ErrWeakPassphrase) {
		return err
	}
	e := core.Errorf(core.Invalid, "The passphrase must be 12 to 200 characters. Try 4 words that you can remember.").On("passphrase")
	e.Err = err
	return e
}
