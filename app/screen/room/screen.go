package room

import (
	"context"
	"reflect"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// Data is what the page reads.
type Data interface {
	bookcall.Data
	Photo(ctx context.Context, id core.BlobID) ([]byte, error)
}

type screen struct {
	desk  ui.Desk
	data  Data
	route ui.Route
	stay  listing.Stay

	d            rooms.RoomDetail
	said         []safety.GivenAnswers // by earlier guests
	warnings     caution.Warnings
	byPhone      bool // the user books it in a call to its host
	loaded       bool
	arrival      *guests.ArrivalRow // for whom the page was opened
	sent         *sentRequest       // the request that was sent from here
	reloadDialog func()             // of the dialog that was opened last

	room, one, request, answers ui.Latest

	page          *fyne.Container
	header        *xwidget.PageHeader
	body          *fyne.Container
	ask           *xwidget.Button
	change        *xwidget.Button
	manage, stop  *xwidget.Button
	block, resume *xwidget.Button
	booking       *xwidget.Button // in the place of ask, after the request
	gallery       *xwidget.Gallery
	photos        *xwidget.Photos
	nights        *nights
	price         *price
}

// New makes the page of the room that the route names. Its route parameters are arrival, arrive, leave and near.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	return &screen{desk: desk, data: data, route: r, stay: listing.StayOf(r)}
}

// Content builds the page and begins to load what it shows.
func (s *screen) Content() fyne.CanvasObject {
	s.ask = xwidget.NewButton(xwidget.Primary, "Request this room", s.openRequest)
	s.manage = xwidget.NewButton(xwidget.Quiet, "Calendar and rent", func() { s.desk.Go(ui.ToID(ui.PageMyRooms, s.d.ID)) })
	s.block = xwidget.NewButton(xwidget.Quiet, "Host is not available", s.withhold)
	s.resume = xwidget.NewButton(xwidget.Secondary, "Host is available again", s.resumeForHost)
	s.stop = xwidget.NewButton(xwidget.Quiet, "Stop offering room", func() { s.desk.Go(ui.ToID(ui.PageMyRooms, s.d.ID).Set("do", "stop")) })
	s.change = xwidget.NewIconButton(xwidget.Secondary, look.IconEdit, "Edit listing", func() { s.desk.Go(ui.ToID(ui.PageListRoom, s.d.ID)) })
	s.ask.Hide()
	s.change.Hide()
	s.booking = xwidget.NewButton(xwidget.Primary, "View booking", func() { s.desk.Go(ui.ToID(ui.PageBooking, s.sent.Booking)) })
	s.header = xwidget.NewPageHeader("Room", "", s.change, s.ask)
	s.photos = listing.Photos(s.desk.Work(), 32, s.data.Photo)
	s.gallery = xwidget.NewGallery(s.photos)
	s.nights, s.price = newNights(s), newPrice()
	s.body = xwidget.VBox(look.PageGap, xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading the room…")))
	s.page = xwidget.NewPage(s.header, s.body)
	s.loadWhom()
	s.load()
	return s.page
}

// Shared reads the room again: the computer that keeps its calendar may have connected or disconnected.
func (s *screen) Shared(ui.Sharing) { s.load() }

// Reload reads the room again. The scroll position, the chosen nights and an open form stay.
func (s *screen) Reload(core.Change) {
	s.photos.Again()
	s.load()
	s.loadWhom()
	if s.sent != nil {
		s.loadSent(s.sent.Booking)
	}
}

func (s *screen) load() {
	s.loadAnswers()
	var warned caution.Warnings
	var byPhone bool
	me, mayAsk := s.desk.Me().Person, s.mayAsk()
	read := func(ctx context.Context) (d rooms.RoomDetail, err error) {
		if warned, err = standing.ReadWarnings(ctx, s.data, caution.OfRoom(s.route.ID)); err != nil {
			return d, err
		}
		if d, err = s.data.RoomDetail(ctx, s.route.ID); err != nil || !mayAsk {
			return d, err
		}
		byPhone, err = bookcall.PhonesHost(ctx, s.data, &d.Room, me)
		return d, err
	}
	ui.Load(s.desk.Work(), &s.room, read,
		func(d rooms.RoomDetail, err error) {
			if err != nil {
				s.showFailure(err)
				return
			}
			if s.loaded && reflect.DeepEqual(d, s.d) && reflect.DeepEqual(warned, s.warnings) {
				return
			}
			first := !s.loaded
			s.byPhone = byPhone
			s.d, s.warnings, s.loaded = d, warned, true
			s.show()
			if c := s.desk.Window().Canvas(); first && s.ask.Visible() && xwidget.FocusIsFree(c) {
				c.Focus(s.ask)
			}
			s.openAskedRequest()
		})
}

// mayAsk reports whether the user asks for rooms at all.
func (s *screen) mayAsk() bool {
	return s.desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator)
}

// loadWhom reads for whom a room can be asked, where the user may.
func (s *screen) loadWhom() {
	if !s.mayAsk() || s.stay.Arrival.IsZero() {
		return
	}
	ui.Load(s.desk.Work(), &s.one, func(ctx context.Context) (arrivals.ArrivalDetail, error) {
		return s.data.ArrivalDetail(ctx, s.stay.Arrival)
	},
		func(a arrivals.ArrivalDetail, err error) {
			if err == nil {
				s.arrival = &a.ArrivalRow
				if s.loaded {
					s.showPrice()
				}
				s.showHeader()
				s.openAskedRequest()
			}
		})
}

// openAskedRequest opens the form, once, for a route that asks for it. The room and the guest load separately.
func (s *screen) openAskedRequest() {
	if s.route.Get("do") == "request" && s.loaded && s.arrival != nil && s.ask.Visible() {
		s.route = s.route.Set("do", "")
		s.desk.Replace(s.route)
		s.openRequest()
	}
}

func (s *screen) openRequest() {
	s.reloadDialog = bookcall.Open(s.desk, s.data, s.d.ID, s.stay, s.loadSent)
}

// isOwnRoom reports whether the room can be booked in one step. A move cannot, because the first booking has to end.
func (s *screen) isOwnRoom() bool {
	org := s.desk.Me().Org
	if s.arrival != nil {
		org = s.arrival.Org
	}
	return s.d.Facts.BelongsTo(org) && s.stay.Instead.IsZero()
}

// chooseNights takes over nights that were chosen in the calendar.
func (s *screen) chooseNights(dates core.Range) {
	s.stay.Dates = dates
	s.route = s.stay.On(s.route)
	s.desk.Replace(s.route)
	s.showPrice()
	s.showHeader()
}

func (s *screen) showPrice() {
	expected, known := s.desk.Reference().MappedArea(s.d.Facts.Outcode)
	s.price.area.Hidden = !known || expected.Area == s.d.Facts.Area
	s.price.area.Content = region.Mismatch{Outcode: s.d.Facts.Outcode, Area: s.d.Facts.Area, Expected: expected}.Reason()
	s.price.show(s.d, s.stay.Dates, core.InstantOf(s.desk.Now()), s.closed() == "")
	if s.sent != nil && s.sent.Dates == s.stay.Dates && s.sent.State != core.StateRequested { // it was the user who took these nights
		s.price.free.Hidden, s.price.trouble.Hidden = true, true
		s.price.card.Refresh()
	}
}

func (s *screen) today() core.Date { return core.DateOf(s.desk.Now()) }

func (s *screen) showFailure(err error) {
	s.loaded = false
	title := "The room could not be loaded"
	if core.CodeOf(err) == core.NotFound {
		title = "Room not found"
	}
	s.header.SetTitle("Room", "")
	s.ask.Hide()
	s.change.Hide()
	s.body.Objects = []fyne.CanvasObject{xwidget.NewCard(xwidget.NewEmptyState(look.IconError, title, core.Sentence(err),
		xwidget.NewButton(xwidget.Secondary, "Try again", s.load)))}
	if core.CodeOf(err) == core.NotAllowed {
		s.body.Objects[0] = ui.Failure(err, s.load)
	}
	s.page.Refresh()
}
