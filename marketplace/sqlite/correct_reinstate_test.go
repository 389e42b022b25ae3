package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func TestReinstatingABookingUnblocksItsNights(t *testing.T) {
	for name, keeperHasHeard := range map[string]bool{"after the keeper blocked them": true, "before it has heard": false} {
		t.Run(name, func(t *testing.T) {
			p := newPlan(t)
			cancel := bookings.CancelBooking{Booking: p.booking, Side: core.SideHost, Reason: core.ReasonDatesNoLongerFree}
			if keeperHasHeard {
				p.do(p.founder, rooms.TakeKeeper{Room: p.room})
			}
			do(t, p.founder, cancel)
			p.do(p.founder, bookings.CorrectBooking{Booking: p.booking, Reinstate: true, Agreed: true})
			p.meet()
			p.booking = p.stay(p.lead).Fold.Corrected.ReinstatedAs
			expect.Equal(t, p.stay(p.lead).State, core.StateConfirmed)
			expect.Len(t, sure(p.host.RoomDetail(t.Context(), p.room)).Blocks, 0)
		})
	}
}
