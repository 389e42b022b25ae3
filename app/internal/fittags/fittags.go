// Package fittags words what counts against a room as short tags, for every list of rooms in the window.
package fittags

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/warnings"
	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/fit"
	"settle.example/settle/marketplace/bookings"
)

var labels = map[fit.Findings]string{
	fit.TooSoon:          "Short notice: phone first",
	fit.Untold:           "Tell the host first",
	fit.Traceable:        "Booking could be traced",
	fit.Reported:         "Speak to a coordinator",
	fit.Avoided:          "Ask a coordinator first",
	fit.TurnedDown:       "Previously declined or ended",
	fit.HostAway:         "Host may be unavailable",
	fit.DaysAway:         "Host away on first night",
	fit.MaybeSameBed:     "May already be booked",
	fit.FamilyTooLarge:   "Too small",
	fit.WomenOnly:        "Women guests only",
	fit.SharedBathroom:   "Shared bathroom",
	fit.AskSteps:         "May have steps",
	fit.AskPets:          "May have pets",
	fit.AskSmoking:       "Ask about smoking",
	fit.AskWomenOnly:     "Men may live here",
	fit.AskOther:         "Ask the host first",
	fit.Declined:         "Declined these nights",
	fit.JustDeclined:     "Declined these nights",
	fit.HasPets:          "Has pets",
	fit.LongJourney:      "Hard to get to work",
	fit.UncheckedJourney: "Check travel time",
	fit.SometimesFree:    "Check when it is free",
	fit.NotLeft:          "Check that it is empty",
	fit.Noted:            "Check other needs",
	fit.Unapproved:       "Host not approved",
}

// Of returns the tags, the most important first.
func Of(found fit.Findings) (tags []xwidget.ItemTag) {
	for code := range found.Each() {
		tag := xwidget.ItemTag{Text: labels[code], Tone: look.Warning}
		if code.Has(fit.NeverSuggest) {
			tag.Tone = look.Danger
		}
		if tag.Text != "" {
			tags = append(tags, tag)
		}
	}
	return tags
}

// OfHit returns the tags of a search result. It leaves out what would be the same on most rows.
func OfHit(h *bookings.RoomHit) (tags []xwidget.ItemTag) {
	warn := func(text string) { tags = append(tags, xwidget.ItemTag{Text: text, Tone: look.Warning}) }
	if h.Warning != "" {
		warn(warnings.Tag)
	}
	const serious = fit.Untold | fit.Traceable | fit.Reported | fit.NeverSuggest
	tags = append(tags, Of(h.Findings&serious)...)
	if h.Findings.Has(fit.TooSoon) {
		warn("Asks for " + xwidget.CountOf(h.NoticeDays, "day’s", "days’") + " notice: phone first")
	}
	tags = append(tags, Of(h.Findings&^(serious|fit.TooSoon|fit.Noted|fit.UncheckedJourney))...)
	if h.Asked > 0 {
		warn(xwidget.CountOf(h.Asked, "request waiting", "requests waiting"))
	}
	return tags
}

// AddTo adds a row of the tags to a column, if there are any.
func AddTo(column *fyne.Container, found fit.Findings) {
	var tags []fyne.CanvasObject
	for _, tag := range Of(found) {
		tags = append(tags, xwidget.NewTag(tag.Tone, tag.Text))
	}
	if tags != nil {
		column.Add(xwidget.Flow(look.Space8, tags...))
	}
}
