package arrivals_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

func TestANextHomeIsChasedUntilAnsweredOnceAJourneyHasBegun(t *testing.T) {
	const stayEnds = 40
	for name, c := range map[string]struct {
		daysAfter     core.Date
		begun, chased bool
	}{
		"not begun, on the last useful day": {daysAfter: guests.BedBehind, chased: true},
		"not begun, a day later":            {daysAfter: guests.BedBehind + 1},
		"begun, long after":                 {daysAfter: 200, begun: true, chased: true},
	} {
		in := planOn(stayEnds + c.daysAfter)
		in.System, in.Template = &core.System{}, shortSteps()
		in.Beds = []arrivals.JourneyBed{planBed('A', core.StateArrived, 0, stayEnds)}
		if c.begun {
			in.Arrival.Journey.Begun = planDay
		}
		j, err := arrivals.JourneyOf(in)
		expect.NoError(t, err)
		expect.Equal(t, !j.Step("next_home").Chased.IsZero(), c.chased, name)
	}
}
