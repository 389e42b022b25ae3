package marketplace

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"
)

// randomJourney has sealed facts, and perhaps ticks, a bed and a trust's own steps.
func randomJourney(r *rand.Rand, day Date) (in JourneyInput, sets []Statement) {
	pick := func(of ...string) string { return of[r.IntN(len(of))] }
	lands := day + Date(r.IntN(400)-250)
	a := &Arrival{Last: Ref{Device: DeviceID{1}, Seq: 1}, journey: journeyLog{recorded: min(day, lands-Date(r.IntN(90)))}}
	fields := map[Field]string{FieldGivenName: "Ada"}
	a.Facts = ArrivalFacts{
		Org: "RXX", At: londonTime(lands, 9*time.Hour), Nights: 28, Airport: pick("LHR", "LHR", ""),
		Group: pick("nurse", "doctor", groupRefugee), Route: Route(r.IntN(6)), Needs: Needs(r.Uint32()) & (NeedChildren | NeedParking),
	}.seal(fields, ArrivalFacts{}, nil)
	in = JourneyInput{
		System: &System{}, Reader: Actor{Org: "RXX", Roles: RoleLead}, Now: startOf(day), Arrival: a, Template: BuiltinTemplate(),
		Open: func(Ref) (map[Field]string, error) { return fields, nil },
	}
	if r.IntN(3) == 0 {
		copy(in.Template, shortSteps())
	}
	step := func() *JourneyStep { return &in.Template[r.IntN(len(in.Template))] }
	for range r.IntN(3) {
		s := step()
		s.Floor, s.Days, s.If, s.From = true, r.IntN(200)-100, pick(StepConditions...), pick(pick(StepAnchors...), step().Key)
		sets = append(sets, Statement{Entry: &Entry{Fact: &JourneySet{Steps: []StepRule{{From: s.From, Days: s.Days}}}}})
	}
	for range r.IntN(2) * r.IntN(12) {
		tick := StepTicked{Step: pick(step().Key, pick(JourneyDays...)), State: StepState(r.IntN(4)), On: lands + Date(r.IntN(60))}
		a.journey.begun, a.journey.ticks = a.journey.recorded, append(a.journey.ticks, signed[StepTicked]{fact: tick})
	}
	if r.IntN(2) == 0 {
		in.Beds = []JourneyBed{{PlannedBed: PlannedBed{Booking: ID{1}, State: StateConfirmed, Dates: a.Facts.Wanted()}}}
	}
	return in, sets
}

func TestABriefJourneyAsksForTheSameAsAWholeOne(t *testing.T) {
	day := NewDate(2027, time.March, 1)
	for seed := range uint64(3000) {
		in, sets := randomJourney(rand.New(rand.NewPCG(seed, 0)), day)
		var asked []string
		for _, in.Brief = range []bool{false, true} {
			j, err := JourneyOf(in)
			late, waived := j.Overdue()
			row := j.Lacks(nil, in.Now, 0)
			said := fmt.Sprint(err, late, waived, row.Summary(), row.Late)
			for _, s := range j.DueFor(ID{}, true) {
				said += fmt.Sprint(s.Key, s.Due)
			}
			asked = append(asked, said)
			days := RemindedDays(sets, day)
			distant := j.Lands.Date() >= days.To || max(j.Lands.Date(), j.StayEnds) < days.From
			isHosted := !j.HostedUntil.IsZero() && j.Lands.Date() < days.To
			if distant && !j.Begun && !isHosted && late+len(row.Lacks) > 0 {
				t.Errorf("seed %d: outside the reminded days, but asks for %s", seed, said)
			}
		}
		if asked[0] != asked[1] {
			t.Fatalf("seed %d:\nwhole %s\nbrief %s", seed, asked[0], asked[1])
		}
	}
}

func TestTheSameStepsAreLateEverywhere(t *testing.T) {
	for seed := range uint64(1000) {
		in, _ := randomJourney(rand.New(rand.NewPCG(seed, 0)), NewDate(2027, time.March, 1))
		j, err := JourneyOf(in)
		var late []string
		for _, s := range j.Steps {
			if s.Status == StatusLate {
				late = append(late, s.Key)
			}
		}
		inPhases := 0
		for _, phase := range Phases {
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

func TestANextHomeIsChasedUntilAnsweredOnceAJourneyHasBegun(t *testing.T) {
	var p planner
	p.Short, p.StayEnds = true, NewDate(2027, time.March, 1)
	for begun, want := range map[bool]Date{true: MaxDate, false: p.StayEnds + bedBehind} {
		p.Begun = begun
		if got := p.lastUseful(&PlannedStep{JourneyStep: JourneyStep{Key: "next_home", From: fromStayEnd}}); got != want {
			t.Errorf("begun %v: chased until %v, want %v", begun, got, want)
		}
	}
}
