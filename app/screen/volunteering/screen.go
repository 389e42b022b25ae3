package volunteering

import (
	"context"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// Data is what the page reads.
type Data interface {
	coming.Source
	match.Source
	ui.ContactSource
	Offers(ctx context.Context, f volunteers.OfferFilter) ([]volunteers.OfferRow, error)
	Pairings(ctx context.Context, f volunteers.PairingFilter) ([]volunteers.PairingRow, error)
	ArrivalDetail(ctx context.Context, id core.ID) (arrivals.ArrivalDetail, error)
}

// The views of the page, as the route names them.
const (
	viewFind  = "offers" // leads: all offers
	viewAsked = "asked"  // leads: one pairing
	viewMine  = "mine"   // one volunteer's requests, people and offers
)

// maxRows is how many offers the page reads at a time; it says so where there are more.
const maxRows = 1000

type screen struct {
	desk  ui.Desk
	data  Data
	route ui.Route
	view  string

	latest   ui.Latest
	got      pageData
	separate map[core.ID]bool // pairings that the user has taken out of their car's group
	finder   *finder
	folds    parts.Folds
	reload   func() // of the page that shows the cards

	header    *xwidget.PageHeader
	tabs      *fyne.Container
	body      *fyne.Container
	scrolling *fyne.Container // the page around body
	root      *fyne.Container
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
)

// New makes the page for a route. Its ID is a pairing. Its parameters are view; volunteer, for whom a lead acts;
// and arrival, kind, language, on, near and full, which filter offers.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	s := &screen{desk: desk, data: data, route: r, view: viewOf(desk.Me(), r), separate: map[core.ID]bool{}}
	s.finder, s.reload = newFinder(s), s.load
	return s
}

func viewOf(me command.Me, r ui.Route) string {
	switch view := r.Get("view"); {
	case !isLead(me), !r.ID.IsZero() && view != viewFind, !r.GetID("volunteer").IsZero():
		return viewMine
	case r.GetID("arrival").IsZero() && view == viewMine:
		return view
	}
	return viewFind
}

func isLead(me command.Me) bool {
	return me.Roles.Has(core.RoleLead | core.RoleCoordinator)
}

// title is the page's name in the user's menu.
func (s *screen) title() string {
	if isLead(s.desk.Me()) {
		return "Volunteers"
	}
	return "My volunteering"
}

func (s *screen) today() core.Date { return core.DateOf(s.desk.Now()) }

// actsForOther reports whether a lead is looking at another volunteer's page.
func (s *screen) actsForOther() bool {
	return !s.got.volunteer.IsZero() && s.got.volunteer != s.desk.Me().Person
}

// youOr chooses the words for the volunteer themselves, or for a lead who acts for them.
func (s *screen) youOr(own, other string) string {
	if s.actsForOther() {
		return other
	}
	return own
}

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	action := xwidget.NewIconButton(xwidget.Primary, look.IconPlus, "Offer help", s.offer)
	if arrival := s.route.GetID("arrival"); !arrival.IsZero() && s.view == viewFind {
		action = xwidget.NewIconButton(xwidget.Secondary, look.IconArrivals, "View arrival", func() { s.desk.Go(ui.ToID(ui.PageArrival, arrival)) })
	}
	if s.view == viewMine { // the main action is on a card
		action.Kind = xwidget.Secondary
	}
	actions := []fyne.CanvasObject{action}
	if !isLead(s.desk.Me()) { // leads find theirs under People
		actions = []fyne.CanvasObject{ui.OwnContactButton(s.desk, s.data), action}
	}
	s.header = xwidget.NewPageHeader(s.title(), "", actions...)
	current := s.view
	if !s.route.ID.IsZero() || !s.route.GetID("volunteer").IsZero() {
		current = "" // every tab leads away from one pairing or volunteer
	}
	s.tabs = xwidget.VBox(0, standing.VolunteerTabs(s.desk, current))
	s.tabs.Hidden = !isLead(s.desk.Me())
	s.body, s.root = xwidget.VBox(0), container.NewStack()
	if s.view == viewFind {
		s.setPage(s.finder.page())
	} else {
		s.scrolling = xwidget.NewPage(s.header, xwidget.VBox(look.PageGap, s.tabs, s.body))
		s.put(xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading…")))
	}
	s.load()
	return s.root
}

// Reload reads again, and keeps the filters and the selected row.
func (s *screen) Reload(core.Change) { s.load() }

func (s *screen) load() {
	if s.view == viewFind {
		s.finder.load()
		return
	}
	me, route := s.desk.Me(), s.route
	read := func(ctx context.Context) (pageData, error) { return readWithSafety(ctx, s.data, me, route) }
	ui.Load(s.desk.Work(), &s.latest, read, func(got pageData, err error) {
		if err != nil {
			s.put(ui.Failure(err, s.load))
			return
		}
		s.got = got
		s.show()
	})
}

func (s *screen) show() {
	if s.got.view == viewAsked {
		s.showArranged(*s.got.focus)
		return
	}
	s.header.SetTitle(s.youOr(s.title(), s.got.name), s.volunteerSubtitle())
	s.put(s.volunteerPage())
}

func (s *screen) put(o fyne.CanvasObject) {
	s.body.Objects = []fyne.CanvasObject{o}
	s.setPage(s.scrolling)
}

func (s *screen) setPage(page fyne.CanvasObject) {
	s.root.Objects = []fyne.CanvasObject{page}
	s.root.Refresh()
}

// offer opens the form for an offer.
func (s *screen) offer() {
	s.desk.Go(ui.To(ui.PageOffer).Set("volunteer", s.youOr("", s.got.volunteer.String())))
}
