package packscreen

import (
	"context"

	"settle.example/settle/app/internal/deskwork"
	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/accesslog"
	"settle.example/settle/marketplace/pack"
)

// saveDrafts saves each pack in a folder, with its draft email. read runs in the background.
func saveDrafts(desk ui.Desk, path string, read func(context.Context) ([]pack.Member, error), done func([]pack.Saved)) {
	var saved []pack.Saved
	deskwork.Long(desk, "Preparing the email", func(ctx context.Context, progress func(int, int)) error {
		members, err := read(ctx)
		if err != nil {
			return err
		}
		if err := ui.RecordExport(ctx, desk, accesslog.Of(accesslog.Packs, len(members))); err != nil {
			return err
		}
		saved, err = pack.Folder{Path: path, Drafts: true, Write: ui.WriteWhole, Progress: progress}.Save(ctx, members)
		return err
	}, func() { done(saved) })
}

const chooseFolder = "Save in a new folder"

// dataFolder is a source that has somewhere private to keep a draft.
type dataFolder interface{ Dir() string }

// whyWeb returns a line to add if a pack has no PDF.
func whyWeb(saved pack.Saved) string {
	if saved.WhyWeb == "" {
		return ""
	}
	return "\nThe pack for " + saved.Arrival.Name + " is a web page, because a PDF cannot show " + saved.WhyWeb + "."
}
