package marketplace

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
)

func TestABuddyOnlyEndsTheFirstCallOfAStayFromBeforeTheUpgrade(t *testing.T) {
	a := &Arrival{Facts: ArrivalFacts{Org: "RXX", At: londonTime(shortLanding, 9*time.Hour), Nights: 28}}
	for upgraded, want := range map[Date]StepStatus{0: StatusLate, shortLanding + 27: StatusLate, shortLanding + 28: StatusDone} {
		j, err := JourneyOf(JourneyInput{
			System: &System{}, Now: startOf(shortLanding + 30), Arrival: a, Template: shortSteps(), CallsWidened: upgraded,
			Beds:     []JourneyBed{{PlannedBed: PlannedBed{Booking: ID{2}, State: StateConfirmed, Dates: a.Facts.Wanted()}}},
			Pairings: []JourneyPairing{{PlannedPickup: PlannedPickup{State: PairingAccepted}, Kind: OfferBuddy, Heard: shortLanding + 2}},
		})
		expect.NoError(t, err)
		expect.Equal(t, j.Step(firstCall).Status, want, upgraded)
		expect.Equal(t, j.Heard.IsZero(), want == StatusLate, upgraded)
	}
}

func TestAnOutsideBedStartsTheCallsUnlessItWasAlreadyOver(t *testing.T) {
	hotel := Range{shortLanding, shortLanding + 7}
	for name, c := range map[string]struct {
		recorded, upgraded Date
		starts             bool
	}{
		"under way":          {hotel.To - 1, hotel.To - 1, true},
		"before the upgrade": {hotel.From, hotel.To, false},
		"a past arrival":     {hotel.To, 0, false},
	} {
		a := &Arrival{Facts: ArrivalFacts{At: LandingOn(hotel.From)}, Arranged: []Arrangement{{Gap: GapBed, Days: hotel}}}
		a.journey.recorded = c.recorded
		j, err := JourneyOf(JourneyInput{System: &System{}, Now: startOf(hotel.To), Arrival: a, CallsWidened: c.upgraded})
		expect.NoError(t, err)
		expect.Equal(t, j.HasStarted(firstCall), c.starts, name)
	}
}
