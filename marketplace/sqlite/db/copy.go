package db

import (
	"context"
	"errors"

	"github.com/mattn/go-sqlite3"
)

// pagesAtOnce is the number of 4 KiB pages copied between two checks for cancellation.
const pagesAtOnce = 512

// Copy copies the snapshot of from into a new file at path, and checks the copy. It does not wait for the disk.
func Copy(ctx context.Context, path string, from *Conn, progress func(done, total int)) (err error) {
	if err := keepPrivate(path); err != nil {
		return err
	}
	to, err := newConn(dsn(path, "_synchronous=OFF&_journal_mode=OFF"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, to.Close()) }()
	// The first read pins the snapshot until the reader's transaction ends.
	if err := from.Each("SELECT count(*) FROM sqlite_schema", nil, func(Scanner) error { return nil }); err != nil {
		return err
	}
	if err := copyPages(ctx, to.c, from.c, progress); err != nil {
		return err
	}
	// The backup is a single file, without a WAL.
	if err := to.Script("PRAGMA journal_mode = DELETE"); err != nil {
		return err
	}
	return CheckPages(to, "quick_check")
}

// CopyToMemory is [Copy] without a file.
func CopyToMemory(from *Conn) ([]byte, error) {
	if err := CheckPages(from, "quick_check"); err != nil {
		return nil, err
	}
	return from.c.Serialize("main")
}

func copyPages(ctx context.Context, to, from *sqlite3.SQLiteConn, progress func(done, total int)) (err error) {
	b, err := to.Backup("main", from, "main")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, b.Finish()) }()
	for {
		if err := ctx.Err(); err != nil {
			return err
		}
		finished, err := b.Step(pagesAtOnce)
		if err != nil {
			return err
		}
		if progress != nil {
			progress(b.PageCount()-b.Remaining(), b.PageCount())
		}
		if finished {
			return nil
		}
	}
}
