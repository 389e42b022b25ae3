package home

import (
	"context"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/arrivals/travel"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/signup"
	"settle.example/settle/marketplace/today"
)

// Data is what the page reads.
type Data interface {
	signup.AppealSource
	asplanned.Source
	forms.CallSource
	forms.FolderSource
	payment.HostRentSource
	roster.Counter
	standing.ConflictData
	travel.Source
	ui.ContactSource
}

// pageData is what the page shows.
type pageData struct {
	roster.Home
	counted   bool // Home has more than its Agenda
	conflicts map[core.ID]standing.Conflict
	sections  []func(*cards.OwnPage)
}

// worded returns the tasks that the page may write out.
func (d *pageData) worded() []command.Task {
	all := slices.Concat(d.First, d.Tasks)
	for _, l := range d.Lines {
		if l.Only != nil {
			all = append(all, *l.Only)
		}
	}
	return all
}

type screen struct {
	allSteps  bool // the later first steps are shown too
	allTrusts bool // not only the worst
	wide      bool // no figures are beside the tasks, so their buttons fit on one line
	incident  bool // one is among the tasks

	desk   ui.Desk
	data   Data
	route  ui.Route
	query  today.Query
	latest ui.Latest
	folds  parts.Folds

	sections []cards.OwnSection // see [New]
	repay    *fyne.Container    // see loadRepayments
	rentLoad ui.Latest

	header     *xwidget.PageHeader
	mainJob    *xwidget.Button // in the header; nil if the user's role has none
	body, page *fyne.Container
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
)

// New makes the summary. With the choice "tasks" it lists those of one kind, or "today", "all", "not_yet" or "old", starting at "from".
// For a coordinator, "own" leaves out other leads' routine work, and "trust" lists only that. The sections are for anyone who has
// no pages of their own for hosting and volunteering.
func New(desk ui.Desk, data Data, r ui.Route, sections ...cards.OwnSection) ui.Screen {
	if r == ui.Reminders() {
		return cards.NewReminders(desk, data)
	}
	s := &screen{desk: desk, data: data, route: r, query: queryOf(r)}
	if s.query.Summary && cards.OwnPageIsHome(desk.Me()) && !desk.Me().Person.IsZero() {
		s.sections = sections
		s.query.Every, s.query.Limit = true, tasksAPage
	}
	return s
}

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	s.header = xwidget.NewPageHeader(greeting(s.desk.Now(), s.desk.Me().Name), s.date(), s.actions()...)
	if !s.query.Summary {
		back := xwidget.NewButton(xwidget.Secondary, "Back to Home", func() { s.desk.Go(ui.To(ui.PageHome)) })
		s.header = xwidget.NewPageHeader("Tasks", s.date(), back)
	}
	s.body = xwidget.Stack(xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading your tasks…")))
	s.repay = xwidget.VBox(look.PageGap)
	s.repay.Hidden = true
	s.page = xwidget.NewPage(s.header, s.body)
	s.load()
	return s.page
}

// Reload reloads the tasks.
func (s *screen) Reload(core.Change) { s.load() }

// Confidential keeps the page off the clipboard while it says who an incident is about.
func (s *screen) Confidential() bool { return s.incident }

func (s *screen) load() {
	now, me := s.desk.Now(), s.desk.Me()
	read := func(ctx context.Context) (pageData, error) {
		d, err := s.read(ctx, now, me)
		d.sections = s.readSections(ctx, me)
		return d, err
	}
	ui.Load(s.desk.Work(), &s.latest, read, func(d pageData, err error) {
		s.incident = slices.ContainsFunc(d.worded(), func(t command.Task) bool { return today.KindOf(t.Kind).Confidential })
		for _, kind := range today.Dismissible() {
			if s.desk.Setting(today.DismissSetting(kind, core.DateOf(now))) != "" { // the store may not have saved it yet
				d.Lines = slices.DeleteFunc(d.Lines, func(l today.Line) bool { return l.Kind == kind })
				d.Tasks = slices.DeleteFunc(d.Tasks, func(t command.Task) bool { return t.Kind == kind })
			}
		}
		switch {
		case err != nil:
			s.body.Objects[0] = ui.Failure(err, s.load)
		case len(s.sections) > 0:
			s.body.Objects[0] = s.ownPage(d)
		case s.query.Summary:
			s.body.Objects[0] = s.summary(d)
			s.loadRepayments()
		default:
			s.body.Objects[0] = s.list(d)
		}
		s.page.Refresh()
	})
}

// read loads the tasks and the details of the first conflicts. A conflict whose details fail to load is shown as a
// plain task.
func (s *screen) read(ctx context.Context, now time.Time, me command.Me) (d pageData, err error) {
	d.counted = s.query.Summary && visibility.Arrivals.OpenTo(me.Roles)
	if d.counted {
		d.Home, err = s.data.Home(ctx, s.query)
	} else {
		d.Agenda, err = s.data.Agenda(ctx, s.query)
	}
	if err != nil {
		return d, err
	}
	if err := travel.AddTo(ctx, s.data, d.First, now); err != nil {
		return d, err
	}
	if err := travel.AddTo(ctx, s.data, d.Tasks, now); err != nil {
		return d, err
	}
	d.conflicts = map[core.ID]standing.Conflict{}
	for _, t := range slices.Concat(d.First, d.Tasks) {
		if t.Kind != command.TaskConflict || len(d.conflicts) >= conflictsShown {
			continue
		}
		if c, err := standing.ReadConflict(ctx, s.data, t.About); err == nil {
			d.conflicts[t.About] = c
		}
	}
	return d, ctx.Err()
}

// date is today in everyday form: Saturday 21 November 2026.
func (s *screen) date() string {
	return s.desk.Now().In(core.London).Format("Monday 2 January 2006")
}

func greeting(now time.Time, name string) string {
	hello := "Good evening"
	switch h := now.In(core.London).Hour(); {
	case h >= 4 && h < 12:
		hello = "Good morning"
	case h >= 12 && h < 18:
		hello = "Good afternoon"
	}
	if name == "" || name == core.AlwaysOnName {
		return hello
	}
	return hello + ", " + firstName(name)
}

// firstName returns the name that colleagues call a person by.
func firstName(name string) string {
	for i, r := range name {
		if r == ' ' && i > 0 {
			return name[:i]
		}
	}
	return name
}

// Help says what the page is for.
func (s *screen) Help() []ui.HelpSection {
	if len(s.sections) > 0 {
		return s.ownHelp()
	}
	const leads = core.RoleLead | core.RoleCoordinator
	sections := []ui.HelpSection{
		{Heading: "Today", Body: "These tasks are urgent, or are due by midday on the next weekday. " +
			"Each guest is usually only listed once. The number beside Home in the menu only counts these tasks."},
		{Heading: "Your other tasks", Body: "The most pressing come first. More than 3 of the same type share a row. Select its button to see the full list. " +
			"Late tasks have a red icon. Select “More” for a task’s other actions."},
	}
	add := func(roles core.Roles, heading, body string) {
		if s.desk.Me().Roles.Has(roles) {
			sections = append(sections, ui.HelpSection{Heading: heading, Body: body})
		}
	}
	add(core.RoleGuardian, "Concerns", concernsAreElsewhere)
	add(leads|core.RoleHost|core.RoleVolunteer, "Coming up", "Your next guests and pickups are listed here, "+
		"with anything that has changed since you agreed. They move to Today on the day before.")
	add(leads|core.RoleHost, "Double bookings", ui.DoubleBookingsHelp)
	add(leads|core.RoleHost, "Late answers", "A request expires if nobody answers it. "+
		"Once the host accepts, the lead has up to 3 working days to confirm. After that, the nights can go to someone else.")
	add(leads, "Tasks that are not shown", "Select “Coming up” for tasks that you cannot do yet. Select “Not recorded” for "+
		"routine tasks that are over 2 weeks late. Bad news always stays on this page.")
	add(leads, "Incidents", "A safety incident appears in red at the top of each coordinator’s Home page until "+
		"someone takes it. It returns after 7 days without a note.")
	add(core.RoleCoordinator, "Other leads’ work", "If there are several trusts, a table lists them, starting with the one that needs a bed soonest. "+
		"Select a trust’s name to see its leads’ routine work. Your own tasks still include "+
		"safety, anything due today and anyone without a bed in the next 7 days.")
	add(leads, "Figures", "Select a figure to see the details. “Nights this month” only counts nights that guests "+
		"have already stayed.")
	return append(sections, keyboardHelp)
}

var keyboardHelp = ui.HelpSection{Heading: "Keyboard", Body: "Press Ctrl+K to see a list of everything you can do. Press F1 for help."}

const concernsAreElsewhere = "Concerns that colleagues raise never appear on the Home page. " +
	"Check the Speak up page every working day."
