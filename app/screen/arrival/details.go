package arrival

import (
	"cmp"
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/history"
)

func (s *screen) contact() fyne.CanvasObject {
	d := &s.detail
	lines := xwidget.VBox(0)
	add := func(style xwidget.TextStyle, words string) {
		if words != "" {
			lines.Add(xwidget.NewText(style, words))
		}
	}
	switch unnamed := name(*d) == d.Alias; {
	case unnamed && d.Erased:
		add(xwidget.Muted, "This person’s details have been erased.")
	case unnamed:
		add(xwidget.Muted, "You cannot see this person’s details. They are only available to the leads at "+
			s.desk.Reference().OrganisationName(d.Org)+", or they have been erased.")
	default:
		add(xwidget.Strong, cmp.Or(d.Phone, "No phone number"))
		add(xwidget.Body, d.Email)
		add(xwidget.Muted, s.journey.Answers.Texts[core.FieldContactBy])
	}
	return parts.Card(parts.Head("Contact", ""), lines)
}

// folded holds what is rarely needed. The answers and the next home are only for those who look after the guest.
func (s *screen) folded() fyne.CanvasObject {
	var folds []fyne.CanvasObject
	add := func(title string, build func() fyne.CanvasObject) {
		folds = append(folds, s.folds.New(title, title, build))
	}
	if s.journey.MayTick {
		add("Questionnaire", s.answers)
		add("Next home", s.nextHome)
	}
	if len(s.detail.Bookings)+len(s.detail.Pairings) > 0 {
		add("All beds and volunteers", s.everythingAsked)
	}
	add("Details and history", func() fyne.CanvasObject { return xwidget.Ruled(s.details(), s.history()) })
	return parts.Card(folds...)
}

// editable shows facts above the buttons that change them.
func editable(facts []parts.Fact, buttons ...fyne.CanvasObject) fyne.CanvasObject {
	box := xwidget.VBox(look.Space8)
	if list := parts.List(facts...); list != nil {
		box.Add(list)
	}
	box.Add(xwidget.Flow(look.Space8, buttons...))
	return box
}

func (s *screen) answers() fyne.CanvasObject {
	var facts []parts.Fact
	for pair := range slices.Chunk(s.journey.Answers.Pairs(), 2) {
		facts = append(facts, parts.Fact{Label: pair[0], Value: pair[1]})
	}
	return editable(facts, ui.CompactButton(xwidget.Secondary, "Edit answers", s.askQuestions))
}

func (s *screen) nextHome() fyne.CanvasObject {
	home, stayEnds := s.journey.Home, long(s.journey.StayEnds)
	if home.State == core.HomeNotNeeded && len(s.detail.Bookings) == 0 { // their own home has no last day
		stayEnds = ""
	}
	return editable([]parts.Fact{
		{Label: "Current stay ends", Value: stayEnds},
		{Label: "Status", Value: home.State.Label()},
		{Label: "Moving date", Value: long(home.From)},
		{Label: "Guarantor", Value: home.Guarantor.Label()},
		{Label: "Organisation", Value: s.desk.Reference().OrganisationName(home.Org)},
	}, ui.CompactButton(xwidget.Secondary, "Edit plan", s.askHome))
}

// everythingAsked includes the bookings and help that have ended.
func (s *screen) everythingAsked() fyne.CanvasObject {
	box := xwidget.VBox(look.Space8)
	for _, b := range s.detail.Bookings {
		about := dotted(s.bookingWord(b), stayWords(b), b.Week.Week())
		box.Add(xwidget.VBox(0, s.bookingLink(b), xwidget.NewText(xwidget.Caption, about)))
	}
	for _, p := range s.detail.Pairings {
		about := dotted(pairingWord(p), helpWords(p), p.VolunteerPhone)
		box.Add(xwidget.VBox(0, s.pairingLink(p), xwidget.NewText(xwidget.Caption, about)))
	}
	return box
}

func (s *screen) details() fyne.CanvasObject {
	d, ref := &s.detail, s.desk.Reference()
	box := xwidget.VBox(look.Space16)
	if s.journey.MayTick {
		box.Add(s.keyDates())
	}
	if s.journey.MayTick && s.journey.HasStages() {
		stage := []parts.Fact{{Label: "Stage of registration", Value: s.journey.Stage.Label()}}
		box.Add(editable(stage, ui.CompactButton(xwidget.Secondary, "Edit stage", s.askStage)))
	}
	womensRoom := map[string]string{guests.WomensRoomYes: "Yes", guests.WomensRoomNo: "No"}
	box.Add(parts.List(
		parts.Fact{Label: "Recruitment route", Value: d.Route.Label()},
		parts.Fact{Label: "Organisation", Value: ref.OrganisationName(d.Org)},
		parts.Fact{Label: "Room needed", Value: cmp.Or(s.roomWanted(), "Not recorded")},
		parts.Fact{Label: "Needs", Value: commas(d.Needs.Labels()...)},
		parts.Fact{Label: "Languages", Value: ref.LanguageNames(d.Languages...)},
		parts.Fact{Label: "Taxi", Value: d.Personal.TaxiWords()},
		parts.Fact{Label: "Wish about a volunteer", Value: d.Personal.VolunteerWish()},
		parts.Fact{Label: "Can have a room for women", Value: womensRoom[d.Personal.WomensRoom]},
		parts.Fact{Label: "Your reference for this person", Value: d.Ref},
	))
	return box
}

func (s *screen) keyDates() fyne.CanvasObject {
	var facts []parts.Fact
	for _, key := range arrivals.JourneyDays {
		day := long(s.journey.Days[key])
		if key == core.DayStart {
			day = cmp.Or(day, "Not recorded (assumed to be a week after they arrive)")
		}
		facts = append(facts, parts.Fact{Label: arrivals.DayLabel(key), Value: day})
	}
	return editable(facts, ui.CompactButton(xwidget.Secondary, "Edit dates", s.askDays))
}

// history is only read while its fold is open. The earlier lines stay until then, so that the page does not jump.
func (s *screen) history() fyne.CanvasObject {
	if s.changes == nil {
		s.changes = xwidget.Stack(xwidget.NewText(xwidget.Muted, "Loading…"))
	}
	id, ref := s.detail.Arrival, s.desk.Reference()
	read := func(ctx context.Context) ([]history.Line, error) {
		return history.OfGuest(ctx, s.data, ref, id)
	}
	ui.Load(s.desk.Work(), &s.readingHistory, read, func(lines []history.Line, err error) {
		if err != nil {
			s.changes.Objects[0] = ui.Failure(err, s.load)
		} else {
			s.changes.Objects[0] = cards.HistoryBody(s.desk, lines)
		}
		s.page.Refresh()
	})
	return s.changes
}

// long returns a date in words; empty for none.
func long(d core.Date) string {
	if d.IsZero() {
		return ""
	}
	return d.Long()
}
