package arrivals

import (
	"testing"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

func TestANextHomeIsChasedUntilAnsweredOnceAJourneyHasBegun(t *testing.T) {
	var p planner
	p.Short, p.StayEnds = true, core.NewDate(2027, time.March, 1)
	for begun, want := range map[bool]core.Date{true: core.MaxDate, false: p.StayEnds + guests.BedBehind} {
		p.Begun = begun
		if got := p.lastUseful(&PlannedStep{JourneyStep: JourneyStep{Key: "next_home", From: fromStayEnd}}); got != want {
			t.Errorf("begun %v: chased until %v, want %v", begun, got, want)
		}
	}
}
