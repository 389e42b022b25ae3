package standing

import (
	"context"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// WarningLabel marks a room or volunteer in a list.
const WarningLabel = "Has a warning"

// ReadWarnings must not be called on the UI goroutine.
func ReadWarnings(ctx context.Context, data caution.Source, about caution.Subject) (caution.Warnings, error) {
	return safety.Read(ctx, data, caution.About, about)
}

// WarningBanners returns the warnings for the page of a record.
func WarningBanners(desk ui.Desk, w caution.Warnings, record core.ID) (all []fyne.CanvasObject) {
	for _, x := range w.Open {
		all = append(all, xwidget.NewBanner(xwidget.BannerWarning, x.Title, x.Detail, warningAction(desk, x, record)))
	}
	if len(w.Notes) > 0 {
		all = append(all, Notes(w.Notes))
	}
	return all
}

// Notes shows colleagues' notes as plain text. It is hidden if there are none.
func Notes(notes []string) fyne.CanvasObject {
	text := xwidget.NewText(xwidget.Muted, "For you only. "+strings.Join(notes, "\n"))
	text.Hidden = len(notes) == 0
	return text
}

// NotesBefore reads the notes about the people in a command, as paragraphs to add to the question that leads to it.
func NotesBefore(desk ui.Desk, data caution.Source, latest *ui.Latest, command command.Command, ask func(paragraphs string)) {
	ui.LoadOrFail(desk, latest, func(ctx context.Context) (string, error) {
		paragraphs := append([]string{""}, caution.Load(ctx, data, command).Notes()...)
		return strings.Join(paragraphs, "\n\n"), nil
	}, ask)
}

// warningAction only offers to follow answers up on a page that is about that stay.
func warningAction(desk ui.Desk, x safety.Warning, record core.ID) fyne.CanvasObject {
	view := func(label string, page ui.Page, id core.ID) fyne.CanvasObject {
		return ui.CompactButton(xwidget.Secondary, label, func() { desk.Go(ui.ToID(page, id)) })
	}
	said := x.Answers
	followUp := command.Way{Label: "Mark as followed up", Do: safety.FollowUpHost{Booking: said.Booking}}
	switch {
	case !x.Incident.IsZero():
		return view("View incident", ui.PageIncident, x.Incident)
	case record != said.Booking && record != said.Guest:
		return view("View that booking", ui.PageBooking, said.Booking)
	case said.From == core.SideGuest:
		followUp.Do = safety.FollowUpGuest{Booking: said.Booking, Guest: said.Guest}
	}
	return ui.WayButtons(desk, []command.Way{followUp})[0]
}
