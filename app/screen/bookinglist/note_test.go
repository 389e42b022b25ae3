package bookinglist_test

import (
	"testing"

	"settle.example/settle/app/screen/bookinglist"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestAPastStayThatHasNotEndedBecomesOneBooking(t *testing.T) {
	s := smallscheme.New(t)
	s.Room(s.Member("Ruth Adams"))
	lead := s.Join("Sam Hart", "RA2", core.RoleLead)
	s.As(lead).Guest("Maria", -10)
	nights := core.Range{From: s.Today() - 10, To: s.Today() + 18}
	d := s.Desk(lead)
	d.Put(bookinglist.New(d, lead.Store, asList))
	uitest.Press(t, d, "Record a past stay")
	uitest.Choose(t, d, "Maria Example") // which suggests the nights that she needed
	uitest.Answer(t, d, "Record stay")

	rows, err := lead.Bookings(t.Context(), bookings.BookingFilter{})
	expect.NoError(t, err)
	expect.Len(t, rows, 1)
	expect.Equal(t, rows[0].State, core.StateArrived)
	expect.Equal(t, bookings.ShownDates(rows[0]), nights)
	expect.Equal(t, d.LastDialog().Closed, true)
}
