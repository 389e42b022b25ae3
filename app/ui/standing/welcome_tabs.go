package standing

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
)

// WelcomeTabs returns the row that leads and coordinators see under the title of the Volunteers pages. current is the
// view of the route: "cohort", "colleagues", "offers" or "mine".
func WelcomeTabs(desk ui.Desk, current string) fyne.CanvasObject {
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
