package home

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// quietLists words the lists of tasks that are left off Home.
var quietLists = map[command.Quiet]struct{ title, about string }{
	command.QuietNotYet: {"Coming up", "You do not need to do these yet. They will appear on the Home page when you do."},
	command.QuietOld:    {"Not recorded", "These are over 2 weeks old. Reports count them as not done until you record them."},
}

func quietTitle(reason command.Quiet, tasks int) string {
	return quietLists[reason].title + " (" + plural.Number(tasks) + ")"
}

// quietCard returns one card of links, or none if both lists are empty.
func (s *screen) quietCard(d pageData) []fyne.CanvasObject {
	var links []fyne.CanvasObject
	add := func(reason command.Quiet, tasks int) {
		if tasks > 0 {
			to := listRoute(string(reason)).Set("own", "yes")
			links = append(links, xwidget.NewLink(quietTitle(reason, tasks), func() { s.desk.Go(to) }))
		}
	}
	add(command.QuietNotYet, d.NotYet)
	add(command.QuietOld, d.Old)
	if len(links) == 0 {
		return nil
	}
	return []fyne.CanvasObject{xwidget.NewCard(xwidget.Flow(look.Space24, links...))}
}

// quietHead explains a list, and lets a lead answer many old tasks at once.
func (s *screen) quietHead(d pageData) fyne.CanvasObject {
	about := xwidget.NewText(xwidget.Body, quietLists[s.query.Quiet].about)
	if s.query.Quiet != command.QuietOld || !s.desk.Me().Roles.Has(core.RoleLead|core.RoleCoordinator) {
		return about
	}
	buttons := xwidget.Flow(look.Space8)
	record := func(label string, kind asplanned.Kind, only []core.ID) {
		if len(only) > 0 {
			buttons.Add(ui.CompactButton(xwidget.Secondary, label, func() { forms.OpenAsPlanned(s.desk, s.data, kind, only...) }))
		}
	}
	record("Record arrivals and pickups", asplanned.Arrival, slices.Concat(d.Counted[command.TaskMarkArrived], d.Counted[command.TaskFinishPairing]))
	record(forms.AsPlannedLabel(asplanned.Check), asplanned.Check, d.Counted[command.TaskRightToRent])
	record("Record departures", asplanned.Departure, d.Counted[command.TaskMarkLeft])
	if people := slices.Concat(d.Counted[arrivals.TaskJourneySteps], d.Counted[taskNoNextHome]); len(people) > 0 {
		buttons.Add(s.buttonTo("Mark steps as done", inNeedAt(roster.Supported).WithPeople(people).Set("do", "steps")))
	}
	return xwidget.VBox(look.Space8, about, buttons)
}

// taskNoNextHome is the code of the task about a stay that ends with no next home.
const taskNoNextHome core.TaskKind = "no_next_home"
