package matching

import (
	"cmp"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/held"
	"settle.example/settle/marketplace/match"
)

// colleagues lists the international colleagues who have no flight or stay in Settle.
type colleagues struct {
	*page
	list pagedList[match.Colleague]
}

// Content implements [ui.Screen].
func (s *colleagues) Content() fyne.CanvasObject {
	add := func() { s.edit(match.Colleague{}) }
	s.header = xwidget.NewPageHeader("Colleagues", "International colleagues who already live in the UK and would like support.",
		xwidget.NewIconButton(xwidget.Primary, look.IconPlus, "Add a colleague", add))
	s.list = pagedList[match.Colleague]{
		row: s.row, words: func(c match.Colleague) string { return dotted(c.Name, s.job(c), dotted(c.Helpers...)) },
		empty: emptyCard("No colleagues have been added", "Add someone who would like a mentor or a career coach, however long ago they arrived.", nil),
	}
	s.list.layOut(s.page, "colleagues", "Search by name, workplace or volunteer")
	s.Reload(marketplace.Change{})
	return s.root
}

// Reload implements [ui.Reloader].
func (s *colleagues) Reload(marketplace.Change) { read(s.page, match.Colleagues, "", s.list.set) }

func (s *colleagues) job(c match.Colleague) string {
	ref := s.desk.Reference()
	place := cmp.Or(ref.SiteName(c.Site), ref.OrganisationName(c.Org))
	if c.Group == "other" { // also stored for "Not known"
		return place
	}
	return dotted(ref.StaffGroupLabel(c.Group), place)
}

func (s *colleagues) row(c match.Colleague) fyne.CanvasObject {
	find := func(text string, kind marketplace.OfferKind) fyne.CanvasObject {
		return button(text, s.goes(ui.FindVolunteer(match.Need{Arrival: c.Colleague, Kind: kind})))
	}
	actions := xwidget.Flow(look.Space8, find("Find a mentor", marketplace.OfferMentor), find("Find a career coach", marketplace.OfferCoach),
		quietButton("Edit details", func() { s.edit(c) }))
	if src, ok := s.data.(held.Source); ok {
		actions.Add(quietButton("Save a copy of their data", func() { ui.SaveHeld(s.desk, src, c.Colleague) }))
	}
	actions.Add(quietButton("Remove", func() { s.remove(c) }))
	return xwidget.VBox(look.Space8, titled(c.Name, dotted(s.job(c), cmp.Or(dotted(c.Helpers...), "No volunteer yet"))), actions)
}

func (s *colleagues) remove(c match.Colleague) {
	s.desk.Ask(ui.Question{
		Title: "Remove " + c.Name + "?", Verb: "Remove", Keep: "Go back", Destructive: true,
		Body: "Any help arranged for them will end, and their personal details will be erased. You cannot undo this.",
	}, func() { s.desk.Act(match.RemoveColleague{Colleague: c.Colleague}, c.Name+" has been removed.", nil) })
}

// edit adds a colleague or changes one.
func (s *colleagues) edit(c match.Colleague) {
	record := c.RecordColleague
	record.Org = cmp.Or(record.Org, s.desk.Me().Org)
	texts := map[*string]*xwidget.TextField{}
	text := func(label string, value *string) fyne.CanvasObject {
		texts[value] = xwidget.NewTextField("")
		texts[value].SetText(*value)
		return xwidget.NewField(label, "", texts[value])
	}
	fields := []fyne.CanvasObject{text("Given name", &record.Personal.Given), text("Family name", &record.Personal.Family)}
	fields = append(append(fields, s.jobFields(&record)...), text("Their manager (will not be asked to help them)", &record.Manager),
		text("Phone", &record.Personal.Phone), text("Preferred contact method", &record.ContactBy))
	wrong := xwidget.NewErrorSummary()
	content := xwidget.VBox(look.Space16, wrong, xwidget.Columns(2, 240, look.Space16, fields...), xwidget.Columns(2, 240, look.Space16,
		standing.MatchByField("They would like a volunteer who", &record.MatchBy),
		listing.LanguagesField(s.desk.Reference(), "Languages they speak", &record.Languages)))
	var dismiss func()
	busy := false
	save := func() bool {
		if busy {
			return false
		}
		for value, input := range texts {
			*value = strings.TrimSpace(input.Text())
		}
		busy = true
		s.desk.Try(record, "The colleague’s details have been saved.", func(marketplace.Receipt) { dismiss() }, func(err error) {
			if busy = false; err != nil {
				wrong.Update(marketplace.Sentence(err))
			}
		})
		return false
	}
	dismiss = s.desk.Dialog(cmp.Or(c.Name, "Add a colleague"), xwidget.Wide(content),
		ui.Verb{Text: "Cancel", Kind: xwidget.Secondary}, ui.Verb{Text: "Save", Kind: xwidget.Primary, Do: save})
}

func (s *colleagues) jobFields(record *marketplace.RecordColleague) (fields []fyne.CanvasObject) {
	ref := s.desk.Reference()
	add := func(label string, options []xwidget.Option, value *string, name string) {
		fields = append(fields, xwidget.NewField(label, "", selectOf(options, *value, name, func(o xwidget.Option) { *value = o.Value })))
	}
	groups, sites := []xwidget.Option{{Label: "Not known"}}, []xwidget.Option{{Label: "Not known"}}
	for _, g := range ref.StaffGroupsByLabel() {
		groups = append(groups, xwidget.Option{Value: g.Code, Label: g.Label})
	}
	workplaces, _ := ref.SitesLocalFirst(record.Org)
	for _, site := range workplaces {
		sites = append(sites, xwidget.Option{Value: site.Code, Label: site.Name, Note: site.Postcode})
	}
	add("Staff group", groups, &record.Group, "")
	add("Workplace", sites, &record.Site, ref.SiteName(record.Site))
	if s.desk.Me().Roles.Has(marketplace.RoleCoordinator) {
		add("Employer", trustOptions(ref), &record.Org, ref.OrganisationName(record.Org))
	}
	return fields
}
