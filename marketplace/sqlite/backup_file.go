package sqlite

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/identity"
)

// A backup is this line, and then an age file of the database. Up to 0.12.0, it was the database itself.
const (
	backupHead    = "settle backup 1\n"
	anyBackupHead = "settle backup "
)

func writeBackup(path string, pages io.Reader, readers []identity.Recipient) (err error) {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	if _, err := file.WriteString(backupHead); err != nil {
		return err
	}
	encrypted, err := identity.EncryptFile(file, readers)
	if err != nil {
		return err
	}
	if _, err := io.Copy(encrypted, pages); err != nil {
		return err
	}
	return errors.Join(encrypted.Close(), file.Sync(), identity.Belong(path))
}

// CheckBackup decrypts a backup that this computer has just saved, which fails if any byte is not as it was written. It
// calls stepped after each megabyte, and stops if that fails. It does not use the database, so a slow drive holds up nothing.
func (s *Store) CheckBackup(path string, stepped func() error) (err error) {
	self := s.device()
	if self == nil { // only the recovery file opens a read-only computer's backup
		return nil
	}
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	pages, err := openBackup(file, []identity.Key{self.Key()})
	for err == nil {
		if _, err = io.CopyN(io.Discard, pages, 1<<20); err == nil {
			err = stepped()
		}
	}
	switch {
	case errors.Is(err, io.EOF):
		return nil
	case errors.Is(err, identity.ErrDamaged), errors.Is(err, identity.ErrNotForYou):
		return core.Errorf(core.Unavailable, "Settle could not read the backup that it had just saved in %s. "+
			"Choose another drive.", filepath.Dir(path))
	}
	return err
}

// openBackup returns the database in a backup of any version, or in a copied data file. It fails with
// [identity.ErrNotForYou] if none of the keys fits.
func openBackup(file io.Reader, keys []identity.Key) (io.Reader, error) {
	r := bufio.NewReader(file)
	head, _ := r.Peek(len(backupHead)) // a short file is found to be damaged later
	if !bytes.HasPrefix(head, []byte(anyBackupHead)) {
		return r, nil
	}
	if string(head) != backupHead {
		return nil, core.Errorf(core.Unavailable, "This backup was made by a newer version of Settle. "+
			"Install the latest version, then restore it again.")
	}
	if _, err := r.Discard(len(backupHead)); err != nil {
		return nil, db.ErrDamaged
	}
	return identity.DecryptFile(r, keys...)
}
