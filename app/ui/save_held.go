package ui

import (
	"cmp"
	"context"
	"path/filepath"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/privacy/held"
)

// SaveHeld saves everything that Settle holds about an arrival or colleague, for a subject access request.
func SaveHeld(desk Desk, src held.Source, id core.ID) {
	ref := desk.Reference()
	saveHeld(desk, "Save a copy of their data", func(ctx context.Context) (*held.Record, error) { return held.Read(ctx, src, ref, id) })
}

// SaveMemberHeld is [SaveHeld] for a member, who may be the user.
func SaveMemberHeld(desk Desk, src held.MemberSource, title string, person core.ID) {
	ref := desk.Reference()
	saveHeld(desk, title, func(ctx context.Context) (*held.Record, error) { return held.ReadMember(ctx, src, ref, person) })
}

func saveHeld(desk Desk, title string, read func(context.Context) (*held.Record, error)) {
	desk.Save(title, "Your data in Settle.html", func(path string) {
		var record *held.Record
		user := desk.Me().Person
		desk.Long("Saving "+filepath.Base(path), func(ctx context.Context, _ func(int, int)) (err error) {
			if record, err = read(ctx); err != nil {
				return err
			}
			export := accesslog.About(accesslog.SubjectAccess, cmp.Or(record.Member, record.Arrival), user)
			return WriteExport(ctx, desk, export, path, "The copy", record.Writer(path))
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
	title := "Check the file before you send it"
	if !record.Member.IsZero() && record.Member == desk.Me().Person {
		title = "Your copy has been saved"
	}
	dismiss = desk.Dialog(title, content, Verb{Text: "Close", Kind: xwidget.Secondary},
		Verb{Text: "Open", Kind: xwidget.Primary, Do: func() bool { OpenSaved(desk, path); return true }})
}
