package arrival

import (
	"context"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/travel"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
)

func readTravel(ctx context.Context, data Data, d *arrivals.ArrivalDetail, now time.Time) (travel.Check, error) {
	if glance, _ := travel.Glance(&d.ArrivalRow, now); !glance.Applies {
		return travel.Check{}, nil
	}
	return travel.Read(ctx, data, d.Arrival, now)
}

func (s *screen) emailsToFollowUp() []arrivals.ArrivalMessage {
	if !s.travel.Applies {
		return nil
	}
	return s.journey.Reported(core.InstantOf(s.desk.Now()))
}

func (s *screen) reportedEmails() (banners []fyne.CanvasObject) {
	for _, m := range s.emailsToFollowUp() {
		banners = append(banners, s.reported(m))
	}
	return banners
}

// addBedAdvice says what to do about the checks that have no task or banner.
func (s *screen) addBedAdvice(n *need) {
	refuses := func(m arrivals.ArrivalMessage) bool { return m.Topic == arrivals.MessageMove }
	if s.travel.RefusesRoom() && !slices.ContainsFunc(s.emailsToFollowUp(), refuses) {
		n.say(xwidget.Caption, "Find another room. If they now agree to this one, record that on the booking.")
	}
	if s.travel.Note != "" {
		n.checks = append(n.checks, xwidget.NewText(xwidget.Caption, s.travel.Note+"."))
	}
}

// reported shows an email that stops someone from being ready to travel.
func (s *screen) reported(m arrivals.ArrivalMessage) fyne.CanvasObject {
	words := "Their email was imported on " + m.On.Long() + ". "
	if m.Words != "" {
		words += "They wrote: “" + m.Words + "”. "
	}
	buttons := ui.WayButtons(s.desk, []command.Way{
		{Label: "Mark as followed up", Do: arrivals.FollowUpMessage{Arrival: s.detail.Arrival, Key: m.Key}},
	})
	if m.Topic == arrivals.MessageFlight {
		words += "Settle does not change their flight for you. Check that their record has the new details."
		buttons = slices.Insert(buttons, 0, fyne.CanvasObject(ui.CompactButton(xwidget.Secondary, "Update flight", func() { s.editWith(s.detail, &m) })))
	} else {
		words += "Their host has not been told. Speak to the guest in private."
	}
	return xwidget.NewBanner(xwidget.BannerWarning, name(s.detail)+" has "+m.Topic.Label(), words, buttons...)
}

// readPackGaps reads what the buttons beside a failed check need.
func readPackGaps(ctx context.Context, data Data, r *record, now time.Time) (pack.Member, error) {
	if len(r.travel.Missing) == 0 {
		return pack.Member{}, nil
	}
	phone, err := data.Setting(ctx, command.SettingLeadPhone)
	if err != nil {
		return pack.Member{}, err
	}
	return pack.ReadGaps(ctx, data, r.detail.Arrival, phone, now)
}
