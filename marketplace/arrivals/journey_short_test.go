package arrivals_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

var shortLanding = core.NewDate(2027, time.January, 14)

// shortSteps returns the steps of a system that has chosen the short list.
func shortSteps() arrivals.Template {
	chosen := command.Statement{Entry: &core.Entry{Fact: &core.StepsChosen{Short: true}}}
	return arrivals.StepsOf(&core.System{}, []command.Statement{chosen}, "", core.MaxDate).Template
}

// onShortList plans for someone who landed 10 days ago and has a lead.
func onShortList(t *testing.T, group string, ticks ...core.StepTicked) *arrivals.Journey {
	lead := core.ID{1}
	a := &core.Arrival{By: lead, Last: core.Ref{Seq: 1}, Journey: core.JourneyLog{Recorded: shortLanding - 40, Begun: shortLanding - 40}}
	a.Facts = core.ArrivalFacts{Org: "RXX", At: core.LondonTime(shortLanding, 9*time.Hour), Nights: 84, Airport: "LHR", Group: group}
	for _, tick := range ticks {
		a.Journey.Ticks = append(a.Journey.Ticks, core.Authored[core.StepTicked]{Fact: tick})
	}
	j, err := arrivals.JourneyOf(arrivals.JourneyInput{
		System: &core.System{Persons: map[core.ID]*core.Person{lead: {Org: "RXX", Roles: core.RoleLead}}}, Reader: core.Actor{Org: "RXX", Roles: core.RoleLead},
		Now: core.StartOf(shortLanding + 10), Arrival: a, Template: shortSteps(),
		Beds: []arrivals.JourneyBed{{PlannedBed: command.PlannedBed{Booking: core.ID{2}, State: core.StateConfirmed, Dates: a.Facts.Wanted()}, InHome: true}},
		Open: func(core.Ref) (map[core.Field]string, error) {
			return map[core.Field]string{core.FieldGivenName: "Ada"}, nil
		},
	})
	expect.NoError(t, err)
	return &j
}

func TestTheShortListHas13StepsAndKeepsExamsAndInduction(t *testing.T) {
	for group, want := range map[string]int{"ahp": 13, "nurse": 15, "doctor": 20} {
		j, tracked := onShortList(t, group), 0
		for _, phase := range arrivals.Phases {
			tracked += j.Progress(phase).All
		}
		expect.Equal(t, tracked, want, group)
	}
	kept := slices.DeleteFunc(slices.Clone(shortSteps()), func(s arrivals.JourneyStep) bool { return s.Optional || s.Off })
	expect.Len(t, kept, 25, "each key on the short list names a built-in step")
}

func TestATeamAgreesWithAStepThatWasTickedWithoutAName(t *testing.T) {
	expect.Equal(t, onShortList(t, "nurse").TeamLabel(core.TeamPastoral), "Nobody yet")
	j := onShortList(t, "nurse", core.StepTicked{Step: "named_pastoral", State: core.StepDone, On: shortLanding})
	expect.Equal(t, j.TeamLabel(core.TeamPastoral), "Marked as named, but no name is recorded")
	expect.Equal(t, j.TeamLabel(core.TeamSupervisor), "Nobody yet")
}

func TestWhatIsLateOnTheShortList(t *testing.T) {
	for want, tick := range map[string]core.StepTicked{
		"named_pastoral checkin_1":      {},
		"named_pastoral checkin_1 bank": {Step: "bank", State: core.StepPlanned, On: shortLanding + 5},
		"named_pastoral":                {Step: "checkin_7", State: core.StepDone, On: shortLanding + 7},
	} {
		var late []string
		for _, s := range onShortList(t, "nurse", tick).Late(0) {
			late = append(late, s.Key)
		}
		expect.Equal(t, strings.Join(late, " "), want)
	}
}
