package bookings_test

import (
	"context"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookings"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/smallscheme"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

// vanishedStore has lost a booking between counting it and reading it.
type vanishedStore struct{ *sqlite.Store }

func (vanishedStore) BookingDetail(context.Context, m.ID) (m.BookingDetail, error) {
	return m.BookingDetail{}, m.Errorf(m.NotFound, "Booking not found (yet).")
}

func TestAConflictStandsOverTheListWithTheBestOtherRoom(t *testing.T) {
	s := smallscheme.New(t)
	lead, host := s.Join("Jane Mercer", "RA2", m.RoleLead), s.Join("Hana Host", "RXX", m.RoleHost)
	quiet, garden := s.Room(host.Person, titled("Quiet room")), s.Room(s.Member("Cleo Marsh"), titled("Garden room"), costing(9900))
	marias := doubleBook(s, lead, quiet, "Maria", 31)

	hosts, _ := show(t, s, host, usual)
	uitest.Wants(t, hosts.Page(), "Double booking:")
	uitest.Lacks(t, hosts.Page(), "Request that room")
	hosts.Put(bookings.New(hosts, vanishedStore{host.Store}, usual))
	uitest.Lacks(t, hosts.Page(), "Double booking:", "could not be loaded")

	d, screen := show(t, s, lead, asList)
	uitest.Wants(t, d.Page(), "Double booking: Maria Example, Quiet room", "Jane Mercer confirmed the booking in time",
		"The closest match is “Garden room” in GU2, at £99.00 a week.")
	uitest.Lacks(t, d.Page(), "shown below")
	uitest.Press(t, d, "Request that room")
	request := d.Done[0].(m.RequestBooking)
	expect.Equal(t, []m.ID{request.Room, request.Instead}, []m.ID{garden, marias})
	expect.Len(t, s.Arrival(s.Booking(marias).Arrival).Bookings, 2)
	uitest.Press(t, d, "View booking")
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageBooking, marias)})

	nias := doubleBook(s, lead, quiet, "Nia", 60)
	screen.(ui.Reloader).Reload(m.Change{})
	uitest.Wants(t, d.Page(), "1 more double booking is shown below.")
	for _, booking := range []m.ID{marias, nias} {
		s.Do(lead, m.CancelBooking{Booking: booking, Side: m.SideGuest, Reason: m.ReasonPlansChanged})
	}
	screen.(ui.Reloader).Reload(m.Change{})
	uitest.Lacks(t, d.Page(), "Double booking:")
}

func TestBookingsSayWhichComputerTheyWaitFor(t *testing.T) {
	s := smallscheme.New(t)
	host := s.Join("Hana Host", "RA2", m.RoleHost)
	booking := s.Request(s.Room(host.Person), s.Guest("Ngozi", 16), 16)
	s.Online = []*storetest.Computer{s.Founder}
	s.Do(s.Founder, m.AcceptBooking{Booking: booking, Via: m.ViaPhone})
	d, _ := show(t, s, s.Founder, asList)
	expect.Equal(t, find[*xwidget.Grid](t, d).Cells(0)[5].Text, "Waiting for the host’s computer")
}
