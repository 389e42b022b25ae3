package myrooms_test

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/myrooms"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

var (
	all   = ui.To(ui.PageMyRooms)
	taxes = all.Set("view", "tax")
)

func pageOf(room core.ID) ui.Route { return ui.ToID(ui.PageMyRooms, room) }

// on is a day of 2027. The scheme begins on 5 January.
func on(month time.Month, day int) core.Date { return core.NewDate(2027, month, day) }

// hosted is a scheme with one room, whose host has a computer.
type hosted struct {
	*smallscheme.Scheme
	host *storetest.Computer
	room core.ID
}

func newHosted(t *testing.T, edit ...func(*rooms.ListRoom)) hosted {
	t.Helper()
	s := smallscheme.New(t)
	host := s.Join("Siân Rees", "RA2", core.RoleHost)
	return hosted{s, host, s.Room(host.Person, edit...)}
}

func (h hosted) open(r ui.Route) *uitest.Desk { return open(h.Scheme, h.host, r) }

func open(s *smallscheme.Scheme, at *storetest.Computer, r ui.Route) *uitest.Desk {
	d := s.Desk(at)
	d.SayYes = true
	d.Put(myrooms.New(d, at.Store, r))
	return d
}

// home returns the host's cards on Home, beside some tasks.
func (h hosted) home(tasks map[core.TaskKind][]core.ID) *cards.OwnPage {
	h.T.Helper()
	desk := h.Desk(h.host)
	add, err := myrooms.Section(desk, h.host.Store).Read(h.T.Context(), desk.Me())
	expect.NoError(h.T, err)
	page := &cards.OwnPage{Agenda: today.Agenda{Counted: tasks}}
	add(page)
	return page
}

func (h hosted) cards() fyne.CanvasObject { return h.home(nil).Content() }

// goTo lets time pass until a day.
func (h hosted) goTo(day core.Date) { h.Now = h.Now.AddDate(0, 0, int(day-h.Today())) }

// book confirms a stay in the room.
func (h hosted) book(nights core.Range, guests ...core.ID) core.ID {
	booking := h.Do(h.Founder, bookings.RequestBooking{Room: h.room, Arrivals: guests, Dates: nights}).Began[0]
	h.Do(h.host, bookings.AcceptBooking{Booking: booking})
	h.Do(h.Founder, bookings.ConfirmBooking{Booking: booking})
	return booking
}

// tellOfDeparture does the lead's task of telling the host that a guest has left early.
func (h hosted) tellOfDeparture() {
	h.T.Helper()
	agenda, err := h.Founder.Today(h.T.Context())
	expect.NoError(h.T, err)
	i := slices.IndexFunc(agenda.Tasks, func(task command.Task) bool {
		return strings.Contains(task.Title+task.Detail, "Check that it is safe to tell them")
	})
	expect.AtLeast(h.T, i, 0, agenda.Tasks)
	h.Do(h.Founder, agenda.Tasks[i].Ways()[0].Do)
}

func trustPays(booking core.ID) command.Command {
	return payment.Set{Booking: booking, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 28}}
}

func titled(title string) func(*rooms.ListRoom) {
	return func(c *rooms.ListRoom) { c.Words.Title = title }
}

func costing(week core.Pence) func(*rooms.ListRoom) {
	return func(c *rooms.ListRoom) { c.Week = week }
}

// importRoom adds a room from the trust's list, which has no safety dates.
func importRoom(s *smallscheme.Scheme, title, outcode string, c imports.ImportRoom) core.ID {
	s.T.Helper()
	c.Facts = core.RoomFacts{Outcode: outcode, Area: "Guildford", Import: core.ImportKey(core.AggregateRoom, "list", title)}
	c.Words.Title, c.Week = title, 100_00
	s.Do(s.Founder, c)
	rooms, err := s.Founder.Rooms(s.T.Context(), rooms.RoomFilter{Text: title})
	expect.NoError(s.T, err)
	expect.Len(s.T, rooms, 1)
	return rooms[0].Room
}

// cardWith returns the card that shows a text.
func cardWith(d *uitest.Desk, text string) *xwidget.Card {
	return uitest.Find(d.Page(), func(c *xwidget.Card) bool { return strings.Contains(uitest.Said(c), text) })
}

// first returns the first widget of a type.
func first[W fyne.CanvasObject](in fyne.CanvasObject) W { return uitest.All[W](in)[0] }

func fieldIn(in fyne.CanvasObject, label string) *xwidget.Field {
	return uitest.Find(in, func(f *xwidget.Field) bool { return f.Label == label })
}

func TestALeadSeesRoomsAndWhatTheyLack(t *testing.T) {
	s := smallscheme.New(t)
	nora := s.Member("Nora Field")
	lapsed := s.Room(nora, titled("Box room"), costing(80_00))
	s.Now = s.Now.AddDate(0, 7, 0)
	booked := s.Room(s.Member("Tom Hale"), titled("Quiet room"), costing(100_00))
	s.Book(booked, s.Guest("Amara", 16), 16)
	dear := s.Room(nora, titled("Attic with a view"))
	s.Room(nora, titled("Garden room"), func(c *rooms.ListRoom) { c.Week, c.Live = 0, false })
	s.LowerCap()

	d := open(s, s.Founder, all)
	uitest.Wants(t, cardWith(d, "Quiet room"), "£100.00 a week", "GU2, Guildford", "Next: Amara Example, from 21 August")
	uitest.Wants(t, cardWith(d, "Attic with a view"), "Over the cap", "The rent cap is now £104.63 a week.")
	uitest.Wants(t, cardWith(d, "Box room"), "until it is confirmed as available")
	uitest.Wants(t, cardWith(d, "Garden room"), "Rent not set")
	uitest.Press(t, d, "Change rent")
	uitest.Button(cardWith(d, "Quiet room"), "View room and calendar").Tapped(nil)
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageListRoom, dear).Set("step", "price"), pageOf(booked)})
	uitest.Press(t, d, "Confirm it is available")
	expect.Equal(t, s.Listing(lapsed).StateNow, core.RoomLive)
}

func TestARoomsCardNamesItsGuestForThoseWhoMaySeeTheName(t *testing.T) {
	s := smallscheme.New(t)
	stranger := s.Join("Otto Other", "RTP", core.RoleLead)
	room := s.Room(s.Member("Nora Field"), titled("Attic"))
	s.MoveIn(room, s.Guest("Anjali", 1))
	s.Book(room, s.Guest("Blessing", 30), 30)
	card := func() fyne.CanvasObject { return cardWith(open(s, s.Founder, all), "Attic") }
	uitest.Wants(t, card(), "Anjali Example, until 3 February", "Next: Blessing Example, from 12 February")

	// The store decides who may read a name, so another trust's lead gets none even if the room is on their page.
	d := s.Desk(stranger)
	d.Put(myrooms.New(d, withRoomsOf{stranger.Store, s.Founder.Store}, all))
	uitest.Wants(t, cardWith(d, "Attic"), "until 3 February")
	uitest.Lacks(t, d.Page(), "Anjali", "Blessing")

	s.Now = s.Now.AddDate(0, 0, 22)
	uitest.Wants(t, card(), "Anjali Example was due to leave on 3 February")
}

// withRoomsOf lists someone else's rooms as the reader's.
type withRoomsOf struct {
	*sqlite.Store
	manager *sqlite.Store
}

func (s withRoomsOf) Rooms(ctx context.Context, f rooms.RoomFilter) ([]rooms.RoomRow, error) {
	return s.manager.Rooms(ctx, f)
}

func (s withRoomsOf) CountRooms(ctx context.Context, f rooms.RoomFilter) (int, error) {
	return s.manager.CountRooms(ctx, f)
}

// A route without a step opens every step that lacks an answer. An emailed offer also lacks its address.
func TestCompletingAListingIsNotLimitedToSafetyChecks(t *testing.T) {
	s := smallscheme.New(t)
	room := importRoom(s, "Loft", "GU2", imports.ImportRoom{})
	d := open(s, s.Founder, all)
	uitest.Press(t, d, "Complete listing")
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageListRoom, room)})
}

func TestAStoppedRoomIsNotCalledAvailable(t *testing.T) {
	s := smallscheme.New(t)
	room := importRoom(s, "Loft", "GU2", imports.ImportRoom{Owner: s.Member("Nora Field")})
	uitest.Wants(t, open(s, s.Founder, all).Page(), "can request")
	s.Do(s.Founder, safety.StopPlacements{Subject: room})
	page := open(s, s.Founder, all).Page()
	uitest.Wants(t, page, command.NotAvailable)
	uitest.Lacks(t, page, "can request")
}

func TestNothingYetSaysWhatToDoFirst(t *testing.T) {
	s := smallscheme.New(t)
	uitest.Wants(t, open(s, s.Founder, all).Page(), "You do not manage any rooms yet")

	host := s.Join("Siân Rees", "RA2", core.RoleHost)
	d := open(s, host, all)
	uitest.Wants(t, d.Page(), "You have not offered a room yet")
	uitest.Press(t, d, "Offer a room")
	expect.Equal(t, d.Routes, []ui.Route{ui.To(ui.PageListRoom)})
	uitest.Wants(t, open(s, host, taxes).Page(), "No income yet")
	uitest.Shot(t, d, "myrooms-none", beside{myrooms.New(d, host.Store, all)})
}

// damaged cannot read rooms or income while it has an error.
type damaged struct {
	*sqlite.Store
	err error
}

func (s *damaged) Rooms(ctx context.Context, f rooms.RoomFilter) ([]rooms.RoomRow, error) {
	rooms, err := s.Store.Rooms(ctx, f)
	return rooms, cmp.Or(s.err, err)
}

func (s *damaged) HostYears(ctx context.Context, person core.ID) ([]nights.HostYear, error) {
	years, err := s.Store.HostYears(ctx, person)
	return years, cmp.Or(s.err, err)
}

func TestAFailureHasAWayOn(t *testing.T) {
	h := newHosted(t)
	for _, r := range []ui.Route{all, pageOf(h.room), taxes} {
		d, store := h.Desk(h.host), &damaged{h.host.Store, core.Errorf(core.Damaged, "The database is damaged.")}
		d.Put(myrooms.New(d, store, r))
		uitest.Wants(t, d.Page(), "The database is damaged.")
		store.err = nil
		uitest.Press(t, d, "Try again")
		uitest.Lacks(t, d.Page(), "The database is damaged.")
	}
}

func TestAChoiceOutlivesAReload(t *testing.T) {
	h := newHosted(t)
	d := h.Desk(h.host)
	screen := myrooms.New(d, h.host.Store, pageOf(h.room))
	d.Put(screen)
	selectNights(d, core.Range{From: on(1, 11), To: on(1, 14)})
	first[*xwidget.MoneyField](d.Page()).SetText("115")
	h.Request(h.room, h.Guest("Amara", 16), 16)
	screen.(ui.Reloader).Reload(core.Change{})
	uitest.Wants(t, d.Page(), "Amara Example would like to stay", "Block these nights")
	expect.Equal(t, first[*xwidget.MoneyField](d.Page()).Text(), "115")
	expect.Equal(t, screen.(ui.Leaver).Leave(), "You have not saved the new rent.")
}

func TestAListingIsMoved(t *testing.T) {
	h := newHosted(t)
	h.Now = h.Now.AddDate(0, 7, 0)
	expect.Equal(t, h.Listing(h.room).StateNow, core.RoomLapsed)
	for _, step := range []struct {
		press string
		want  core.RoomState
	}{
		{"Confirm it is available", core.RoomLive},
		{"Pause listing", core.RoomPaused},
		{"Publish listing", core.RoomLive},
		{"Stop offering room", core.RoomRetired},
		{"Offer room again", core.RoomLive},
	} {
		uitest.Press(t, h.open(pageOf(h.room)), step.press)
		expect.Equal(t, h.Listing(h.room).StateNow, step.want, step.press)
	}
}

func TestSomebodyElsesRoomIsNotChangedHere(t *testing.T) {
	h := newHosted(t)
	uitest.Wants(t, open(h.Scheme, h.Founder, pageOf(h.room)).Page(), "This is someone else’s room")
}

// newLongStay has £210 in the tax year 2026-27. In the next, the limit is halved and a stay of £4,200 has earned £2,520.
func newLongStay(t *testing.T) (h hosted, booking core.ID) {
	t.Helper()
	h = newHosted(t, costing(105_00))
	short := h.book(core.Range{From: on(1, 6), To: on(1, 20)}, h.Guest("Ravi", 1))
	h.goTo(on(1, 20))
	h.Do(h.host, bookings.MarkArrived{Booking: short, On: on(1, 6)})
	h.Do(h.host, bookings.MarkLeft{Booking: short})
	start := on(4, 6)
	booking = h.book(core.Range{From: start, To: start + 280}, h.Guest("Jaya", int(start-h.Today())))
	h.goTo(start)
	h.Do(h.host, bookings.MarkArrived{Booking: booking, On: start})
	h.Do(h.host, rooms.ShareHome{Home: h.Listing(h.room).Facts.Home, Shared: true})
	h.goTo(start + 168)
	return h, booking
}

// beside is a screen as it stands in the window, right of the navigation.
type beside struct{ ui.Screen }

func (b beside) Content() fyne.CanvasObject {
	return xwidget.Stack(xwidget.NewSurface(look.ColorPage), xwidget.Inset(0, 0, 0, look.NavWidth, b.Screen.Content()))
}

func TestPictures(t *testing.T) {
	h, _ := newLongStay(t)
	h.Do(h.host, rooms.ReconfirmRoom{Room: h.room})
	h.Photo(h.room, 1, "")
	h.Request(h.Room(h.host.Person, titled("Attic with a view")), h.Guest("Amara", 16), 16)
	for name, r := range map[string]ui.Route{"myrooms": all, "myroom": pageOf(h.room), "mytax": taxes} {
		d := h.Desk(h.host)
		uitest.Shot(t, d, name, beside{myrooms.New(d, h.host.Store, r)})
	}
}
