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

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/identity"
)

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
func (r Restoring) fetch(ctx context.Context, file, to string) (missing string, err error) {
	if file, err = dataFileAt(file); err != nil {
		return "", err
	}
	log := file + "-wal"
	before, err := stampsOf(file, log)
	if err != nil {
		return "", err
	}
	withLog := before[1].size > 0
	err = r.fetchPages(ctx, file, to, withLog)
	if after, err := stampsOf(file, log); err != nil || after != before {
		return "", errors.Join(err, core.Errorf(core.Unavailable, "You cannot restore from %s while Settle "+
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
		if err := r.fetchPages(ctx, file, to, false); err != nil {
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
			return "", core.Errorf(core.NotFound, "The folder %s does not contain a file called %s. "+
				"Choose the backup file instead.", path, fileName)
		}
		path = inside
	}
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return "", core.Errorf(core.NotFound, "There is no file at %s. Check the name of the backup.", path)
	case errors.Is(err, fs.ErrPermission):
		return "", mayNotRead(path)
	case err == nil && !disk.IsOrdinaryFile(info.Mode()):
		return "", core.Errorf(core.Invalid, "%s is not a backup file. Choose the backup file instead.", path)
	}
	return path, err
}

func mayNotRead(path string) error {
	return core.Errorf(core.Unavailable, "You do not have permission to read %s. "+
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
func (r Restoring) fetchPages(ctx context.Context, file, to string, withLog bool) error {
	if err := removeDatabase(to); err != nil {
		return err
	}
	if withLog {
		if err := copyFile(ctx, file+"-wal", to+"-wal", nil, nil); err != nil {
			return err
		}
	}
	dir := filepath.Dir(to)
	keys, locked := r.Options.locks(dir).decryptionKeys(dir)
	if r.root != nil {
		keys = append(append(keys, r.root.Rings...), r.root.Backups)
	}
	switch err := copyFile(ctx, file, to, keys, r.Progress); {
	case errors.Is(err, identity.ErrNotForYou):
		return r.noKey(locked)
	case errors.Is(err, identity.ErrDamaged):
		return badBackup(errors.Join(db.ErrDamaged, err))
	case err != nil:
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

// noKey says what is needed to open an encrypted backup.
func (r Restoring) noKey(locked error) error {
	switch {
	case r.root != nil && r.root.IsReplacement():
		return core.Errorf(core.Invalid, "This recovery file does not open the backup. It only opens backups that were made after "+
			"their owner agreed to use it. Nothing was changed. Try a later backup, or the first recovery file.")
	case r.root != nil:
		return core.Errorf(core.Invalid, "This recovery file does not open the backup, so they may be for "+
			"different systems. Nothing was changed. Use the file that was created when this system was set up.")
	case locked != nil:
		return locked
	}
	return core.Errorf(core.Refused, "This backup is encrypted, and this computer does not have its key. "+
		"Nothing was changed. If you are a host or volunteer, ask your Settle registrar (who manages access) for a new invitation, "+
		"which brings back your records. Otherwise, ask them for your scheme’s recovery file, and restore again with it "+
		"(--recovery in settlectl).")
}

// copyFile copies a file, and decrypts it if it is an encrypted backup. Only the owner can read the copy.
func copyFile(ctx context.Context, from, to string, keys []identity.Key, progress Progress) (err error) {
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
	watched := &disk.Reader{From: in}
	defer func() {
		if watched.Err != nil {
			err = computer.Unreadable(from, watched.Err)
		}
	}()
	pages, err := openBackup(watched, keys)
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
		_, err := io.CopyN(out, pages, atOnce)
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
		e := core.Errorf(core.Damaged, "This file is not a complete Settle backup. Nothing was changed. "+
			"Use another backup, or join again with a new invitation.")
		e.Err = err
		return e
	}
	return err
}

// inWALMode reports whether a database is in WAL mode. A live database is; a backup of any version is not.
func inWALMode(file string) (bool, error) {
	f, err := os.Open(file)
	if err != nil {
		return false, err
	}
	var header [20]byte
	if _, err = f.ReadAt(header[:], 0); err != nil {
		err = computer.Unreadable(file, err)
	}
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
