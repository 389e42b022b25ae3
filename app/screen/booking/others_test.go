package booking_test

import (
	"context"
	"strings"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

func TestSharersCanMoveTonightIfTheHostAgrees(t *testing.T) {
	s := byPhone(t, forTwo)
	bea := s.Guest("Bea", 16)
	twin := s.otherRoom("Twin room", forTwo, func(c *rooms.ListRoom) { c.Facts.NoticeDays = 2 })
	d := s.requested(bea).staying().open(s.Founder)
	d.SayYes = true
	uitest.Press(t, d, "Move to another room")
	uitest.Wants(t, d.Sheets[0].Content, "phone first")
	uitest.Button(d.Sheets[0].Content, "Request room").Tapped(nil)
	expect.Contains(t, d.Asked[0].Body, "2 days’ notice")
	request := s.Listing(twin).Bookings[0]
	expect.Equal(t, request.Guests(), []core.ID{s.guest, bea})
	expect.Equal(t, request.Dates, core.Range{From: s.Today(), To: booked.To})
}

func TestOtherRoomsSayWhichHaveTheSameHost(t *testing.T) {
	s := byPhone(t).staying()
	otherRooms := func() string {
		d := s.open(s.Founder)
		uitest.Press(t, d, "Move to another room")
		return uitest.Painted(d.Sheets[0].Content)
	}
	s.otherRoom("Twin room")
	expect.Contains(t, otherRooms(), "Twin room")
	expect.Lacks(t, otherRooms(), "Same host")
	s.Room(s.Listing(s.room).Owner)
	expect.Equal(t, strings.Count(otherRooms(), "Same host"), 1)
}

// noAlternatives fails to find other rooms while it has an error.
type noAlternatives struct {
	*sqlite.Store
	err error
}

func (n *noAlternatives) Alternatives(ctx context.Context, id core.ID) ([]bookings.RoomHit, error) {
	if n.err != nil {
		return nil, n.err
	}
	return n.Store.Alternatives(ctx, id)
}

func TestAConflictIsExplainedAndOtherRoomsAreListed(t *testing.T) {
	s := withHost(t).accepted().inConflict()
	s.Book(s.room, s.Guest("Farah", 10), 10)
	uitest.Wants(t, s.open(s.Founder).Page(), "No other suitable room is available from 21 January 2027", "Search for more rooms")

	garden := s.otherRoom("Garden room", func(c *rooms.ListRoom) { c.Week = 115_00 })
	s.otherRoom("Loft room", func(c *rooms.ListRoom) { c.Facts.Cell.Lat += 10 })
	page := s.open(s.host).Page()
	uitest.Wants(t, page, "The guest’s lead needs to request another room")
	uitest.Lacks(t, page, "Garden room", "No other suitable room", "Request room", "Search for more rooms")

	data := &noAlternatives{Store: s.Founder.Store, err: errDamaged}
	d, _ := s.show(s.Founder, data, s.route())
	uitest.Wants(t, d.Page(), "The database is damaged.")
	data.err = nil
	uitest.Press(t, d, "Try again")
	uitest.Wants(t, d.Page(), "Double booked", "Nobody is at fault", "The room is reserved for Farah Example", "Other rooms for the same nights",
		"Garden room", "Closest match", "£115.00 a week, £460.00 in total. This room costs £19.00 a week more.", "Loft room")

	uitest.Press(t, d, "Request room")
	expect.Equal(t, d.Done, []command.Command{bookings.RequestBooking{Room: garden, Arrivals: []core.ID{s.guest}, Dates: booked, Instead: s.id}})
	expect.Equal(t, s.Listing(garden).Bookings[0].State, core.StateRequested)
	uitest.Press(t, d, "Search for more rooms")
	search := d.Routes[0]
	expect.Equal(t, search.Page, ui.PageFind)
	expect.Equal(t, search.Get("arrive")+" "+search.Get("near"), "2027-01-21 RA201")
	expect.Equal(t, search.GetID("instead"), s.id)
}

func TestMovingTakesABookingThatIsAgreed(t *testing.T) {
	s := byPhone(t).staying()
	d := s.open(s.Founder)
	uitest.Press(t, d, "Move to another room")
	expect.Len(t, d.Sheets, 1, "without another booking, there are rooms to request")
	uitest.Wants(t, d.Sheets[0].Content, "this host could trace the new room")
	expect.Equal(t, in[*xwidget.Banner](t, d.Sheets[0].Content).Kind, xwidget.BannerWarning)
	expect.Len(t, uitest.All[*xwidget.Scroll](d.Sheets[0].Content), 0) // the sheet scrolls, clear of its buttons

	next := s.nextRoom()
	d = s.open(s.Founder)
	uitest.Press(t, d, "Record move")
	expect.Equal(t, d.Routes, []ui.Route{moveRoute(s.id, next)})

	s.Do(s.Founder, bookings.ConfirmBooking{Booking: next})
	page := s.openAt(s.Founder, ui.ToID(ui.PageBooking, next)).Page()
	uitest.Lacks(t, page, "Record move") // the other booking is the room that she is leaving
}
