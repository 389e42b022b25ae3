package arrivals

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

func TestANightEndsAtSixInTheMorning(t *testing.T) {
	for _, day := range []core.Date{core.NewDate(2027, time.January, 14), core.NewDate(2027, time.July, 14)} {
		six := core.LondonTime(day, 6*time.Hour)
		expect.Equal(t, guests.NightOf(six-1), day-1)
		expect.Equal(t, guests.NightOf(six), day)
	}
}

func TestAStoppedNextRoomDoesNotShortenThePresentStay(t *testing.T) {
	in := planOn(4)
	in.Beds = []JourneyBed{planBed('A', core.StateArrived, 0, 10), planBed('B', core.StateConfirmed, 6, 10)}
	in.Beds[1].Stopped = true
	p := PlanOf(in)
	first := p.Runs()[0]
	expect.Equal(t, runName(first), "A")
	expect.Equal(t, first.Nights, planNights(0, 10))
}
