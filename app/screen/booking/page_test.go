package booking_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/app/screen/booking"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

func link(d *uitest.Desk, text string) *xwidget.Link {
	return uitest.Find(d.Page(), func(l *xwidget.Link) bool { return l.Text == text })
}

func TestNamesOnlyOpenRecordsForThoseWhoManageThem(t *testing.T) {
	s := hostedByALead(t).staying()
	d := s.open(s.Founder)
	link(d, guest).OnTapped()
	link(d, host).OnTapped()
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageArrival, s.guest), ui.ToID(ui.PagePeople, s.host.Person)})
	expect.Equal(t, link(s.open(s.host), guest) == nil, true, "a host who is also a lead")
}

func TestARouteOpensTheHostsAnswerOnlyWhileOneIsNeeded(t *testing.T) {
	s := withHost(t).requested()
	titles := map[string]string{"accept": "Accept this guest?", "decline": "Decline this request?"}
	for do, title := range titles {
		d := s.openAt(s.host, s.route().Set("do", do))
		dialog(t, d, title)
		expect.Len(t, d.Done, 0)
	}
	s.staying()
	for do := range titles {
		expect.Len(t, s.openAt(s.host, s.route().Set("do", do)).Dialogs, 0)
	}
}

func TestAcceptingShowsTheTermsTheNoteAndWhoGetsTheAddress(t *testing.T) {
	for notes, shared := range map[string]string{"": "your address and phone number,", doorNotes: "and instructions for getting in"} {
		s := withHost(t, func(c *rooms.ListRoom) { c.Contact.DoorNotes = notes }).requested()
		d := s.open(s.host)
		uitest.Press(t, d, "Accept")
		uitest.Wants(t, d.LastDialog().Content, guest, booked.String(), "£96 a week", "£384", note, "will get your address", shared)
	}
}

func TestOnlyMessagesThatHaveBeenReadAreFolded(t *testing.T) {
	s := withHost(t).staying().withMessages()
	d, screen := s.show(s.Founder, s.Founder.Store, s.route())
	for i := range 5 {
		s.Do(s.host, bookings.WriteLetter{About: s.id, Text: fmt.Sprint("News ", i)})
	}
	uitest.Return(screen)
	uitest.Wants(t, d.Page(), "2 earlier messages", "News 0", "News 4")
	uitest.Lacks(t, d.Page(), "parking")
	uitest.Wants(t, uitest.Unfold(d.Page()), "parking")
}

func TestABookingThatFellThroughPromisesNothing(t *testing.T) {
	s := withHost(t)
	for _, c := range []struct {
		state core.BookingState
		end   func()
	}{
		{core.StateDeclined, func() { s.Do(s.host, bookings.DeclineBooking{Booking: s.id}) }},
		{core.StateWithdrawn, func() { s.Do(s.Founder, bookings.WithdrawBooking{Booking: s.id}) }},
		{core.StateExpired, func() { s.until(s.Today() + 4) }},
		{core.StateNoShow, func() { s.confirmed().until(booked.From+1).Do(s.Founder, bookings.MarkNoShow{Booking: s.id}) }},
	} {
		s.requested()
		c.end()
		expect.Equal(t, s.state(), c.state)
		page := uitest.Unfold(s.open(s.host).Page())
		uitest.Wants(t, page, address, "Requested by")
		uitest.Lacks(t, page, "Accepting shares", "Total rent", "Save agreement", "available again")
	}
}

func TestAnOpenIncidentIsNeverFolded(t *testing.T) {
	s := byPhone(t).staying()
	s.Do(s.Founder, safety.Report{Booking: s.id, Kind: safety.KindMoney, Text: "A fee was charged."})
	uitest.Wants(t, s.open(s.Founder).Page(), "Money incident", "View incident")
}

func TestAnUnreadMessageComesFirst(t *testing.T) {
	s := withHost(t).staying().withMessages()
	s.Do(s.host, bookings.WriteLetter{About: s.id, Text: "The boiler has broken"})
	above, _, _ := strings.Cut(uitest.Said(s.open(s.Founder).Page()), "£96 a week")
	expect.Contains(t, above, "The boiler has broken")
	expect.Lacks(t, above, "parking")
}

func TestNewsOfAnEarlyDepartureHasABanner(t *testing.T) {
	const banner = "Before you contact the host"
	s := byPhone(t).staying()
	uitest.Lacks(t, s.open(s.Founder).Page(), banner)
	s.Do(s.Founder, bookings.MarkLeft{Booking: s.id, Reason: core.ReasonPlansChanged})
	uitest.Wants(t, s.open(s.Founder).Page(), banner)
}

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
