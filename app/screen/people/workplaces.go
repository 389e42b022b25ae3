package people

import (
	"cmp"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/region"
)

// workplaces is the view of hospitals and other places of work.
type workplaces struct {
	s    *screen
	rows []assets.Site
	grid *xwidget.Grid
	card *xwidget.Card
}

func newWorkplaces(s *screen) *workplaces {
	w := &workplaces{s: s}
	w.grid = xwidget.NewGrid([]xwidget.Column[assets.Site]{
		{Title: "Workplace", Flex: 1, Bold: true, Text: func(r assets.Site) string { return r.Name }},
		{Title: "Employer", Flex: 1.2, HideBelow: 560, Text: func(r assets.Site) string { return s.desk.Reference().OrganisationName(r.Operator) }},
		{Title: "Postcode", Width: 120, Text: func(r assets.Site) string { return r.Postcode }},
	}, xwidget.RowsOf(&w.rows))
	w.grid.OnActivated = func(i int) {
		if s.coordinates() && i >= 0 && i < len(w.rows) {
			w.edit(w.rows[i])
		}
	}
	w.card = xwidget.NewPlainCard(w.grid)
	return w
}

func (w *workplaces) show(search string) fyne.CanvasObject {
	if w.rows = region.FindWorkplaces(w.s.desk.Reference(), w.s.desk.Me().Org, search); len(w.rows) == 0 {
		return xwidget.Middle(xwidget.NewEmptyState(look.IconBuilding, "No workplaces found",
			"Try another name, town or postcode. A coordinator can add a missing workplace.", nil))
	}
	w.grid.Reload()
	return w.card
}

// edit opens the form for a workplace. One without a code is new.
func (w *workplaces) edit(site assets.Site) {
	desk := w.s.desk
	name, postcode := textField(site.Name, core.MaxName), textField(site.Postcode, maxPostcode)
	employer := xwidget.NewSelect("Select an employer", w.s.currentOrgs(""), nil)
	employer.SetValue(cmp.Or(site.Operator, desk.Me().Org))
	ui.ActForm{
		Title: cmp.Or(site.Name, "Add a workplace"), Verb: "Save workplace", Cancel: "Cancel",
		Fields: []*xwidget.Field{
			xwidget.NewField("Name", "", name).WithKey("name"),
			xwidget.NewField("Employer", "", employer).WithKey("org"),
			xwidget.NewField("Postcode", "Settle uses the postcode to find rooms nearby", postcode).WithKey("postcode"),
		},
		Run: ui.BuildAndTry(desk, "The workplace has been saved.", func() (command.Command, error) {
			return region.NewWorkplace(desk.Reference(), assets.Site{Code: site.Code, Name: name.Text(), Operator: employer.Value(), Postcode: postcode.Text()})
		}),
	}.Show(w.s.desk)
}
