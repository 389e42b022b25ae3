package sqlite

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/identity"
)

// clearLostFile makes room for a new data file if the folder's is missing, empty or damaged. It returns where the remains
// are now. It changes nothing in any other folder.
func clearLostFile(ctx context.Context, dir string, i *identity.Invitation, o Options) (kept string, err error) {
	if Exists(dir) && !damaged(ctx, dir, o) {
		return "", nil
	}
	if err := refuseUsed(dir, i); err != nil {
		return "", err
	}
	// The old key opens this person's details, and its passphrase must protect the new key too.
	_, err = o.locks(dir).open(filepath.Join(dir, keysName))
	if errors.Is(err, core.ErrLocked) ||
		core.CodeOf(err) == core.Unavailable && !errors.Is(err, identity.ErrNoSecret) {
		return "", err
	}
	if running(dir) {
		return "", errFolderInUse(dir)
	}
	return setAside(dir, o.time())
}

// damaged reports whether the data file is proven to be corrupt, or holds no system although a key was made for it.
func damaged(ctx context.Context, dir string, o Options) bool {
	c, err := db.Connect(filepath.Join(dir, fileName), "mode=ro") // a writer would merge the WAL into the file
	if err != nil {
		return isDamage(err)
	}
	_, _, err = dueMigrations(c)
	if _, notOurs := errors.AsType[*core.Error](err); notOurs { // a newer version's, or another program's
		_ = c.Close() // it was only read
		return false
	}
	if err == nil {
		err = db.CheckPages(c, "integrity_check")
	}
	if err = errors.Join(err, c.Close()); err != nil {
		return isDamage(err)
	}
	s, err := openFile(dir, o)
	if err != nil {
		return isDamage(err)
	}
	err = s.readers.look(ctx, func(q querier) error {
		m, err := readMeta(ctx, q)
		if err != nil {
			return err
		}
		return checkTip(ctx, q, m.self)
	})
	if errors.Is(err, errNotFounded) {
		err = noSystem(dir)
	}
	return isDamage(errors.Join(err, s.Close()))
}

func isDamage(err error) bool { return errors.Is(db.Explain(err), core.ErrDamaged) }

// Kept returns the new path of the damaged data file that Join replaced with this one, or "" if there was none.
func (s *Store) Kept() string { return s.kept }

// setAside renames what there is of the folder's database and its side files.
func setAside(dir string, now time.Time) (kept string, err error) {
	path := filepath.Join(dir, fileName)
	to := asideName(path, now)
	for _, tail := range databaseSuffixes {
		switch err := disk.Rename(path+tail, to+tail); {
		case err == nil && kept == "":
			kept = to + tail
		case err != nil && !errors.Is(err, fs.ErrNotExist):
			return "", err
		}
		_ = os.Chtimes(to+tail, time.Now(), time.Now()) // its 30 days start now; it may not exist
	}
	return kept, nil
}

func errFolderInUse(dir string) error {
	return core.Errorf(core.Unavailable, "Settle is using %s. Close Settle, and stop settlectl node "+
		"if it is running. Then try again.", dir)
}

// running reports whether a window or a node has the folder open. SQLite cannot tell once the file is damaged or deleted.
func running(dir string) bool {
	return slices.ContainsFunc([]string{"window.lock", "replication.lock"}, func(name string) bool {
		path := filepath.Join(dir, name)
		if !onDisk(path) {
			return false
		}
		release, free, err := db.LockFile(path)
		if free {
			release()
		}
		return err == nil && !free
	})
}

// asideName returns an unused name under which to keep path.
func asideName(path string, now time.Time) string {
	dated := path + asideMark + now.UTC().Format(asideLayout)
	name := dated
	for n := 2; onDisk(name) || onDisk(name+"-wal"); n++ {
		name = fmt.Sprint(dated, "-", n)
	}
	return name
}

func onDisk(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// newKey creates the key for a new log. Any key in the folder may have signed a log already, so it becomes a former key.
func (s *Store) newKey() (*identity.Device, error) {
	for _, name := range []string{keysName, nextKeys} {
		if err := retireKey(s.dir, name, s.now()); err != nil {
			return nil, err
		}
	}
	return s.locks.create(filepath.Join(s.dir, keysName))
}

// retireKey moves the key folder of that name, if it holds a key, to the former keys.
func retireKey(dir, name string, now time.Time) error {
	from := filepath.Join(dir, name)
	key, err := identity.Inspect(from) // a damaged key is kept under the zero id
	if errors.Is(err, identity.ErrNoDevice) {
		return nil
	}
	to := formerKeyDir(dir, key.Device)
	if onDisk(to) {
		to = asideName(to, now)
	}
	return moveKey(from, to)
}

// usedMarker names an empty file beside the key that used an invitation. The marker outlasts the data file.
func usedMarker(keyDir string, i *identity.Invitation) string {
	return filepath.Join(keyDir, fmt.Sprintf("invitation-%.16s-%d", i.Inviter.String(), i.Seq))
}

func markUsed(dir string, i *identity.Invitation) error {
	path := usedMarker(filepath.Join(dir, keysName), i)
	if err := os.WriteFile(path, nil, 0o600); err != nil {
		return err
	}
	return identity.Belong(path)
}

// refuseUsed refuses an invitation that a key in this folder has used. A second use that reached the others by transfer
// file would suspend all the work done under the first.
func refuseUsed(dir string, i *identity.Invitation) error {
	for _, keyDir := range append(formerKeyDirs(dir), filepath.Join(dir, keysName)) {
		if onDisk(usedMarker(keyDir, i)) {
			return core.Errorf(core.Invalid, "You have already used this invitation, and it only works once. "+
				"Ask your Settle registrar (who manages access) to add a computer for you. Nothing has been changed.").On("invitation")
		}
	}
	return nil
}
