package arrivals_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestABuddyOnlyEndsTheFirstCallOfAStayFromBeforeTheUpgrade(t *testing.T) {
	a := &core.Arrival{Facts: core.ArrivalFacts{Org: "RXX", At: core.LondonTime(shortLanding, 9*time.Hour), Nights: 28}}
	for upgraded, want := range map[core.Date]arrivals.StepStatus{0: arrivals.StatusLate, shortLanding + 27: arrivals.StatusLate, shortLanding + 28: arrivals.StatusDone} {
		j, err := arrivals.JourneyOf(arrivals.JourneyInput{
			System: &core.System{}, Now: core.StartOf(shortLanding + 30), Arrival: a, Template: shortSteps(), CallsWidened: upgraded,
			Beds:     []arrivals.JourneyBed{{PlannedBed: command.PlannedBed{Booking: core.ID{2}, State: core.StateConfirmed, Dates: a.Facts.Wanted()}}},
			Pairings: []arrivals.JourneyPairing{{PlannedPickup: core.PlannedPickup{State: core.PairingAccepted}, Kind: core.OfferBuddy, Heard: shortLanding + 2}},
		})
		expect.NoError(t, err)
		expect.Equal(t, j.Step("checkin_1").Status, want, upgraded)
		expect.Equal(t, j.Heard.IsZero(), want == arrivals.StatusLate, upgraded)
	}
}

func TestAnOutsideBedStartsTheCallsUnlessItWasAlreadyOver(t *testing.T) {
	hotel := core.Range{From: shortLanding, To: shortLanding + 7}
	for name, c := range map[string]struct {
		recorded, upgraded core.Date
		starts             bool
	}{
		"under way":          {hotel.To - 1, hotel.To - 1, true},
		"before the upgrade": {hotel.From, hotel.To, false},
		"a past arrival":     {hotel.To, 0, false},
	} {
		a := &core.Arrival{Facts: core.ArrivalFacts{At: core.LandingOn(hotel.From)}, Arranged: []core.Arrangement{{Gap: core.GapBed, Days: hotel}}}
		a.Journey.Recorded = c.recorded
		j, err := arrivals.JourneyOf(arrivals.JourneyInput{System: &core.System{}, Now: core.StartOf(hotel.To), Arrival: a, CallsWidened: c.upgraded})
		expect.NoError(t, err)
		expect.Equal(t, j.HasStarted("checkin_1"), c.starts, name)
	}
}
