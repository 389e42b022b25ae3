package sqlite

import (
	"context"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"time"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
)

// An older Settle refuses migrated data, so the data is copied first. file_copies.go says for how long.
const updateCopyName = "before-update.db"

// ErrNewer is the cause of the error with which data from a newer Settle is refused.
var ErrNewer = errors.New("the data is from a newer version")

var errOpenElsewhere = core.Errorf(core.Unavailable,
	"Settle has been updated. To continue, close any other Settle windows and stop settlectl if it is running.")

// CopyBeforeUpdate returns the copy that was made before the data in dir was last migrated. [Restore] accepts it.
func CopyBeforeUpdate(dir string) (path string, made time.Time, ok bool) {
	path = filepath.Join(dir, updateCopyName)
	info, err := os.Stat(path)
	if err != nil {
		return "", time.Time{}, false
	}
	return path, info.ModTime(), true
}

// openMigrated opens the file, and migrates it if no other process has it open. Two new programs that start together
// are in each other's way, so each tries again after a random pause.
func openMigrated(path string, o Options) (w *db.Writer, pool *db.Pool, err error) {
	for range 8 {
		w, pool, err = db.Open(path, func(c *db.Conn) error { return update(c, path, o) })
		if !errors.Is(err, errOpenElsewhere) {
			break
		}
		time.Sleep(rand.N(100 * time.Millisecond))
	}
	return w, pool, err
}

// update brings the file into this version's form. A process of another version would go on writing the old one.
func update(c *db.Conn, path string, o Options) error {
	last, err := schemaOf(c)
	if err != nil {
		return err
	}
	if last == 0 {
		if err := migrate(c); err != nil {
			return err
		}
		return saveFirstSettings(c, o)
	}
	_, current, err := dueMigrations(c)
	if err != nil {
		return err
	}
	var foldedBy int // 0 while a rebuild is due
	if err := c.Row("SELECT coalesce(max(rules), 0) FROM meta", &foldedBy); err != nil {
		return err
	}
	if current && (foldedBy == rules || foldedBy == 0) {
		return nil
	}
	alone, err := db.Alone(c, func() error {
		if current {
			return c.Script("UPDATE meta SET rules = 0") // other processes of this version may now open it
		}
		if filepath.Base(path) == fileName { // a backup that is being restored is a copy already
			if err := copyBeforeUpdate(c, filepath.Dir(path)); err != nil && !db.IsFull(err) {
				return err
			}
		}
		return migrate(c)
	})
	if err == nil && !alone {
		return errOpenElsewhere
	}
	return err
}

func saveFirstSettings(c *db.Conn, o Options) error {
	for key, value := range o.FirstSettings {
		if err := c.Exec(`INSERT OR REPLACE INTO setting (key, value) VALUES (?, ?)`, []any{key, value}); err != nil {
			return err
		}
	}
	return nil
}

func copyBeforeUpdate(c *db.Conn, dir string) error {
	path := filepath.Join(dir, updateCopyName)
	part := path + ".part"
	if err := errors.Join(removeDatabase(path), removeDatabase(part)); err != nil {
		return err
	}
	err := db.Copy(context.Background(), part, c, nil)
	if err == nil {
		err = syncFile(part)
	}
	if err == nil {
		err = disk.Rename(part, path)
	}
	return errors.Join(err, removeDatabase(part))
}
