package arrivals_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// randomJourney has sealed facts, and perhaps ticks, a bed and a trust's own steps.
func randomJourney(r *rand.Rand, day core.Date) (in arrivals.JourneyInput, sets []command.Statement) {
	pick := func(of ...string) string { return of[r.IntN(len(of))] }
	lands := day + core.Date(r.IntN(400)-250)
	a := &core.Arrival{Last: core.Ref{Device: core.DeviceID{1}, Seq: 1}, Journey: core.JourneyLog{Recorded: min(day, lands-core.Date(r.IntN(90)))}}
	fields := map[core.Field]string{core.FieldGivenName: "Ada"}
	a.Facts = guests.SealSensitive(core.ArrivalFacts{
		Org: "RXX", At: core.LondonTime(lands, 9*time.Hour), Nights: 28, Airport: pick("LHR", "LHR", ""),
		Group: pick("nurse", "doctor", core.GroupRefugee), Route: core.Route(r.IntN(6)), Needs: core.Needs(r.Uint32()) & (core.NeedChildren | core.NeedParking),
	}, fields, core.ArrivalFacts{}, nil)
	in = arrivals.JourneyInput{
		System: &core.System{}, Reader: core.Actor{Org: "RXX", Roles: core.RoleLead}, Now: core.StartOf(day), Arrival: a, Template: arrivals.BuiltinTemplate(),
		Open: func(core.Ref) (map[core.Field]string, error) { return fields, nil },
	}
	if r.IntN(3) == 0 {
		copy(in.Template, shortSteps())
	}
	step := func() *arrivals.JourneyStep { return &in.Template[r.IntN(len(in.Template))] }
	for range r.IntN(3) {
		s := step()
		s.Floor, s.Days, s.If, s.From = true, r.IntN(200)-100, pick(arrivals.StepConditions...), pick(pick(arrivals.StepAnchors...), step().Key)
		sets = append(sets, command.Statement{Entry: &core.Entry{Fact: &core.JourneySet{Steps: []core.StepRule{{From: s.From, Days: s.Days}}}}})
	}
	for range r.IntN(2) * r.IntN(12) {
		tick := core.StepTicked{Step: pick(step().Key, pick(arrivals.JourneyDays...)), State: core.StepState(r.IntN(4)), On: lands + core.Date(r.IntN(60))}
		a.Journey.Begun, a.Journey.Ticks = a.Journey.Recorded, append(a.Journey.Ticks, core.Authored[core.StepTicked]{Fact: tick})
	}
	if r.IntN(2) == 0 {
		in.Beds = []arrivals.JourneyBed{{PlannedBed: command.PlannedBed{Booking: core.ID{1}, State: core.StateConfirmed, Dates: a.Facts.Wanted()}}}
	}
	return in, sets
}

func TestABriefJourneyAsksForTheSameAsAWholeOne(t *testing.T) {
	day := core.NewDate(2027, time.March, 1)
	for seed := range uint64(3000) {
		in, sets := randomJourney(rand.New(rand.NewPCG(seed, 0)), day)
		var asked []string
		for _, in.Brief = range []bool{false, true} {
			j, err := arrivals.JourneyOf(in)
			late, waived := j.Overdue()
			row := j.Lacks(nil, in.Now, 0)
			said := fmt.Sprint(err, late, waived, row.Summary(), row.Late)
			for _, s := range j.DueFor(core.ID{}, true) {
				said += fmt.Sprint(s.Key, s.Due)
			}
			asked = append(asked, said)
			days := arrivals.RemindedDays(sets, day)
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
