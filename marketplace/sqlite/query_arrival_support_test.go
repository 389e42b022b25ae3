package sqlite_test

import (
	"testing"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/core"
)

func (p *plan) counted(from core.Date) support.People {
	filter := support.Filter{Landed: core.Range{From: from, To: core.DateOf(p.c.now) + 1}, Detail: support.Steps}
	return sure(p.founder.Arrived(p.t.Context(), filter))
}

func TestWhatLeavingCancelledStillCountsAsArranged(t *testing.T) {
	p := newPlan(t)
	p.leaveOnDay(1)
	p.day(40)
	leaver := p.counted(0)[0]
	p.equal(leaver.Left, p.dates.From+1)
	for _, step := range []string{"bed_confirmed", "pickup_arranged", "buddy_named"} {
		p.equal(support.Step{Key: step, Outcome: leaver.Outcome(step)}, support.Step{Key: step, Outcome: support.Received})
	}
	p.equal(leaver.NoBed, false)
	p.equal(leaver.Unhoused, core.Date(0))
}

func TestALaterBedDoesNotHideArrivingWithoutOne(t *testing.T) {
	p := newPlan(t)
	p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.At -= 5 * 24 * 60 * 60 })
	p.day(1)
	p.equal(p.counted(0)[0].NoBed, true)
}

func TestAStayCountsInThePeriodThatItEnds(t *testing.T) {
	p := newPlan(t)
	p.day(40)
	p.equal(p.counted(p.dates.To)[0].Unhoused, p.dates.To)
	p.equal(len(p.counted(p.dates.To+1)), 0)
}
