package settings

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/export"
)

// records returns the card for exporting the scheme's records, or nil if that is not the user's job.
func (s *screen) records() fyne.CanvasObject {
	if me := s.desk.Me(); me.Removed || !me.Roles.Has(core.RoleLead|core.RoleCoordinator) {
		return nil
	}
	const title = "Export all records"
	notes := xwidget.VBox(look.Space8)
	save := func(folder string) {
		var saved export.Saved
		o := export.Options{All: true, Today: core.DateOf(s.desk.Now()), Reference: s.desk.Reference()}
		ui.RunLong(s.desk, "Exporting the records", func(ctx context.Context, _ func(int, int)) (err error) {
			saved, err = export.Save(ctx, s.data, folder, o)
			return err
		}, func() {
			notes.RemoveAll()
			for _, note := range saved.Notes {
				notes.Add(xwidget.NewInsetText(note))
			}
			message := "The records have been saved in " + folder + ". They include " + saved.History() + "."
			if len(saved.Notes) > 0 {
				message += " Read the notes on this page before you use them."
			}
			ui.Saved(s.desk, message, folder)
		})
	}
	return xwidget.NewTitledCard("Your scheme’s records", xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Body,
		"Save the stays, rooms, hosts, volunteers and arrivals that you can see as spreadsheets. "+
			"The files contain names and addresses, and are not encrypted. The export is recorded in the access log."), notes),
		xwidget.NewButton(xwidget.Secondary, title, func() { s.desk.Save(title, "Settle records", save) }))
}
