// Package wholefile writes a file completely or not at all, for the window and settlectl alike.
package wholefile

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"settle.example/settle/internal/rename"
	"settle.example/settle/marketplace"
)

// Write writes to a temporary file and renames it. what names the file in errors, such as "The report".
func Write(ctx context.Context, path, what string, write func(io.Writer) error) error {
	err := replace(ctx, path, write)
	if err == nil || ctx.Err() != nil {
		return err
	}
	e := marketplace.Errorf(marketplace.Unavailable, "%s could not be saved. %s", what, advice(path, err))
	e.Err = err
	return e
}

func replace(ctx context.Context, path string, write func(io.Writer) error) error {
	part, err := os.CreateTemp(filepath.Dir(path), ".settle-part-*")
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
	switch folder := filepath.Dir(path); {
	case isFolder(path):
		return "There is already a folder with that name. Choose another name."
	case errors.Is(err, fs.ErrPermission):
		return "You do not have permission to save in " + folder + ", or the file is open in another program. " +
			"Close the file or choose another folder."
	case !isFolder(folder):
		return "The folder " + folder + " does not exist. Create it or choose another folder."
	}
	return "Check that the disk is not full or read-only, or choose another folder."
}

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}
