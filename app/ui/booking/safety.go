package booking

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/safetyforms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

// readSafety reads the answers and incidents that the user may know of.
func (s *screen) readSafety(ctx context.Context, b *pageData) error {
	src, ok := s.data.(safety.Source)
	if !ok {
		return nil
	}
	return src.WithView(ctx, func(v marketplace.View) (err error) {
		if b.feedback, err = safety.FeedbackOn(v, s.id); err != nil {
			return err
		}
		if b.incidents, err = safety.Incidents(v); err != nil {
			return err
		}
		b.incidents = slices.DeleteFunc(b.incidents, func(x safety.Incident) bool { return x.Booking != s.id })
		return nil
	})
}

// isOwnRoom is isHost, but includes the owner of a home who is not named as its room's host.
func (s *screen) isOwnRoom() bool {
	return s.isHost() || s.b.room.HostPerson() == s.desk.Me().Person
}

// safetyAction is for everyone who can open the booking: its host, leads and the guest's pastoral contact.
func (s *screen) safetyAction() []fyne.CanvasObject {
	src, ok := s.data.(safety.Source)
	if !ok || s.b.State == marketplace.StateDraft {
		return nil
	}
	return []fyne.CanvasObject{safetyforms.ReportButton(s.desk, src, safety.Report{Booking: s.id}, s.isOwnRoom())}
}

// safetyCard has the three questions and the incidents. A host's depends only on what they entered.
func (s *screen) safetyCard() (fyne.CanvasObject, bool) {
	src, ok := s.data.(safety.Source)
	own, f := s.isOwnRoom(), s.b.feedback
	if !ok || s.b.State == marketplace.StateDraft {
		return nil, false
	}
	buttons := xwidget.Flow(look.Space8)
	ask := func(label string, from marketplace.Side) {
		buttons.Add(xwidget.NewButton(xwidget.Secondary, label, func() {
			safetyforms.Ask(s.desk, src, safety.Answers{Booking: s.id, From: from}, s.guestOptions())
		}))
	}
	stayed := !s.b.ArrivedOn.IsZero() || s.b.State == marketplace.StateConfirmed && s.b.Dates.From <= s.today()
	if stayed && own {
		ask("Answer 3 questions", marketplace.SideHost)
	}
	if stayed && f.ForGuest {
		ask("Record guest’s answers", marketplace.SideGuest)
	}
	if stayed && f.ForHost && !own && s.hasHost() {
		ask("Record host’s answers", marketplace.SideHost)
	}
	if len(buttons.Objects)+len(s.b.incidents)+len(f.Given) == 0 {
		return nil, false
	}
	private := "The host and the guest never see each other’s answers or reports."
	if own {
		private = "Your guest never sees your answers or reports."
	}
	parts := xwidget.VBox(12, xwidget.NewText(xwidget.Muted, private))
	for _, x := range s.b.incidents {
		parts.Add(safetyforms.IncidentRow(s.desk, x))
	}
	for _, a := range slices.Backward(f.Given) {
		parts.Add(safetyforms.AnswersRow(s.answeredBy(a), a))
	}
	parts.Add(buttons)
	return xwidget.NewTitledCard("Safety and feedback", parts), true
}

// guestOptions returns nothing if this computer cannot read every guest's name.
func (s *screen) guestOptions() (all []xwidget.Option) {
	if people := s.b.Fold.Facts.People; len(people) == len(s.b.Names) {
		for i, id := range people {
			all = append(all, xwidget.Option{Value: id.String(), Label: s.b.Names[i]})
		}
	}
	return all
}

func (s *screen) answeredBy(a safety.GivenAnswers) string {
	switch {
	case a.From == marketplace.SideHost && s.isOwnRoom():
		return "Your answers"
	case a.From == marketplace.SideHost:
		return "The host"
	}
	for _, guest := range s.guestOptions() {
		if guest.Value == a.Guest.String() {
			return guest.Label
		}
	}
	return "The guest"
}

// explainSafety makes a reason's hint say what a safety concern does, while that is the reason. about returns the side
// that the concern would be about. It returns the function that updates the hint.
func (s *screen) explainSafety(choose *xwidget.Select, f *xwidget.Field, about func() marketplace.Side) func() {
	usual := f.Hint
	update := func() {
		switch {
		case choose.Value() != marketplace.ReasonSafety.String():
			f.Hint = usual
		case s.isOwnRoom():
			f.Hint = safetyforms.ReasonHint(marketplace.SideGuest)
		default:
			f.Hint = safetyforms.ReasonHint(about())
		}
		f.Refresh()
		if dialog := s.desk.Window().Canvas().Overlays().Top(); dialog != nil {
			dialog.Refresh()
		}
	}
	choose.OnChanged = func(xwidget.Option) { update() }
	return update
}
