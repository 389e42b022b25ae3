package arrivals_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

func TestAStayThatEndsNeedsANextHomeWhateverTheSteps(t *testing.T) {
	for name, c := range map[string]struct {
		day  core.Date
		home core.NextHome
		want bool
	}{
		"too early to chase":   {day: 25},
		"2 weeks to go":        {day: 26, want: true},
		"19 days after":        {day: 59, want: true},
		"long ago":             {day: 100},
		"still looking":        {100, core.NextHome{State: core.HomeLooking}, true},
		"a home in time":       {38, core.NextHome{State: core.HomeFound, From: planDay + 40}, false},
		"a home too late":      {38, core.NextHome{State: core.HomeFound, From: planDay + 45}, true},
		"needs no help at all": {38, core.NextHome{State: core.HomeNotNeeded}, false},
	} {
		in := planOn(c.day)
		in.System, in.Beds, in.Arrival.Journey.Home = &core.System{}, []arrivals.JourneyBed{planBed('A', core.StateArrived, 0, 40)}, c.home
		j, err := arrivals.JourneyOf(in)
		expect.NoError(t, err)
		expect.Equal(t, j.MustMoveOn, c.want, name)
		expect.Equal(t, len(j.StayLacks()) > 0, c.want, name)
	}
}

func TestSilenceOutlastsABuddy(t *testing.T) {
	in := planOn(30)
	in.System = &core.System{}
	in.Pairings = []arrivals.JourneyPairing{{PlannedPickup: core.PlannedPickup{State: core.PairingEnded}, Kind: core.OfferBuddy, Heard: planDay + 5}}
	j, err := arrivals.JourneyOf(in)
	expect.NoError(t, err)
	expect.Equal(t, j.StayLacks()[0].Label, "no contact for 25 days")
}

func TestTheSameStepsAreLateEverywhere(t *testing.T) {
	for seed := range uint64(1000) {
		in, _ := randomJourney(rand.New(rand.NewPCG(seed, 0)), core.NewDate(2027, time.March, 1))
		j, err := arrivals.JourneyOf(in)
		var late []string
		for _, s := range j.Steps {
			if s.Status == arrivals.StatusLate {
				late = append(late, s.Key)
			}
		}
		inPhases := 0
		for _, phase := range arrivals.Phases {
			inPhases += j.Progress(phase).Late
		}
		row := j.Lacks(nil, in.Now, 0)
		veryLate, _ := j.Overdue()
		listed := len(row.Lacks) > 0
		if err != nil || inPhases != len(late) || listed && fmt.Sprint(row.Late) != fmt.Sprint(late) || veryLate > len(row.Late) {
			t.Fatalf("seed %d: journey %v, phases %d, gaps %v, Home %d, error %v", seed, late, inPhases, row.Late, veryLate, err)
		}
	}
}
