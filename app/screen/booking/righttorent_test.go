package booking_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

func TestWhatALodgersStayAsks(t *testing.T) {
	s := byPhone(t).accepted()
	uitest.Wants(t, uitest.Unfold(s.open(s.Founder).Page()), "Excluded occupier", "reasonable notice", "£480.00 at most")

	s.Do(s.Founder, bookings.WithdrawBooking{Booking: s.id})
	s.fromList(imports.ImportRoom{Facts: core.RoomFacts{Supply: core.SupplyUniversity}}).requested().accepted()
	page := uitest.Unfold(s.open(s.Founder).Page())
	uitest.Lacks(t, page, "Excluded occupier")
	uitest.Wants(t, page, "student accommodation is exempt")
}

func TestAHostReadsTheFirstStepOfTheRightToRentCheck(t *testing.T) {
	const step = "arrival pack asks them to give you their share code and date of birth"
	s := withHost(t).confirmed()
	uitest.Wants(t, uitest.Unfold(s.open(s.host).Page()), step)
	uitest.Lacks(t, uitest.Unfold(s.open(s.Founder).Page()), step)
}
