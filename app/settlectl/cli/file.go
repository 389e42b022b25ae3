package cli

import (
	"io"

	"settle.example/settle/app/savefile"
	"settle.example/settle/marketplace/privacy/accesslog"
)

// CheckPrivate warns before personal details are saved in the shared folder, which syncs at once. A person at a terminal
// is asked first. A script continues, so that a nightly backup does not stop.
func (e *Env) CheckPrivate(path string) error {
	if path == "" || e.warnedOfShared || !savefile.InSharedFolder(e.Ctx, e.Store, path) {
		return nil
	}
	e.warnedOfShared = true
	e.Say("%s is in your scheme’s shared folder. %s Keep personal details somewhere private.", OneLine(path), savefile.WhoCanOpen)
	if !e.IsAttended() {
		return nil
	}
	return e.Confirm("Save there anyway?", "Nothing has been saved there. Choose another folder.")
}

// WriteFile writes a file atomically.
func (e *Env) WriteFile(path string, write func(io.Writer) error) error {
	return savefile.Write(e.Ctx, path, path, write)
}

// ExportFile is [Env.WriteFile] for personal details. The file is kept only once the access log has recorded it.
func (e *Env) ExportFile(x accesslog.Export, path string, write func(io.Writer) error) error {
	if err := e.CheckPrivate(path); err != nil {
		return err
	}
	return e.WriteFile(path, x.Recording(e.Ctx, e.Store, write))
}
