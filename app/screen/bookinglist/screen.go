package bookinglist

import (
	"context"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/signup"
)

// Data is what the page reads.
type Data interface {
	signup.AppealSource
	bookcall.Data
	bookings.RoomChoiceSource
	roster.Source
	cohort.OutlookSource
	standing.ConflictData
	CountBookings(ctx context.Context, f bookings.BookingFilter) (int, error)
	Organisations(ctx context.Context) ([]members.OrgRow, error)
	Rooms(ctx context.Context, f rooms.RoomFilter) ([]rooms.RoomRow, error)
	// Turns returns which person or computer each booking waits for.
	Turns(ctx context.Context, bookings []core.ID) (map[core.ID]bookings.Turn, error)
	OutsideStays(ctx context.Context, f roster.OutsideFilter) ([]roster.OutsideStay, error)
	ClosedNights(ctx context.Context, rooms []core.ID, period core.Range) (map[core.ID][]core.Range, error)
}

type screen struct {
	desk   ui.Desk
	data   Data
	route  ui.Route
	c      choices
	noting ui.Latest
	orgs   members.OrgNames

	stopped map[core.ID]bool // bookings in stopped rooms

	bedless []*roster.Person // whom Home counts, the soonest first

	names, latest, listing ui.Latest

	header  *xwidget.PageHeader
	filters *filters
	alarm   *fyne.Container // the conflict that comes first, over everything else
	body    *fyne.Container
	root    *xwidget.Scroll
	find    *xwidget.Button
	list    *list
	weeks   *timeline
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Sharer   = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
	_ ui.Searcher = (*screen)(nil)
)

// New makes the page for a route. Its route parameters are view, whose, state, month, week, arrival, text, sort and desc.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	s := &screen{desk: desk, data: data, route: r, orgs: members.OrgNames{Reference: desk.Reference()}}
	s.c = choicesOf(r, usualView(desk))
	if r.Get("whose") == "" && desk.Me().Roles.Has(core.RoleCoordinator) { // as on Home and Arrivals
		s.c.whose = whoseAll
	}
	if s.c.view == viewForecast && !visibility.Planning.OpenTo(s.desk.Me().Roles) {
		s.c.view = viewList
	}
	return s
}

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	var actions []fyne.CanvasObject
	if s.desk.Me().Roles.Has(core.RoleHost | core.RoleLead | core.RoleCoordinator) {
		actions = append(actions, xwidget.NewButton(xwidget.Secondary, "Record a past stay", s.noteStay))
	}
	s.find = xwidget.NewButton(xwidget.Primary, s.findLabel(), s.findBeds)
	if placesGuests(s.desk.Me()) {
		actions = append(actions, s.find)
	}
	s.filters = newFilters(s)
	s.header = xwidget.NewPageHeader("Bookings", "", actions...)
	if s.c.view == viewForecast {
		s.header = xwidget.NewPageHeader("Beds needed", "All trusts", s.appealButton()...)
	}
	s.list, s.weeks = newList(s), newTimeline(s)
	s.alarm = xwidget.VBox(0)
	s.body = container.NewStack(xwidget.Middle(xwidget.NewText(xwidget.Muted, "Loading the bookings…")))
	const tabsWidth = 160
	views := xwidget.WithActions(tabsWidth, s.filters.tabs, s.filters.root)
	s.root = xwidget.NewTablePage(s.header, xwidget.Inset(look.Space4, 0, 0, 0, views), s.body, s.alarm)
	s.loadNames()
	s.load()
	return s.root
}

func (s *screen) appealButton() []fyne.CanvasObject {
	return []fyne.CanvasObject{xwidget.NewButton(xwidget.Secondary, forms.AppealLabel, func() { forms.OpenAppeal(s.desk, s.data) })}
}

// FocusSearch focuses the search field.
func (s *screen) FocusSearch() {
	if s.filters.root.Visible() {
		s.desk.Window().Canvas().Focus(s.filters.text.FocusTarget())
	}
}

// Reload reads again what is shown. Choices, the current row and how far one has scrolled stay.
func (s *screen) Reload(core.Change) {
	s.load()
	s.weeks.reloadDialog()
}

// Shared reloads the list, because a computer that a booking waits for may have connected or disconnected.
func (s *screen) Shared(ui.Sharing) {
	if s.c.view == viewList {
		s.load()
	}
}

func (s *screen) loadNames() {
	ui.Load(s.desk.Work(), &s.names, s.data.Organisations, func(orgs []members.OrgRow, err error) {
		if err != nil {
			return // codes replace names; loading the bookings reports the error
		}
		s.orgs.Recorded = orgs
		options := whoseOptions(s.desk.Me())
		if s.desk.Me().Roles.Has(core.RoleCoordinator) {
			for _, o := range orgs {
				options = append(options, xwidget.Option{Value: whoseTrust + o.Code, Label: s.trust(o.Code) + " guests"})
			}
		}
		s.filters.whose.SetOptions(options)
		s.filters.whose.SetValue(s.c.whose)
		s.list.grid.Reload()
	})
}

// pageData is the result of a load.
type pageData struct {
	subtitle      string
	total         int
	unfiltered    int // only counted for an empty list
	bedless       []*roster.Person
	firstConflict *standing.Conflict // the one that comes first
	conflicts     int
	stays         stays
	outlook       cohort.Outlook
	hiddenRooms   string
	stopped       map[core.ID]bool
}

// load reads the subtitle and the view's data.
func (s *screen) load() {
	c := s.c
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) (pageData, error) { return s.read(ctx, c) }, func(got pageData, err error) {
		if err != nil {
			s.put(xwidget.Middle(xwidget.NewEmptyState(look.IconError, "The bookings could not be loaded", core.Sentence(err),
				xwidget.NewButton(xwidget.Secondary, "Try again", s.load))))
			return
		}
		s.stopped, s.bedless = got.stopped, got.bedless
		s.showWhose()
		s.find.SetText(s.findLabel())
		if c.view != viewForecast {
			s.header.SetTitle("Bookings", got.subtitle)
			s.warn(got.firstConflict, got.conflicts)
		}
		switch {
		case c.view == viewForecast:
			s.put(s.forecastView(got.outlook, got.hiddenRooms))
		case c.view == viewTimeline && !got.stays.isEmpty():
			s.weeks.show(got.stays)
			s.put(s.weeks.root)
		case got.total == 0:
			s.put(xwidget.Middle(s.empty(got)))
		default:
			s.list.show(got.total)
			s.put(s.list.root)
		}
	})
}

// mark is [standing.BookingTag], unless the room is stopped.
func (s *screen) mark(r bookings.BookingRow) (look.Tone, string) {
	if s.stopped[r.Booking] {
		return look.Danger, "Not available"
	}
	return standing.BookingTag(r)
}

func (s *screen) read(ctx context.Context, c choices) (got pageData, err error) {
	if c.view == viewForecast {
		if got.outlook, err = s.data.BedShortages(ctx); err == nil {
			got.hiddenRooms, err = s.uncountedRooms(ctx)
		}
		return got, err
	}
	if got.bedless, err = s.readBedless(ctx, c.guest, ""); err != nil {
		return got, err
	}
	if got.subtitle, err = s.subtitle(ctx, c, len(got.bedless)); err != nil {
		return got, err
	}
	if got.firstConflict, got.conflicts, err = s.firstConflict(ctx, c); err != nil {
		return got, err
	}
	if got.stopped, err = safety.ReadAll(ctx, s.data, forms.StoppedBookings); err != nil {
		return got, err
	}
	if c.view == viewTimeline {
		got.stays, err = s.weeks.read(ctx, c, got.bedless)
	} else {
		got.total, err = s.data.CountBookings(ctx, c.filter(s.desk))
	}
	if err == nil && got.total == 0 && got.stays.isEmpty() {
		got.unfiltered, err = s.data.CountBookings(ctx, choices{whose: c.whose}.filter(s.desk))
	}
	return got, err
}

// subtitle counts the people who need a bed, and the user's urgent bookings.
func (s *screen) subtitle(ctx context.Context, c choices, bedless int) (string, error) {
	var words []string
	if bedless > 0 {
		words = append(words, plural.Count(bedless, "person needs", "people need")+" a bed")
	}
	most := len(words) + 2
	for _, m := range []struct {
		state     core.BookingState
		one, many string
	}{
		{core.StateConflict, "double booking", "double bookings"},
		{core.StateAccepted, "to be confirmed", "to be confirmed"},
		{core.StateRequested, "open request", "open requests"},
	} {
		f := choices{whose: c.whose}.filter(s.desk)
		f.States = []core.BookingState{m.state}
		n, err := s.data.CountBookings(ctx, f)
		if err != nil {
			return "", err
		}
		if n > 0 {
			words = append(words, plural.Count(n, m.one, m.many))
		}
	}
	due, err := s.dueToday(ctx, c)
	if words = append(words, due...); len(words) == 0 {
		words = []string{"No requests or arrivals are waiting"}
	}
	return strings.Join(words[:min(len(words), most)], " · "), err
}

// dueToday finds who arrives today, and whose arrival is overdue.
func (s *screen) dueToday(ctx context.Context, c choices) ([]string, error) {
	today := core.DateOf(s.desk.Now())
	starting := func(within core.Range) (int, error) {
		f := choices{whose: c.whose}.filter(s.desk)
		f.States, f.Starts = []core.BookingState{core.StateConfirmed}, within
		return s.data.CountBookings(ctx, f)
	}
	var words []string
	now, err := starting(core.Range{From: today, To: today + 1})
	if err != nil {
		return nil, err
	}
	before, err := starting(core.Range{To: today})
	if now > 0 {
		words = append(words, plural.Count(now, "arriving today", "arriving today"))
	}
	if before > 0 {
		words = append(words, plural.Count(before, "arrival overdue", "arrivals overdue"))
	}
	return words, err
}

func (s *screen) put(o fyne.CanvasObject) {
	if len(s.body.Objects) == 1 && s.body.Objects[0] == o {
		s.body.Refresh()
		return
	}
	s.body.Objects = []fyne.CanvasObject{o}
	s.root.Refresh() // the views differ in height
}

// changed reloads for new choices.
func (s *screen) changed(c choices) {
	if c == s.c {
		return
	}
	s.remember(c)
	s.root.Refresh() // the views have different filters
	s.load()
}

// remember stores choices in the route, so that Back returns to them.
func (s *screen) remember(c choices) {
	s.c = c
	s.route = c.on(s.route)
	s.desk.Replace(s.route)
	s.filters.show(c)
}

// empty says why there is nothing, and what to do first.
func (s *screen) empty(got pageData) fyne.CanvasObject {
	showAll := choices{view: viewList, whose: s.c.whose, state: stateAny}
	if got.unfiltered > 0 || s.c.month != "" || s.c.text != "" {
		return xwidget.NewEmptyState(look.IconBookings, "No matching bookings", "Try a different search, status or date.",
			xwidget.NewButton(xwidget.Secondary, "Show all bookings", func() { s.changed(showAll) }))
	}
	if placesGuests(s.desk.Me()) {
		return xwidget.NewEmptyState(look.IconBookings, "No bookings yet",
			"To make a booking, find a room that is available for the guest’s dates and send the host a request.",
			xwidget.NewButton(xwidget.Secondary, "Find a room", func() { s.desk.Go(ui.To(ui.PageFind)) }))
	}
	return xwidget.NewEmptyState(look.IconBookings, "No bookings yet", "When a recruitment lead requests your room, you "+
		"can accept or decline the request here.",
		xwidget.NewButton(xwidget.Secondary, "View my rooms", func() { s.desk.Go(ui.To(ui.PageMyRooms)) }))
}

func (s *screen) open(id core.ID) { s.desk.Go(ui.ToID(ui.PageBooking, id)) }
