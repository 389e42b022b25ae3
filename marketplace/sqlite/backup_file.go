package sqlite

import (
	"bufio"
	"bytes"
	"encoding/base64"
	"errors"
	"io"
	"os"
	"path/filepath"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
)

// A backup is one of these lines, and then an age file of the database. Up to 0.12.0, it was the database itself.
const (
	backupHead    = "settle backup 1\n"
	spareHead     = "settle backup 2\n" // the next line is a sealed [identity.Spare], in base64
	anyBackupHead = "settle backup "

	maxSpareLine = 1 << 20
)

// backupLock says who can restore a backup.
type backupLock struct {
	readers []identity.Recipient
	spare   []byte // only if a new recovery file is among the readers
}

func (l backupLock) head() string {
	if l.spare == nil {
		return backupHead
	}
	return spareHead + base64.StdEncoding.EncodeToString(l.spare) + "\n"
}

func writeBackup(path string, pages io.Reader, lock backupLock) (err error) {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	if _, err := file.WriteString(lock.head()); err != nil {
		return err
	}
	encrypted, err := identity.EncryptFile(file, lock.readers)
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
	r := bufio.NewReaderSize(file, maxSpareLine)
	head, _ := r.Peek(len(backupHead)) // a short file is found to be damaged later
	if !bytes.HasPrefix(head, []byte(anyBackupHead)) {
		return r, nil
	}
	if _, err := readBackupHead(r); err != nil {
		return nil, err
	}
	return identity.DecryptFile(r, keys...)
}

// readBackupHead reads what precedes the age file. spare is nil if the backup has none.
func readBackupHead(r *bufio.Reader) (spare []byte, _ error) {
	head, err := r.ReadSlice('\n')
	switch {
	case err != nil:
		return nil, identity.ErrDamaged
	case string(head) == backupHead:
		return nil, nil
	case string(head) != spareHead:
		return nil, core.Errorf(core.Unavailable, "This backup was made by a newer version of Settle. "+
			"Install the latest version, then restore it again.")
	}

	line, err := r.ReadSlice('\n')
	if err == nil {
		spare, err = base64.StdEncoding.AppendDecode(nil, line)
	}
	if err != nil {
		return nil, identity.ErrDamaged
	}
	return spare, nil
}

// spareIn opens the spare key of a backup that a new recovery file has just opened.
func spareIn(path string, key identity.Key) (_ *identity.Spare, err error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, computer.Unreadable(path, err)
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	watched := &disk.Reader{From: file}
	sealed, _ := readBackupHead(bufio.NewReaderSize(watched, maxSpareLine)) // without one, the backup is read-only
	if watched.Err != nil {
		return nil, computer.Unreadable(path, watched.Err)
	}
	if spare, err := identity.OpenSpare(sealed, key); err == nil {
		return &spare, nil
	}
	return nil, nil
}
