package standing_test

import (
	"context"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// clash is 2 requests for one room, from 9 February. The host has accepted Ngozi's while offline.
type clash struct {
	*smallscheme.Scheme
	host, lead         *storetest.Computer
	room, ngozi, farah core.ID
}

// newClash makes Jane Mercer, at an organisation, Ngozi's lead. Farah's is the founder.
func newClash(t *testing.T, org string) *clash {
	t.Helper()
	s := smallscheme.New(t)
	c := &clash{Scheme: s, host: s.Join("Hana Host", "RA2", core.RoleHost), lead: s.Join("Jane Mercer", org, core.RoleLead)}
	c.room = s.Room(c.host.Person, func(r *rooms.ListRoom) { r.Week = 96_00 })
	c.ngozi = s.As(c.lead).Request(c.room, s.As(c.lead).Guest("Ngozi", 35), 35)
	c.farah = s.Request(c.room, s.Guest("Farah", 38), 38)
	s.Unshared(c.host, bookings.AcceptBooking{Booking: c.ngozi})
	return c
}

func (c *clash) read(on *storetest.Computer) standing.Conflict {
	c.T.Helper()
	got, err := standing.ReadConflict(c.T.Context(), on.Store, c.ngozi)
	expect.NoError(c.T, err)
	expect.Equal(c.T, got.Booking.State, core.StateConflict)
	return got
}

// damaged cannot read a room.
type damaged struct{ *sqlite.Store }

func (damaged) RoomDetail(context.Context, core.ID) (rooms.RoomDetail, error) {
	return rooms.RoomDetail{}, core.Errorf(core.Damaged, "The database is damaged.")
}

func TestAConflictSaysWhatHappenedAndWhoGotTheNights(t *testing.T) {
	c := newClash(t, "RA2")
	c.Send(c.host, c.lead)
	c.Unshared(c.lead, bookings.ConfirmBooking{Booking: c.ngozi})
	c.DoubleBook(c.room, c.farah)
	expect.Contains(t, c.read(c.lead).Happened(), "Jane Mercer confirmed the booking in time")
	expect.Equal(t, c.read(c.lead).Got(), "The room is reserved for Farah Example from 12 February 2027 to 12 March 2027 (28 nights).")

	c.Do(c.Founder, bookings.WithdrawBooking{Booking: c.farah})
	expect.Equal(t, c.read(c.lead).Got(), "These nights are now available, so the same room can be requested again.")
	c.Do(c.host, rooms.BlockDates{Room: c.room, Ranges: []core.Range{c.Booking(c.ngozi).Dates}})
	expect.Equal(t, c.read(c.lead).Got(), "The room is not available for these nights.")

	_, err := standing.ReadConflict(t.Context(), damaged{c.lead.Store}, c.ngozi)
	expect.Equal(t, core.CodeOf(err), core.Damaged)
}

func TestAConflictDoesNotNameAnotherTrustsGuest(t *testing.T) {
	c := newClash(t, "RTP")
	c.DoubleBook(c.room, c.farah)
	conflict := c.read(c.lead)
	expect.Contains(t, conflict.Happened(), "This request was accepted on a computer that was offline")
	expect.Contains(t, conflict.Got(), "The room is reserved for another guest")
}

func TestOtherRoomsAreAskedForInstead(t *testing.T) {
	c := newClash(t, "RA2")
	c.DoubleBook(c.room, c.farah)
	otherRoom := func(host string, week core.Pence, further int32) core.ID {
		return c.Room(c.Member(host), func(r *rooms.ListRoom) { r.Week, r.Facts.Cell.Lat = week, r.Facts.Cell.Lat+further })
	}
	nearest := otherRoom("Gail Garden", 115_00, 1)
	otherRoom("Leo Loft", 96_00, 10)
	otherRoom("Bea Box", 90_00, 20)

	d, conflict := c.Desk(c.lead), c.read(c.lead)
	rows := conflict.Rooms(d, 2)
	expect.Len(t, rows, 2)
	uitest.Wants(t, rows[0], "£115.00 a week, £460.00 in total. This room costs £19.00 a week more.")
	uitest.Wants(t, rows[1], "£96.00 a week, £384.00 in total. The rent is the same.")
	uitest.All[*xwidget.Link](rows[0])[0].Tapped(nil)
	expect.Equal(t, []any{d.Routes[0].Page, d.Routes[0].ID, d.Routes[0].Get("arrive")}, []any{ui.PageRoom, nearest, "2027-02-09"})

	hostsDesk, hostsConflict := c.Desk(c.host), c.read(c.host)
	expect.Len(t, hostsConflict.Rooms(hostsDesk, 1), 0)
	expect.Equal(t, hostsConflict.Guest(hostsDesk.Person), false)
	expect.Contains(t, hostsConflict.Todo(false), "The guest’s lead needs to request another room for Ngozi")

	uitest.Button(rows[0], "Request room").Tapped(nil)
	expect.Len(t, d.Failed, 0)
	lost := conflict.Booking
	expect.Equal(t, d.Done, []command.Command{bookings.RequestBooking{Room: nearest, Arrivals: []core.ID{lost.Arrival}, Dates: lost.Dates, Instead: c.ngozi}})
}
