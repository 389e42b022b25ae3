package ui

import (
	"context"
	"path/filepath"
	"strings"
)

// File is something that the user can save.
type File struct {
	Title, Name string // the dialog's title, and the name that it suggests
	What        string // starts a sentence: "The report"
	Advice      string // what to do with the saved file; may be empty
	Then        func() // runs once it is saved; may be nil
}

// Save asks where to save, calls write in the background, and then offers to open the file.
// For personal details, write must use [WriteExport].
func (f File) Save(desk Desk, write func(ctx context.Context, path string) error) {
	desk.Save(f.Title, f.Name, func(path string) {
		name := filepath.Base(path)
		saved := strings.TrimSpace(f.What + " has been saved as “" + name + "” in " + filepath.Dir(path) + ". " + f.Advice)
		run := func(ctx context.Context, _ func(int, int)) error { return write(ctx, path) }
		Long(desk, "Saving "+name, run, func() {
			Saved(desk, saved, path)
			if f.Then != nil {
				f.Then()
			}
		})
	})
}
