package db

import (
	"errors"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"settle.example/settle/sync/identity"
)

// Open opens or creates the file, and calls migrate before any other use.
func Open(path string, migrate func(*Conn) error) (*Writer, *Pool, error) {
	if err := keepPrivate(path); err != nil {
		return nil, nil, err
	}
	w, err := openWriter(writerDSN(path), migrate)
	if err != nil {
		return openFull(path, migrate, err)
	}
	return w, &Pool{dsn: readerDSN(path)}, nil
}

// Connect opens a single connection, with options of the driver such as "_synchronous=FULL".
func Connect(path, options string) (*Conn, error) { return newConn(dsn(path, options)) }

func openWriter(dsn string, migrate func(*Conn) error) (*Writer, error) {
	c, err := newConn(dsn)
	if err != nil {
		return nil, err
	}
	w := newWriter(c, dsn)
	for _, step := range []func(*Conn) error{useWAL, quickCheck, migrate, w.openWAL, wipeOnce} {
		if err := step(c); err != nil {
			return nil, errors.Join(err, w.closeWAL(), c.Close())
		}
	}
	return w, nil
}

// useWAL sets the journal mode, which also shows whether the file can be read and written. Statement journals stay in
// memory. On macOS only a full fsync reaches the disk.
func useWAL(c *Conn) error {
	return c.Script("PRAGMA journal_mode = WAL; PRAGMA temp_store = MEMORY; PRAGMA fullfsync = 1")
}

// openFull opens a file read-only on a full disk, where SQLite cannot create its side files. It returns cause if the
// disk is not full, the WAL holds data, or a migration is due.
func openFull(path string, migrate func(*Conn) error, cause error) (*Writer, *Pool, error) {
	if wal, err := os.Stat(path + "-wal"); !IsFull(cause) || err == nil && wal.Size() > 0 {
		return nil, nil, cause
	}
	immutable := dsn(path, "mode=ro&immutable=1&_query_only=1")
	c, err := newConn(immutable)
	if err != nil {
		return nil, nil, errors.Join(cause, err)
	}
	if err := migrate(c); err != nil {
		return nil, nil, errors.Join(cause, c.Close())
	}
	w := newWriter(c, immutable)
	w.Full = true
	return w, &Pool{dsn: immutable}, nil
}

// keepPrivate creates the file if necessary and hides it from other accounts, because it lists the members. SQLite
// gives its side files the same permissions. An existing file is never opened here: closing it would drop this
// process's locks on it.
func keepPrivate(path string) error {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600)
	switch {
	case err == nil:
		return errors.Join(f.Close(), identity.Belong(path))
	case !errors.Is(err, fs.ErrExist):
		return err
	}
	info, err := os.Stat(path)
	if err != nil || info.Mode().Perm()&0o077 == 0 || runtime.GOOS == "windows" {
		return err
	}
	return os.Chmod(path, 0o600)
}

// smallFile is the size in bytes up to which all pages are checked on opening. Only Verify checks larger files.
const smallFile = 8 << 20

// quickCheck checks a small file for corruption. SQLite itself detects a wrong header or a truncated file.
func quickCheck(c *Conn) error {
	var pages, size int64
	for query, dest := range map[string]*int64{"PRAGMA page_count": &pages, "PRAGMA page_size": &size} {
		if err := c.Row(query, dest); err != nil {
			return err
		}
	}
	if pages*size > smallFile {
		return nil
	}
	return CheckPages(c, "quick_check")
}

// writerDSN returns the DSN of the writing connection. Deleted data is overwritten. The file is never memory-mapped,
// because an I/O error would then be a fatal signal. Foreign keys are checked by Verify, not on each write.
func writerDSN(path string) string {
	return dsn(path, "_busy_timeout="+busyTimeout+"&_synchronous=FULL&_secure_delete=on&_cache_size=-"+writerCache)
}

// busyTimeout is how long the writing connection waits for other processes, in milliseconds.
const busyTimeout = "10000"

// writerCache is the size of the writer's page cache outside a catch-up, in KiB.
const writerCache = "32768"

func readerDSN(path string) string {
	return dsn(path, "mode=ro&_busy_timeout=10000&_cache_size=-8192&_query_only=1")
}

// dsn builds the DSN for a connection that one goroutine uses at a time, so that SQLite needs no mutex.
func dsn(path, options string) string {
	path = filepath.ToSlash(path)
	if !strings.HasPrefix(path, "/") {
		path = "/" + path // C:/… on Windows
	}
	return "file://" + (&url.URL{Path: path}).EscapedPath() + "?_mutex=no&vfs=" + wiping + "&" + options
}

// CheckPages runs quick_check or integrity_check and returns the first problem as Damaged.
func CheckPages(c *Conn, pragma string) error {
	return c.Each("PRAGMA "+pragma+"(1)", nil, func(scan Scanner) error {
		var says string
		if err := scan(&says); err != nil {
			return err
		}
		if says != "ok" {
			return errors.Join(ErrDamaged, errors.New(says))
		}
		return nil
	})
}
