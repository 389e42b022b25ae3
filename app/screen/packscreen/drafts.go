package packscreen

import (
	"context"

	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/privacy/accesslog"
)

// writePacks saves each pack with its draft email, and lists them in saved.
func writePacks(desk ui.Desk, read func(context.Context) ([]pack.Member, error), saved *[]pack.Saved) ui.WriteEmails {
	return func(ctx context.Context, folder string, progress func(int, int)) error {
		members, err := read(ctx)
		if err != nil {
			return err
		}
		if err := desk.RecordExport(ctx, accesslog.Of(accesslog.Packs, len(members))); err != nil {
			return err
		}
		*saved, err = pack.Folder{Path: folder, Drafts: true, Write: savefile.Write, Progress: progress}.Save(ctx, members)
		return err
	}
}

// whyWeb returns a line to add if a pack has no PDF.
func whyWeb(saved pack.Saved) string {
	if saved.WhyWeb == "" {
		return ""
	}
	return "\nThe pack for " + saved.Arrival.Name + " is a web page, because a PDF cannot show " + saved.WhyWeb + "."
}
