package people

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/safety"
)

// The views.
const (
	viewPeople  = "people"
	viewInvited = "invitations"
	viewOrgs    = "organisations"
	viewSites   = "workplaces"
	viewLog     = "log"
	viewNode    = "always-on"

	viewApprovals = "approvals"
	viewIncidents = "incidents"
	viewStops     = "stops"
)

// tab is one view with its name.
type tab struct{ view, label string }

// tabGroups has the tabs of each item in the menu.
var tabGroups = [][]tab{
	{{viewPeople, "People"}, {viewApprovals, "Approvals"}, {viewInvited, "Invitations"}, {viewLog, "Access log"}},
	{{viewIncidents, "Incidents"}, {viewStops, "Stopped placements"}},
	{{viewOrgs, "Organisations"}, {viewSites, "Workplaces"}},
	{{viewNode, "Always-on computer"}},
}

func tabsBeside(view string) []tab {
	for _, group := range tabGroups {
		if slices.ContainsFunc(group, func(t tab) bool { return t.view == view }) {
			return group
		}
	}
	return nil
}

// pageData is all that the page shows.
type pageData struct {
	members   []query.MemberRow
	alwaysOn  []query.MemberRow // not in members
	orgs      members.OrgNames
	computers []query.ComputerRow
	contacts  map[core.ID]members.ContactDetails
	invited   []query.InvitationRow // those that need attention
	copies    map[core.ID]safety.CopiesHeld
}

type screen struct {
	desk  ui.Desk
	data  Data
	route ui.Route
	view  string
	all   pageData

	loading  bool // all is being read
	outdated bool // and may have changed since that began

	safety safetyData

	latest, kept, reachable, inviting, connecting, latestSafety, opening ui.Latest

	header         *xwidget.PageHeader
	text           *xwidget.TextField
	role, standing *xwidget.Select
	line           *fyne.Container
	tabs           *xwidget.Tabs
	body           *fyne.Container
	root           *xwidget.Scroll
	members        *memberList
	invitations    *invitations
	orgs           *orgs
	workplaces     *workplaces
	approvals      *approvals
	incidents      *incidents
	log            *accessLog
	node           *nodeSteps
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Sharer   = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
	_ ui.Searcher = (*screen)(nil)
)

// New makes the page for a route. Its route parameters are view, text, role, show and person. With an ID, it is the page
// of one host or volunteer.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	if !r.ID.IsZero() {
		return &hostScreen{desk: desk, data: data, person: r.ID}
	}
	return newScreen(desk, data, r)
}

func newScreen(desk ui.Desk, data Data, r ui.Route) *screen {
	s := &screen{desk: desk, data: data, route: r, view: r.Get("view")}
	if !s.mayView(s.view) {
		s.view = viewPeople
	}
	return s
}

func (s *screen) mayView(view string) bool {
	return view == viewPeople || view == viewOrgs || view == viewSites || (view == viewInvited || view == viewNode) && s.manages() ||
		isSafetyView(view) && s.safeguards() || view == viewLog && s.manages()
}

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	s.tabs = xwidget.NewTabs(nil, s.view, s.show)
	s.header = xwidget.NewPageHeader("People", "")
	s.text = xwidget.NewSearchField("Search")
	s.text.MaxLength = core.MaxName
	s.text.SetText(s.route.Get("text"))
	s.text.OnChanged = func(string) { s.chose() }
	s.role = xwidget.Named("Role", xwidget.NewSelect("All roles", roleOptions(), func(xwidget.Option) { s.chose() }))
	s.role.SetValue(s.route.Get("role"))
	s.standing = xwidget.Named("Approval status", xwidget.NewSelect("Everyone", standingOptions(), func(xwidget.Option) { s.chose() }))
	s.standing.SetValue(s.route.Get("show"))
	wide := func(w float32, o fyne.CanvasObject) fyne.CanvasObject {
		return container.NewGridWrap(fyne.NewSize(w, look.InputHeight), o)
	}
	s.line = xwidget.Flow(look.Space8, wide(300, s.text), wide(190, s.role), wide(210, s.standing))
	s.members, s.invitations, s.orgs, s.workplaces = newMemberList(s), newInvitations(s), newOrgs(s), newWorkplaces(s)
	s.line.Add(s.members.listActions())
	s.approvals, s.incidents, s.log = newApprovals(s), newIncidents(s), newAccessLog(s)
	s.body = container.NewStack(xwidget.Middle(xwidget.NewText(xwidget.Muted, "Loading members…")))
	s.root = xwidget.NewTablePage(s.header, s.tabs, s.body, s.line, s.log.filters)
	s.head()
	s.load()
	s.loadSafety()
	s.log.load()
	return s.root
}

// FocusSearch focuses the search field.
func (s *screen) FocusSearch() {
	if s.line.Visible() {
		s.desk.Window().Canvas().Focus(s.text.FocusTarget())
	}
}

// Reload reloads the members and keeps the search, selection and scroll position.
func (s *screen) Reload(core.Change) {
	s.load()
	s.loadSafety()
	s.log.load()
}

// Shared reads it again: a computer may have connected or disconnected.
func (s *screen) Shared(ui.Sharing) { s.load() }

// load reads the members. It lets a reading that has begun finish first: in a large, busy system, changes can come faster
// than the page is read, and it would never be shown.
func (s *screen) load() {
	if s.loading {
		s.outdated = true
		return
	}
	s.loading, s.outdated = true, false
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) (got pageData, err error) {
		if got.members, err = s.data.Members(ctx); err != nil {
			return got, err
		}
		got.alwaysOn = slices.DeleteFunc(slices.Clone(got.members), func(m query.MemberRow) bool { return !m.AlwaysOn })
		// Someone whose import was undone has no name, role or computer.
		got.members = slices.DeleteFunc(slices.Clone(got.members), func(m query.MemberRow) bool {
			return m.AlwaysOn || m.Name == "" && m.Person.Roles == 0 && len(m.Devices) == 0
		})
		if got.contacts, err = s.data.Contacts(ctx); err != nil {
			return got, err
		}
		if got.orgs.Recorded, err = s.data.Organisations(ctx); err != nil {
			return got, err
		}
		if got.computers, err = s.data.Computers(ctx); err != nil {
			return got, err
		}
		var all []query.InvitationRow
		if s.manages() || s.safeguards() {
			all, err = s.data.Invitations(ctx)
		}
		got.copies = safety.CopyHolders(slices.Concat(got.members, got.alwaysOn), all)
		if !s.manages() {
			return got, err
		}
		got.invited = slices.DeleteFunc(slices.Clone(all), func(i query.InvitationRow) bool { return !needsAttention(i) })
		return got, err
	}, func(got pageData, err error) {
		s.loading = false
		if s.outdated {
			defer s.load()
		}
		if err != nil {
			s.put(xwidget.Middle(xwidget.NewEmptyState(look.IconError, "Settle could not load the members", core.Sentence(err),
				xwidget.NewButton(xwidget.Secondary, "Try again", s.load))))
			return
		}
		s.all = got
		s.fill()
		s.addAsked()
		s.openAsked()
	})
}

// fill shows those that match what is chosen.
func (s *screen) fill() {
	s.head()
	switch s.view {
	case viewApprovals, viewIncidents, viewStops:
		s.put(s.safetyBody())
		return
	case viewLog:
		s.put(s.log.show())
		return
	case viewNode:
		s.put(s.nodeBody())
		return
	case viewOrgs:
		s.put(s.orgs.show(s.all, s.text.Text()))
		return
	case viewSites:
		s.put(s.workplaces.show(s.text.Text()))
		return
	case viewInvited:
		s.put(s.invitations.show(s.all, s.text.Text()))
		return
	}
	s.put(s.members.show(s.all, s.text.Text(), s.role.Value()))
}

func (s *screen) put(o fyne.CanvasObject) {
	if len(s.body.Objects) != 1 || s.body.Objects[0] != o {
		s.body.Objects = []fyne.CanvasObject{o}
	}
	s.body.Refresh()
}

// show switches to a view.
func (s *screen) show(view string) {
	s.view = view
	s.chose()
	s.loadSafety()
	s.log.load()
}

func (s *screen) clearFilters() {
	s.text.SetText("")
	s.role.SetValue("")
	s.standing.SetValue("")
	s.chose()
}

// chose notes what is chosen, so that Back returns to it, and shows those that match.
func (s *screen) chose() {
	s.route = s.route.Set("view", s.view).Set("text", s.text.Text()).Set("role", s.role.Value()).Set("show", s.standing.Value())
	s.desk.Replace(s.route)
	s.fill()
}

// head shows the title, the views, and what the user may do.
func (s *screen) head() {
	var title, line string
	s.tabs.Options, s.tabs.Current = nil, s.view
	for _, t := range tabsBeside(s.view) {
		if s.mayView(t.view) {
			s.tabs.Options = append(s.tabs.Options, xwidget.Option{Value: t.view, Label: t.label})
		}
		if t.view == s.view {
			title = t.label
		}
	}
	var actions []fyne.CanvasObject
	if n := len(slices.DeleteFunc(slices.Clone(s.all.members), hasLeft)); n > 0 {
		line = plural.Count(n, "member", "members") + " from " + plural.Count(len(s.homes()), "organisation", "organisations")
	}
	switch {
	case isSafetyView(s.view):
		line, actions = s.safetyHead()
	case s.view == viewLog:
		line, actions = s.log.head()
	case s.view == viewNode:
		line = "Shares changes between colleagues and sends emails"
	case s.view == viewOrgs:
		line = plural.Count(len(s.all.orgs.Recorded), "organisation", "organisations") + " in this system"
		if s.coordinates() {
			actions = append(actions, xwidget.NewButton(xwidget.Primary, "Add an employer", s.addEmployer))
		}
	case s.view == viewSites:
		line = "Search to find workplaces outside your area"
		if s.coordinates() {
			actions = append(actions, xwidget.NewButton(xwidget.Primary, "Add a workplace", func() { s.workplaces.edit(assets.Site{}) }))
		}
	case s.view == viewInvited:
		line = s.invitations.subtitle(s.all.invited)
		actions = append(actions, xwidget.NewButton(xwidget.Primary, "Add a person", s.members.add))
	case s.manages():
		actions = append(actions, xwidget.NewIconButton(xwidget.Secondary, look.IconUpload, "Import", func() {
			s.desk.Go(ui.To(ui.PageImport).Set("what", "people"))
		}), xwidget.NewButton(xwidget.Primary, "Add a person", s.members.add))
	}
	setVisible(s.tabs, len(s.tabs.Options) > 1)
	setVisible(s.line, s.view != viewLog && s.view != viewNode)
	setVisible(s.log.filters, s.view == viewLog)
	setVisible(s.line.Objects[1], s.view == viewPeople)
	setVisible(s.line.Objects[2], s.view == viewApprovals)
	setVisible(s.line.Objects[3], s.view == viewPeople)
	s.header.Title, s.header.Subtitle = title, line
	s.header.SetActions(actions...)
	s.root.Refresh()
}

func setVisible(o fyne.CanvasObject, visible bool) {
	if visible && !o.Visible() {
		o.Show()
	} else if !visible && o.Visible() {
		o.Hide()
	}
}

// homes returns the organisations that people belong to.
func (s *screen) homes() map[string]bool {
	of := map[string]bool{}
	for _, m := range s.all.members {
		of[m.Person.Org] = true
	}
	return of
}

// manages reports whether the user adds people and changes roles; coordinates, whether they record organisations.
func (s *screen) manages() bool {
	return s.desk.Me().Roles.Has(core.RoleRegistrar | core.RoleCoordinator)
}

func (s *screen) coordinates() bool { return s.desk.Me().Roles.Has(core.RoleCoordinator) }

func (s *screen) now() core.Instant { return core.InstantOf(s.desk.Now()) }

func (s *screen) today() core.Date { return core.DateOf(s.desk.Now()) }

// currentOrgs returns options for the current organisations, plus the person's own.
func (s *screen) currentOrgs(was string) []xwidget.Option {
	var options []xwidget.Option
	for _, o := range s.all.orgs.Recorded {
		if o.ValidOn(s.today()) {
			options = append(options, xwidget.Option{Value: o.Code, Label: o.NameText})
		}
	}
	if was != "" && !slices.ContainsFunc(options, func(o xwidget.Option) bool { return o.Value == was }) {
		options = append(options, xwidget.Option{Value: was, Label: s.all.orgs.Name(was), Note: "has closed"})
	}
	return options
}

// matches reports whether the words hold what was typed, in any order.
func matches(text string, words ...string) bool {
	return written.Holds(written.Fold(strings.Join(words, " ")), text)
}

// Help explains the page.
func (s *screen) Help() []ui.HelpSection {
	if s.view == viewLog {
		return accessLogHelp()
	}
	if isSafetyView(s.view) {
		return safetyHelp(s.view)
	}
	return []ui.HelpSection{
		{Heading: "Roles", Body: "Hosts offer rooms and volunteers offer help. Recruitment leads book rooms and manage " +
			"their organisation’s listings. A coordinator is responsible for the whole system, and a registrar manages " +
			"access. A guardian is named in the arrival pack and receives concerns raised on the Speak up page."},
		{Heading: "Adding a person", Body: "A registrar or coordinator enters the person’s name, organisation and roles. " +
			"People who have a computer get an invitation file. " +
			"If someone does not have a computer, a lead phones them and records their replies."},
		{Heading: "Hosts and volunteers who do not use Settle", Body: "Select “Import” to add everyone who filled in your " +
			"sign-up form. Select a person’s name to see their guests, rooms, rent and notes. " +
			"Then select “Details and checks” to change their details, roles or computers, or to offer their room or help."},
		{Heading: "Invitations", Body: "An invitation can only be used once. It works even when your computer is switched " +
			"off. If 2 computers use the same invitation, neither can join until you select the correct one. " +
			"Unused invitations expire, and you can withdraw one that was sent by mistake."},
		{Heading: "Computers", Body: "Select a person’s name to see their computers and when each one last connected. " +
			"Remove any computer that is lost or no longer used. Work already done on it will be kept, and guests will " +
			"keep their bookings."},
		{Heading: "Who holds a copy", Body: "A host’s or volunteer’s computer only holds their own records. Other computers hold every booking. " +
			"To list them all, select “Holds a copy” instead of “All roles”. A removed computer keeps what it had, and an " +
			"invitation file can include the records."},
		{Heading: "A second computer", Body: "Select the person’s name, then select “Add a computer”. Do not add them as a new " +
			"person. Check that it was really them who asked."},
		{Heading: "When someone leaves", Body: "Select their name, then select “This person has left”. Settle removes their " +
			"access and hands their work to the colleague you choose. It never cancels a booking."},
		{Heading: "Changing roles", Body: "Select a person’s name, then select “Change roles”. " +
			"This does not affect the work they have already done. There must always be at least one registrar."},
		{Heading: "Employers and workplaces", Body: "A coordinator can add a GP practice, care home, hospice, university " +
			"or another trust. Go to People, then Organisations. Hospitals and clinics are on its Workplaces tab."},
		{Heading: "Organisations that have closed", Body: "Closed organisations stay in the list, along with the " +
			"organisations that replaced them. Reports can include a closed organisation’s booked nights in the figures " +
			"for the one that replaced it."},
		{Heading: "Erasing personal details", Body: "You can erase your own details, and a coordinator can erase anyone’s. " +
			"Names, addresses and notes are removed from every computer when it next connects. " +
			"Incidents and stopped placements keep the person’s name. " +
			"Dates, rents and nights booked are kept without the person’s name."},
		{Heading: "Names", Body: "The people who run the scheme can see every member’s name. " +
			"Hosts and volunteers only see those people, and anyone else they deal with. The names of arrivals are encrypted."},
	}
}
