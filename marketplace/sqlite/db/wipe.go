package db

// #cgo darwin LDFLAGS: -Wl,-undefined,dynamic_lookup
// int settle_register_wiping(void);
import "C"

import (
	"errors"
	"fmt"
	"os"
	"sync"

	"settle.example/settle/marketplace/core"
)

// wiping is the name of the SQLite VFS that zeroes the remains of deleted data: see wipe.c.
const wiping = "settle"

var errNoWiping = errors.New("could not set up the part of SQLite that erases deleted data")

var registerWiping = sync.OnceValue(func() error {
	if C.settle_register_wiping() != 0 {
		return errNoWiping
	}
	return nil
})

// wiped is the PRAGMA user_version of a file whose pages have all been wiped.
const wiped = 1

// wipeOnce wipes a file from an older version. If the file is busy or not writable, it is left for the next opening.
func wipeOnce(c *Conn) error {
	var version int64
	if err := c.Row("PRAGMA user_version", &version); err != nil || version == wiped {
		return err
	}
	var autoVacuum int64
	if err := c.Row("PRAGMA auto_vacuum", &autoVacuum); err != nil || autoVacuum != 0 {
		return err // wipe.c leaves such a file alone, so it must not be marked as wiped
	}
	if err := wipeAll(c); err != nil && core.CodeOf(Explain(err)) != core.Unavailable {
		return err
	}
	return nil
}

func wipeAll(c *Conn) error {
	name, err := walOf(c)
	if err != nil {
		return err
	}
	if err := checkpoint(c, "TRUNCATE"); err != nil {
		return err
	}
	if err := c.Script("BEGIN IMMEDIATE"); err != nil {
		return err
	}
	defer c.Rollback()
	// The file cannot change while the WAL is empty and this connection holds the write lock.
	if log, err := os.Stat(name); err != nil || log.Size() > 0 {
		return err
	}
	return c.Script(fmt.Sprintf("PRAGMA wipe; PRAGMA user_version = %d; COMMIT", wiped))
}
