package home

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

func (s *screen) summary(d pageData) fyne.CanvasObject {
	subtitle := s.date()
	if d.Separate > 0 {
		subtitle += " · " + plural.Of(d.Separate, "thing") + " to do"
	}
	s.header.SetTitle(greeting(s.desk.Now(), s.desk.Me().Name), subtitle)
	leadsOnlyTrust := len(d.ByTrust) == 1 && s.desk.Me().Roles.Has(core.RoleLead)
	s.wide = len(d.ByTrust) > 0 && !leadsOnlyTrust && (d.inUse() || d.NoBed > 0 || len(d.FirstSteps) == 0)
	banners := s.banners(d)
	var cards []fyne.CanvasObject
	add := func(title string, rows []fyne.CanvasObject) { cards = append(cards, taskCard(title, rows)...) }
	starting := d.isStarting()
	setUpNext := starting && len(d.First) == 0
	steps := s.firstSteps(d.Summary, setUpNext)
	s.stressMainJob(len(banners) == 0 && (!setUpNext || len(steps) == 0))
	if !s.wide {
		add("Today", s.todayRows(d))
	}
	// A lead's own guest is a small part of their day.
	leads := s.desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator)
	comingFirst := !leads && slices.ContainsFunc(d.Coming, func(c today.Coming) bool { return c.Close }) || len(d.Lines) == 0
	if comingFirst {
		add("Coming up", s.comingRows(d))
	}
	stepsFirst := starting && !slices.ContainsFunc(d.Lines, today.Line.IsRoomOffer)
	if stepsFirst {
		add("Get started", steps)
	}
	hasTable := s.wide && len(d.ByTrust) > 1
	switch {
	case hasTable && len(d.First) > 0 && !s.desk.Me().Roles.Has(core.RoleLead):
		cards = append(cards, s.otherTasks(d)...)
	case leads && !s.wide:
		cards = append(cards, s.weekCards(d)...)
	default:
		add("Your tasks", s.kindRows(d))
	}
	if !comingFirst {
		add("Coming up", s.comingRows(d))
	}
	if !stepsFirst {
		add("Get started", steps)
	}
	if len(cards)+len(banners)+len(d.First) == 0 {
		cards = append(cards, s.noTasks())
	}
	cards = append(cards, s.quietCard(d)...)
	if len(d.Trusts) > 0 && !hasTable { // anything urgent is among the coordinator's own tasks
		rows := func() fyne.CanvasObject { return xwidget.Ruled(s.trustRows(d.Trusts)...) }
		cards = append(cards, xwidget.NewCard(s.folds.New("trusts", "Other leads’ work at "+plural.Of(len(d.Trusts), "trust"), rows)))
	}
	if !leads {
		cards = append(cards, s.pastoralCard(d)...)
	}
	if s.wide {
		return s.schemePage(d, banners, cards)
	}
	cards = slices.Concat(banners, []fyne.CanvasObject{s.repay}, cards)
	main := xwidget.VBox(look.PageGap, cards...)
	figures := s.figures(d)
	if len(figures.Objects) == 0 || len(steps) > 0 && !d.inUse() {
		return main
	}
	return xwidget.MainAside(520, 220, look.PageGap, main, figures)
}

func (s *screen) banners(d pageData) (cards []fyne.CanvasObject) {
	if s.desk.Me().Person.IsZero() {
		cards = append(cards, xwidget.NewBanner(xwidget.BannerWarning, "You cannot make changes on this computer",
			"This can happen after restoring a backup without the recovery file. Ask your Settle registrar (who manages access) "+
				"for a new invitation."))
	}
	for _, t := range d.First {
		if isIncident(t) {
			cards = append(cards, s.incidentBanner(t))
		}
	}
	return cards
}

// taskCard returns one card, or none if there are no rows.
func taskCard(title string, rows []fyne.CanvasObject) []fyne.CanvasObject {
	if len(rows) == 0 {
		return nil
	}
	return []fyne.CanvasObject{xwidget.NewCard(xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Heading, title), taskList(rows)))}
}

// pastoralCard is for a pastoral contact, who has no Arrivals in the menu.
func (s *screen) pastoralCard(d pageData) []fyne.CanvasObject {
	return taskCard("Arrivals", s.taskRows(d, d.Journeys))
}

// isStarting reports whether setting up comes before the everyday tasks.
func (d *pageData) isStarting() bool {
	toBook := slices.ContainsFunc(d.FirstSteps, func(t command.Task) bool { return t.Kind == today.StepBook })
	return (!d.inUse() || toBook) && !slices.ContainsFunc(d.Lines, func(l today.Line) bool { return l.NoBed })
}

// inUse reports whether any of the figures is above zero.
func (d *pageData) inUse() bool {
	return d.Staying+d.StayingNow+d.UnrecordedGuests+d.ArrivingSoon+d.FreeTonight+d.NightsMonth > 0
}

func (s *screen) todayRows(d pageData) []fyne.CanvasObject {
	return append(s.urgentRows(d), s.linkToUrgent(d)...)
}

// linkToUrgent returns one link, or none if all of today's tasks are shown.
func (s *screen) linkToUrgent(d pageData) []fyne.CanvasObject {
	if d.Urgent <= len(d.First) {
		return nil
	}
	return []fyne.CanvasObject{s.linkTo("View all "+plural.Number(d.Urgent)+" tasks for today", listRoute(listToday))}
}

func (s *screen) urgentRows(d pageData) []fyne.CanvasObject {
	tasks := func(all []command.Task) []fyne.CanvasObject {
		return s.taskRows(d, slices.DeleteFunc(slices.Clone(all), isIncident))
	}
	above := len(d.First) - d.BelowBeds
	rows := tasks(d.First[:above])
	raise := func(beds bool) {
		for _, l := range d.Lines {
			if l.NoBed == beds && s.isRaised(d, l) {
				rows = append(rows, s.lineRow(d, l))
			}
		}
	}
	raise(true)
	landings := len(rows)
	if len(d.conflicts) > 0 { // a double booking can fill the screen
		landings = 0
	}
	rows = append(rows, tasks(d.First[above:])...)
	raise(false)
	if d.Arriving > d.ArrivingShown || d.Arriving > 0 && len(d.conflicts) > 0 {
		rows = slices.Insert(rows, landings, s.linkTo(today.ArrivingHeadline(d.Arriving), listRoute(listArriving)))
	}
	return rows
}

func anyLine(today.Line) bool { return true }

func (s *screen) kindRows(d pageData) []fyne.CanvasObject {
	return append(s.lineRows(d, anyLine), s.linkToAll(d)...)
}

// weekCards separates a lead's work for this week from the work that can wait.
func (s *screen) weekCards(d pageData) []fyne.CanvasObject {
	week := s.lineRows(d, func(l today.Line) bool { return !l.Later })
	later := s.lineRows(d, func(l today.Line) bool { return l.Later })
	if len(later) == 0 {
		return taskCard("This week", append(week, s.linkToAll(d)...))
	}
	return append(taskCard("This week", week), taskCard("Other tasks", append(later, s.linkToAll(d)...))...)
}

func (s *screen) lineRows(d pageData, wanted func(today.Line) bool) (rows []fyne.CanvasObject) {
	for _, l := range d.Lines {
		if wanted(l) && !s.isRaised(d, l) {
			rows = append(rows, s.lineRow(d, l))
		}
	}
	return rows
}

// linkToAll returns one link, or none if the list would add nothing.
func (s *screen) linkToAll(d pageData) []fyne.CanvasObject {
	if len(d.Lines) <= 1 && !d.OlderNews {
		return nil
	}
	return []fyne.CanvasObject{s.linkTo("View all tasks", listRoute(listAll))}
}

// isRaised reports whether a line goes under Today. A coordinator's page only has room there for missing beds, where
// lesser tasks would otherwise come before them.
func (s *screen) isRaised(d pageData, l today.Line) bool {
	return l.Urgent && (!s.wide || l.NoBed && d.BelowBeds > 0)
}

func (s *screen) lineRow(d pageData, l today.Line) fyne.CanvasObject {
	if l.Only != nil {
		return s.task(*l.Only)
	}
	if record := s.recordButton(l.Kind, d.Counted[l.Kind]...); record != nil {
		return taskRow(command.Task{Kind: l.Kind, Title: l.Title}, record)
	}
	title, to := s.listOf(l)
	if to.Page == ui.PageHome && len(d.Trusts) > 0 {
		to = to.Set("own", "yes")
	}
	if l.People > 0 && l.Named { // one person may have several of the tasks
		title += " (including anyone named above)"
	}
	row := command.Task{Kind: l.Kind, Title: title}
	if l.Kind == command.TaskPlaceArrival && (len(d.ByTrust) > 1 || len(d.Trusts) > 0) {
		row.Detail = "Other leads’ arrivals are only included from a week before they need a bed."
	}
	return taskRow(row, s.buttonTo(l.Button, to))
}

// listOf returns a line's title and the page that lists what it counts. The Requests page has a row for each person.
func (s *screen) listOf(l today.Line) (title string, to ui.Route) {
	switch {
	case l.Unheard:
		return l.Title, listRoute(listUnheard)
	case l.People == 0:
		return l.Title, s.routeOfKind(l.Kind)
	case l.Kind == command.TaskAnswerRequest:
		return plural.Count(l.People, "host has", "hosts have") + " not answered yet", ui.HostsAnswers().Set("status", "waiting")
	case l.Kind == command.TaskAnswerPairing:
		return plural.Count(l.People, "volunteer has", "volunteers have") + " not answered yet", ui.VolunteerRequests().Set("status", "waiting")
	}
	return plural.Count(l.People, "person", "people") + " to phone", ui.To(ui.PageCallSheet).Set("status", "phone")
}

// routeOfKind sends volunteers to their own page.
func (s *screen) routeOfKind(kind core.TaskKind) ui.Route {
	leads := s.desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator)
	if (kind == command.TaskAnswerPairing || kind == command.TaskFinishPairing) && !leads {
		return ui.To(ui.PageWelcome).Set("view", "mine")
	}
	if today.KindOf(kind).Topic == today.TopicApprovals {
		return taskRoute(command.Task{Kind: kind})
	}
	return listRoute(string(kind))
}

func (s *screen) linkTo(label string, to ui.Route) fyne.CanvasObject {
	return xwidget.Row(0, xwidget.NewLink(label, func() { s.desk.Go(to) }))
}

func (s *screen) trustRows(trusts []today.Trust) (rows []fyne.CanvasObject) {
	for _, t := range trusts {
		var buttons []fyne.CanvasObject
		if t.Tasks > 0 && s.query.Summary {
			buttons = append(buttons, s.buttonTo("View tasks", listRoute(listAll).Set("trust", t.Org)))
		}
		if t.Steps {
			buttons = append(buttons, s.buttonTo("View arrivals", inNeedAt(t.Org)))
		}
		row := command.Task{Kind: arrivals.TaskLateSteps, Title: t.Name, Detail: t.Detail}
		rows = append(rows, taskRow(row, xwidget.Row(look.Space8, buttons...)))
	}
	return rows
}

// noTasks suggests a next step by role.
func (s *screen) noTasks() fyne.CanvasObject {
	sentence, label, to := "Requests for your room will appear here.", "View my rooms", ui.PageMyRooms
	switch roles := s.desk.Me().Roles; {
	case roles.Has(core.RoleLead | core.RoleCoordinator):
		sentence, label, to = "Anyone arriving in the next 3 weeks without a bed will appear here.", "View arrivals", ui.PageArrivals
	case roles.Has(core.RoleHost):
	case roles.Has(core.RoleRegistrar):
		sentence, label, to = "Problems with invitations or computers will appear here.", "View people", ui.PagePeople
	default:
		sentence, label, to = "Requests for your help will appear here.", "View offers", ui.PageWelcome
	}
	if s.desk.Me().Roles.Has(core.RoleGuardian) { // or "no tasks" would read as "no concerns"
		open := xwidget.NewButton(xwidget.Primary, "Open Speak up", func() { s.desk.Go(ui.To(ui.PageSpeakUp)) })
		return xwidget.NewCard(xwidget.NewEmptyState(look.IconLock, "Check Speak up for concerns", concernsAreElsewhere, open))
	}
	return xwidget.NewCard(xwidget.NewEmptyState(look.IconCheck, "You have no tasks today", sentence, s.buttonTo(label, ui.To(to))))
}
