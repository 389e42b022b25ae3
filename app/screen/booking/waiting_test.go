package booking_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

func TestAHostMovesTheCalendarFromTheBooking(t *testing.T) {
	s := withHost(t)
	laptop := s.Invite(s.Founder, members.InvitePerson{Person: s.host.Person})
	s.requested().apart()
	s.Do(laptop, bookings.AcceptBooking{Booking: s.id})
	d := s.open(laptop)
	uitest.Wants(t, d.Page(), "You have accepted")
	uitest.Press(t, d, "Manage on this computer")
	s.Send(laptop, s.Founder)
	expect.Equal(t, s.Listing(s.room).Keeper, laptop.Actor.Device)
	expect.Equal(t, s.state(), core.StateAccepted)
}
