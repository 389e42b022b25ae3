package bookinglist_test

import (
	"context"
	"testing"

	"settle.example/settle/app/screen/bookinglist"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// vanishedStore has lost a booking between counting it and reading it.
type vanishedStore struct{ *sqlite.Store }

func (vanishedStore) BookingDetail(context.Context, core.ID) (bookings.BookingDetail, error) {
	return bookings.BookingDetail{}, core.Errorf(core.NotFound, "Booking not found (yet).")
}

func TestAConflictStandsOverTheListWithTheBestOtherRoom(t *testing.T) {
	s := smallscheme.New(t)
	lead, host := s.Join("Jane Mercer", "RA2", core.RoleLead), s.Join("Hana Host", "RXX", core.RoleHost)
	quiet, garden := s.Room(host.Person, titled("Quiet room")), s.Room(s.Member("Cleo Marsh"), titled("Garden room"), costing(9900))
	marias := doubleBook(s, lead, quiet, "Maria", 31)

	hosts, _ := show(t, s, host, usual)
	uitest.Wants(t, hosts.Page(), "Double booking:")
	uitest.Lacks(t, hosts.Page(), "Request that room")
	hosts.Put(bookinglist.New(hosts, vanishedStore{host.Store}, usual))
	uitest.Lacks(t, hosts.Page(), "Double booking:", "could not be loaded")

	d, screen := show(t, s, lead, asList)
	uitest.Wants(t, d.Page(), "Double booking: Maria Example, Quiet room", "Jane Mercer confirmed the booking in time",
		"The closest match is “Garden room” in GU2, at £99.00 a week.")
	uitest.Lacks(t, d.Page(), "shown below")
	uitest.Press(t, d, "Request that room")
	request := d.Done[0].(bookings.RequestBooking)
	expect.Equal(t, []core.ID{request.Room, request.Instead}, []core.ID{garden, marias})
	expect.Len(t, s.Arrival(s.Booking(marias).Arrival).Bookings, 2)
	uitest.Press(t, d, "View booking")
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageBooking, marias)})

	nias := doubleBook(s, lead, quiet, "Nia", 60)
	screen.(ui.Reloader).Reload(core.Change{})
	uitest.Wants(t, d.Page(), "1 more double booking is shown below.")
	for _, booking := range []core.ID{marias, nias} {
		s.Do(lead, bookings.CancelBooking{Booking: booking, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
	}
	screen.(ui.Reloader).Reload(core.Change{})
	uitest.Lacks(t, d.Page(), "Double booking:")
}

func TestBookingsSayWhichComputerTheyWaitFor(t *testing.T) {
	s := smallscheme.New(t)
	host := s.Join("Hana Host", "RA2", core.RoleHost)
	booking := s.Request(s.Room(host.Person), s.Guest("Ngozi", 16), 16)
	s.Online = []*storetest.Computer{s.Founder}
	s.Do(s.Founder, bookings.AcceptBooking{Booking: booking, Via: core.ViaPhone})
	d, _ := show(t, s, s.Founder, asList)
	expect.Equal(t, find[*xwidget.Grid](t, d).Cells(0)[5].Text, "Waiting for the host’s computer")
}
