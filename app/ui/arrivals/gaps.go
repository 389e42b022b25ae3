package arrivals

import (
	"context"
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/optional"
	"settle.example/settle/app/internal/rolehelp"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/travel"
	"settle.example/settle/marketplace/visibility"
)

// GapData is what the gaps and the list read. The grid shows each need if the data also has the store's Overview
// method, and otherwise only what is missing.
type GapData interface {
	Data
	Gaps(ctx context.Context, f marketplace.GapFilter) (marketplace.GapList, error)
	Members(ctx context.Context) ([]marketplace.MemberRow, error)
}

// Open makes the grid of people and needs. With show=gaps its choices are days or month, org, lead, text and people.
// Otherwise any choice but days is for the list.
func Open(desk ui.Desk, data GapData, r ui.Route) ui.Screen {
	seesAll := visibility.Arrivals.OpenTo(desk.Me().Roles) // others get the page of the people whom they support
	if seesAll && r.Get("show") != "gaps" && r.Set("days", "") != ui.To(ui.PageArrivals) {
		return New(desk, data, r.Set("show", "all"))
	}
	s := &gaps{entrance: entrance{desk}, data: data, route: r.Set("show", "gaps"), ticked: map[marketplace.ID]bool{}}
	s.travel = newChecker(desk, data, s.show)
	for _, id := range r.People() {
		s.ticked[id] = true
	}
	return s
}

type gaps struct {
	entrance
	data            GapData
	route           ui.Route
	latest, members ui.Latest
	notesLoad       ui.Latest

	all, shown []today.Person // shown is searched and sorted
	teams      starters       // nil until a search or filter needs them
	allDates   *screen        // see searchAllDates
	loaded     bool
	ticked     map[marketplace.ID]bool   // only those who are shown count as selected
	openNotes  map[marketplace.ID]string // see diary.Latest
	travel     *checker
	checks     map[marketplace.ID]travel.Check // of those whose packs have been sent

	header *xwidget.PageHeader
	period *xwidget.Select
	search *xwidget.TextField
	lead   leadFilter
	more   *xwidget.Button // to the matches outside the period
	bar    selectionBar
	next   followUps
	grid   *xwidget.Grid
	card   fyne.CanvasObject
	later  fyne.CanvasObject // offers the people who arrive outside an empty period
	body   *fyne.Container
	root   fyne.CanvasObject
}

// Content builds the page and begins to load it.
func (s *gaps) Content() fyne.CanvasObject {
	s.header = xwidget.NewPageHeader("Arrivals", "")
	s.search = xwidget.NewSearchField("Name, flight or manager")
	s.more = xwidget.NewButton(xwidget.Quiet, "", s.FocusSearch)
	s.grid = xwidget.NewTwoLineGrid(s.columns(), xwidget.RowsOf(&s.shown))
	s.grid.OnActivated = func(row int) { s.desk.Go(ui.ToID(ui.PageArrival, s.shown[row].Arrival)) }
	s.grid.OnSort = func(string, bool) { s.show() }
	s.grid.Empty = xwidget.NewText(xwidget.Muted, "Nobody matches your search.")
	var tabs fyne.CanvasObject
	var filters []fyne.CanvasObject
	var edges xwidget.Edges
	if s.leads() {
		s.header.SetActions(s.actions(s.capture)...)
		tabs, filters = standing.ArrivalChoices(s.desk, "gaps"), append(filters, s.filters())
		s.grid.AddTicks(func(row int) bool { return s.ticked[s.shown[row].Arrival] }, s.tick)
		s.grid.Empty = xwidget.NewEmptyState(look.IconArrivals, "Nobody in this period matches",
			"Check the spelling, or remove a filter.", xwidget.NewButton(xwidget.Secondary, "Search everyone", s.FocusSearch))
		edges.Top, edges.Bottom = s.buildBar(), xwidget.Row(0, s.more)
	}
	s.card = xwidget.NewPlainCard(xwidget.Frame(edges, s.grid))
	s.body = xwidget.Stack(xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading the arrivals…")))
	s.root = xwidget.NewTablePage(s.header, tabs, s.body, filters...)
	s.Reload(marketplace.Change{})
	return s.root
}

func (s *gaps) leads() bool {
	return s.desk.Me().Roles.Has(marketplace.RoleLead | marketplace.RoleCoordinator)
}

func (s *gaps) filters() fyne.CanvasObject {
	s.period = s.newPeriod(&s.route, func(to ui.Route) {
		s.route = to
		s.chooseOthers()
	})
	s.search.SetText(s.route.Get("text"))
	s.search.OnChanged = func(text string) { s.narrow(s.route.Set("text", text)) }
	row := []fyne.CanvasObject{xwidget.Sized(periodWidth, s.period), xwidget.Sized(searchWidth, s.search)}
	if org := s.route.Get("org"); seesAllTrusts(s.desk) {
		trust := xwidget.Named("Trust", xwidget.NewSelect("", append([]xwidget.Option{{Label: "Everyone you support"}}, s.trusts(org)...), func(o xwidget.Option) {
			s.route = s.route.Set("org", o.Value)
			s.chooseOthers()
		}))
		trust.SetValue(org)
		row = append(row, xwidget.Sized(210, trust))
	}
	row = append(row, s.lead.build(func(lead string) { s.narrow(s.route.Set("lead", lead)) }))
	s.buildFollowUps()
	bar := xwidget.NewFilterBar(append(row, s.next.calls, s.next.confirm)...)
	bar.Always = 2
	return bar
}

// chooseOthers starts again with nobody selected.
func (s *gaps) chooseOthers() {
	clear(s.ticked)
	s.remember()
	s.grid.Select(-1)
	s.grid.ScrollToTop()
	s.load()
}

// remember makes Back return to the same people and selection.
func (s *gaps) remember() { s.desk.Replace(s.route.WithPeople(idsOf(s.selected()))) }

// Reload reads again. The selection stays.
func (s *gaps) Reload(marketplace.Change) {
	s.load()
	s.lead.load(s.desk, s.data, &s.route, s.root)
}

// Shown implements [ui.Shower].
func (s *gaps) Shown() { s.keepFocus(s.route, s.period) }

// FocusSearch searches everyone, whenever they land.
func (s *gaps) FocusSearch() { s.desk.Go(withPeriod(s.route, everyone).SetFlag("search", true)) }

func (s *gaps) load() {
	f := today.OverviewFilter{GapFilter: marketplace.GapFilter{Org: s.route.Get("org")}}
	f.Lacking = s.route.Get("days") == standing.InNeed
	if days, err := strconv.Atoi(s.route.Get("days")); err == nil {
		f.Within = max(0, min(days, marketplace.JourneyLasts))
	}
	if month, err := marketplace.ParseDate(s.route.Get("month")); err == nil {
		f.Landing.From, f.Landing.To = monthOf(month)
	}
	var teams starters
	needsTeams := s.searching() || s.route.Get("lead") != ""
	read := func(ctx context.Context) ([]today.Person, error) {
		all, err := s.read(ctx, f)
		if err == nil && needsTeams {
			teams, err = readStarters(ctx, s.data, idsOf(all))
		}
		return all, err
	}
	if !needsTeams {
		s.teams = nil // so that a search during this load starts another
	}
	ui.Load(s.desk.Work(), &s.latest, read, func(all []today.Person, err error) {
		if s.all, s.loaded = all, err == nil; err != nil {
			s.put(ui.Failure(err, s.load))
			return
		}
		s.later, s.teams = nil, teams
		s.travel.expire()
		s.show()
		s.searchAllDates()
		s.loadNotes()
		if s.loadFollowUps(); len(all) == 0 && s.leads() && !f.Lacking {
			s.offerLater()
		}
	})
}

func (s *gaps) read(ctx context.Context, f today.OverviewFilter) (all []today.Person, err error) {
	if data, ok := s.data.(optional.Overview); ok {
		return data.Overview(ctx, f)
	}
	list, err := s.data.Gaps(ctx, f.GapFilter)
	for _, row := range slices.Concat(list.Rows, list.Next) {
		all = append(all, today.Person{GapRow: row})
	}
	return all, err
}

func (s *gaps) show() {
	if !s.loaded {
		return
	}
	s.shown = matching(s.checked(), s.teams, s.route)
	sortPeople(s.shown, s.grid.Sort, s.grid.SortDescending)
	s.grid.Reload()
	s.showBar()
	found := s.foundOnAllDates()
	s.more.Text = "Show " + xwidget.CountOf(found, "result", "results") + " for all landing dates"
	s.more.Hidden = found <= len(s.shown)
	summary, body := headline(s.shown, s.countReady()), s.card
	switch {
	case s.showsAllDates():
		summary, body = countPeople(found)+" listed.", s.allDates.card
		s.allDates.grid.Reload()
	case len(s.all) == 0:
		body = s.nobodyDue()
	}
	s.header.SetTitle("Arrivals", summary)
	s.put(body) // last, because the header's height may have changed
}

func (s *gaps) put(o fyne.CanvasObject) {
	s.body.Objects[0] = o
	s.root.Refresh()
}

func (s *gaps) nobodyDue() fyne.CanvasObject {
	if !s.leads() {
		return xwidget.NewCard(xwidget.NewEmptyState(look.IconArrivals, "You are not supporting anyone yet", "People will appear "+
			"here when a lead assigns you as their pastoral contact.", nil))
	}
	if s.route.Get("days") == standing.InNeed {
		return xwidget.NewCard(xwidget.NewEmptyState(look.IconCheck, "Nobody needs anything now", "Select a period to see who is arriving.", nil))
	}
	if s.later != nil {
		return s.later
	}
	return xwidget.NewCard(xwidget.NewEmptyState(look.IconArrivals, "Nobody is arriving in this period",
		"Select another period to see past arrivals, or import your list of new ones.", xwidget.NewButton(xwidget.Secondary, "Import a file", s.importFile)))
}

// Help says what the page is for.
func (s *gaps) Help() []ui.HelpSection {
	forAll := []ui.HelpSection{
		{Heading: "Who is listed", Body: "The list shows everyone who is arriving in the period you select. " +
			"“Plus problems” adds anyone else who needs help now, until their problem is fixed. " +
			"The people who need help most urgently are at the top. Select a column heading to sort the list."},
		readyHelp,
		{Heading: "Late steps", Body: "A step appears on this page once it is 3 days late. " +
			"In the week before and the week after someone arrives, late steps appear straight away."},
	}
	return rolehelp.For(s.desk, forAll, []ui.HelpSection{
		{Heading: "Selecting people", Body: "Tick a box, or press Space on a row. Hold Shift to tick several rows at once. " +
			"To select everyone on a flight, search for the flight number and tick “Select all”. " +
			"Select a name, or press Enter, to open that person’s page."},
		{Heading: "Actions for several people", Body: "The number on each button shows how many of the selected people " +
			"that action applies to. Settle will not contact hosts or volunteers until you have checked its suggestions."},
	})
}
