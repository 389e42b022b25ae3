package cards

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/history"
)

// historyShown is how many lines the card shows. The others are in a sheet.
const historyShown = 6

// History returns the History card of a guest, booking, host or volunteer, with the newest line first.
func History(desk ui.Desk, lines []history.Line) fyne.CanvasObject {
	return xwidget.NewTitledCard("History", HistoryBody(desk, lines))
}

// HistoryBody is the History card's content, for a fold.
func HistoryBody(desk ui.Desk, lines []history.Line) fyne.CanvasObject {
	body := historyList(desk, lines[max(0, len(lines)-historyShown):])
	switch {
	case len(lines) == 0:
		body.Add(xwidget.NewText(xwidget.Muted, "There are no changes to show."))
	case len(lines) > historyShown:
		body.Add(xwidget.Row(0, xwidget.NewLink("View all "+plural.Of(len(lines), "change"), func() {
			desk.Sheet("History", historyList(desk, lines))
		})))
	}
	return body
}

func historyList(desk ui.Desk, lines []history.Line) *fyne.Container {
	var rows []fyne.CanvasObject
	for _, l := range slices.Backward(lines) {
		if l.Who == desk.Me().Name {
			l.Who = "You"
		}
		caption := strings.TrimSuffix(l.At.String()+" · "+l.About, " · ")
		rows = append(rows, xwidget.VBox(2, xwidget.NewText(xwidget.Body, l.Who+" "+l.What), xwidget.NewText(xwidget.Caption, caption)))
	}
	return xwidget.VBox(12, rows...)
}
