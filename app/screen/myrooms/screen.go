package myrooms

import (
	"context"
	"reflect"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// Data is what the pages read.
type Data interface {
	coming.Source
	listing.HostSource
	payment.TaxYearSource
	safety.Source
	payment.IncomeSource
	ui.ContactSource
	Rooms(ctx context.Context, f rooms.RoomFilter) ([]rooms.RoomRow, error)
	CountRooms(ctx context.Context, f rooms.RoomFilter) (int, error)
	RoomDetail(ctx context.Context, id core.ID) (rooms.RoomDetail, error)
	BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error)
	Bookings(ctx context.Context, f bookings.BookingFilter) ([]bookings.BookingRow, error)
	Organisations(ctx context.Context) ([]members.OrgRow, error)
	Photo(ctx context.Context, id core.BlobID) ([]byte, error)
	Computers(ctx context.Context) ([]query.ComputerRow, error)
	// Turns returns which person or computer each booking waits for.
	Turns(ctx context.Context, bookings []core.ID) (map[core.ID]bookings.Turn, error)
}

// New makes the page of all rooms, with an id that of one room, and with the parameter view=tax that of the income.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	switch {
	case r.Get("view") == "tax":
		return &tax{desk: desk, data: data, route: r}
	case !r.ID.IsZero():
		return &roomPage{desk: desk, data: data, route: r}
	}
	return &list{hosting: newHosting(desk, data), route: r}
}

// mostCards is the most rooms that have a card each. More go into a table.
const mostCards = 6

// list is the page of all rooms.
type list struct {
	*hosting
	route    ui.Route
	rendered *listData // what the page shows; nil before it shows anything
	latest   ui.Latest

	root   *fyne.Container // holds page or table
	table  *table          // nil until there are many rooms
	page   *fyne.Container
	header *xwidget.PageHeader
	body   *fyne.Container
}

var (
	_ ui.Reloader = (*list)(nil)
	_ ui.Helper   = (*list)(nil)
	_ ui.Searcher = (*list)(nil)
)

// Content builds the page and begins to load it.
func (s *list) Content() fyne.CanvasObject {
	var actions []fyne.CanvasObject
	if s.desk.Me().Roles.Has(core.RoleHost) {
		actions = append(actions, buttonTo(s.desk, xwidget.Secondary, "Income and tax", taxRoute))
	}
	if !cards.OwnPageIsHome(s.desk.Me()) {
		actions = append(actions, xwidget.NewIconButton(xwidget.Secondary, look.IconUpload, "Import rooms", func() { s.desk.Go(ui.To(ui.PageImport).Set("what", "rooms")) }))
	}
	offer := xwidget.NewIconButton(xwidget.Secondary, look.IconPlus, "Offer a room", func() { s.desk.Go(ui.To(ui.PageListRoom)) })
	if manages(s.desk) {
		offer = xwidget.NewIconButton(xwidget.Secondary, look.IconPlus, "Add a room", func() { s.desk.Go(ui.AddRoom()) })
	}
	s.header = xwidget.NewPageHeader(s.title(), "", append(actions, offer)...)
	s.body = xwidget.VBox(look.PageGap, xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading your rooms…")))
	s.page = xwidget.NewPage(s.header, s.body)
	s.root = container.NewStack(s.page)
	s.load()
	return s.root
}

// manages reports whether the user looks after their trust's rooms, as well as any of their own.
func manages(desk ui.Desk) bool {
	return desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator)
}

func (s *list) title() string {
	if manages(s.desk) {
		return "Our rooms"
	}
	return "My rooms"
}

// FocusSearch focuses the table's search field.
func (s *list) FocusSearch() {
	if s.table != nil {
		s.desk.Window().Canvas().Focus(s.table.search.FocusTarget())
	}
}

// Reload reads again, and keeps what is typed.
func (s *list) Reload(core.Change) {
	s.photos.Again()
	s.load()
}

func (s *list) load() {
	me := s.desk.Me()
	read := func(ctx context.Context) (listData, error) { return s.get(ctx, me) }
	ui.Load(s.desk.Work(), &s.latest, read, func(m listData, err error) {
		if err != nil {
			s.rendered = nil
			s.header.SetTitle(s.title(), "")
			s.body.Objects = []fyne.CanvasObject{ui.Failure(err, s.load)}
			s.root.Objects, s.table = []fyne.CanvasObject{s.page}, nil
			s.root.Refresh()
			return
		}
		if s.rendered == nil || !reflect.DeepEqual(m, *s.rendered) { // rebuilding would lose the focus
			s.show(m)
		}
		if s.table != nil {
			s.table.load()
		}
	})
}

// show lays out what was read.
func (s *list) show(m listData) {
	s.rendered = &m
	if s.table == nil && m.counts[allRooms] > mostCards {
		s.table = newTable(s)
		s.root.Objects = []fyne.CanvasObject{s.table.root}
		defer s.root.Refresh()
	}
	if s.table != nil {
		s.header.SetTitle(s.title(), "You manage "+plural.Count(m.counts[allRooms], "room", "rooms")+".")
		s.table.show(m)
		return
	}
	p := &cards.OwnPage{}
	s.addTo(p, m)
	if len(m.rooms) == 0 && p.IsIdle() {
		p.Tasks = append(p.Tasks, s.emptyState())
	}
	s.body.Objects = []fyne.CanvasObject{p.Content()}
	s.page.Refresh()
}

// emptyState returns what a person without a room sees.
func (s *list) emptyState() fyne.CanvasObject {
	if manages(s.desk) {
		return xwidget.NewCard(xwidget.NewEmptyState(look.IconRooms, "You do not manage any rooms yet",
			"Rooms appear here if you add them for a host or your trust. Hosts who use Settle manage their own.",
			buttonTo(s.desk, xwidget.Primary, "Add a room", ui.AddRoom())))
	}
	return xwidget.NewCard(xwidget.NewEmptyState(look.IconRooms, "You have not offered a room yet",
		"Colleagues from overseas need somewhere to stay for their first few weeks. "+
			"Offering a spare room takes about 3 minutes, and you decide which requests to accept.",
		buttonTo(s.desk, xwidget.Primary, "Offer a room", ui.To(ui.PageListRoom))))
}

func buttonTo(desk ui.Desk, kind xwidget.ButtonKind, label string, to ui.Route) *xwidget.Button {
	return xwidget.NewButton(kind, label, func() { desk.Go(to) })
}

// backLink leads to the page that has all the user's rooms.
func backLink(desk ui.Desk) fyne.CanvasObject {
	label, to := cards.BackToOwnPage(desk.Me(), "All my rooms", ui.To(ui.PageMyRooms))
	if manages(desk) {
		label = "All our rooms"
	}
	return xwidget.NewLink(label, func() { desk.Go(to) })
}
