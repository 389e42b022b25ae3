package room

import (
	"cmp"
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// answersShown is how many sets of answers are in view before the rest are opened.
const answersShown = 3

func (s *screen) loadAnswers() {
	if !s.mayAsk() {
		return
	}
	room := s.route.ID
	read := func(ctx context.Context) ([]safety.GivenAnswers, error) {
		return safety.Read(ctx, s.data, safety.GuestsSaid, room)
	}
	ui.Load(s.desk.Work(), &s.answers, read, func(said []safety.GivenAnswers, err error) {
		if err != nil || slices.Equal(said, s.said) { // loading the room reports an error
			return
		}
		if s.said = said; s.loaded {
			s.show()
		}
	})
}

// safetyCard is for leads. It is nil for the room's own host, whatever their other roles.
func (s *screen) safetyCard() fyne.CanvasObject {
	if !s.mayAsk() || s.d.HostPerson() == s.desk.Me().Person {
		return nil
	}
	card, older := xwidget.VBox(12), xwidget.VBox(12)
	for i, a := range s.said {
		if row := forms.AnswersRow("A guest", a); i < answersShown || a.Safe == core.WishNo {
			card.Add(row)
		} else {
			older.Add(row)
		}
	}
	if len(older.Objects) > 0 {
		card.Add(xwidget.NewDetails("Earlier answers", older))
	}
	if len(s.said) == 0 {
		card.Add(xwidget.NewText(xwidget.Muted, "There is no feedback from earlier guests for you to read."))
	}
	if !s.d.Clearance.Stopped {
		name := "“" + s.name() + "”"
		if !s.d.HostPerson().IsZero() {
			name = cmp.Or(s.d.HostName, "this host")
		}
		card.Add(xwidget.Flow(look.Space8, xwidget.NewButton(xwidget.Secondary, "Stop placements", func() {
			forms.StopPlacements(s.desk, s.d.ID, name, s.load)
		})))
	}
	return xwidget.NewTitledCard("Safety and feedback", card)
}

// Confidential keeps warnings about people off the clipboard.
func (s *screen) Confidential() bool { return len(s.warnings.Open) > 0 }
