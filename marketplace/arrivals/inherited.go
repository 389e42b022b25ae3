package arrivals

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// A scheme may be running before it has Settle. What happened then is not recorded, which does not mean that it was not done.

// Both ticks are plain, so that every computer counts the same. No journey has such steps, and older versions pass over them.
const (
	// StepFromTracker marks a guest who had already landed when a lead's tracker added them.
	StepFromTracker = "before_settle"
	stepConfirmed   = "before_settle_confirmed"
)

// firstCallDays is how long after a landing it is still worth checking that an inherited guest has arrived safely.
const firstCallDays = 14

// FirstDays says when a system was set up, and when each trust's first lead joined it.
type FirstDays struct {
	System  core.Date
	ByTrust map[string]core.Date
}

// FirstDaysOf asks written for the day of some of the system's entries. That is zero for one that is not here.
func FirstDaysOf(sys *core.System, written func(core.Ref) (core.Date, error)) (first FirstDays, err error) {
	first.ByTrust = map[string]core.Date{}
	for _, device := range sys.Devices {
		trusts := trustsLedBy(sys.Persons[device.Person])
		if len(trusts) == 0 {
			continue
		}
		joined, err := written(device.Joined)
		if err != nil {
			return first, err
		}
		for _, org := range trusts {
			if known := first.ByTrust[org]; known.IsZero() || !joined.IsZero() && joined < known {
				first.ByTrust[org] = joined
			}
		}
	}
	first.System, err = written(sys.Founded)
	return first, err
}

// trustsLedBy includes earlier roles, so that a trust's first day does not move when its lead does.
func trustsLedBy(p *core.Person) (trusts []string) {
	if p == nil {
		return nil
	}
	for _, term := range p.Terms {
		if term.Roles.Has(core.RoleLead) {
			trusts = append(trusts, term.Org)
		}
	}
	return trusts
}

// InheritedOn returns the day on which Settle took over a guest who had already landed. That is when a tracker added
// them, or when anyone did on their trust's first day. It is zero for every other guest, even one who was entered late.
func InheritedOn(a *core.Arrival, first FirstDays) core.Date {
	added := a.Journey.Recorded
	if a.Resident || added <= a.Facts.At.Date() {
		return 0
	}
	for _, t := range slices.Backward(a.Journey.Ticks) {
		if t.Fact.Step == StepFromTracker && t.Fact.State == core.StepDone {
			return max(added, t.Fact.On) // an import that was undone may have made the record earlier
		}
	}

	trust := a.Facts.Org
	if len(a.Former) > 0 {
		trust = a.Former[0].Org
	}
	if added == first.System || added == first.ByTrust[trust] {
		return added
	}
	return 0
}

// ConfirmBeforeSettle returns the command that answers for an inherited guest's earlier steps. Unless they were done,
// they stay as not recorded. Either way, Home stops asking.
func ConfirmBeforeSettle(guest core.ID, wereDone bool) command.Command {
	if wereDone {
		return TickStep{Arrival: guest, Step: stepConfirmed, State: core.StepDone}
	}
	return TickStep{Arrival: guest, Step: stepConfirmed, State: core.StepNotNeeded}
}

// UnconfirmBeforeSettle undoes [ConfirmBeforeSettle].
func UnconfirmBeforeSettle(guest core.ID) command.Command {
	return TickStep{Arrival: guest, Step: stepConfirmed}
}

func (p *planner) readInheritance() {
	p.Inherited = InheritedOn(p.in.Arrival, p.in.FirstDays)
	p.unconfirmed = !p.Inherited.IsZero() && p.tick(stepConfirmed).Fact.State == core.StepOpen
}

// markBeforeSettle keeps a step that was due before Settle from being anyone's task.
func (p *planner) markBeforeSettle(s *PlannedStep) {
	if p.Inherited.IsZero() {
		return
	}
	usualDay, _ := p.due(&PlannedStep{JourneyStep: s.JourneyStep}, 0)
	s.BeforeSettle = !usualDay.IsZero() && usualDay < p.Inherited
	if !s.BeforeSettle || s.Answered() || s.Untracked || p.isStillWanted(s) {
		return
	}

	answer := p.tick(stepConfirmed)
	if answer.Fact.State == core.StepDone && s.isConfirmable() {
		s.Status = StatusDone
		s.Confirmed = true
		s.By = answer.By
	} else {
		s.NotRecorded = true
	}
}

// isStillWanted reports whether a step from before Settle is today's work all the same.
func (p *planner) isStillWanted(s *PlannedStep) bool {
	isTakenUp := len(p.ticks[s.Key]) > 0 || s.From == fromStayEnd && p.Home != core.NextHome{}
	isWish := slices.Contains(p.Answers.Help(), s.Helper) || s.Key == "buddy_named" && p.Answers.Buddy == core.WishYes
	hasJustLanded := s.Key == firstCall && p.Inherited <= p.landing+firstCallDays
	return isTakenUp || isWish || hasJustLanded
}

// isConfirmable is false for a step that needs a record of its own, such as a name, a check or an exam result.
func (s *PlannedStep) isConfirmable() bool {
	_, namesSomeone := stepRoles[s.Key]
	return !s.Private && !namesSomeone && stepWants[s.Key] == "" && s.Key != "right_to_rent"
}

// StepsToConfirm returns the steps that [ConfirmBeforeSettle] would mark as done. A brief journey has only some of them.
func (j *Journey) StepsToConfirm() (all []*PlannedStep) {
	for i := range j.Steps {
		if s := &j.Steps[i]; s.NotRecorded && s.isConfirmable() {
			all = append(all, s)
		}
	}
	return all
}

// ChecksToConfirm returns the open bookings that began before Settle, and have an adult with no right to rent check.
func (j *Journey) ChecksToConfirm() (all []core.ID) {
	for _, b := range j.beds {
		isOpen := b.State.In(core.StateConfirmed, core.StateArrived) && !b.Stopped
		if isOpen && b.InHome && !b.RightToRent && cmp.Or(b.ArrivedOn, b.Dates.From) < j.Inherited {
			all = append(all, b.Booking)
		}
	}
	return all
}

// AwaitsConfirmation reports whether the reader is asked what was done for this guest before Settle.
func (j *Journey) AwaitsConfirmation() bool {
	if !j.unconfirmed || !j.Leads || j.Stopped || !j.HasStarted(firstCall) {
		return false
	}
	lacksPackOrCall := slices.ContainsFunc(j.Steps, func(s PlannedStep) bool { return s.NotRecorded && slices.Contains(comesWithBed, s.Key) })
	return lacksPackOrCall || len(j.ChecksToConfirm()) > 0
}
