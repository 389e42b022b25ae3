package ui

import (
	"context"
	"io"

	"settle.example/settle/app/savefile"
)

// WriteWhole writes a file atomically, through a temporary file and a rename. what names the file in errors, such as
// "The report". Do not call it on the UI goroutine.
func WriteWhole(ctx context.Context, path, what string, write func(io.Writer) error) error {
	return savefile.Write(ctx, path, what, write)
}
