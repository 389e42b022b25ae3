package arrival

import (
	"context"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/travel"
)

func readTravel(ctx context.Context, data Data, d *marketplace.ArrivalDetail, now time.Time) (travel.Check, error) {
	source, ok := data.(travel.Source)
	if glance, _ := travel.Glance(&d.ArrivalRow, now); !ok || !glance.Applies {
		return travel.Check{}, nil
	}
	return travel.Read(ctx, source, d.Arrival, now)
}

// withTravel adds below the summary whether the person is ready to travel, and what is missing.
func (s *screen) withTravel(summary fyne.CanvasObject) fyne.CanvasObject {
	if !s.travel.Applies {
		return summary
	}
	missing := xwidget.NewText(xwidget.Body, s.travel.Summary())
	box := xwidget.VBox(look.Space8, summary, xwidget.NewRule(),
		xwidget.Row(look.Space8, xwidget.NewTag(standing.TravelTag(s.travel)), xwidget.Grow(missing)))
	refusedByPhone := s.travel.RefusesRoom()
	for _, m := range s.journey.Reported(marketplace.InstantOf(s.desk.Now())) {
		box.Add(s.reported(m))
		refusedByPhone = refusedByPhone && m.Topic != marketplace.MessageMove
	}
	if refusedByPhone {
		box.Add(xwidget.NewText(xwidget.Body, "Find another room. If they now agree to this one, record that on the booking."))
	}
	if s.travel.Note != "" {
		box.Add(xwidget.NewText(xwidget.Muted, s.travel.Note+"."))
	}
	return box
}

// reported shows an email that stops someone from being ready to travel.
func (s *screen) reported(m marketplace.ArrivalMessage) fyne.CanvasObject {
	words := "Their email was imported on " + m.On.Long() + ". "
	if m.Words != "" {
		words += "They wrote: “" + m.Words + "”. "
	}
	buttons := ui.WayButtons(s.desk, []marketplace.Way{
		{Label: "Mark as followed up", Do: marketplace.FollowUpMessage{Arrival: s.detail.Arrival, Key: m.Key}},
	})
	if m.Topic == marketplace.MessageFlight {
		words += "Settle does not change their flight for you. Check that their record has the new details."
		buttons = slices.Insert(buttons, 0, fyne.CanvasObject(compact(xwidget.Secondary, "Update flight", func() { s.editWith(s.detail, &m) })))
	} else {
		words += "Their host has not been told. Speak to the guest in private."
	}
	return xwidget.NewBanner(xwidget.BannerWarning, name(s.detail)+" has "+m.Topic.Label(), words, buttons...)
}
