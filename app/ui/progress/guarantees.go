package progress

import (
	"context"
	"io"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/guarantees"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/accesslog"
)

func (s *screen) guaranteeParts() []fyne.CanvasObject {
	if len(s.guarantees) == 0 {
		return []fyne.CanvasObject{muted("No guarantees have been recorded for the people you are responsible for. Add one under “Next home” on the person’s page.")}
	}
	list := guarantees.Report(s.guarantees, s.desk.Reference(), s.desk.Now()).MadeBy(s.desk.Me())
	export := accesslog.Of(accesslog.Guarantees, len(s.guarantees))
	return []fyne.CanvasObject{s.sectionCard(list.Sections[0], ui.CompactButton(xwidget.Secondary, "Export list", func() {
		s.desk.Save("Save the list of guarantees", "guarantees.xlsx", func(path string) {
			s.writeFile(path, "The list", func(ctx context.Context) (func(io.Writer) error, error) {
				return guarantees.Writer(list, path), ui.RecordExport(ctx, s.desk, export)
			})
		})
	}))}
}
