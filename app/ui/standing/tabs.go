package standing

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
)

// ArrivalTabs returns the tabs of the pages of Arrivals. current is "gaps", "all" or "cohort".
func ArrivalTabs(desk ui.Desk, current string) fyne.CanvasObject {
	if current == "all" { // one of the overview's periods
		current = "gaps"
	}
	return tabRow(desk, current, []tab{
		{"gaps", "Overview", ui.To(ui.PageArrivals)},
		{"cohort", "Find beds", ui.To(ui.PageCohort)},
	})
}

type tab struct {
	name, label string
	to          ui.Route
}

// tabRow returns tabs whose views are separate pages.
func tabRow(desk ui.Desk, current string, tabs []tab) *xwidget.Tabs {
	options, routes := make([]xwidget.Option, len(tabs)), map[string]ui.Route{}
	for i, t := range tabs {
		options[i], routes[t.name] = xwidget.Option{Value: t.name, Label: t.label}, t.to
	}
	return xwidget.NewTabs(options, current, func(name string) { desk.Go(routes[name]) })
}

// VolunteerTabs returns the row that leads and coordinators see under the title of the Volunteers pages. current is the
// view of the route: "cohort", "colleagues", "offers" or "mine".
func VolunteerTabs(desk ui.Desk, current string) fyne.CanvasObject {
	view := func(page ui.Page, name, label string) tab { return tab{name, label, ui.To(page).Set("view", name)} }
	tabs := []tab{
		view(ui.PageMatch, "waiting", "Waiting for help"),
		view(ui.PageWelcome, "offers", "All offers"),
		view(ui.PageMatch, "cohort", "Match a cohort"),
		view(ui.PageMatch, "colleagues", "Colleagues"),
	}
	if current == "mine" || desk.OffersHelp() {
		tabs = append(tabs, view(ui.PageWelcome, "mine", "My volunteering"))
	}
	return tabRow(desk, current, tabs)
}
