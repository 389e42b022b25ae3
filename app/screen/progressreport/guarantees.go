package progressreport

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/accesslog"
)

func (s *screen) guaranteeParts() []fyne.CanvasObject {
	if len(s.guarantees) == 0 {
		return []fyne.CanvasObject{muted("No guarantees have been recorded for the people you are responsible for. Add one under “Next home” on the person’s page.")}
	}
	list := payment.GuaranteesReport(s.guarantees, s.desk.Reference(), s.desk.Now()).MadeBy(s.desk.Me())
	export := accesslog.Of(accesslog.Guarantees, len(s.guarantees))
	return []fyne.CanvasObject{s.sectionCard(list.Sections[0], ui.CompactButton(xwidget.Secondary, "Export list", func() {
		file := ui.FileToSave{Title: "Save the list of guarantees", Name: "guarantees.xlsx", What: "The list"}
		file.Save(s.desk, func(ctx context.Context, path string) error {
			return ui.WriteExport(ctx, s.desk, export, path, file.What, payment.GuaranteesWriter(list, path))
		})
	}))}
}
