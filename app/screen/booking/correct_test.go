package booking_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestMistakesCanBeUndone(t *testing.T) {
	s := byPhone(t).staying()
	undo := func(slip string, want core.BookingState) {
		t.Helper()
		d := s.open(s.Founder)
		uitest.Press(t, d, "Change")
		uitest.Choose(t, d, slip)
		submit(t, d, "Save change")
		expect.Equal(t, s.state(), want, slip)
	}
	s.Do(s.Founder, bookings.MarkLeft{Booking: s.id, Reason: core.ReasonPlansChanged})
	undo("The guest has not left", core.StateArrived)
	undo("The guest has not arrived yet", core.StateConfirmed)
	s.Do(s.Founder, bookings.MarkNoShow{Booking: s.id})
	undo("The guest has arrived or is still coming", core.StateConfirmed)
}

func TestAReinstatedStayWaitsForItsHost(t *testing.T) {
	s := byPhone(t).confirmed()
	s.Do(s.Founder, bookings.CancelBooking{Booking: s.id, Reason: core.ReasonPlansChanged})
	s.until(booked.From+10).Do(s.Founder, bookings.CorrectBooking{Booking: s.id, Reinstate: true})
	s.id = s.detail().Fold.Corrected.ReinstatedAs
	page := s.open(s.Founder).Page()
	uitest.Wants(t, page, "Not booked yet", "the request will expire")
	uitest.Lacks(t, page, "rebooking")
	for _, step := range [][2]string{{"Record acceptance", "Record acceptance"}, {"Confirm booking", "Confirm"}} {
		d := s.open(s.Founder)
		uitest.Press(t, d, step[0])
		uitest.Wants(t, d.LastDialog().Content, "21 January 2027 to ") // the total includes the past nights
		submit(t, d, step[1])
	}
}
