package arrivals_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

func TestANewRentPutsThePackOutOfDate(t *testing.T) {
	for changed, want := range map[core.Instant]string{0: "", 1: "the rent has changed"} {
		in := planOn(-5)
		in.System, in.Template = &core.System{}, arrivals.BuiltinTemplate()
		in.Beds = []arrivals.JourneyBed{planBed('A', core.StateConfirmed, 0, 10)}
		in.Beds[0].RentChanged = changed
		in.Arrival.Journey.Ticks = []core.Authored[core.StepTicked]{{Fact: core.StepTicked{Step: core.StepPack, State: core.StepDone}}}
		j, err := arrivals.JourneyOf(in)
		expect.NoError(t, err)
		expect.Equal(t, j.Step(core.StepPack).Changed, want)
	}
}
