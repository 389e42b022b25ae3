package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestADepartureThatIsRecordedAgainKeepsItsPrivateReasonSealed(t *testing.T) {
	h := newPlacement(t, core.RoleHost)
	do(t, h.lead, bookings.MarkLeft{Booking: h.booking, Reason: core.ReasonPrice})
	h.share()
	left := sure(h.lead.BookingDetail(t.Context(), h.booking)).LeftOn
	do(t, h.lead, bookings.MarkLeft{Booking: h.booking, On: left - 1})
	h.share()
	expect.Equal(t, sure(h.host.BookingDetail(t.Context(), h.booking)).LeftOn, left-1)
	expect.Equal(t, h.whyEnded(h.lead), core.ReasonPrice)
	expect.Lacks(t, h.onDisk(h.room), "Reason:"+core.ReasonPrice.String())
}
