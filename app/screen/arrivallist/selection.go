package arrivallist

import (
	"context"
	"fmt"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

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
	"settle.example/settle/marketplace/volunteers/match"
)

// selectionBar is the line above the grid that acts on the selected people.
type selectionBar struct {
	all     *xwidget.CheckBox
	actions []bulkAction
	buttons []*xwidget.Button // one for each action
	more    *xwidget.Button
	root    fyne.CanvasObject
	latest  ui.Latest
}

// bulkAction is something to do for several people.
type bulkAction struct {
	label string
	// concerns picks those of the selected people who need it. Nil means all of them.
	concerns func([]*roster.Person) []*roster.Person
	do       func([]*roster.Person)
}

func (a bulkAction) among(selected []*roster.Person) []*roster.Person {
	if a.concerns == nil {
		return selected
	}
	return a.concerns(selected)
}

// showOn labels a button with how many people the action is for, and turns it off if there are none.
func (a bulkAction) showOn(b *xwidget.Button, selected []*roster.Person) {
	people := a.among(selected)
	if b.Text = a.label; len(people) == 0 {
		b.Disable()
		return
	}
	b.Text = fmt.Sprintf("%s (%s)", a.label, plural.Number(len(people)))
	b.Enable()
}

func without(want arrivals.Want, also ...arrivals.Provision) func([]*roster.Person) []*roster.Person {
	return func(people []*roster.Person) []*roster.Person {
		return having(people, want, append([]arrivals.Provision{arrivals.ProvisionMissing}, also...)...)
	}
}

func (s *screen) buildBar() fyne.CanvasObject {
	b := &s.bar
	open := func(r ui.Route) func([]*roster.Person) {
		return func(people []*roster.Person) { s.desk.Go(r.WithPeople(roster.IDs(people))) }
	}
	b.actions = []bulkAction{
		{"Find beds", without(arrivals.WantBed), open(ui.To(ui.PageCohort))},
		{"Find drivers", without(arrivals.WantPickup), open(ui.FindVolunteer(match.Need{Kind: core.OfferPickup}))},
		{"Find buddies", without(arrivals.WantBuddy), open(ui.FindVolunteer(match.Need{Kind: core.OfferBuddy}))},
		{"Assign team", nil, s.nameTeam},
		{"Create packs", nil, func(people []*roster.Person) { s.desk.Go(ui.PacksFor(roster.IDs(people))) }},
	}
	b.all = xwidget.NewCheckBox("", func(on bool) {
		s.tick(0, len(s.shown)-1, on)
		s.grid.Reload()
	})
	all := container.NewGridWrap(fyne.NewSize(140, look.InputHeight), b.all) // the buttons stay put when the count changes
	row := xwidget.Flow(look.Space8, xwidget.Inset(0, 0, 0, -3, all))        // its box is above those of the rows
	for _, a := range b.actions {
		button := ui.CompactButton(xwidget.Secondary, a.label, func() { a.do(a.among(s.selected())) })
		b.buttons = append(b.buttons, button)
		row.Add(button)
	}
	b.more = ui.CompactButton(xwidget.Quiet, "More", s.loadMore)
	row.Add(b.more)
	b.root = xwidget.Bar(row)
	return b.root
}

func (s *screen) recordPlanned(kind asplanned.Kind) bulkAction {
	landed := func(people []*roster.Person) []*roster.Person {
		day := core.DateOf(s.desk.Now())
		return slices.DeleteFunc(slices.Clone(people), func(p *roster.Person) bool { return p.Lands.Date() > day })
	}
	open := func(people []*roster.Person) { forms.OpenAsPlanned(s.desk, s.data, kind, roster.IDs(people)...) }
	return bulkAction{forms.AsPlannedLabel(kind), landed, open}
}

// selected leaves out anyone whom the search hides, so that nothing is done for somebody out of sight.
func (s *screen) selected() []*roster.Person {
	return slices.DeleteFunc(slices.Clone(s.shown), func(p *roster.Person) bool { return !s.ticked[p.Arrival] })
}

func (s *screen) tick(first, last int, on bool) {
	for _, p := range s.shown[first : last+1] {
		if on {
			s.ticked[p.Arrival] = true
		} else {
			delete(s.ticked, p.Arrival)
		}
	}
	s.remember()
	s.showBar()
	s.card.Refresh()
	if s.loading || !areComplete(s.selected()) {
		s.load()
	}
}

func areComplete(people []*roster.Person) bool {
	return !slices.ContainsFunc(people, func(p *roster.Person) bool { return !p.Complete })
}

func (s *screen) showBar() {
	b, selected := &s.bar, s.selected()
	if b.root == nil {
		return
	}
	b.all.Label, b.all.Checked = plural.Number(len(selected))+" selected", len(selected) > 0 && len(selected) == len(s.shown)
	if b.more.Enable(); len(selected) == 0 {
		b.all.Label = "Select all"
		b.more.Disable()
	}
	if !areComplete(selected) { // an action would miss those who are still being read
		selected = nil
		b.more.Disable()
	}
	for i, a := range b.actions {
		a.showOn(b.buttons[i], selected)
	}
	b.root.Refresh()
}

// loadMore first works out the best action for someone who is selected alone.
func (s *screen) loadMore() {
	selected, f := s.selected(), s.filter()
	if len(selected) > 1 {
		s.showMore(selected)
		return
	}
	f.Selected = roster.IDs(selected)
	read := func(ctx context.Context) (roster.List, error) { return s.data.Roster(ctx, f) }
	ui.Load(s.desk.Work(), &s.bar.latest, read, func(list roster.List, err error) {
		if err != nil {
			s.desk.Fail(err)
		} else if i := slices.Index(roster.IDs(list.People), f.Selected[0]); i >= 0 {
			selected[0].GapRow = list.People[i].GapRow
			s.showMore(selected)
		}
	})
}

// findRoom returns the search for someone's room: their remaining nights, near their work.
func findRoom(p *roster.Person, day core.Date) ui.Route {
	nights := p.NightsToBook(day)
	return ui.To(ui.PageFind).SetID("arrival", p.Arrival).Set("arrive", nights.From.String()).Set("leave", nights.To.String()).Set("near", p.Site)
}

// showMore offers the rarer actions and, for one person, the action that helps them most.
func (s *screen) showMore(selected []*roster.Person) {
	var dismiss func()
	rows := xwidget.VBox(look.Space16)
	title := countPeople(len(selected)) + " selected"
	if p := selected[0]; len(selected) == 1 && len(p.Lacks) > 0 {
		title = p.Name
		best := ui.WayButtons(s.desk, []command.Way{p.Act})[0]
		if b, ok := best.(*xwidget.Button); ok {
			follow := b.OnTapped
			b.OnTapped = func() {
				dismiss()
				follow()
			}
		}
		rows.Objects = append(rows.Objects, xwidget.NewText(xwidget.Body, p.Summary()), xwidget.Row(0, best), xwidget.NewRule())
	}
	// A bed that is needed soon is among the lacks, and has the best action.
	if p := selected[0]; len(selected) == 1 && !p.BedFrom.IsZero() && !slices.Contains(p.Missing(), arrivals.WantBed) {
		rows.Add(xwidget.Row(0, ui.CompactButton(xwidget.Secondary, "Find a room", func() {
			dismiss()
			s.desk.Go(findRoom(p, core.DateOf(s.desk.Now())))
		})))
	}
	for _, a := range []bulkAction{
		s.recordPlanned(asplanned.Arrival),
		s.recordPlanned(asplanned.Departure),
		{markStepsLabel, nil, s.markSteps},
		{"Set the first working day", nil, s.setFirstDay},
		{"Mark packs as sent", without(arrivals.WantPack, arrivals.ProvisionToCheck), s.markPacksSent},
		{"Record pickups arranged outside Settle", without(arrivals.WantPickup), s.arrangePickups},
	} {
		button := ui.CompactButton(xwidget.Secondary, a.label, func() {
			dismiss()
			a.do(a.among(selected))
		})
		a.showOn(button, selected)
		rows.Add(xwidget.Row(0, button))
	}
	rows.Objects = append(rows.Objects, xwidget.NewRule(),
		xwidget.NewLink("View requests and confirm beds", func() { s.desk.Go(ui.To(ui.PageCallSheet)) }))
	dismiss = s.desk.Sheet(title, rows)
}
