package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestReinstatingABookingUnblocksItsNights(t *testing.T) {
	for name, keeperHasHeard := range map[string]bool{"after the keeper blocked them": true, "before it has heard": false} {
		t.Run(name, func(t *testing.T) {
			p := newPlan(t)
			cancel := m.CancelBooking{Booking: p.booking, Side: m.SideHost, Reason: m.ReasonDatesNoLongerFree}
			if keeperHasHeard {
				p.do(p.founder, m.TakeKeeper{Room: p.room})
			}
			do(t, p.founder, cancel)
			p.do(p.founder, m.CorrectBooking{Booking: p.booking, Reinstate: true, Agreed: true})
			p.meet()
			p.booking = p.stay(p.lead).Fold.Corrected.ReinstatedAs
			expect.Equal(t, p.stay(p.lead).State, m.StateConfirmed)
			expect.Len(t, sure(p.host.RoomDetail(t.Context(), p.room)).Blocks, 0)
		})
	}
}
