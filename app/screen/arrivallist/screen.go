package arrivallist

import (
	"context"
	"maps"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/arrivals/travel"
	"settle.example/settle/marketplace/core"
)

// Data is what the page reads.
type Data interface {
	asplanned.Source
	roster.Source
	forms.TeamData
	travel.Source
	ArrivalLeads(ctx context.Context, org string) (map[core.ID]string, error)
	Starters(ctx context.Context, arrivals []core.ID) (map[core.ID]arrivals.Starter, error)
	OwnHeadings(ctx context.Context) ([]string, error)
	CallsToMake(ctx context.Context) (int, error)
}

// Open makes the page. It lists who is expected and staying, unless the route has who, days, month, landed, past, within7
// or show=all. Its other choices are org, lead, text, nobed, closed, sort, down and people. With do=steps, it asks about
// those people's steps.
func Open(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	s := &screen{desk: desk, data: data, ticked: map[core.ID]bool{}}
	s.route = withPeriod(r.WithPeople(nil).Set("do", ""), periodOf(r))
	s.asksSteps = r.Get("do") == "steps"
	if !s.leads() { // they have no filters to undo a choice with
		s.route = withPeriod(ui.To(ui.PageArrivals), r.Get("days"))
	}
	s.travel = newChecker(desk, data, s.show)
	for _, id := range r.People() {
		s.ticked[id] = true
	}
	return s
}

type screen struct {
	desk                 ui.Desk
	data                 Data
	route                ui.Route
	latest, members      ui.Latest
	notesLoad, emptyLoad ui.Latest
	asksSteps            bool // once the list has loaded

	list            roster.List
	shown           []*roster.Person // the list, with packs checked
	inView          []core.ID        // see At
	loaded, loading bool
	justTyped       bool               // the search leaves out managers until it has listed names, because they are slow to read
	ticked          map[core.ID]bool   // only those who are shown count as selected
	openNotes       map[core.ID]string // see diary.Latest
	travel          *checker
	checks          map[core.ID]travel.Check // of those whose packs have been sent

	drawn         outline
	header        *xwidget.PageHeader
	period, trust *xwidget.Select
	search        *xwidget.TextField
	lead          leadFilter
	otherDates    *fyne.Container // heads the results when nobody in the period matches
	more          *xwidget.Button // to the matches outside the period
	bar           selectionBar
	next          followUps
	own           ownColumns
	grid          *xwidget.Grid
	sheet         *fyne.Container // holds the grid, which is made again for other columns
	card          fyne.CanvasObject
	body          *fyne.Container
	root          fyne.CanvasObject
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
	_ ui.Dropper  = (*screen)(nil)
	_ ui.Paster   = (*screen)(nil)
)

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	s.header = xwidget.NewPageHeader("Arrivals", "")
	s.more = xwidget.NewButton(xwidget.Quiet, "", func() { s.desk.Go(withPeriod(s.route, everyone).SetFlag("search", true)) })
	s.otherDates = xwidget.Stack(xwidget.Bar(xwidget.NewText(xwidget.Strong, "Results for all arrival dates")))
	s.grid = s.newGrid()
	s.sheet = xwidget.Stack(s.grid)
	var tabs fyne.CanvasObject
	var filters []fyne.CanvasObject
	var edges xwidget.Edges
	if s.leads() {
		s.header.SetActions(s.actions()...)
		s.buildFollowUps()
		tabs = xwidget.Row(0, xwidget.Grow(standing.ArrivalTabs(s.desk, "gaps")), s.next.calls, s.next.confirm, s.buildChooser())
		filters = append(filters, s.filterBar())
		edges.Top, edges.Bottom = xwidget.VBox(0, s.otherDates, s.buildBar()), xwidget.Row(0, s.more)
	}
	s.card = xwidget.NewPlainCard(xwidget.Inset(0, 0, 1, 0, xwidget.Frame(edges, s.sheet))) // rows stop above its border
	s.body = xwidget.Stack(xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading the arrivals…")))
	s.root = xwidget.NewTablePage(s.header, tabs, s.body, filters...)
	s.Reload(core.Change{})
	return s.root
}

// Reload reads again. The selection stays.
func (s *screen) Reload(core.Change) {
	s.travel.expire()
	s.loadHeadings()
	s.load()
	s.loadFollowUps()
	s.lead.load(s.desk, s.data, &s.route, s.root)
}

// Shown focuses the search for somebody who came to search.
func (s *screen) Shown() {
	if s.route.Get("search") != "" {
		s.FocusSearch()
	}
}

// FocusSearch focuses the search, which also finds people outside the period.
func (s *screen) FocusSearch() {
	if s.search != nil {
		s.desk.Window().Canvas().Focus(s.search.FocusTarget())
	}
}

// rowsAhead is how many rows are read in full on each side of one that comes into view.
const rowsAhead = 50

// rowsKept is how many of those stay read. A screen reader asks for the current row too, wherever the list has scrolled to.
const rowsKept = 1000

// Len implements [xwidget.Rows].
func (s *screen) Len() int { return len(s.shown) }

// At implements [xwidget.Rows]. It asks for a row's details when it is first drawn.
func (s *screen) At(i int) (*roster.Person, bool) {
	if !s.shown[i].Complete && s.loaded && !s.loading {
		around := roster.IDs(s.shown[max(0, i-rowsAhead):min(i+rowsAhead, len(s.shown))])
		s.inView = slices.Concat(around, s.inView[:min(len(s.inView), rowsKept)])
		s.load()
	}
	return s.shown[i], s.shown[i].Complete
}

func (s *screen) load() {
	f := s.filter()
	f.First, f.InView, f.Selected = rowsAhead, s.inView, slices.Collect(maps.Keys(s.ticked))
	f.OrManager, f.Months, f.Private = !s.justTyped, s.leads(), true
	s.grid.Sort, s.grid.SortDescending = f.Sort, f.Descending
	s.loading = true
	read := func(ctx context.Context) (roster.List, error) { return s.data.Roster(ctx, f) }
	ui.Load(s.desk.Work(), &s.latest, read, func(list roster.List, err error) {
		s.list, s.loaded, s.loading = list, err == nil, false
		if err != nil {
			s.put(ui.Failure(err, s.load))
			return
		}
		s.show()
		s.loadNotes()
		if s.asksSteps && len(s.selected()) > 0 {
			s.remember() // so that Back does not ask again
			s.markSteps(s.selected())
		}
		s.asksSteps = false
		if s.justTyped {
			s.justTyped = false
			s.load()
		}
	})
}

func (s *screen) show() {
	if !s.loaded {
		return
	}
	s.showRows(s.checked())
	s.showPeriods()
	s.showBar()
	now := outline{s.headline(), len(s.shown), s.list.Matches, s.list.OtherDates}
	if now == s.drawn && s.body.Objects[0] == s.card && len(s.ticked) == 0 {
		return
	}
	s.drawn = now
	s.more.Text = "Show " + plural.Count(now.matches, "result", "results") + " for all arrival dates"
	s.more.Hidden, s.otherDates.Hidden = now.matches <= now.rows, !now.otherDates
	s.header.SetTitle("Arrivals", now.headline)
	if now.rows == 0 && !s.justTyped {
		s.showEmpty()
		return
	}
	s.put(s.card) // last, because the header's height may have changed
}

// outline is what the page shows around its rows. Laying it out again is slow, and seldom needed.
type outline struct {
	headline      string
	rows, matches int
	otherDates    bool
}

func (s *screen) leads() bool {
	return s.desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator)
}

func (s *screen) put(o fyne.CanvasObject) {
	s.body.Objects[0] = o
	s.root.Refresh()
}

// remember makes Back return to the same people and selection.
func (s *screen) remember() { s.desk.Replace(s.route.WithPeople(roster.IDs(s.selected()))) }
