package folder

import (
	"context"
	"path/filepath"

	"settle.example/settle/marketplace/core"
)

// CheckCarried fails for a file that someone took from the folder to import by hand, if a pass would hold it back.
// Any other problem is left to the import.
func (f *Folder) CheckCarried(ctx context.Context, path string) error {
	system, _, err := f.store.Identity(ctx)
	if err != nil || !belongsTo(system, filepath.Base(path)) {
		return err
	}
	p, carried := pass{Folder: f, ctx: ctx}, &file{}
	if p.here.Header, err = f.transfer.Header(ctx); err != nil {
		return err
	}
	content, _ := f.disk.read(path)
	_, verdict, err := p.open(carried, content)
	if verdict == signed && !p.mayImport(carried) {
		return core.Errorf(core.Refused, "This file depends on changes that this computer does not have. "+
			"Use the shared folder in Settle, or ask a colleague for a transfer file that includes everything.")
	}
	return err
}
