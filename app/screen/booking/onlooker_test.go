package booking_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestALeadAtAThirdTrustIsNotToldToAct(t *testing.T) {
	s := byPhone(t).requested()
	otto := s.Join("Otto Other", "RTP", core.RoleLead)
	page := s.open(otto).Page()
	uitest.Wants(t, page, "Quiet double room", "Only the people who manage this booking can read and send messages.")
	uitest.Lacks(t, page, "Email the host")

	accepted := s.accepted().open(otto).Page()
	overdue := s.confirmed().until(booked.From + 2).open(otto).Page()
	for _, page := range []fyne.CanvasObject{accepted, overdue} {
		uitest.Wants(t, uitest.Unfold(page), "You cannot see the address", "The host is responsible for this check")
		uitest.Lacks(t, page, "will appear", "has not received the address", "Do the right to rent check", "You can record", "Record whether", "Ask them")
	}
}

func TestALeadWhoRecordsAnAnswerDidNotAccept(t *testing.T) {
	s := byPhone(t).accepted()
	page := uitest.Unfold(s.open(s.Founder).Page())
	uitest.Wants(t, page, "You recorded that Amara Obi accepted by phone or email\n")
	uitest.Lacks(t, page, "You accepted")
	colleague := s.Join("Sam Reed", "RA2", core.RoleLead)
	uitest.Wants(t, s.open(colleague).Page(), lead+" recorded that Amara Obi accepted by phone or email.")

	s.Do(s.Founder, bookings.WithdrawBooking{Booking: s.id})
	s.requested()
	s.Do(s.Founder, bookings.AcceptBooking{Booking: s.id})
	uitest.Wants(t, s.open(s.Founder).Page(), "You accepted on behalf of Amara Obi in Settle.")
}
