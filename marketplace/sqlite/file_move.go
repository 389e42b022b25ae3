package sqlite

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
)

// sharingStatusName is the file in which app/replication lists the system's peers.
const sharingStatusName = "replication.json"

// Move moves a closed system to another folder on the same disk, and leaves all other files where they are. It fails
// with Unavailable if the system is open, and with Refused if it would overwrite a file. After a failure nothing has
// moved. After a crash, calling it again finishes the move.
func Move(from, to string) error {
	release, err := lockFolder(from)
	if err != nil {
		return db.Explain(err)
	}
	defer release()
	if !Exists(from) && !onDisk(filepath.Join(from, keysName)) {
		return noSystem(from)
	}
	if Exists(from) && inUse(filepath.Join(from, fileName)) { // this also merges the WAL into the database
		return core.Errorf(core.Unavailable,
			"Another Settle window or command is using %s. Close it and try again.", from)
	}
	if err := os.MkdirAll(to, 0o700); err != nil {
		return db.Explain(err)
	}
	// The database goes last, because it marks the system as present.
	err = moveFiles(from, to, []string{
		sharingStatusName, updateCopyName, RecoveryName, lockedRecoveryName, formerKeys, nextKeys, keysName, fileName + "-wal", fileName,
	})
	if err != nil {
		return db.Explain(err)
	}
	return db.Explain(errors.Join(syncDir(to), syncDir(from)))
}

// moveFiles moves all of the named files that exist, or none.
func moveFiles(from, to string, names []string) error {
	if len(names) == 0 {
		return nil
	}
	source, target := filepath.Join(from, names[0]), filepath.Join(to, names[0])
	if _, err := os.Lstat(source); errors.Is(err, fs.ErrNotExist) {
		return moveFiles(from, to, names[1:])
	}
	if _, err := os.Lstat(target); err == nil {
		return hasSystem(to)
	}
	if err := disk.Rename(source, target); err != nil {
		return err
	}
	if err := moveFiles(from, to, names[1:]); err != nil {
		return errors.Join(err, disk.Rename(target, source))
	}
	return nil
}
