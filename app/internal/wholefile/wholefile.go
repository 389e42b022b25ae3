// Package wholefile writes a file completely or not at all, for the window and settlectl alike.
package wholefile

import (
	"cmp"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"

	"settle.example/settle/internal/cannotsave"
	"settle.example/settle/internal/filekind"
	"settle.example/settle/internal/rename"
	"settle.example/settle/marketplace"
)

// Write writes to a temporary file and renames it. what names the file in errors, such as "The report".
func Write(ctx context.Context, path, what string, write func(io.Writer) error) error {
	return explain(ctx, path, what, replace(ctx, path, func(part *os.File) error { return write(part) }))
}

// WriteThen is [Write] for a file that must be recorded. It calls record once the file is on the disk under its own name.
// If that fails, it removes the file, and puts back any that it replaced.
func WriteThen(ctx context.Context, path, what string, write func(io.Writer) error, record func(context.Context) error) error {
	earlier, replaces := contents(path)
	err := replace(ctx, path, func(part *os.File) error { return cmp.Or(write(part), part.Sync()) })
	if err != nil {
		return explain(ctx, path, what, err)
	}
	syncFolder(filepath.Dir(path))
	ctx = context.WithoutCancel(ctx) // it is too late to stop
	if err = record(ctx); err == nil {
		return nil
	}
	if os.Remove(path) != nil {
		return marketplace.Errorf(marketplace.Unavailable, "Settle could not record that it saved %s. Delete that file, and do not send it.", path)
	}
	if replaces {
		err = errors.Join(err, os.WriteFile(path, earlier, 0o600))
	}
	return explain(ctx, path, what, err)
}

func contents(path string) (_ []byte, found bool) {
	if info, err := os.Stat(path); err != nil || !filekind.IsOrdinary(info.Mode()) {
		return nil, false
	}
	all, err := os.ReadFile(path)
	return all, err == nil
}

// syncFolder makes a rename survive a power cut. It ignores errors, because Windows and some network drives refuse.
func syncFolder(path string) {
	if folder, err := os.Open(path); err == nil {
		_ = folder.Sync()
		_ = folder.Close()
	}
}

func explain(ctx context.Context, path, what string, err error) error {
	if err == nil || ctx.Err() != nil {
		return err
	}
	e := marketplace.Errorf(marketplace.Unavailable, "%s could not be saved. %s", what, advice(path, err))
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
		err = rename.RetryOrCopy(part.Name(), path)
	}
	if err != nil {
		_ = os.Remove(part.Name()) // it may be gone already; report the first error
	}
	return err
}

func advice(path string, err error) string {
	if e, ok := errors.AsType[*marketplace.Error](err); ok {
		return e.Message
	}
	return cannotsave.File(path, err)
}
