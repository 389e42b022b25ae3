package ui

import (
	"context"
	"io"
	"path/filepath"
	"strings"

	"settle.example/settle/app/desktop/launch"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
)

// FileToSave is something that the user can save.
type FileToSave struct {
	Title, Name string // the dialog's title, and the name that it suggests
	What        string // starts a sentence: "The report"
	Advice      string // what to do with the saved file; may be empty
	Then        func() // runs once it is saved; may be nil
}

// Save asks where to save, calls write in the background, and then offers to open the file.
// For personal details, write must use [WriteExport].
func (f FileToSave) Save(desk Desk, write func(ctx context.Context, path string) error) {
	desk.Save(f.Title, f.Name, func(path string) {
		name := filepath.Base(path)
		saved := strings.TrimSpace(f.What + " has been saved as “" + name + "” in " + filepath.Dir(path) + ". " + f.Advice)
		run := func(ctx context.Context, _ func(int, int)) error { return write(ctx, path) }
		RunLong(desk, "Saving "+name, run, func() {
			Saved(desk, saved, path)
			if f.Then != nil {
				f.Then()
			}
		})
	})
}

// RecordExport adds an export to the access log.
func (s *Shell) RecordExport(ctx context.Context, x accesslog.Export) error {
	return x.Record(ctx, s.o.Store)
}

// WriteExport is [savefile.Write] for personal details. The file is kept only once the access log has recorded it.
func WriteExport(ctx context.Context, desk Desk, x accesslog.Export, path, what string, write func(io.Writer) error) error {
	return savefile.Write(ctx, path, what, func(w io.Writer) error {
		if err := write(w); err != nil {
			return err
		}
		return desk.RecordExport(ctx, x)
	})
}

// Saved says that a file or folder has been saved, with a button that opens it.
func Saved(desk Desk, message, path string) {
	shell, ok := desk.(*Shell)
	if !ok {
		desk.Toast(message, nil)
		return
	}
	shell.over.toasts.Add(xwidget.Toast{Kind: xwidget.BannerSuccess, Message: message, Action: "Open", NoShortcut: true, OnAction: func() { OpenSaved(desk, path) }})
}

// OpenSaved opens a file or folder in its usual program.
func OpenSaved(desk Desk, path string) {
	if launch.File(path) != nil {
		desk.Fail(core.Errorf(core.Unavailable, "This computer does not have a program that can open the "+
			"file. You can find it at %s.", path))
	}
}
