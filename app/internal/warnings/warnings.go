// Package warnings shows the warnings about people in the same way on every page.
package warnings

import (
	"context"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/caution"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

// Tag marks a room or volunteer in a list.
const Tag = "Has a warning"

// Read must not be called on the UI goroutine. It finds nothing if data is not a store.
func Read(ctx context.Context, data any, about caution.Subject) (caution.Warnings, error) {
	source, ok := data.(caution.Source)
	if !ok {
		return caution.Warnings{}, nil
	}
	return safety.Read(ctx, source, caution.About, about)
}

// Banners returns the warnings for the page of a record.
func Banners(desk ui.Desk, w caution.Warnings, record marketplace.ID) (all []fyne.CanvasObject) {
	for _, x := range w.Open {
		all = append(all, xwidget.NewBanner(xwidget.BannerWarning, x.Title, x.Detail, action(desk, x, record)))
	}
	if len(w.Notes) > 0 {
		all = append(all, xwidget.NewBanner(xwidget.BannerInfo, "", strings.Join(w.Notes, "\n")))
	}
	return all
}

// action only offers to follow answers up on a page that is about that stay.
func action(desk ui.Desk, x safety.Warning, record marketplace.ID) fyne.CanvasObject {
	view := func(label string, page ui.Page, id marketplace.ID) fyne.CanvasObject {
		return ui.CompactButton(xwidget.Secondary, label, func() { desk.Go(ui.ToID(page, id)) })
	}
	said := x.Answers
	followUp := marketplace.Way{Label: "Mark as followed up", Do: safety.FollowUpHost{Booking: said.Booking}}
	switch {
	case !x.Incident.IsZero():
		return view("View incident", ui.PageIncident, x.Incident)
	case record != said.Booking && record != said.Guest:
		return view("View that booking", ui.PageBooking, said.Booking)
	case said.From == marketplace.SideGuest:
		followUp.Do = safety.FollowUpGuest{Booking: said.Booking, Guest: said.Guest}
	}
	return ui.WayButtons(desk, []marketplace.Way{followUp})[0]
}
