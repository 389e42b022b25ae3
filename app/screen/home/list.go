package home

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

// The lists beside those of one kind.
const (
	listToday    = "today"
	listArriving = "arriving"
	listUnheard  = "unheard"
	listAll      = "all"
)

// tasksAPage keeps a list quick to reload after each action.
const tasksAPage = 20

func listRoute(which string) ui.Route { return ui.To(ui.PageHome).Set("tasks", which) }

var matchDrivers = ui.To(ui.PageMatch).Set("kind", core.OfferPickup.String())

func queryOf(r ui.Route) today.Query {
	from, _ := strconv.ParseUint(r.Get("from"), 10, 30)
	q := today.Query{Every: true, Current: true, NoScripts: true, Offset: int(from), Limit: tasksAPage, Trust: r.Get("trust")}
	q.Brief = q.Trust != "" || r.Get("own") != ""
	switch which := r.Get("tasks"); {
	case which == listToday:
		q.Urgent = true
	case which == listArriving:
		q.Arriving = true
	case which == listUnheard:
		q.Unheard = true
	case slices.Contains(today.Kinds(), core.TaskKind(which)):
		q.Kind = core.TaskKind(which)
	case quietLists[command.Quiet(which)].title != "":
		q.Quiet = command.Quiet(which)
	case which != listAll:
		return today.Query{Summary: true, Journeys: true, Brief: true, Current: true, NoScripts: true}
	}
	return q
}

// placingButtons act on everyone in the list of people who need a bed.
func (s *screen) placingButtons(p today.Placing, counted []core.ID) (all []fyne.CanvasObject) {
	if !p.Before.IsZero() {
		to := ui.To(ui.PageCohort).Set("to", p.Before.String()).Set("counted", "yes").WithPeople(counted)
		all = append(all, ui.CompactButton(xwidget.Primary, "Find beds", func() { s.desk.Go(to) }))
	}
	if p.Asked {
		all = append(all, s.buttonTo("View requests", ui.HostsAnswers()))
	}
	return all
}

// list shows one page of tasks.
func (s *screen) list(d pageData) fyne.CanvasObject {
	from, to := s.query.Offset, s.query.Offset+len(d.Tasks)
	title, subtitle := cmp.Or(d.Title, today.KindOf(s.query.Kind).Headline(d.TotalTasks)), s.date()
	if s.query.Urgent {
		title += " for today"
	} else if s.query.Arriving {
		title = today.ArrivingHeadline(d.TotalTasks)
	}
	rows := s.taskRows(d, d.Tasks)
	if d.TotalTasks == 0 && len(d.Trusts) > 0 {
		title = "Other leads’ work"
	} else if len(rows) == 0 {
		rows = append(rows, xwidget.NewText(xwidget.Body, "There are no tasks left on this page."))
	} else if len(rows) < d.TotalTasks {
		subtitle = fmt.Sprintf("Showing %s to %s", plural.Number(from+1), plural.Number(to))
	}
	if s.query.Quiet != "" {
		title = quietTitle(s.query.Quiet, d.TotalTasks)
		rows = slices.Insert(rows, 0, s.quietHead(d))
	}
	s.header.SetTitle(title, subtitle)
	counted := d.Counted[s.query.Kind]
	if buttons := s.placingButtons(d.Placing, counted); len(buttons) > 0 {
		rows = append([]fyne.CanvasObject{xwidget.Row(look.Space8, buttons...)}, rows...)
	}
	if s.query.Kind == command.TaskMeetArrival && len(d.Tasks) > 0 {
		all := ui.CompactButton(xwidget.Primary, "Find drivers for everyone", func() { s.desk.Go(matchDrivers.WithPeople(counted)) })
		rows = append([]fyne.CanvasObject{xwidget.Row(look.Space8, all, s.buttonTo("View requests", ui.VolunteerRequests()))}, rows...)
	}
	several := d.TotalTasks > 1 && s.desk.Me().Roles.Has(core.RoleLead|core.RoleCoordinator)
	if several && s.query.Kind == command.TaskRightToRent {
		open := func() { forms.OpenAsPlanned(s.desk, s.data, asplanned.Check, counted...) }
		all := ui.CompactButton(xwidget.Primary, forms.AsPlannedLabel(asplanned.Check), open)
		rows = append([]fyne.CanvasObject{xwidget.Row(0, all)}, rows...)
	}
	aboutSteps := s.query.Kind == arrivals.TaskJourneySteps || s.query.Kind == arrivals.TaskNoContact
	if aboutSteps && several {
		rows = slices.Insert(rows, 0, s.linkTo("Update several people in Arrivals", inNeedAt(cmp.Or(s.query.Trust, roster.Supported))))
	}
	rows = append(s.trustRows(d.Trusts), rows...)
	var pages []fyne.CanvasObject
	if from > 0 {
		previous := max(min(from, d.TotalTasks)-tasksAPage, 0)
		pages = append(pages, s.buttonTo("Previous page", s.route.Set("from", strconv.Itoa(previous))))
	}
	if to < d.TotalTasks {
		pages = append(pages, s.buttonTo("Next page", s.route.Set("from", strconv.Itoa(to))))
	}
	return xwidget.VBox(look.Space16, xwidget.NewCard(taskList(rows)), xwidget.Row(look.Space8, pages...))
}

func inNeedAt(org string) ui.Route {
	return ui.To(ui.PageArrivals).Set("show", "gaps").Set("days", standing.InNeedPeriod).Set("org", org)
}
