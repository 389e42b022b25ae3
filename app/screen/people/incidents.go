package people

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// incidents is the tab that lists the incidents that the user can read. It never shows their text.
type incidents struct {
	s    *screen
	rows []safety.Incident
	grid *xwidget.Grid
	card *xwidget.Card
}

func newIncidents(s *screen) *incidents {
	t := &incidents{s: s}
	t.grid = xwidget.NewTwoLineGrid([]xwidget.Column[safety.Incident]{
		{Title: "Incident", Flex: 3, Cell: func(x safety.Incident) xwidget.Cell {
			return xwidget.Cell{Text: x.Title, Secondary: x.Involves, Bold: true}
		}},
		{Title: "Status", Width: 150, Cell: func(x safety.Incident) xwidget.Cell { return xwidget.TagCell(incidentStatus(&x)) }},
		{Title: "Owner", Flex: 1, HideBelow: 860, Text: func(x safety.Incident) string { return x.OwnerName }},
		{Title: "Reported", Width: 170, HideBelow: 640, Cell: func(x safety.Incident) xwidget.Cell {
			return xwidget.Cell{Text: x.Reported.Date().Long(), Secondary: x.ReportedBy}
		}},
	}, xwidget.RowsOf(&t.rows))
	t.grid.OnActivated = func(i int) {
		if i >= 0 && i < len(t.rows) {
			s.desk.Go(ui.ToID(ui.PageIncident, t.rows[i].ID))
		}
	}
	t.card = xwidget.NewPlainCard(t.grid)
	return t
}

func incidentStatus(x *safety.Incident) (look.Tone, string) {
	switch {
	case x.Misfiled:
		return look.Neutral, "Filed by mistake"
	case !x.Open:
		return look.Neutral, "Closed"
	case x.Owner.IsZero() && !x.ReporterOnly:
		return look.Danger, "Needs an owner"
	}
	return look.Warning, "Open"
}

func (t *incidents) subtitle() string {
	open := 0
	for _, x := range t.s.safety.incidents {
		if x.Open {
			open++
		}
	}
	return plural.Count(open, "open incident", "open incidents") + " that you can read"
}

func (t *incidents) show(text string) fyne.CanvasObject {
	t.rows = slices.DeleteFunc(slices.Clone(t.s.safety.incidents), func(x safety.Incident) bool {
		return !matches(text, x.Title, x.Involves, x.OwnerName, x.ReportedBy)
	})
	t.grid.Reload()
	switch {
	case len(t.s.safety.incidents) == 0:
		return xwidget.Middle(xwidget.NewEmptyState(look.IconCheck, "There are no incidents for you to read",
			"Problems that leads, hosts and volunteers report will appear here.", nil))
	case len(t.rows) == 0:
		return xwidget.Middle(xwidget.NewEmptyState(look.IconFind, "No incidents found", "Check the name.",
			xwidget.NewButton(xwidget.Secondary, "Show all incidents", t.s.clearFilters)))
	}
	return t.card
}

// report records an incident about a member, an arrival or a stay, and opens it.
func (s *screen) report(about safety.Report) {
	forms.ReportProblem(s.desk, s.data, about, func(id core.ID) {
		s.desk.Go(ui.ToID(ui.PageIncident, id))
	})
}
