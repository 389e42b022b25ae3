package home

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
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/today"
)

// conflictsShown limits the conflicts shown in full, and roomsShown the alternatives for each.
const (
	conflictsShown = 3
	roomsShown     = 3
)

// widestButtonBeside leaves room for a task's text. A wider button, such as one that names a room, goes below it.
const widestButtonBeside = 280

// taskLeast is the width that a task's text keeps beside a line of buttons.
const taskLeast = 400

// topics gives each topic its icon and pages.
var topics = map[today.Topic]struct {
	icon   look.Icon
	record ui.Page // for a task about one record; empty if there is no such page
	list   ui.Route
}{
	today.TopicArrival:  {look.IconArrivals, ui.PageArrival, ui.To(ui.PageArrivals)},
	today.TopicBed:      {look.IconBed, ui.PageArrival, ui.To(ui.PageArrivals)},
	today.TopicBooking:  {look.IconBookings, ui.PageBooking, ui.To(ui.PageBookings)},
	today.TopicAreas:    {look.IconPound, "", ui.To(ui.PageCap).Set("view", "postcodes")},
	today.TopicCalls:    {look.IconPhone, "", ui.To(ui.PageCallSheet)},
	today.TopicRents:    {look.IconPound, "", ui.To(ui.PageCap).Set("do", "newer")},
	today.TopicCap:      {look.IconPound, "", ui.To(ui.PageCap)},
	today.TopicCohort:   {look.IconBookings, "", ui.HostsAnswers()},
	today.TopicBackups:  {look.IconDownload, "", ui.Safekeeping()},
	today.TopicComputer: {look.IconDownload, "", ui.To(ui.PageSettings)},
	today.TopicSearches: {look.IconWelcome, "", ui.VolunteerRequests()},
	today.TopicHelp:     {look.IconWelcome, ui.PageWelcome, ui.To(ui.PageWelcome).Set("view", "mine")},
	today.TopicListing:  {look.IconRooms, ui.PageListRoom, ui.To(ui.PageMyRooms)},
	today.TopicMyRooms:  {look.IconRooms, ui.PageMyRooms, ui.To(ui.PageMyRooms)},
	today.TopicOffer:    {look.IconWelcome, ui.PageOffer, ui.To(ui.PageWelcome).Set("view", "mine")},
	today.TopicPayments: {look.IconPound, "", ui.To(ui.PagePayments)},
	today.TopicPeople:   {look.IconPeople, "", ui.To(ui.PagePeople)},
	today.TopicPledge:   {look.IconReports, ui.PageProgress, ui.To(ui.PageProgress).Set("view", "plan")},
	today.TopicRoom:     {look.IconRooms, ui.PageRoom, ui.To(ui.PageMyRooms)},
	today.TopicSharing:  {look.IconWarning, "", ui.To(ui.PageSharing)},

	today.TopicAccess:    {look.IconLock, "", ui.To(ui.PagePeople).Set("view", "log")},
	today.TopicContact:   {look.IconPhone, "", ui.To(ui.PageHome)},
	today.TopicApprovals: {look.IconPeople, "", ui.To(ui.PagePeople).Set("view", "approvals")},
	today.TopicIncident:  {look.IconWarning, ui.PageIncident, ui.To(ui.PagePeople).Set("view", "incidents")},
	today.TopicReminders: {look.IconEdit, "", ui.Reminders()},
	today.TopicWaiting:   {look.IconWelcome, "", ui.WaitingForHelp().Set("recent", "yes")},
	today.TopicStops:     {look.IconLock, "", ui.To(ui.PagePeople).Set("view", "stops")},
}

// taskRenewApproval is the code of the task about an approval that expires.
const taskRenewApproval core.TaskKind = "renew_approval"

func taskRoute(t command.Task) ui.Route {
	topic := topics[today.KindOf(t.Kind).Topic]
	switch {
	case t.Kind == today.TaskMemberReminder:
		return ui.ToID(ui.PagePeople, t.About)
	case t.Kind == notice.TaskTelephone:
		return ui.CallAbout(t.About)
	case t.Kind == taskRenewApproval:
		return topic.list.Set("show", "expiring")
	case today.KindOf(t.Kind).Topic == today.TopicApprovals:
		return topic.list.Set("show", "waiting")
	case topic.record == "" || t.About.IsZero():
		return topic.list
	}
	return ui.ToID(topic.record, t.About)
}

func (s *screen) taskRows(d pageData, tasks []command.Task) (rows []fyne.CanvasObject) {
	for _, t := range tasks {
		if c, ok := d.conflicts[t.About]; ok && t.Kind == command.TaskConflict {
			rows = append(rows, s.conflict(t, c))
		} else if plan, ok := d.planOf(t); ok {
			rows = append(rows, s.plan(plan))
		} else {
			rows = append(rows, s.task(t))
		}
	}
	return rows
}

// task shows a task with its ways, best first, or else a button to its page.
func (s *screen) task(t command.Task) fyne.CanvasObject {
	if !s.leads() {
		return taskRow(s.withNearDates(t), s.taskButtons(t)...)
	}
	t.Title, t.Detail = cmp.Or(t.Short.Title, t.Title), cmp.Or(t.Short.Detail, t.Detail)
	return xwidget.WithActions(taskLeast, taskRow(s.withNearDates(t)), oneButton(s.taskButtons(t))...)
}

func (s *screen) leads() bool {
	return s.desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator)
}

func (s *screen) withNearDates(t command.Task) command.Task {
	for _, text := range []*string{&t.Title, &t.Detail, &t.Also} {
		*text = standing.WithNearDates(s.desk.Now(), *text)
	}
	return t
}

func (s *screen) taskButtons(t command.Task) []fyne.CanvasObject {
	if record := s.recordButton(t.Kind, t.About); record != nil {
		return []fyne.CanvasObject{record}
	}
	if call, ok := catchup.In(&t); ok {
		return s.callButtons(call)
	}
	buttons := ui.WayButtons(s.desk, t.Ways())
	switch kind := today.KindOf(t.Kind); {
	case t.Kind == today.TaskBeforeSettle:
		return []fyne.CanvasObject{ui.CompactButton(xwidget.Secondary, kind.Button, func() { forms.OpenBeforeSettle(s.desk, s.data) })}
	case t.Kind == today.TaskNewerRents:
		return []fyne.CanvasObject{s.buttonTo(kind.Button, taskRoute(t)), s.hideButton("Dismiss", t.Kind)}
	case slices.Contains(today.Dismissible(), t.Kind):
		return []fyne.CanvasObject{s.buttonTo(kind.Button, taskRoute(t)), s.hideButton("Hide for this tax year", t.Kind)}
	case t.Kind == notice.TaskTelephone:
		return []fyne.CanvasObject{ui.CompactButton(xwidget.Secondary, cmp.Or(t.Short.Button, kind.Button), func() { ui.OpenCall(s.desk, t.About) })}
	case len(buttons) == 0 || kind.Topic == today.TopicCalls:
		return []fyne.CanvasObject{s.buttonTo(kind.Button, taskRoute(t))}
	case t.Kind == today.TaskGuestReminder || t.Kind == today.TaskMemberReminder || t.Kind == today.TaskGeneralReminder:
		view := ui.CompactButton(xwidget.Quiet, kind.Button, func() { s.desk.Go(taskRoute(t)) })
		return oneButton(slices.Insert(buttons, 1, fyne.CanvasObject(view)))
	case t.Kind == today.TaskHostEmail || t.Kind == today.TaskVolunteerEmail:
		return []fyne.CanvasObject{s.buttonTo(kind.Button, taskRoute(t)), buttons[0]}
	case kind.Topic == today.TopicContact:
		return append(buttons, ui.CompactButton(xwidget.Quiet, kind.Button, func() { ui.EditContact(s.desk, s.data, s.desk.Me().Person, "") }))
	case t.Kind == today.TaskUnhappyHost, t.Kind == today.TaskUnhappyGuest: // to read before deciding
		return append([]fyne.CanvasObject{s.buttonTo(kind.Button, taskRoute(t))}, buttons...)
	case kind.Topic == today.TopicPayments,
		kind.Topic == today.TopicAccess && s.desk.Me().Roles.Has(core.RoleRegistrar|core.RoleCoordinator),
		kind.Topic == today.TopicIncident, kind.Topic == today.TopicStops:
		return append(buttons, ui.CompactButton(xwidget.Quiet, kind.Button, func() { s.desk.Go(taskRoute(t)) }))
	}
	return buttons
}

// callButtons replaces a task's ways, because the call's form has them all.
func (s *screen) callButtons(call arrivals.TickStep) []fyne.CanvasObject {
	view := ui.CompactButton(xwidget.Quiet, "View arrival", func() { s.desk.Go(ui.ToID(ui.PageArrival, call.Arrival)) })
	open := func() { forms.OpenGuestCall(s.desk, s.data, call.Arrival, call.Step) }
	return []fyne.CanvasObject{ui.CompactButton(xwidget.Secondary, catchup.Label(call.Step), open), view}
}

// oneButton keeps the first button in view, and lists the others under More.
func oneButton(buttons []fyne.CanvasObject) []fyne.CanvasObject {
	var others []*xwidget.Button
	for _, o := range buttons[1:] {
		if b := o.(*xwidget.Button); b.Menu() != nil {
			others = append(others, b.Menu()...)
		} else {
			others = append(others, b)
		}
	}
	more := xwidget.NewMoreButton(others...)
	more.Compact = true
	return []fyne.CanvasObject{buttons[0], more}
}

// taskList rules tasks closely, so that a day's work fits on one screen.
func taskList(rows []fyne.CanvasObject) fyne.CanvasObject {
	return xwidget.VBox(look.Space4, xwidget.Ruled(rows...).Objects...)
}

var plannedKinds = map[core.TaskKind]asplanned.Kind{
	command.TaskMarkArrived: asplanned.Arrival, command.TaskMarkLeft: asplanned.Departure,
}

// recordButton lets a lead record arrivals or departures without opening each booking. It is nil for other tasks.
func (s *screen) recordButton(task core.TaskKind, only ...core.ID) fyne.CanvasObject {
	kind, ok := plannedKinds[task]
	if !ok || !s.desk.Me().Roles.Has(core.RoleLead|core.RoleCoordinator) {
		return nil
	}
	return ui.CompactButton(xwidget.Secondary, forms.AsPlannedLabel(kind), func() { forms.OpenAsPlanned(s.desk, s.data, kind, only...) })
}

func isIncident(t command.Task) bool { return today.KindOf(t.Kind).Topic == today.TopicIncident }

// incidentBanner shows an urgent incident above every other task.
func (s *screen) incidentBanner(t command.Task) fyne.CanvasObject {
	t = s.withNearDates(t)
	return xwidget.NewBanner(xwidget.BannerError, t.Title, strings.TrimSpace(t.Detail+" "+t.Also), xwidget.Row(2, oneButton(s.taskButtons(t))...))
}

func taskRow(t command.Task, buttons ...fyne.CanvasObject) fyne.CanvasObject {
	words := []fyne.CanvasObject{xwidget.NewText(xwidget.Strong, t.Title)}
	if t.Detail+t.Also != "" {
		words = append(words, xwidget.NewText(xwidget.Muted, strings.TrimSpace(t.Detail+" "+t.Also)))
	}
	words = append(words, ui.TaskWhy(t))
	color := look.ColorSecondary
	if t.Overdue || t.Kind == command.TaskConflict || isIncident(t) {
		color = look.ColorError
	}
	icon := xwidget.NewGlyph(topics[today.KindOf(t.Kind).Topic].icon, color, 24)
	if slices.ContainsFunc(buttons, func(b fyne.CanvasObject) bool { return b.MinSize().Width > widestButtonBeside }) {
		below := xwidget.VBox(look.Space8, xwidget.VBox(2, words...), xwidget.Flow(look.Space8, buttons...))
		return xwidget.Row(look.Space16, icon, xwidget.Grow(below))
	}
	return xwidget.Row(look.Space16, icon, xwidget.Grow(xwidget.VBox(2, words...)), xwidget.VBox(2, buttons...))
}

func (s *screen) buttonTo(label string, to ui.Route) fyne.CanvasObject {
	return ui.CompactButton(xwidget.Secondary, label, func() { s.desk.Go(to) })
}

// conflict returns a conflict's task with what happened, who has the nights and what else is free.
func (s *screen) conflict(t command.Task, c standing.Conflict) fyne.CanvasObject {
	t.Detail = c.Happened() + " " + c.Got() + " " + c.Todo(c.Guest(s.desk.Me()))
	rows := c.Rooms(s.desk, roomsShown)
	if len(rows) == 0 {
		return s.task(t)
	}
	return xwidget.VBox(look.Space16, s.task(t), xwidget.Inset(0, 0, 0, look.Space40, xwidget.Ruled(rows...)))
}
