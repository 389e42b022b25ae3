package marketplace

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
)

func TestANightEndsAtSixInTheMorning(t *testing.T) {
	for _, day := range []Date{NewDate(2027, time.January, 14), NewDate(2027, time.July, 14)} {
		six := londonTime(day, 6*time.Hour)
		expect.Equal(t, NightOf(six-1), day-1)
		expect.Equal(t, NightOf(six), day)
	}
}

func TestAStoppedNextRoomDoesNotShortenThePresentStay(t *testing.T) {
	in := planOn(4)
	in.Beds = []JourneyBed{planBed('A', StateArrived, 0, 10), planBed('B', StateConfirmed, 6, 10)}
	in.Beds[1].Stopped = true
	p := PlanOf(in)
	first := p.Runs()[0]
	expect.Equal(t, runName(first), "A")
	expect.Equal(t, first.Nights, planNights(0, 10))
}
