package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestReinstatingABookingUnblocksItsNights(t *testing.T) {
	for name, keeperHasHeard := range map[string]bool{"after the keeper blocked them": true, "before it has heard": false} {
		t.Run(name, func(t *testing.T) {
			p := storetest.NewPlan(t)
			cancel := bookings.CancelBooking{Booking: p.Booking, Side: core.SideHost, Reason: core.ReasonDatesNoLongerFree}
			if keeperHasHeard {
				p.Do(p.Founder, rooms.TakeKeeper{Room: p.Room})
			}
			storetest.Do(t, p.Founder, cancel)
			p.Do(p.Founder, bookings.CorrectBooking{Booking: p.Booking, Reinstate: true, Agreed: true})
			p.Share()
			p.Booking = p.Stay(p.Lead).Fold.Corrected.ReinstatedAs
			expect.Equal(t, p.Stay(p.Lead).State, core.StateConfirmed)
			expect.Len(t, storetest.Must(p.Host.RoomDetail(t.Context(), p.Room)).Blocks, 0)
		})
	}
}

func TestReinstatingUnblocksNightsThatAnotherComputerBlocked(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Do(p.Founder, bookings.CancelBooking{Booking: p.Booking, Side: core.SideHost, Reason: core.ReasonPlansChanged})
	expect.Len(t, blockedIn(p), 1)

	p.Do(p.Founder, bookings.CorrectBooking{Booking: p.Booking, Reinstate: true, Agreed: true})
	expect.Len(t, blockedIn(p), 0)
	p.Booking = p.Stay(p.Lead).Fold.Corrected.ReinstatedAs
	expect.Equal(t, p.Stay(p.Lead).State, core.StateConfirmed)
}
