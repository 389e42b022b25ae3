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
			showHeld(desk, record, path)
		})
	})
}

// showHeld says what to check in the saved file, and links to the incidents to review.
func showHeld(desk Desk, record *held.Record, path string) {
	var dismiss func()
	content := xwidget.VBox(look.Space16,
		xwidget.NewText(xwidget.Body, "“"+filepath.Base(path)+"” has been saved in "+filepath.Dir(path)+"."),
		xwidget.NewText(xwidget.Body, record.Advice()))
	advice, incidents := record.ToReview()
	if advice != "" {
		content.Add(xwidget.NewText(xwidget.Body, advice))
	}
	for i, line := range incidents {
		view := xwidget.NewLink("View incident", func() {
			dismiss()
			desk.Go(ToID(PageIncident, record.Incidents[i].ID))
		})
		content.Add(xwidget.Row(look.Space16, xwidget.Grow(xwidget.NewText(xwidget.Strong, line)), view))
	}
	dismiss = desk.Dialog("Check the file before you send it", content, Verb{Text: "Close", Kind: xwidget.Secondary},
		Verb{Text: "Open", Kind: xwidget.Primary, Do: func() bool { openSaved(desk, path); return true }})
}
