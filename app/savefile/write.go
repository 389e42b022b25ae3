package savefile

import (
	"cmp"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/core"
)

// Write writes to a temporary file and renames it. what names the file in errors, such as "The report".
func Write(ctx context.Context, path, what string, write func(io.Writer) error) error {
	return explainFailure(ctx, path, what, replace(ctx, path, func(part *os.File) error { return write(part) }))
}

// Locker takes a lock that excludes the other users of a data folder. The store is one.
type Locker interface {
	AwaitLock(ctx context.Context, name string) (release func(), ok bool, err error)
}

var errBusy = core.Errorf(core.Unavailable, "Another export is still running on this computer. Try again when it has finished.")

// WriteThen is [Write] for a file that must be recorded. It calls record once the file is on the disk under its own name.
// If that fails, it puts back the file that it replaced, or leaves none. Calls take turns, or one could undo another's file.
func WriteThen(ctx context.Context, folder Locker, path, what string, write func(io.Writer) error, record func(context.Context) error) error {
	release, ok, err := folder.AwaitLock(ctx, "export")
	if !ok {
		return explainFailure(ctx, path, what, cmp.Or(err, error(errBusy)))
	}
	defer release()
	undo, err := undoing(path)
	if err != nil {
		return explainFailure(ctx, path, what, err)
	}
	if err := replaceDurably(ctx, path, write); err != nil {
		return explainFailure(ctx, path, what, err)
	}
	ctx = context.WithoutCancel(ctx) // it is too late to stop
	if err = record(ctx); err != nil && undo(ctx) != nil {
		return core.Errorf(core.Unavailable, "Settle could not record that it saved %s. Delete that file, and do not send it.", path)
	}
	return explainFailure(ctx, path, what, err)
}

// undoing returns a function that makes path as it is now. It fails if there is a file that it could not put back.
func undoing(path string) (func(context.Context) error, error) {
	if info, err := os.Stat(path); err != nil || !disk.IsOrdinaryFile(info.Mode()) {
		return func(context.Context) error { return os.Remove(path) }, nil
	}
	earlier, err := os.ReadFile(path)
	return func(ctx context.Context) error {
		return replaceDurably(ctx, path, func(w io.Writer) error {
			_, err := w.Write(earlier)
			return err
		})
	}, err
}

func replaceDurably(ctx context.Context, path string, write func(io.Writer) error) error {
	defer syncFolder(filepath.Dir(path))
	return replace(ctx, path, func(part *os.File) error {
		if err := write(part); err != nil {
			return err
		}
		return part.Sync()
	})
}

// syncFolder makes a rename survive a power cut. It ignores errors, because Windows and some network drives refuse.
func syncFolder(path string) {
	if folder, err := os.Open(path); err == nil {
		_ = folder.Sync()
		_ = folder.Close()
	}
}

func explainFailure(ctx context.Context, path, what string, err error) error {
	if err == nil || ctx.Err() != nil {
		return err
	}
	e := core.Errorf(core.Unavailable, "%s could not be saved. %s", what, failureAdvice(path, err))
	e.Err = err
	return e
}

func replace(ctx context.Context, path string, write func(*os.File) error) error {
	sweep(filepath.Dir(path))
	part, err := os.CreateTemp(filepath.Dir(path), partPrefix+"*")
	if err != nil {
		return err
	}
	if err = cmp.Or(write(part), part.Close(), ctx.Err()); err == nil {
		err = disk.RenameOrCopy(part.Name(), path)
	}
	if err != nil {
		_ = os.Remove(part.Name()) // it may be gone already; report the first error
	}
	return err
}

func failureAdvice(path string, err error) string {
	if e, ok := errors.AsType[*core.Error](err); ok {
		return e.Message
	}
	return disk.CannotSaveFile(path, err)
}
