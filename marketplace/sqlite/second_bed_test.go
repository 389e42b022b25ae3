package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestAGuestWhoLeavesForARoomThatWasAlreadyBookedNeedsANewPack(t *testing.T) {
	p := newPlan(t)
	other := live(t, p.founder, p.c, 0)
	p.onDay(1)
	p.do(p.lead, m.MarkArrived{Booking: p.booking, On: p.dates.From})
	next := p.do(p.lead, m.RequestBooking{Room: other, Arrivals: []m.ID{p.guest}, Dates: m.Range{From: p.dates.From + 1, To: p.dates.To}, Instead: p.booking})
	p.do(p.founder, m.AcceptBooking{Booking: next})
	p.do(p.lead, m.ConfirmBooking{Booking: next})
	pack := func() *m.PlannedStep { return new(sure(p.lead.Journey(t.Context(), p.guest))).Step(m.StepPack) }
	send := func() { p.do(p.lead, new(sure(p.lead.Journey(t.Context(), p.guest))).Tick(m.StepPack, m.StepDone, 0)) }
	send()
	expect.Equal(t, pack().Changed, "")

	p.onDay(2)
	p.do(p.lead, m.MarkLeft{Booking: p.booking, On: m.DateOf(p.c.now)})
	expect.Equal(t, pack().Changed, "the bed has changed")
	send()
	expect.Equal(t, pack().Changed, "")
}
