package standing

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
)

// ArrivalChoices returns the tabs of the pages of Arrivals. current is "gaps", "all" or "cohort".
func ArrivalChoices(desk ui.Desk, current string) fyne.CanvasObject {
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
