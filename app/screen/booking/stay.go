package booking

import (
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop/access"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// stayCard has the booking's state and actions, its dates and people, and who pays.
func (s *screen) stayCard() fyne.CanvasObject {
	rows := s.rows()
	arrives := s.arrivalFact(rows.Days)
	if !s.goesAhead() && s.b.ArrivedOn.IsZero() {
		arrives.Label, rows.Leaves.Label = "Was due to arrive", "Was due to leave"
	}
	card := append(s.state(),
		parts.Figures(
			arrives,
			s.dayFact(rows.Leaves.Label, rows.Nights.To, s.b.Dates.To),
			factOf(rows.Rent)),
		parts.Facts(s.people(rows.Total)...))
	card = append(card, s.payers(rows)...)
	if about := s.aboutGuest(); about != nil {
		card = append(card, xwidget.NewRule(), about)
	}
	if s.b.Note != "" && s.can(core.ActAccept) {
		card = append(card, xwidget.NewInsetText(standing.LeadsNote+s.b.Note))
	}
	card = append(card, s.ownPhoneHint())
	return xwidget.Announced(access.Sentences(s.heading(), s.lastStep()), parts.Card(card...))
}

// goesAhead reports whether the stay has happened, or still can.
func (s *screen) goesAhead() bool { return s.b.State.Open() || s.b.Agreed() && !s.b.ArrivedOn.IsZero() }

// arrivalFact gives the day of moving in, with whichever other first day explains the rent.
func (s *screen) arrivalFact(days bookings.StayDays) parts.Fact {
	label, day := days.Arrival("Arrived")
	if day.IsZero() {
		label, day = "Arrives", days.MovesIn
	}
	if day > days.Booked.To { // a task asks for new dates
		label, day = "Booked from", days.Booked.From
	}
	f := s.dayFact(label, day, s.b.WholeStay().From)
	if day > days.Paid.From {
		f.Detail = "rent counts from " + s.day(days.Paid.From)
	}
	return f
}

func (s *screen) dayFact(label string, day, booked core.Date) parts.Fact {
	f := parts.Fact{Label: label, Value: s.day(day), Detail: day.Time().Format("Monday")}
	if day != booked {
		f.Detail = "planned for " + s.day(booked)
	}
	return f
}

// aboutGuest returns what the guests need and how they arrive, or nil.
func (s *screen) aboutGuest() fyne.CanvasObject {
	facts := []parts.Fact{
		{Label: "Needs", Value: strings.Join(s.b.Needs.Labels(), ", ")},
		{Label: "Removed", Value: strings.Join(s.b.GuestsLeft(), " ")},
	}
	if s.hasPlan() {
		for _, l := range s.b.plan.Travel() {
			facts = append(facts, parts.Fact{Label: l.Label, Value: plural.Capital(l.Value)})
		}
	}
	return parts.Facts(facts...)
}
