package db

import (
	"context"
	"errors"
	"io/fs"
	"slices"
	"syscall"

	"github.com/mattn/go-sqlite3"

	"settle.example/settle/marketplace/core"
)

// Explain converts a disk or database error into an error with a message for the user. Errors that have such a message,
// and context errors, are returned unchanged.
func Explain(err error) error {
	if err == nil || errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) {
		return err
	}
	if own := (*core.Error)(nil); errors.As(err, &own) {
		return own
	}
	if e := Fault(err); e != nil {
		return e
	}
	return err
}

// WaysBack tells someone who has lost their data file how to get their work back.
const WaysBack = "Restore your latest backup, in Settle or with settlectl restore. " +
	"If you have none, ask your Settle registrar (who manages access) for an invitation and join again."

// Messages for disk and database failures.
const (
	msgFull     = "The disk is full, so nothing was saved. Free up some space and try again. Everything you saved earlier is safe."
	msgReadOnly = "Settle does not have permission to write to its folder, so nothing was saved. " +
		"Ask your IT team for write access to the folder, or choose another folder."
	msgLocked = "Nothing was saved, because another Settle window or a settlectl command is using the data. " +
		"Wait for it to finish or close it, then try again."
	msgDamaged = "The data file is damaged, so Settle cannot save to it. " +
		WaysBack + " The damaged file will be kept."
	msgDisk = "Settle could not read or write to the disk, so nothing was saved. " +
		"Check the disk, make a backup somewhere else and try again."
)

func sentenceOf(err error) (core.Code, string) {
	switch {
	case isAny(err, diskFull):
		return core.Unavailable, msgFull
	case errors.Is(err, fs.ErrPermission), isAny(err, readOnly):
		return core.Unavailable, msgReadOnly
	}
	e := sqlite3.Error{}
	if !errors.As(err, &e) {
		return "", ""
	}
	switch e.Code {
	case sqlite3.ErrFull:
		return core.Unavailable, msgFull
	case sqlite3.ErrReadonly, sqlite3.ErrPerm, sqlite3.ErrCantOpen, sqlite3.ErrAuth:
		return core.Unavailable, msgReadOnly
	case sqlite3.ErrBusy, sqlite3.ErrLocked:
		return core.Unavailable, msgLocked
	case sqlite3.ErrCorrupt, sqlite3.ErrNotADB, sqlite3.ErrFormat:
		return core.Damaged, msgDamaged
	case sqlite3.ErrIoErr:
		if slices.Contains(diskFull, e.SystemErrno) {
			return core.Unavailable, msgFull
		}
		return core.Unavailable, msgDisk
	}
	return "", ""
}

func isAny(err error, of []syscall.Errno) bool {
	return slices.ContainsFunc(of, func(e syscall.Errno) bool { return errors.Is(err, e) })
}

// IsBusy reports whether another connection held a lock.
func IsBusy(err error) bool {
	e := sqlite3.Error{}
	return errors.As(err, &e) && (e.Code == sqlite3.ErrBusy || e.Code == sqlite3.ErrLocked)
}

// IsFull reports whether an error comes from a disk that is full.
func IsFull(err error) bool {
	own := (*core.Error)(nil)
	return errors.As(Explain(err), &own) && own.Message == msgFull
}

// ErrFull reports a full disk.
func ErrFull() error { return core.Errorf(core.Unavailable, "%s", msgFull) }

// ErrClosed reports a file that is being closed.
func ErrClosed() error {
	return core.Errorf(core.Unavailable, "Settle is closing. Open it again to continue.")
}

// ErrDamaged reports a file whose pages or rows are inconsistent.
var ErrDamaged = core.Errorf(core.Damaged, msgDamaged)

// Fault returns the message for an error of the disk or of SQLite, and nil for any other error.
func Fault(err error) *core.Error {
	code, sentence := sentenceOf(err)
	if sentence == "" {
		return nil
	}
	e := core.Errorf(code, "%s", sentence)
	e.Err = err
	return e
}
