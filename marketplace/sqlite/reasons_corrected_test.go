package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestADepartureThatIsRecordedAgainKeepsItsPrivateReasonSealed(t *testing.T) {
	h := newPlacement(t, m.RoleHost)
	do(t, h.lead, m.MarkLeft{Booking: h.booking, Reason: m.ReasonPrice})
	h.share()
	left := sure(h.lead.BookingDetail(t.Context(), h.booking)).LeftOn
	do(t, h.lead, m.MarkLeft{Booking: h.booking, On: left - 1})
	h.share()
	expect.Equal(t, sure(h.host.BookingDetail(t.Context(), h.booking)).LeftOn, left-1)
	expect.Equal(t, h.whyEnded(h.lead), m.ReasonPrice)
	expect.Lacks(t, h.onDisk(h.room), "Reason:"+m.ReasonPrice.String())
}
