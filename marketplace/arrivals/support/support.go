// Package support decides who counts as having arrived, and which support each of them received or missed. Its figures
// are exact. Package progress hides the small ones before they are shared.
package support

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/core"
)

// Source is the store.
type Source interface {
	// Arrived returns the people who came, in order of landing, whether or not their records are still open.
	Arrived(context.Context, Filter) (People, error)
}

// Filter chooses people, and how much is worked out about them.
type Filter struct {
	Landed core.Range
	Detail Detail
}

// Detail is what a caller needs to know, besides when each person landed and left.
type Detail uint8

// The details.
const (
	DatesOnly Detail = iota
	Steps            // and beds. It adds people who landed earlier if a stay of theirs ended in the period
	Wishes           // for a mentor, of only the people for whom the reader is a lead or coordinator
	Private          // registration and reasons for leaving, of only the people at the trust where the reader is a lead
)

// Person is someone who arrived.
type Person struct {
	Arrival      core.ID // zero for a reader who may not see arrivals
	Org          string  // after any merger
	Landed, Left core.Date
	Closed       bool
	Steps        []Step // without those that are not needed or not due

	Guest    bool      // they had a bed through Settle
	NoBed    bool      // is recorded for the night that they landed
	Unhoused core.Date // when their stay ended, if no next home is recorded

	Inherited  bool // see [arrivals.InheritedOn]
	PhonedLate bool // their first call was made, but over a week after it was due

	LeftBecause   arrivals.LeavingReason
	SupportWorker bool // a medical support worker
	Stage         arrivals.RegistrationStage
	Unreadable    bool // they may be one, but the reader cannot open their route or stage
}

// Step is what became of some support.
type Step struct {
	Key     string
	Outcome Outcome
}

// Outcome says how a step counts.
type Outcome uint8

// The outcomes.
const (
	NotDue    Outcome = iota
	Untracked         // nobody was asked to record it
	Missed
	Received
	Unknown      // the reader cannot open the details
	BeforeSettle // it was due then. Counting only what has been recorded since would give a false share
)

// Outcome returns what became of a step.
func (p *Person) Outcome(key string) Outcome {
	for _, s := range p.Steps {
		if s.Key == key {
			return s.Outcome
		}
	}
	return NotDue
}

// Of counts the steps of a journey that were done, or were due before a day: today, or the day that support ended.
func Of(j *arrivals.Journey, until core.Date) Person {
	p := Person{Steps: make([]Step, 0, len(j.Steps)), Inherited: !j.Inherited.IsZero()}
	for i := range j.Steps {
		if outcome := outcomeOf(&j.Steps[i], until); outcome != NotDue {
			p.Steps = append(p.Steps, Step{j.Steps[i].Key, outcome})
		}
	}
	p.PhonedLate = wasPhonedLate(j)
	bed := "bed_booked"
	if j.Step(bed) == nil { // a trust can switch it off
		bed = StepBed
	}
	p.NoBed = p.Outcome(bed) == Missed || p.Outcome(bed) == Received && bedCameLate(j)
	endedInSettle := j.Inherited <= j.StayEnds && j.StayEnds <= until
	if home := j.Step("next_home"); home != nil && !home.Answered() && endedInSettle {
		p.Unhoused = j.StayEnds
	}
	return p
}

func outcomeOf(step *arrivals.PlannedStep, until core.Date) Outcome {
	switch {
	case step.Optional && step.Key != "bed_booked": // Settle sees bookings for itself
		return Untracked
	case step.BeforeSettle:
		return BeforeSettle
	case step.Status == arrivals.StatusDone:
		return Received
	case step.Answered(), step.Due.IsZero(), step.Due >= until:
		return NotDue
	}
	return Missed
}

// wasPhonedLate goes by the calls that were made, because a later one can stand in for the first.
func wasPhonedLate(j *arrivals.Journey) bool {
	const graceDays = 7
	first := j.Step(catchup.First)
	if first == nil || first.Status != arrivals.StatusDone {
		return false
	}
	lastDay := max(first.Due, j.Lands.Date()+1) + graceDays
	return !slices.ContainsFunc(j.Steps, func(s arrivals.PlannedStep) bool {
		return s.IsCheckIn() && s.Status == arrivals.StatusDone && !s.On.IsZero() && s.On <= lastDay
	})
}

// bedCameLate is needed because any booking answers the step, even one that began weeks after the landing.
func bedCameLate(j *arrivals.Journey) bool {
	runs := j.Plan().Runs()
	first := slices.IndexFunc(runs, arrivals.Run.HasBed)
	if first < 0 {
		return false
	}
	from := runs[first].Nights.From
	return from > j.Lands.Date() && !j.Plan().SleepsElsewhereFirst(from)
}
