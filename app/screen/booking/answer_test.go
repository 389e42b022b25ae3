package booking_test

import (
	"testing"

	"settle.example/settle/app/screen/booking"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func roomsFree(s *smallscheme.Scheme, nights core.Range) int {
	hits, err := s.Founder.FindRooms(s.T.Context(), bookings.RoomSearch{Dates: nights})
	expect.NoError(s.T, err)
	return len(hits)
}

func TestNightsThatAHostCannotOfferAreNeverFree(t *testing.T) {
	s := smallscheme.New(t)
	room := s.Room(s.Join("Ruth Adams", "RA2", core.RoleHost).Person)
	id := s.Book(room, s.Guest("Maria", 10), 10)
	nights := s.Booking(id).Dates
	s.Online = []*storetest.Computer{s.Founder}
	d := openChange(s, s.Founder, id)
	uitest.Choose(t, d, "Cancel the booking")
	uitest.Wants(t, d.LastDialog().Content, "will become available", "Please also")
	uitest.Choose(t, d, "The host")
	uitest.Choose(t, d, core.ReasonPlansChanged.Label())
	uitest.Wants(t, d.LastDialog().Content, "will be blocked", "pause the listing")
	uitest.Lacks(t, d.LastDialog().Content, "Please also")
	uitest.Answer(t, d, "Cancel booking")
	expect.Equal(t, s.Booking(id).State, core.StateCancelled)
	expect.Equal(t, roomsFree(s, nights), 0)

	s.Online = append(s.Online, s.AnswersFor(room))
	s.Share()
	expect.Equal(t, roomsFree(s, nights), 0)
	s.Do(s.AnswersFor(room), rooms.OpenDates{Room: room, Ranges: []core.Range{nights}})
	expect.Equal(t, roomsFree(s, nights), 1)
}

func TestDecliningUnavailableDatesBlocksThemUnlessAnotherGuestWantsThem(t *testing.T) {
	s := smallscheme.New(t)
	room := s.Room(s.Join("Ruth Adams", "RA2", core.RoleHost).Person)
	first := s.Request(room, s.Guest("Maria", 10), 10)
	second := s.Request(room, s.Guest("Blessing", 10), 10)
	s.Do(s.AnswersFor(room), bookings.DeclineBooking{Booking: first, Reason: core.ReasonDatesNoLongerFree})
	expect.Len(t, s.Listing(room).Blocks, 0)

	d := s.Desk(s.AnswersFor(room))
	d.Put(booking.New(d, s.AnswersFor(room).Store, ui.ToID(ui.PageBooking, second).Set("do", "decline")))
	uitest.Choose(t, d, core.ReasonDatesNoLongerFree.Label())
	uitest.Wants(t, d.LastDialog().Content, "will be blocked")
	uitest.Answer(t, d, "Decline")
	expect.Equal(t, roomsFree(s, s.Booking(second).Dates), 0)
}
