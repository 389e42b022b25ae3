package myrooms_test

import (
	"cmp"
	"context"
	"fmt"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/myrooms"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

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
	uitest.Wants(t, cardWith(d, "Quiet room"), "£100.00 a week", "GU2, Guildford", "The next booking starts on 21 August 2027.")
	uitest.Wants(t, cardWith(d, "Attic with a view"), "Over the cap", "The rent cap is now £104.63 a week.")
	uitest.Wants(t, cardWith(d, "Box room"), "until it is confirmed as available")
	uitest.Wants(t, cardWith(d, "Garden room"), "Rent not set")
	uitest.Press(t, d, "Change rent")
	uitest.Button(cardWith(d, "Quiet room"), "View room and calendar").Tapped(nil)
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageListRoom, dear).Set("step", "price"), pageOf(booked)})
	uitest.Press(t, d, "Confirm it is available")
	expect.Equal(t, s.Listing(lapsed).StateNow, core.RoomLive)
}

// A route without a step opens every step that lacks an answer. An emailed offer also lacks its address.
func TestCompletingAListingIsNotLimitedToSafetyChecks(t *testing.T) {
	s := smallscheme.New(t)
	room := importRoom(s, "Loft", "GU2", imports.ImportRoom{})
	d := open(s, s.Founder, all)
	uitest.Press(t, d, "Complete listing")
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageListRoom, room)})
}

func TestARequestOpensTheDialogsOfItsBooking(t *testing.T) {
	h := newHosted(t)
	otherTrust := h.As(h.Join("Tom Price", "RTP", core.RoleLead))
	page := ui.ToID(ui.PageBooking, otherTrust.Request(h.room, otherTrust.Guest("Amara", 27), 27))
	for _, r := range []ui.Route{all, pageOf(h.room)} {
		d := h.open(r)
		uitest.Wants(t, d.Page(), "Amara Example would like to stay", "Dates\n1 February to 1 March", "Total\n£440\nfor 28 nights", "Who pays", "Surrey and Sussex", "Answer by")
		uitest.Press(t, d, "Accept")
		uitest.Press(t, d, "Decline")
		expect.Equal(t, d.Routes, []ui.Route{page.Set("do", "accept"), page.Set("do", "decline")})
	}
}

func TestRequestsOfTheOtherSideAreNotAnsweredHere(t *testing.T) {
	h := newHosted(t)
	h.Room(h.Founder.Person, titled("The lead’s own room"))
	h.Request(h.room, h.Guest("Amara", 16), 16)
	page := open(h.Scheme, h.Founder, all).Page()
	uitest.Wants(t, page, "The lead’s own room")
	uitest.Lacks(t, page, "would like to stay")
}

func TestARoomOfTheOrganisationIsClaimed(t *testing.T) {
	h := newHosted(t)
	importRoom(h.Scheme, "Double room, Stoughton", "GU2", imports.ImportRoom{})
	mine := importRoom(h.Scheme, "Single room, Godalming", "GU7", imports.ImportRoom{})
	importRoom(h.Scheme, "Somebody else’s", "GU7", imports.ImportRoom{Owner: h.Member("Tom Hale")})
	d := h.open(all)
	uitest.Wants(t, uitest.Unfold(d.Page()), "Is a room missing?", "Double room, Stoughton")
	uitest.Lacks(t, d.Page(), "Somebody else’s")
	first[*xwidget.TextField](d.Page()).OnChanged("GU7")
	uitest.Lacks(t, d.Page(), "Double room, Stoughton")
	uitest.Press(t, d, "Claim this room")
	expect.Equal(t, h.Listing(mine).Facts.Host, h.host.Person)
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageListRoom, mine)})
}

func TestManyRoomsAreOneSearchableTableWithTrueCounts(t *testing.T) {
	s := smallscheme.New(t)
	s.Room(s.Member("Nora Field"))
	var imported []core.ID
	for n := range 7 {
		row := imports.ImportRoom{Reference: fmt.Sprintf("R%04d", n)}
		if n >= 3 {
			row.Address = fmt.Sprintf("%d Invented Lane", n)
		}
		imported = append(imported, importRoom(s, fmt.Sprintf("Loft%d", n), "GU2", row))
	}
	s.LowerCap()

	d := open(s, s.Founder, all)
	uitest.Wants(t, d.Page(), "You manage 8 rooms", "Incomplete 7", "No address 3", "Over the cap 1")
	grid, search := first[*xwidget.Grid](d.Page()), first[*xwidget.TextField](d.Page())
	expect.Equal(t, grid.Len(), 8)
	search.SetText("R0002")
	search.OnChanged("R0002")
	expect.Equal(t, grid.Len(), 1)
	expect.Equal(t, grid.Cells(0)[4].Text, "Address, safety dates")
	grid.OnActivated(0)
	expect.Equal(t, d.Routes, []ui.Route{pageOf(imported[2])})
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

func TestThePriceIsSetUnderTheCap(t *testing.T) {
	h := newHosted(t)
	d := h.open(pageOf(h.room))
	week := first[*xwidget.MoneyField](d.Page())
	week.SetText("120")
	week.OnChanged("120")
	uitest.Press(t, d, "Save rent")
	expect.Contains(t, fieldIn(d.Page(), "Weekly rent").Error, "£120.00 a week is over the rent cap for Guildford.")
	expect.Equal(t, h.Listing(h.room).Week, 110_00)

	uitest.Press(t, d, "Set rent to the cap (£117.71)")
	uitest.Press(t, d, "Save rent")
	expect.Equal(t, h.Listing(h.room).Week, 117_71)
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

func TestTheTaxYearSaysWhenTheLimitIsPassed(t *testing.T) {
	h, booking := newLongStay(t)
	d := h.open(taxes)
	uitest.Wants(t, d.Page(), "Earned so far £2,520.00", "Expected for the year £4,200.00", "Over the limit £450.00",
		"Based on current bookings, you will go over your limit of £3,750.00 on 12 December 2027.",
		"HS223", "This is not tax advice.", "somebody else also has income", "You pay tax on your whole profit", "tell HMRC by 31 January 2030", "council tax", "Capital Gains Tax")
	first[*xwidget.Grid](d.Page()).OnActivated(0)
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageBooking, booking)})

	year := first[*xwidget.Select](d.Page())
	year.SetValue("2026-27")
	year.OnChanged(xwidget.Option{Value: "2026-27"})
	uitest.Wants(t, d.Page(), "Earned so far £210.00", "Tax-free amount left £7,290.00", "you will stay within your limit")
	expect.Equal(t, d.Noted, []ui.Route{taxes.Set("year", "2026-27")})

	h.goTo(on(12, 20))
	uitest.Wants(t, h.open(taxes).Page(), "You went over your limit of £3,750.00 on 12 December 2027.")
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
