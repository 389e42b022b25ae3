package volunteering

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func (s *screen) profileFolds(w *match.Workload) []fyne.CanvasObject {
	fold := func(heading, label string, open func(*match.Workload), lines ...fyne.CanvasObject) fyne.CanvasObject {
		return s.folds.New(label, heading, func() fyne.CanvasObject {
			var button buttonRow
			button.add(xwidget.Secondary, label, func() { open(w) })
			return xwidget.VBox(look.Space8, xwidget.VBox(2, lines...), xwidget.Row(0, button...))
		})
	}
	limit := "There is no overall limit. Each offer has its own limit."
	if w.Limit > 0 {
		limit = "Up to " + plural.Count(w.Limit, "person", "people") + " at a time, across all offers."
	}
	if w.AskedEnough {
		limit += " Settle has paused automatic requests for now, because there have been " +
			plural.Count(w.Asked, "request", "requests") + " in the last 14 days."
	}
	return []fyne.CanvasObject{
		fold("Days away", "Add days away", s.addDaysAway, s.daysAway(w)...),
		fold(s.youOr("How many people you help", "How many people they help"), "Change limit", s.changeLimit, xwidget.NewText(xwidget.Body, limit)),
		fold(s.youOr("About you", "About them"), "Edit details", s.changeDetails, xwidget.NewText(xwidget.Body, s.background(w))),
	}
}

func (s *screen) daysAway(w *match.Workload) (rows []fyne.CanvasObject) {
	removed := "These dates have been removed."
	if len(s.got.rooms) > 0 {
		removed += " Any blocked nights stay blocked until you change the room’s calendar."
	}
	for _, away := range w.Away {
		dates := away.From.Short()
		if last := away.To - 1; last > away.From {
			dates += " to " + last.Short()
		}
		row := buttonRow{xwidget.Grow(xwidget.NewText(xwidget.Body, dates))}
		row.add(xwidget.Quiet, "Remove", func() {
			s.act(match.EditProfile{Person: w.Person, Edit: func(p *volunteers.VolunteerProfile) {
				p.Away = slices.DeleteFunc(p.Away, func(r core.Range) bool { return r == away })
			}}, removed)
		})
		rows = append(rows, xwidget.Row(look.Space8, row...))
	}
	if len(rows) == 0 {
		rows = append(rows, xwidget.NewText(xwidget.Body, "None planned."))
	}
	return rows
}

func (s *screen) background(w *match.Workload) string {
	var facts []string
	for _, g := range s.desk.Reference().StaffGroupsByLabel() {
		if g.Code == w.Group {
			facts = append(facts, g.Label)
		}
	}
	if w.Site != "" {
		facts = append(facts, s.desk.Reference().SiteName(w.Site))
	}
	if w.FromAbroad {
		facts = append(facts, "Moved to the UK from overseas")
	}
	if len(facts) == 0 {
		return "You do not have to add any details, but they help Settle suggest a good match."
	}
	return joinFacts(facts...)
}

func (s *screen) changeLimit(w *match.Workload) {
	number := xwidget.NewNumberField(1, 100)
	if w.Limit > 0 {
		number.SetValue(w.Limit)
	}
	field := xwidget.NewField("Maximum number of people at a time", "Leave this blank if there is no overall limit", number)
	ui.ActForm{
		Title: "Change limit", Verb: "Save", Toast: "The limit has been saved.", Fields: []*xwidget.Field{field},
		Body: "This limit covers all offers, including pickups. Lowering the limit will not cancel any help that has " +
			"already been agreed.",
		Command: func() command.Command {
			limit, err := number.Value()
			if strings.TrimSpace(number.Text()) != "" && !field.Check(err) {
				return nil
			}
			return match.EditProfile{Person: w.Person, Edit: func(p *volunteers.VolunteerProfile) { p.Limit = limit }}
		},
	}.Show(s.desk)
}

// mayBlockRooms is false for a host whose leads manage all their rooms.
func (s *screen) mayBlockRooms() bool {
	managedByHost := slices.ContainsFunc(s.got.rooms, func(r *core.Room) bool { return !r.Facts.Host.IsZero() })
	return len(s.got.rooms) > 0 && (s.actsForOther() || managedByHost)
}

func (s *screen) addDaysAway(w *match.Workload) {
	first, last := xwidget.NewDateField(nil), xwidget.NewDateField(nil)
	first.Ahead, last.Ahead = true, true
	first.Now, last.Now = s.desk.Now, s.desk.Now
	firstField := xwidget.NewField("First day away", "", first)
	lastField := xwidget.NewField("Last day away", "Leave this blank to add a single day", last)
	rooms := "room"
	if len(s.got.rooms) > 1 {
		rooms = "rooms"
	}
	block := xwidget.NewCheckBox("Block "+s.youOr("my ", "their ")+rooms+" on these dates", nil)
	blockField := xwidget.NewField("Hosting", "Nobody can request a stay that includes a blocked night. Existing bookings continue.", block)
	block.SetChecked(s.mayBlockRooms())
	blockField.Hidden = !block.Checked
	ui.ActForm{
		Title: "Add days away", Verb: "Save", Toast: "These dates have been saved.", Fields: []*xwidget.Field{firstField, lastField, blockField},
		Body: "Recruitment leads cannot request help that starts on these dates. Settle shows the dates to leads " +
			"and coordinators. They are also stored without encryption on the computers of the people who run the scheme.",
		Command: func() command.Command {
			from, firstErr := first.Value()
			to, lastErr := last.Value()
			if to.IsZero() {
				to = from
			}
			switch away := (core.Range{From: ui.DateOf(from), To: ui.DateOf(to) + 1}); {
			case !firstField.Check(firstErr) || !lastField.Check(lastErr):
			case from.IsZero():
				firstField.SetError("Enter the first day away")
			case away.To <= max(away.From, s.today()):
				lastField.SetError("The last day away must be today or later, and cannot be before the first day")
			default:
				edit := match.EditProfile{Person: w.Person, Edit: func(p *volunteers.VolunteerProfile) { p.Away = append(p.Away, away) }}
				if block.Checked {
					edit.Block = []core.Range{away}
				}
				return edit
			}
			return nil
		},
	}.Show(s.desk)
}

func (s *screen) changeDetails(w *match.Workload) {
	const notGiven = "Prefer not to say"
	ref := s.desk.Reference()
	groups, sites := []xwidget.Option{{Label: notGiven}}, []xwidget.Option{{Label: notGiven}}
	for _, g := range ref.StaffGroupsByLabel() {
		if core.PlainGroup(g.Code) == g.Code { // the others are too sensitive to store unencrypted
			groups = append(groups, xwidget.Option{Value: g.Code, Label: g.Label})
		}
	}
	workplaces, _ := ref.SitesLocalFirst(s.desk.Me().Org)
	if current, ok := ref.Workplace(w.Site); ok && !slices.Contains(workplaces, current) {
		workplaces = append(workplaces, current)
	}
	for _, site := range workplaces {
		sites = append(sites, xwidget.Option{Value: site.Code, Label: site.Name, Note: site.Postcode})
	}
	staffGroup, site := xwidget.NewSelect(notGiven, groups, nil), xwidget.NewSelect(notGiven, sites, nil)
	abroad := xwidget.NewCheckBox(s.youOr("I moved to the UK from overseas", "They moved to the UK from overseas and "+
		"are happy for others to know"), nil)
	staffGroup.SetValue(w.Group)
	site.SetValue(w.Site)
	abroad.SetChecked(w.FromAbroad)
	ui.ActForm{
		Title: "About " + s.youOr("you", w.Name), Verb: "Save", Toast: "The details have been saved.",
		Body: "Leads see these details when they choose a volunteer. " +
			"They are also stored without encryption on the computers of the people who run the scheme.",
		Fields: []*xwidget.Field{
			xwidget.NewField("Staff group (optional)", "", staffGroup), xwidget.NewField("Workplace (optional)", "", site),
			xwidget.NewField("Background (optional)", "Some new colleagues ask for a volunteer who also moved to the UK "+
				"from overseas", abroad),
		},
		Command: func() command.Command {
			groupCode, siteCode, fromAbroad := staffGroup.Value(), site.Value(), abroad.Checked
			return match.EditProfile{Person: w.Person, Edit: func(p *volunteers.VolunteerProfile) {
				p.Group, p.Site, p.FromAbroad = groupCode, siteCode, fromAbroad
			}}
		},
	}.Show(s.desk)
}
