package packscreen

import (
	"context"
	"path/filepath"

	"settle.example/settle/app/internal/deskwork"
	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/accesslog"
	"settle.example/settle/marketplace/pack"
)

// saveDrafts asks for a new folder, and saves each pack there with its draft email. read runs in the background.
func saveDrafts(desk ui.Desk, name string, read func(context.Context) ([]pack.Member, error), done func(folder string, saved []pack.Saved)) {
	desk.Save("Save in a new folder", name, func(path string) {
		var saved []pack.Saved
		deskwork.Long(desk, "Saving in "+filepath.Base(path), func(ctx context.Context, progress func(int, int)) error {
			members, err := read(ctx)
			if err != nil {
				return err
			}
			if err := ui.RecordExport(ctx, desk, accesslog.Of(accesslog.Packs, len(members))); err != nil {
				return err
			}
			saved, err = pack.Folder{Path: path, Drafts: true, Write: ui.WriteWhole, Progress: progress}.Save(ctx, members)
			return err
		}, func() { done(path, saved) })
	})
}

// whyWeb returns a line to add if a pack has no PDF.
func whyWeb(saved pack.Saved) string {
	if saved.WhyWeb == "" {
		return ""
	}
	return "\nThe pack for " + saved.Arrival.Name + " is a web page, because a PDF cannot show " + saved.WhyWeb + "."
}
