package standing

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
)

// SelectedOnly says that a page covers only the people who were selected under Gaps. It is hidden if none were.
func SelectedOnly(desk ui.Desk, selected int, everyone ui.Route) fyne.CanvasObject {
	row := xwidget.Flow(look.Space16, xwidget.NewLine(xwidget.Body, "Showing only the "+
		plural.Count(selected, "person", "people")+" you selected."),
		xwidget.NewLink("Back to your selection", desk.Back), xwidget.NewLink("Include everyone", func() { desk.Go(everyone) }))
	row.Hidden = selected == 0
	return row
}
