package travel

import (
	"context"
	"maps"
	"slices"
	"time"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/today"
)

// Correct returns a person's row with nothing shown as done that the check found wrong.
func (c Check) Correct(p today.Person) today.Person {
	p.Ready = maps.Clone(p.Ready)
	for _, m := range c.Missing {
		if state := p.Ready[m.Want].State; state != arrivals.ProvisionDone && state != arrivals.ProvisionNotNeeded {
			continue
		}
		need := arrivals.Provided{State: arrivals.ProvisionToCheck, Label: "Check", Note: m.Label}
		switch m.Code {
		case "driver_phone", "taxi_phone": // a cell has little room, and its column says what it is about
			need.Note = "No number"
		case "landing_time":
			need.Note = "No time"
		case hostNotTold.Code, driverNotTold.Code:
			need.Note = "Not told"
		case noSafetyDates.Code:
			need.Note = arrivals.NoSafetyDates
		case noBed.Code:
			need.Note = "Not confirmed"
		case codeIncomplete:
			need.Label, need.Note = "Incomplete", ""
		case codeOutOfDate: // in a way that the journey does not record, such as who pays
			need.Label, need.Note, p.PackSent.Again = "Resend", "Plans changed", true
		}
		p.Ready[m.Want] = need
	}
	return p
}

// Need is [Check.Correct] for one need.
func (c Check) Need(want arrivals.Want, need arrivals.Provided) arrivals.Provided {
	if slices.Contains(c.Missing, newFlight) && need.State == arrivals.ProvisionDone { // the bed may be needed sooner too
		return arrivals.Provided{State: arrivals.ProvisionToCheck, Label: "Check", Note: "New flight"}
	}
	c.Missing = slices.DeleteFunc(slices.Clone(c.Missing), func(m Missing) bool { return m.Want != want })
	return c.Correct(today.Person{Ready: arrivals.Readiness{want: need}}).Ready[want]
}

// AddTo adds the result of the check to each task that only announces a landing.
func AddTo(ctx context.Context, from Source, tasks []command.Task, now time.Time) error {
	for i := range tasks {
		if t := &tasks[i]; today.IsLanding(t.Kind) {
			c, err := Read(ctx, from, t.About, now)
			if err != nil {
				return err
			}
			t.Also = c.Sentence()
		}
	}
	return nil
}
