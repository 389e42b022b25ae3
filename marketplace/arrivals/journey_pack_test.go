package arrivals

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestANewRentPutsThePackOutOfDate(t *testing.T) {
	p := planner{log: &core.JourneyLog{}, Journey: Journey{beds: []JourneyBed{{}}}}
	sent := &core.StepTicked{Step: core.StepPack, State: core.StepDone}
	expect.Equal(t, p.editsSince(sent), "")
	p.beds[0].RentChanged = 1
	expect.Equal(t, p.editsSince(sent), "the rent has changed")
}
