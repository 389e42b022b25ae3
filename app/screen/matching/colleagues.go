package matching

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers/match"
)

// colleagues lists the international colleagues who have no flight or stay in Settle.
type colleagues struct {
	*page
	all, shown []match.Colleague
	search     *xwidget.TextField
	grid       *xwidget.Grid
}

// Content implements [ui.Screen].
func (s *colleagues) Content() fyne.CanvasObject {
	add := func() { forms.Colleague{}.Open(s.desk) }
	s.header = xwidget.NewPageHeader("Colleagues", "International colleagues who already live in the UK and would like support.",
		forms.WithSupportPageButton(s.desk, s.data, xwidget.NewIconButton(xwidget.Primary, look.IconPlus, "Add a colleague", add))...)
	s.search = xwidget.NewSearchField("Search by name, workplace or volunteer")
	s.search.SetText(s.route.Get("text"))
	s.search.OnChanged = func(string) { s.list() }
	s.grid = xwidget.NewGrid([]xwidget.Column[match.Colleague]{
		{Title: "Name", Bold: true, Text: func(c match.Colleague) string { return c.Name }},
		{Title: "Job and workplace", Flex: 1.6, HideBelow: 560, Text: s.job},
		{Title: "Volunteers", Flex: 1.6, Text: helpers},
	}, xwidget.RowsOf(&s.shown))
	s.grid.OnActivated = func(row int) { s.open(s.shown[row]) }
	s.grid.Empty = xwidget.NewText(xwidget.Muted, "Nobody matches your search.")
	s.root = xwidget.NewTablePage(s.header, standing.VolunteerTabs(s.desk, "colleagues"), s.body, xwidget.NewFilterBar(xwidget.Sized(350, s.search)))
	s.Reload(core.Change{})
	return s.root
}

// Reload implements [ui.Reloader].
func (s *colleagues) Reload(core.Change) {
	read(s.page, match.Colleagues, "", func(all []match.Colleague) {
		if s.all = all; len(all) == 0 {
			fill(s.body, emptyCard("No colleagues have been added", "Add someone who would like a mentor or a career coach, however long ago they arrived.", nil))
			return
		}
		s.list()
		fill(s.body, xwidget.NewPlainCard(s.grid))
	})
}

func (s *colleagues) list() {
	typed := strings.Fields(written.Fold(s.search.Text()))
	s.shown = slices.DeleteFunc(slices.Clone(s.all), func(c match.Colleague) bool {
		text := written.Fold(dotted(c.Name, s.job(c), dotted(c.Helpers...)))
		return slices.ContainsFunc(typed, func(word string) bool { return !strings.Contains(text, word) })
	})
	s.grid.Reload()
}

func helpers(c match.Colleague) string { return cmp.Or(dotted(c.Helpers...), "No volunteer yet") }

func (s *colleagues) job(c match.Colleague) string {
	ref := s.desk.Reference()
	place := cmp.Or(ref.SiteName(c.Site), ref.OrganisationName(c.Org))
	if c.Group == "other" { // also stored for "Not known"
		return place
	}
	return dotted(ref.StaffGroupLabel(c.Group), place)
}

// open shows what can be done for a colleague.
func (s *colleagues) open(c match.Colleague) {
	var dismiss func()
	actions := xwidget.Flow(look.Space8)
	add := func(newButton func(string, func()) *xwidget.Button, text string, do func()) {
		actions.Add(newButton(text, func() {
			dismiss()
			do()
		}))
	}
	add(button, "Find a mentor", s.goes(ui.FindVolunteer(match.Need{Arrival: c.Colleague, Kind: core.OfferMentor})))
	add(button, "Find a career coach", s.goes(ui.FindVolunteer(match.Need{Arrival: c.Colleague, Kind: core.OfferCoach})))
	add(quietButton, "Edit details", func() { forms.Colleague{Record: c.RecordColleague, Title: c.Name}.Open(s.desk) })
	add(quietButton, "Save a copy of their data", func() { ui.SaveHeld(s.desk, s.data, c.Colleague) })
	add(quietButton, "Remove", func() { s.remove(c) })
	dismiss = s.desk.Sheet(c.Name, xwidget.VBox(look.Space16, titled(s.job(c), helpers(c)), actions))
}

func (s *colleagues) remove(c match.Colleague) {
	s.desk.Ask(ui.Question{
		Title: "Remove " + c.Name + "?", Verb: "Remove", Keep: "Go back", Destructive: true,
		Body: "Any help arranged for them will end, and their personal details will be erased. You cannot undo this.",
	}, func() { s.desk.Act(match.RemoveColleague{Colleague: c.Colleague}, c.Name+" has been removed.", nil) })
}
