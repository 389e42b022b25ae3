package sqlite

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"runtime"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/identity"
)

// Progress reports how much of a long job is done. It is called from the job's goroutine and must be quick.
type Progress func(done, total int)

// ErrBackedUpDamage means that a backup was saved, because it may be the only copy of some work, but that it must not
// replace an earlier one.
var ErrBackedUpDamage = errors.New("the backup has damaged records")

// snapshotName is the unencrypted copy from which a backup is made. It never leaves the data folder.
const snapshotName = "snapshot.db"

// Backup writes an encrypted snapshot of the data to a new file while others keep reading and writing. On return the
// file is on disk, and its records have been checked. No key in it opens without a recovery file. Backup fails with Refused if the file exists, with
// Unavailable if it cannot be written, and with [ErrBackedUpDamage].
func (s *Store) Backup(ctx context.Context, file string, progress Progress) error {
	return db.Explain(s.backup(ctx, file, progress))
}

func (s *Store) backup(ctx context.Context, file string, progress Progress) error {
	if onDisk(file) {
		return core.Errorf(core.Refused, "There is already a file at %s. Choose another name for the backup.", file)
	}
	var copied snapshot
	defer copied.discard()
	var lock backupLock
	var sound bool
	err := s.ask(ctx, func(a *asking) (err error) {
		if lock.readers, err = a.backupReaders(ctx); err != nil {
			return err
		}
		if err := a.addSpare(ctx, &lock); err != nil {
			return err
		}
		if err := copied.take(ctx, s, a.querier.(reader).Conn, progress); err != nil {
			return err
		}
		sound, err = s.isLogSound(ctx, a.querier)
		return err
	})
	if err != nil {
		return err
	}
	if err := saveBackup(file, copied.pages, lock); err != nil || sound {
		return err
	}
	e := core.Errorf(core.Damaged, "Settle has saved a backup, but some records on this computer are damaged. "+
		"Keep your earlier backups. %s", adviceRestore)
	e.Err = ErrBackedUpDamage
	return e
}

// backupReaders returns this computer's key, and the key in the recovery file. Removing the founder's computer can void
// that ring's entry, but the file still opens it.
func (a *asking) backupReaders(ctx context.Context) (readers []identity.Recipient, _ error) {
	if self := a.s.device(); self != nil {
		readers = append(readers, self.Recipient())
	}
	rings, err := a.s.readableRings(ctx, a.querier, a.sys)
	for _, r := range rings {
		if r.For.Ring == core.RingRecovery && r.Made.Device == a.sys.Founded.Device {
			readers = append(readers, identity.Recipient(r.Recipient))
		}
	}
	return readers, err
}

// saveBackup gives the file its name only once it is on the disk.
func saveBackup(file string, pages io.Reader, lock backupLock) error {
	part := file + ".part"
	if err := removeIfExists(part); err != nil { // left by an interrupted backup
		return err
	}
	err := writeBackup(part, pages, lock)
	if err == nil {
		err = disk.RenameOrCopy(part, file)
	}
	if err != nil {
		return errors.Join(err, removeIfExists(part))
	}
	return syncDir(filepath.Dir(file))
}

// snapshot is a consistent copy of the data file.
type snapshot struct {
	pages io.Reader

	file    *os.File // nil if it is in memory
	path    string
	release func() // the lock on path
}

// take uses memory if the disk is full or another backup is being made, because neither may stop a backup.
func (c *snapshot) take(ctx context.Context, s *Store, from *db.Conn, progress Progress) (err error) {
	if c.claim(s) {
		if err = db.Copy(ctx, c.path, from, progress); err == nil {
			c.file, err = os.Open(c.path)
			c.pages = c.file
			return err
		}
		if ctx.Err() != nil || isDamage(err) {
			return err
		}
		c.discard()
	}
	pages, err := db.CopyToMemory(from)
	c.pages = bytes.NewReader(pages)
	return err
}

// claim locks the snapshot's file, and removes any that a crash left.
func (c *snapshot) claim(s *Store) bool {
	release, ok, _ := s.Lock("snapshot") // the caller can do without the file
	if ok {
		c.path, c.release = filepath.Join(s.dir, snapshotName), release
	}
	return ok && removeDatabase(c.path) == nil
}

func (c *snapshot) discard() {
	if c.file != nil {
		_ = c.file.Close() // it was only read
	}
	if c.release != nil {
		_ = removeDatabase(c.path) // the next start tries again
		c.release()
	}
	*c = snapshot{}
}

// discardLeftSnapshot removes the snapshot of an interrupted backup, which an erasure would not reach.
func (s *Store) discardLeftSnapshot() {
	if onDisk(filepath.Join(s.dir, snapshotName)) {
		var left snapshot
		left.claim(s)
		left.discard()
	}
}

func removeIfExists(path string) error {
	if err := os.Remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}

// syncFile makes a file's content durable.
func syncFile(path string) error {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}

// syncDir makes a rename within dir durable. Windows has no such call, and needs none.
func syncDir(dir string) error {
	if runtime.GOOS == "windows" {
		return nil
	}
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}
