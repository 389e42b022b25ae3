package find

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// Data is what the page reads.
type Data interface {
	bookcall.Data
	roster.Source
	FindRooms(ctx context.Context, s bookings.RoomSearch) ([]bookings.RoomHit, error)
	Organisations(ctx context.Context) ([]members.OrgRow, error)
	Photo(ctx context.Context, id core.BlobID) ([]byte, error)
	Rooms(ctx context.Context, f rooms.RoomFilter) ([]rooms.RoomRow, error)
}

// collapseBelow is the window width below which the filters collapse.
const collapseBelow = 640

// maxCompared is how many rooms are shown side by side at most.
const maxCompared = 3

type screen struct {
	desk  ui.Desk
	data  Data
	route ui.Route
	c     criteria

	hits    []bookings.RoomHit
	asked   int // the limit that hits was asked with
	loaded  bool
	byFit   bool // sorting changed the order of hits
	picked  []core.ID
	orgs    members.OrgNames
	arrival *guests.ArrivalRow
	waiting []guests.ArrivalRow // without a bed, soonest first
	bedless int                 // how many people Arrivals shows as needing a bed

	saved        core.ID // the last booking that was made during this search
	reloadDialog func()  // nil until one has been opened

	rooms, whom, overview, one, bed, names, ways ui.Latest
	wantsFocus                                   bool // see focusResults

	root          *xwidget.Scroll
	header        *xwidget.PageHeader
	forWhom       *xwidget.Select
	filters       *filters
	card          *xwidget.Card
	count         *xwidget.Text
	hint          *xwidget.Text
	unchecked     *xwidget.Tag
	fold          *xwidget.Button
	compareButton *xwidget.Button // compares the ticked rooms
	line          *fyne.Container
	body          *fyne.Container
	list          *xwidget.RowList
	photos        *xwidget.Photos
	area          resultsMap
}

// New makes the page for a route. Its route parameters are arrival, arrive, leave, near, within, rent, sleeps, with and
// bathroom; rooms holds those that are ticked, and at the one that was opened last.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	s := &screen{desk: desk, data: data, route: r, c: criteriaOf(r), orgs: members.OrgNames{Reference: desk.Reference()}, picked: picksOf(r)}
	return s
}

// Content builds the page and begins to load what it shows.
func (s *screen) Content() fyne.CanvasObject {
	s.header = xwidget.NewPageHeader("Find a room", "")
	s.forWhom = xwidget.Named("Who is it for?", xwidget.NewSelect("Who is it for?", nil, func(o xwidget.Option) { s.chooseWhom(o.Value) }))
	s.filters = newFilters(s)
	s.count, s.hint = xwidget.NewText(xwidget.Strong, ""), xwidget.NewText(xwidget.Caption, "")
	s.photos = listing.Photos(s.desk.Work(), 80, s.data.Photo)
	s.list = xwidget.NewRowList(s, s.photos)
	s.list.OnActivated, s.list.OnTick, s.list.OnAction = s.openRoom, s.tick, s.book
	s.body = container.NewStack(s.list)
	s.buildMap()

	s.hint.MaxLines = 1
	s.fold = xwidget.NewGlyphButton(look.IconFilter, "", func() { s.toggleFilters(s.filters.bar.Visible()) })
	s.compareButton = ui.CompactButton(xwidget.Primary, "", s.compare)
	s.unchecked = xwidget.NewTag(look.Warning, "Check travel to work if no time is shown")
	s.unchecked.Hidden = true
	summary := xwidget.Flow(look.Space8, s.count, s.unchecked)
	s.line = xwidget.Row(look.Space8, xwidget.Grow(summary), s.hint, xwidget.Flow(look.Space8, s.compareButton, s.area.toggle), s.fold)
	s.card = xwidget.NewPlainCard(xwidget.Frame(xwidget.Edges{Top: xwidget.Bar(s.line)}, container.New(besideLayout{}, s.body, s.area.panel)))
	s.root = xwidget.NewTablePage(s.header, nil, s.card, s.filters.bar)
	s.showHeader()
	narrow := s.desk.Window().Canvas().Size().Width < collapseBelow
	s.fold.Hidden = !narrow
	s.toggleFilters(s.c.Whole() && narrow)
	s.load()
	return s.root
}

// Shown focuses the arrival date or, if the dates are known, the results.
func (s *screen) Shown() {
	if s.c.Dates.From.IsZero() && s.c.Arrival.IsZero() {
		s.desk.Window().Canvas().Focus(s.filters.arrive.FocusTarget())
		return
	}
	s.wantsFocus = true
	s.focusResults()
}

// focusResults moves the focus once, when the first rooms are shown, unless the user has already put it somewhere.
func (s *screen) focusResults() {
	if !s.wantsFocus || !s.loaded {
		return
	}
	s.wantsFocus = false
	if c := s.desk.Window().Canvas(); len(s.hits) > 0 && xwidget.FocusIsFree(c) {
		c.Focus(s.list.FocusTarget())
		s.area.rooms.Select(s.list.Current())
	}
}

// FocusSearch focuses the place.
func (s *screen) FocusSearch() {
	s.toggleFilters(false)
	s.desk.Window().Canvas().Focus(s.filters.near.FocusTarget())
}

// Reload reads again what is shown. What is typed and ticked, and the current row, stay.
func (s *screen) Reload(core.Change) {
	s.photos.Again()
	s.loadNames()
	s.loadWhom()
	s.reloadBed()
	s.refreshHits()
	if s.reloadDialog != nil {
		s.reloadDialog()
	}
}

// load reads the names, the arrivals and the rooms.
func (s *screen) load() {
	s.loadNames()
	s.loadWhom()
	if s.c.Arrival.IsZero() {
		s.search()
		return
	}
	s.loadArrival(s.c.Arrival, s.route)
}

func (s *screen) loadNames() {
	ui.Load(s.desk.Work(), &s.names, s.data.Organisations, func(orgs []members.OrgRow, err error) {
		if err == nil {
			s.orgs.Recorded = orgs
			s.list.Reload()
		}
	})
}

// saveRoute keeps what is chosen in the route, so that Back returns to it.
func (s *screen) saveRoute() {
	s.route = s.picksOn(s.c.on(s.route))
	s.desk.Replace(s.route)
}

// changed is called by the filters: other rooms may be free.
func (s *screen) changed(c criteria) {
	s.c = c
	s.saveRoute()
	s.search()
}

// apply sets criteria that come from elsewhere than the filters, and shows them there.
func (s *screen) apply(c criteria) {
	s.filters.show(c)
	s.changed(c)
}

func (s *screen) openRoom(row int) {
	if row < 0 || row >= len(s.hits) {
		return
	}
	id := s.hits[row].Room
	s.saveRoute()
	s.route = s.route.Set("at", id.String())
	s.desk.Replace(s.route)
	s.desk.Go(s.c.Stay.On(ui.ToID(ui.PageRoom, id)))
}

func (s *screen) mayBook() bool {
	return s.desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator)
}

// book opens the dialog for a result.
func (s *screen) book(row int) {
	if row < 0 || row >= len(s.hits) {
		return
	}
	s.reloadDialog = bookcall.Open(s.desk, s.data, s.hits[row].Room, s.c.Stay, s.showSaved)
}

// showSaved leads to a new booking, because its room may leave the results.
func (s *screen) showSaved(booking core.ID) {
	s.saved = booking
	s.showHeader()
}

// toggleFilters collapses or expands the filters.
func (s *screen) toggleFilters(away bool) {
	s.fold.Hint = "Hide filters"
	s.filters.bar.Show()
	if away {
		s.fold.Hint = "Show filters"
		s.filters.bar.Hide()
	}
	s.root.Refresh()
}

// place returns the place that the rooms are to be near.
func (s *screen) place() (assets.Place, bool) { return listing.Place(s.desk.Reference(), s.c.Near) }

// showHeader says for whom the room is and what can be done.
func (s *screen) showHeader() {
	var actions []fyne.CanvasObject
	if len(s.forWhom.Options) > 1 {
		actions = append(actions, container.NewGridWrap(fyne.NewSize(220, look.InputHeight), s.forWhom))
	}
	if !s.saved.IsZero() {
		actions = append(actions, xwidget.NewButton(xwidget.Secondary, "View booking", func() { s.desk.Go(ui.ToID(ui.PageBooking, s.saved)) }))
	}
	s.header.Title, s.header.Subtitle = "Find a room", s.subtitle()
	s.header.SetActions(actions...)
	s.root.Refresh()
}

func (s *screen) compare() {
	r := s.c.Stay.On(ui.To(ui.PageCompare))
	s.desk.Go(s.picksOn(r))
}

// tick takes a room into the comparison, or out of it.
func (s *screen) tick(row int) {
	if row < 0 || row >= len(s.hits) {
		return
	}
	id := s.hits[row].Room
	switch i := slices.Index(s.picked, id); {
	case i >= 0:
		s.picked = slices.Delete(s.picked, i, i+1)
	case len(s.picked) == maxCompared:
		s.desk.Toast("You can compare up to 3 rooms at a time. Untick a room first.", nil)
		return
	default:
		s.picked = append(s.picked, id)
	}
	s.saveRoute()
	s.list.Reload()
	s.showCount()
}
