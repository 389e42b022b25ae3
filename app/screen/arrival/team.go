package arrival

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

// team shows who is responsible for them.
func (s *screen) team() fyne.CanvasObject {
	var members []parts.Fact
	var editors []*xwidget.Button
	for i := range s.journey.Team {
		role := core.TeamRole(i)
		members = append(members, parts.Fact{Label: role.Label(), Value: s.journey.TeamLabel(role)})
		if s.journey.Leads || s.journey.MayTick && role > core.TeamPastoral {
			editors = append(editors, xwidget.NewButton(xwidget.Quiet, role.Label(), func() { s.askTeam(role) }))
		}
	}
	edit := xwidget.NewMoreButton(editors...)
	edit.Text = "Edit"
	rows := xwidget.VBox(look.Space8, parts.Head("Their team", "", edit), parts.List(members...))
	if s.journey.PassOn {
		rows.Add(ui.CompactButton(xwidget.Secondary, "Share with new trust", func() {
			s.desk.Ask(ui.Question{
				Title: "Has this person agreed to share their information with their new trust?", Body: "The leads at their new trust will be " +
					"able to see this person’s questionnaire answers and private steps.", Verb: "Share information", Keep: "Not now",
			}, func() {
				s.desk.Act(arrivals.PassOnJourney{Arrival: s.journey.Arrival},
					s.desk.Sharing().WithDelay("You have given their new trust access to the information."), nil)
			})
		}))
	}
	for _, m := range s.journey.NotShared {
		rows.Add(xwidget.NewText(xwidget.Muted, arrivals.NotSharedWords(m, s.desk.Me().Person)))
		if s.journey.MayShareWith(m, s.desk.Me().Actor) {
			rows.Add(ui.CompactButton(xwidget.Secondary, "Share private answers", func() { s.askToShare(m) }))
		}
	}
	return xwidget.NewCard(rows)
}

func (s *screen) askToShare(m core.TeamMember) {
	s.desk.Ask(ui.Question{
		Title: "Share private answers with " + m.Name + "?", Verb: "Share answers", Keep: "Not now",
		Body: "They will be able to see this person’s worries and private steps. You cannot undo this.",
	}, func() {
		s.desk.Act(arrivals.ShareConfidences{Arrival: s.journey.Arrival, With: m.Person},
			s.desk.Sharing().WithDelay("You have given "+m.Name+" access to the private answers and steps."), nil)
	})
}
