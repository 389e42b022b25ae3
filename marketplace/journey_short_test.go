package marketplace

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
)

var shortLanding = NewDate(2027, time.January, 14)

// onShortList plans for someone who landed 10 days ago and has a lead.
func onShortList(t *testing.T, group string, ticks ...StepTicked) *Journey {
	lead := ID{1}
	a := &Arrival{By: lead, Last: Ref{Seq: 1}, journey: journeyLog{recorded: shortLanding - 40, begun: shortLanding - 40}}
	a.Facts = ArrivalFacts{Org: "RXX", At: londonTime(shortLanding, 9*time.Hour), Nights: 84, Airport: "LHR", Group: group}
	for _, tick := range ticks {
		a.journey.ticks = append(a.journey.ticks, signed[StepTicked]{fact: tick})
	}
	j, err := JourneyOf(JourneyInput{
		System: &System{Persons: map[ID]*Person{lead: {Org: "RXX", Roles: RoleLead}}}, Reader: Actor{Org: "RXX", Roles: RoleLead},
		Now: startOf(shortLanding + 10), Arrival: a, Template: shortSteps(),
		Beds: []JourneyBed{{PlannedBed: PlannedBed{Booking: ID{2}, State: StateConfirmed, Dates: a.Facts.Wanted()}, InHome: true}},
		Open: func(Ref) (map[Field]string, error) { return map[Field]string{FieldGivenName: "Ada"}, nil },
	})
	expect.NoError(t, err)
	return &j
}

func TestTheShortListHas13StepsAndKeepsExamsAndInduction(t *testing.T) {
	for group, want := range map[string]int{"ahp": 13, "nurse": 15, "doctor": 20} {
		j, tracked := onShortList(t, group), 0
		for _, phase := range Phases {
			tracked += j.Progress(phase).All
		}
		expect.Equal(t, tracked, want, group)
	}
	for _, key := range shortList {
		expect.Equal(t, builtinSteps().Step(key).Key, key)
	}
}

func TestATeamAgreesWithAStepThatWasTickedWithoutAName(t *testing.T) {
	expect.Equal(t, onShortList(t, "nurse").TeamLabel(TeamPastoral), "Nobody yet")
	j := onShortList(t, "nurse", StepTicked{Step: "named_pastoral", State: StepDone, On: shortLanding})
	expect.Equal(t, j.TeamLabel(TeamPastoral), "Marked as named, but no name is recorded")
	expect.Equal(t, j.TeamLabel(TeamSupervisor), "Nobody yet")
}

func TestWhatIsLateOnTheShortList(t *testing.T) {
	for want, tick := range map[string]StepTicked{
		"named_pastoral checkin_1":      {},
		"named_pastoral checkin_1 bank": {Step: "bank", State: StepPlanned, On: shortLanding + 5},
		"named_pastoral":                {Step: "checkin_7", State: StepDone, On: shortLanding + 7},
	} {
		var late []string
		for _, s := range onShortList(t, "nurse", tick).Late(0) {
			late = append(late, s.Key)
		}
		expect.Equal(t, strings.Join(late, " "), want)
	}
}
