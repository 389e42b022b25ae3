package ui

import (
	"context"
	"path/filepath"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/held"
)

// SaveHeld saves everything that Settle holds about an arrival or colleague, for a subject access request.
func SaveHeld(desk Desk, src held.Source, id marketplace.ID) {
	ref := desk.Reference()
	desk.Save("Save a copy of their data", "Your data in Settle.html", func(path string) {
		var record *held.Record
		desk.Long("Saving "+filepath.Base(path), func(ctx context.Context, _ func(int, int)) (err error) {
			if record, err = held.Read(ctx, src, ref, id); err != nil {
				return err
			}
			return WriteWhole(ctx, path, "The copy", record.Writer(path))
		}, func(err error) {
			if err != nil {
				desk.Fail(err)
				return
			}
			content := xwidget.VBox(look.Space16,
				xwidget.NewText(xwidget.Body, "“"+filepath.Base(path)+"” has been saved in "+filepath.Dir(path)+"."),
				xwidget.NewText(xwidget.Body, record.Advice()))
			if advice, incidents := record.ToReview(); advice != "" {
				content.Add(xwidget.NewText(xwidget.Body, advice))
				content.Add(lines("Incidents to review", incidents))
			}
			desk.Dialog("Check the file before you send it", content,
				Verb{Text: "Close", Kind: xwidget.Secondary},
				Verb{Text: "Open", Kind: xwidget.Primary, Do: func() bool { openSaved(desk, path); return true }})
		})
	})
}
