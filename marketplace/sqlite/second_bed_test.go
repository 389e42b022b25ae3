package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestAGuestWhoLeavesForARoomThatWasAlreadyBookedNeedsANewPack(t *testing.T) {
	p := newPlan(t)
	other := live(t, p.founder, p.c, 0)
	p.onDay(1)
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
	next := p.do(p.lead, bookings.RequestBooking{Room: other, Arrivals: []core.ID{p.guest}, Dates: core.Range{From: p.dates.From + 1, To: p.dates.To}, Instead: p.booking})
	p.do(p.founder, bookings.AcceptBooking{Booking: next})
	p.do(p.lead, bookings.ConfirmBooking{Booking: next})
	pack := func() *arrivals.PlannedStep {
		return new(sure(p.lead.Journey(t.Context(), p.guest))).Step(core.StepPack)
	}
	send := func() {
		p.do(p.lead, new(sure(p.lead.Journey(t.Context(), p.guest))).Tick(core.StepPack, core.StepDone, 0))
	}
	send()
	expect.Equal(t, pack().Changed, "")

	p.onDay(2)
	p.do(p.lead, bookings.MarkLeft{Booking: p.booking, On: core.DateOf(p.c.now)})
	expect.Equal(t, pack().Changed, "the bed has changed")
	send()
	expect.Equal(t, pack().Changed, "")
}
