package sqlite_test

import (
	"testing"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func countArrived(p *storetest.Plan, from core.Date) support.People {
	filter := support.Filter{Landed: core.Range{From: from, To: core.DateOf(p.Clock.Time) + 1}, Detail: support.Steps}
	return storetest.Must(p.Founder.Arrived(p.T.Context(), filter))
}

func TestWhatLeavingCancelledStillCountsAsArranged(t *testing.T) {
	p := storetest.NewPlan(t)
	leaveOnDay(p, 1)
	p.SetDay(40)
	leaver := countArrived(p, 0)[0]
	p.Equal(leaver.Left, p.Dates.From+1)
	for _, step := range []string{"bed_confirmed", "pickup_arranged", "buddy_named"} {
		p.Equal(support.Step{Key: step, Outcome: leaver.Outcome(step)}, support.Step{Key: step, Outcome: support.Received})
	}
	p.Equal(leaver.NoBed, false)
	p.Equal(leaver.Unhoused, core.Date(0))
}

func TestALaterBedDoesNotHideArrivingWithoutOne(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.At -= 5 * 24 * 60 * 60 })
	p.SetDay(1)
	p.Equal(countArrived(p, 0)[0].NoBed, true)
}

func TestAStayCountsInThePeriodThatItEnds(t *testing.T) {
	p := storetest.NewPlan(t)
	p.SetDay(40)
	p.Equal(countArrived(p, p.Dates.To)[0].Unhoused, p.Dates.To)
	p.Equal(len(countArrived(p, p.Dates.To+1)), 0)
}
