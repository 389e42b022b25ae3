package arrivals_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestAGuestWhoLeavesForARoomThatWasAlreadyBookedNeedsANewPack(t *testing.T) {
	p := storetest.NewPlan(t)
	other := storetest.AddRoom(t, p.Founder, p.Clock, 0)
	p.RunToDay(1)
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
	next := p.Do(p.Lead, bookings.RequestBooking{Room: other, Arrivals: []core.ID{p.Guest}, Dates: core.Range{From: p.Dates.From + 1, To: p.Dates.To}, Instead: p.Booking})
	p.Do(p.Founder, bookings.AcceptBooking{Booking: next})
	p.Do(p.Lead, bookings.ConfirmBooking{Booking: next})
	pack := func() *arrivals.PlannedStep {
		return new(storetest.Must(p.Lead.Journey(t.Context(), p.Guest))).Step(core.StepPack)
	}
	send := func() {
		p.Do(p.Lead, new(storetest.Must(p.Lead.Journey(t.Context(), p.Guest))).Tick(core.StepPack, core.StepDone, 0))
	}
	send()
	expect.Equal(t, pack().Changed, "")

	p.RunToDay(2)
	p.Do(p.Lead, bookings.MarkLeft{Booking: p.Booking, On: core.DateOf(p.Clock.Time)})
	expect.Equal(t, pack().Changed, "the bed has changed")
	send()
	expect.Equal(t, pack().Changed, "")
}
