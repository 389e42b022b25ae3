package arrivals

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// RegistrationStage is how far someone has got towards professional registration. Each stage is stored as a private
// tick, so that every version encrypts, passes on and erases it.
type RegistrationStage uint8

// StageRegistered is the last stage. Zero means that none is recorded.
const StageRegistered RegistrationStage = 4

const stageKey = "registration_stage_"

var stageSet = core.Enumeration{
	{"not_recorded", "Not recorded"},
	{"english", "Preparing for the English test"},
	{"exams", "Taking professional exams"},
	{"applied", "Has applied to register"},
	{"registered", "Registered"},
}

func (s RegistrationStage) String() string { return stageSet.Name(uint8(s)) }

// Label returns the stage as people say it.
func (s RegistrationStage) Label() string { return stageSet.Label(uint8(s)) }

// readStage takes the furthest stage, if colleagues recorded different ones at the same time.
func (p *planner) readStage() {
	if len(p.ticks) == 0 {
		return
	}
	for stage := range StageRegistered + 1 {
		if !p.doneOn(stageKey + stage.String()).IsZero() {
			p.Stage = stage
		}
	}
}

// HasStages reports whether to show the reader a stage of registration.
func (j *Journey) HasStages() bool {
	return j.Confidant && (j.Stage != 0 || j.Step("refugee_case") != nil || j.Step("msw_plan") != nil)
}

// SetStage returns the command that records a stage, and undoes any later one.
func (j *Journey) SetStage(to RegistrationStage) command.Command {
	all := []command.Command{TickStep{Arrival: j.Arrival, Step: stageKey + to.String(), State: core.StepDone, Private: true}}
	for later := to + 1; later <= j.Stage; later++ {
		all = append(all, TickStep{Arrival: j.Arrival, Step: stageKey + later.String(), Private: true})
	}
	return command.Batch{Commands: all}
}
