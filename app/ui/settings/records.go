package settings

import (
	"context"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/records"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// records returns the card for exporting the scheme's records, or nil if that is not the user's job.
func (s *screen) records() fyne.CanvasObject {
	store, ok := s.data.(records.Store)
	if me := s.desk.Me(); !ok || me.Removed || !me.Roles.Has(marketplace.RoleLead|marketplace.RoleCoordinator) {
		return nil
	}
	const title = "Export all records"
	save := func(folder string) {
		var saved records.Saved
		o := records.Options{All: true, Today: marketplace.DateOf(s.desk.Now()), Reference: s.desk.Reference()}
		s.desk.Long("Exporting the records", func(ctx context.Context, _ func(int, int)) (err error) {
			saved, err = records.Save(ctx, store, folder, o)
			return err
		}, func(err error) {
			if err != nil {
				s.desk.Fail(err)
				return
			}
			ui.Saved(s.desk, strings.TrimSpace("The records have been saved in "+folder+". "+strings.Join(saved.Notes, " ")), folder)
		})
	}
	return xwidget.NewTitledCard("Your scheme’s records", xwidget.NewText(xwidget.Body,
		"Save the stays, rooms, hosts, volunteers and arrivals that you can see as spreadsheets. "+
			"The files contain names and addresses, and are not encrypted. The export is recorded in the access log."),
		xwidget.NewButton(xwidget.Secondary, title, func() { s.desk.Save(title, "Settle records", save) }))
}
