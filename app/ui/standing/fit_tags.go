package standing

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/rooms"
)

var fitLabels = map[rooms.Findings]string{
	rooms.TooSoon:          "Short notice: phone first",
	rooms.Untold:           "Tell the host first",
	rooms.Traceable:        "Booking could be traced",
	rooms.Reported:         "Speak to a coordinator",
	rooms.Avoided:          "Ask a coordinator first",
	rooms.TurnedDown:       "Previously declined or ended",
	rooms.HostAway:         "Host may be unavailable",
	rooms.DaysAway:         "Host away on first night",
	rooms.MaybeSameBed:     "May already be booked",
	rooms.FamilyTooLarge:   "Too small",
	rooms.WomenOnly:        "Women guests only",
	rooms.SharedBathroom:   "Shared bathroom",
	rooms.AskSteps:         "May have steps",
	rooms.AskPets:          "May have pets",
	rooms.AskSmoking:       "Ask about smoking",
	rooms.AskWomenOnly:     "Men may live here",
	rooms.AskOther:         "Ask the host first",
	rooms.Declined:         "Declined these nights",
	rooms.JustDeclined:     "Declined these nights",
	rooms.HasPets:          "Has pets",
	rooms.LongJourney:      "Hard to get to work",
	rooms.UncheckedJourney: "Check travel time",
	rooms.SometimesFree:    "Check when it is free",
	rooms.NotLeft:          "Check that it is empty",
	rooms.NotedPets:        "Check about pets",
	rooms.Noted:            "Check their note",
	rooms.Unapproved:       "Host not approved",
}

// FitLabel names the first of some findings. It is empty if there are none.
func FitLabel(found rooms.Findings) string { return fitLabels[found.First()] }

// FitTags words what counts against a room as short tags, the most important first.
func FitTags(found rooms.Findings) (tags []xwidget.ItemTag) {
	for code := range found.Each() {
		tag := xwidget.ItemTag{Text: fitLabels[code], Tone: look.Warning}
		if code.Has(rooms.LevelNeverSuggest) {
			tag.Tone = look.Danger
		}
		if tag.Text != "" {
			tags = append(tags, tag)
		}
	}
	return tags
}

// HitTags returns the tags of a search result. It leaves out what would be the same on most rows.
func HitTags(h *bookings.RoomHit) (tags []xwidget.ItemTag) {
	warn := func(text string) { tags = append(tags, xwidget.ItemTag{Text: text, Tone: look.Warning}) }
	if h.Warning != "" {
		warn(WarningLabel)
	}
	const serious = rooms.Untold | rooms.Traceable | rooms.Reported | rooms.LevelNeverSuggest
	tags = append(tags, FitTags(h.Findings&serious)...)
	if h.Findings.Has(rooms.TooSoon) {
		warn("Asks for " + plural.Count(h.NoticeDays, "day’s", "days’") + " notice: phone first")
	}
	tags = append(tags, FitTags(h.Findings&^(serious|rooms.TooSoon|rooms.Noted|rooms.UncheckedJourney))...)
	if h.Asked > 0 {
		warn(plural.Count(h.Asked, "request waiting", "requests waiting"))
	}
	return tags
}

// AddFitTags adds a row of the tags to a column, if there are any.
func AddFitTags(column *fyne.Container, found rooms.Findings) {
	var tags []fyne.CanvasObject
	for _, tag := range FitTags(found) {
		tags = append(tags, xwidget.NewTag(tag.Tone, tag.Text))
	}
	if tags != nil {
		column.Add(xwidget.Flow(look.Space8, tags...))
	}
}
