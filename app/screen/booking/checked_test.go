package booking_test

import (
	"testing"

	"settle.example/settle/app/screen/booking"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func TestARoomStaysCheckedUntilTheGuestsDetailsChange(t *testing.T) {
	const warning = "This room may not suit the guest"
	s := smallscheme.New(t)
	maria := s.GuestWithNote("Maria", 9, "Female household please, allergic to cats")
	id := s.Book(s.Room(s.Member("Ruth Bell"), func(c *rooms.ListRoom) { c.Facts.Features = core.WomenOnly }), maria, 9)
	open := func() *uitest.Desk {
		d := s.Desk(s.Founder)
		d.Put(booking.New(d, s.Founder.Store, ui.ToID(ui.PageBooking, id)))
		return d
	}
	s.Do(s.Founder, bookings.KeepRoom{Booking: id}) // which is about something else
	d := open()
	uitest.Wants(t, d.Page(), warning)
	d.Do = nil // so that another trust's lead can try the command first
	uitest.Press(t, d, "Mark as checked")

	otto := s.Join("Otto Other", "RTP", core.RoleLead)
	_, err := otto.Do(t.Context(), d.Done[0])
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)

	s.Do(s.Founder, d.Done[0])
	uitest.Lacks(t, open().Page(), warning, "Mark as checked")
	s.Do(s.Founder, arrivals.EditPersonal{Arrival: maria, Edit: func(p *core.Personal) { p.Note += "\nCannot manage stairs" }})
	uitest.Wants(t, open().Page(), warning, "Cannot manage stairs", "Mark as checked")
}
