package booking

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// readSafety reads the answers and incidents that the user may know of.
func (s *screen) readSafety(ctx context.Context, b *pageData) error {
	return s.data.WithView(ctx, func(v command.View) (err error) {
		if b.feedback, err = safety.FeedbackOn(v, s.id); err != nil {
			return err
		}
		if b.incidents, err = safety.Incidents(v); err != nil {
			return err
		}
		b.incidents = slices.DeleteFunc(b.incidents, func(x safety.Incident) bool { return x.Booking != s.id || isToDealWith(x) })
		b.warnings, err = caution.About(v, caution.OfBooking(&b.BookingDetail))
		return err
	})
}

// isOwnRoom is isHost, but includes the owner of a home who is not named as its room's host.
func (s *screen) isOwnRoom() bool {
	return s.isHost() || s.b.room.HostPerson() == s.desk.Me().Person
}

// safetyAction is for everyone who can open the booking: its host, leads and the guest's pastoral contact.
func (s *screen) safetyAction() []fyne.CanvasObject {
	if s.b.State == core.StateDraft {
		return nil
	}
	report := forms.ReportProblemButton(s.desk, s.data, safety.Report{Booking: s.id}, s.isOwnRoom())
	if b, ok := report.(*xwidget.Button); ok {
		b.Kind = xwidget.Quiet
	}
	return []fyne.CanvasObject{report}
}

// isToDealWith reports whether an incident is a warning at the top of the page.
func isToDealWith(x safety.Incident) bool { return x.Open && !x.ReporterOnly }

// feedback has the 3 questions and the other incidents. A host's depends only on what they entered.
func (s *screen) feedback() section {
	if s.b.State == core.StateDraft {
		return section{}
	}
	given, incidents, buttons := s.b.feedback.Given, s.b.incidents, s.questionButtons()
	if len(buttons)+len(incidents)+len(given) == 0 {
		return section{}
	}
	x := section{title: "Feedback", build: func() fyne.CanvasObject { return s.answers(incidents, buttons) }}
	switch {
	case slices.ContainsFunc(incidents, func(x safety.Incident) bool { return x.Open }):
		x.title, x.urgent = "Safety and feedback", true
	case len(incidents) > 0:
		x.status = " and " + plural.Of(len(incidents), "closed incident")
	case len(given) > 0:
		x.status = " from " + s.day(given[len(given)-1].At.Date())
	default:
		x.status, x.urgent = ": none yet", s.isOwnRoom() && !s.b.ArrivedOn.IsZero() // a host is asked once the guest has come
	}
	return x
}

func (s *screen) questionButtons() (all []fyne.CanvasObject) {
	stayed := !s.b.ArrivedOn.IsZero() || s.b.State == core.StateConfirmed && s.b.DueOn() <= s.today()
	offer := func(possible bool, label string, from core.Side) {
		if stayed && possible {
			all = append(all, compact(label, func() {
				forms.AskSafetyQuestions(s.desk, s.data, safety.Answers{Booking: s.id, From: from}, s.guestOptions())
			}))
		}
	}
	offer(s.isOwnRoom(), "Answer 3 questions", core.SideHost)
	offer(s.b.feedback.ForGuest, "Record guest’s answers", core.SideGuest)
	offer(s.b.feedback.ForHost && !s.isOwnRoom() && s.hasHost(), "Record host’s answers", core.SideHost)
	return all
}

// askGuest puts the 3 questions to the guest whom the route names.
func (s *screen) askGuest() {
	forms.AskSafetyQuestions(s.desk, s.data, safety.Answers{Booking: s.id, From: core.SideGuest, Guest: s.asked}, nil)
}

func (s *screen) answers(incidents []safety.Incident, buttons []fyne.CanvasObject) fyne.CanvasObject {
	private := "The host and the guest never see each other’s answers or reports."
	if s.isOwnRoom() {
		private = "Your guest never sees your answers or reports."
	}
	rows := xwidget.VBox(12, xwidget.NewText(xwidget.Muted, private))
	for _, x := range incidents {
		rows.Add(forms.IncidentRow(s.desk, x))
	}
	for _, a := range slices.Backward(s.b.feedback.Given) {
		rows.Add(forms.CorrectableAnswers(s.desk, s.answeredBy(a), a))
	}
	rows.Add(xwidget.Flow(look.Space8, buttons...))
	return rows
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
	case a.From == core.SideHost && s.isOwnRoom():
		return "Your answers"
	case a.From == core.SideHost:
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
func (s *screen) explainSafety(choose *xwidget.Select, f *xwidget.Field, about func() core.Side) func() {
	usual := f.Hint
	update := func() {
		switch {
		case choose.Value() != core.ReasonSafety.String():
			f.Hint = usual
		case s.isOwnRoom():
			f.Hint = forms.SafetyReasonHint(core.SideGuest)
		default:
			f.Hint = forms.SafetyReasonHint(about())
		}
		f.Refresh()
		ui.RefreshDialog(s.desk)
	}
	choose.OnChanged = func(xwidget.Option) { update() }
	return update
}

// Confidential keeps warnings about people off the clipboard.
func (s *screen) Confidential() bool { return len(s.b.warnings.Open) > 0 }
