package sqlite

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"settle.example/settle/internal/filekind"
	"settle.example/settle/internal/rename"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/identity"
)

// Restoring holds the options for Restore.
type Restoring struct {
	Recovery   string // the recovery file, where this device's old key is lost
	Passphrase string // of the recovery file
	Progress   Progress
	Options    Options
}

// Restored is the result of Restore.
type Restored struct {
	// MayWrite is false if neither the old key nor a recovery file was available; Sentence then says what to do.
	// Otherwise Sentence says what no backup can restore. It starts with any warning about this backup.
	MayWrite bool
	Sentence string
	// Kept is the new path of the previous database, or empty if there was none.
	Kept string
}

const restoringName = "settle.db.restoring"

// sinceTheBackup explains that work done after the backup returns only if a peer holds it.
const sinceTheBackup = "Your data has been restored from the backup. Any later changes that you shared will be restored " +
	"from the other computers. Once you have connected, check your latest work. If any changes were not shared and are missing, enter them again."

// Restore restores a backup into dir. The source is a file from Backup, a copied database with its WAL, or a data
// folder. The store gets a new device identity for the same person, so that no sequence number of the old log is used
// twice. The old key names the new one if it is still in the folder; otherwise the recovery file does. With neither,
// the store is read-only. An existing database, damaged or not, is kept under another name. Restore fails with Damaged
// if the backup is corrupt, and with Unavailable if Settle has the folder open.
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
	missing, err := fetch(ctx, file, coming, r.Progress)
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
	if err := rename.Retry(coming, filepath.Join(dir, fileName)); err != nil {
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
	done := Restored{MayWrite: s.device() != nil, Sentence: why, Kept: kept}
	if done.MayWrite {
		done.Sentence = sinceTheBackup + s.leftToDo(ctx)
	}
	if done.MayWrite && r.Recovery != "" { // whoever has the file may name registrars
		err := s.Recover(ctx, r.Recovery, r.Passphrase)
		if err != nil && !errors.Is(err, marketplace.ErrRefused) {
			return s, done, err
		}
	}
	if missing != "" {
		done.Sentence = missing + " " + done.Sentence
	}
	return s, done, nil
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

// Warnings for a database that was copied by hand instead of backed up.
const (
	msgNoWAL = "Settle only found %s, so your latest changes may be missing. " +
		"Check the original folder for a file called %s. If it is there, copy both files into one folder and restore again."
	msgTruncatedWAL = "The file %s is incomplete, so your latest changes may be missing. " +
		"If the original file is complete, copy it again and then repeat the restore."
	msgForeignWAL = "Settle did not use %s because it does not match the data file in the same folder. " +
		"If you have the right file, put it in that folder and restore again."
)

// fetch copies a backup, checkpoints its WAL into the copy if it has one, and checks every page. It only reads the
// source, and ignores SQLite's other side files. missing is a warning about data that may be absent.
func fetch(ctx context.Context, file, to string, progress Progress) (missing string, err error) {
	if file, err = dataFileAt(file); err != nil {
		return "", err
	}
	log := file + "-wal"
	before, err := stampsOf(file, log)
	if err != nil {
		return "", err
	}
	withLog := before[1].size > 0
	err = fetchPages(ctx, file, to, withLog, progress)
	if after, err := stampsOf(file, log); err != nil || after != before {
		return "", errors.Join(err, marketplace.Errorf(marketplace.Unavailable, "You cannot restore from %s while Settle "+
			"is using it. Close Settle, or make a backup with settlectl backup. Then try again.", file))
	}
	switch {
	case err == nil && withLog:
		if truncated, err := walTruncated(log); err != nil || truncated {
			return fmt.Sprintf(msgTruncatedWAL, filepath.Base(log)), err
		}
	case err == nil:
		live, err := inWALMode(file)
		if err != nil || live {
			return fmt.Sprintf(msgNoWAL, filepath.Base(file), filepath.Base(log)), err
		}
	case withLog && isDamage(err):
		if err := fetchPages(ctx, file, to, false, progress); err != nil {
			return "", err
		}
		return fmt.Sprintf(msgForeignWAL, filepath.Base(log)), nil
	}
	return "", err
}

// dataFileAt returns path or, if that is a folder, the database in it.
func dataFileAt(path string) (string, error) {
	info, err := os.Stat(path)
	if err == nil && info.IsDir() {
		inside := filepath.Join(path, fileName)
		if info, err = os.Stat(inside); errors.Is(err, fs.ErrNotExist) {
			return "", marketplace.Errorf(marketplace.NotFound, "The folder %s does not contain a file called %s. "+
				"Choose the backup file instead.", path, fileName)
		}
		path = inside
	}
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return "", marketplace.Errorf(marketplace.NotFound, "There is no file at %s. Check the name of the backup.", path)
	case errors.Is(err, fs.ErrPermission):
		return "", mayNotRead(path)
	case err == nil && !filekind.IsOrdinary(info.Mode()):
		return "", marketplace.Errorf(marketplace.Invalid, "%s is not a backup file. Choose the backup file instead.", path)
	}
	return path, err
}

func mayNotRead(path string) error {
	return marketplace.Errorf(marketplace.Unavailable, "You do not have permission to read %s. "+
		"Ask the person who made the backup for access, or copy it to a folder you can read.", path)
}

// stamp is a file's size and modification time, for detecting changes.
type stamp struct {
	size int64
	at   time.Time
}

// stampsOf returns the stamps of a database and its WAL. A missing WAL has the zero stamp.
func stampsOf(file, log string) (stamps [2]stamp, err error) {
	for i, path := range []string{file, log} {
		info, err := os.Stat(path)
		switch {
		case err == nil:
			stamps[i] = stamp{info.Size(), info.ModTime()}
		case i == 0 || !errors.Is(err, fs.ErrNotExist):
			return stamps, err
		}
	}
	return stamps, nil
}

// fetchPages copies a backup, and optionally its WAL, into a single checked file.
func fetchPages(ctx context.Context, file, to string, withLog bool, progress Progress) error {
	if err := removeDatabase(to); err != nil {
		return err
	}
	if withLog {
		if err := copyFile(ctx, file+"-wal", to+"-wal", nil); err != nil {
			return err
		}
	}
	if err := copyFile(ctx, file, to, progress); err != nil {
		return err
	}
	c, err := db.Connect(to, "_synchronous=FULL")
	if err != nil {
		return badBackup(err)
	}
	// The backup is a single file, without a WAL.
	err = c.Script("PRAGMA journal_mode = DELETE")
	present := 0
	if err == nil {
		present, err = schemaOf(c)
	}
	if err == nil && present == 0 {
		err = db.ErrDamaged
	}
	if err == nil {
		err = db.CheckPages(c, "integrity_check")
	}
	return badBackup(errors.Join(err, c.Close()))
}

// copyFile copies a file. Only the owner can read the copy.
func copyFile(ctx context.Context, from, to string, progress Progress) (err error) {
	in, err := os.Open(from)
	if errors.Is(err, fs.ErrPermission) {
		return mayNotRead(from)
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, in.Close()) }()
	info, err := in.Stat()
	if err != nil {
		return err
	}
	out, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, out.Close()) }()
	const atOnce = 2 << 20
	for done := int64(0); ; done += atOnce {
		if err := ctx.Err(); err != nil {
			return err
		}
		_, err := io.CopyN(out, in, atOnce)
		if progress != nil {
			progress(int(min(done+atOnce, info.Size())>>10), int(info.Size()>>10))
		}
		if errors.Is(err, io.EOF) {
			return errors.Join(out.Sync(), identity.Belong(to))
		}
		if err != nil {
			return err
		}
	}
}

// badBackup rewords a Damaged error, so that it refers to the backup.
func badBackup(err error) error {
	if isDamage(err) {
		e := marketplace.Errorf(marketplace.Damaged, "This file is not a complete Settle backup. Nothing was changed. "+
			"Use another backup, or join again with a new invitation.")
		e.Err = err
		return e
	}
	return err
}

// inWALMode reports whether a database is in WAL mode. A live database is; a file from Backup is not.
func inWALMode(file string) (bool, error) {
	f, err := os.Open(file)
	if err != nil {
		return false, err
	}
	var header [20]byte
	_, err = f.ReadAt(header[:], 0)
	return header[18] == 2, errors.Join(err, f.Close())
}

// walTruncated reports whether a WAL ends inside a transaction. In its 32-byte header, bytes 8 to 11 are the page size and 16
// to 23 a salt. In each frame's 24-byte header, bytes 4 to 7 are zero except in a commit frame, and 8 to 15 repeat the
// salt unless the frame is stale.
func walTruncated(log string) (truncated bool, err error) {
	f, err := os.Open(log)
	if err != nil {
		return false, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	info, err := f.Stat()
	if err != nil {
		return false, err
	}
	var header [32]byte
	if _, err := f.ReadAt(header[:], 0); err != nil {
		return true, nil
	}
	frame := int64(binary.BigEndian.Uint32(header[8:])) + 24
	for at := int64(32); at < info.Size(); at += frame {
		var head [24]byte
		if _, err := f.ReadAt(head[:], at); errors.Is(err, io.EOF) {
			return truncated, nil // the rest is shorter than a frame header
		} else if err != nil {
			return false, err
		}
		if string(head[8:16]) != string(header[16:24]) {
			return false, nil
		}
		truncated = binary.BigEndian.Uint32(head[4:]) == 0 || at+frame > info.Size()
	}
	return truncated, nil
}
