package safety

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

// withRemindersToBook adds a reminder for each bed that is marked as arranged while no room can be requested for its guest.
// Its host is not paid until the stay is booked.
func withRemindersToBook(v command.View, drafts []core.Draft) ([]core.Draft, error) {
	all := slices.Clip(drafts)
	for _, draft := range drafts {
		step, isStep := draft.Fact.(*core.ArrivalStep)
		if !isStep || step.Step != core.GapSteps[core.GapBed] || step.State != core.StepNotNeeded {
			continue
		}
		reminder, err := reminderToBook(v, step)
		if err != nil && !command.IsRefusal(err) { // no rule about notes may keep her from a bed
			return nil, err
		}
		all = append(all, reminder...)
	}
	return all, nil
}

func reminderToBook(v command.View, bed *core.ArrivalStep) ([]core.Draft, error) {
	traceable, err := Guards{}.Traceable(v, bed.Arrival)
	if !traceable {
		return nil, err
	}
	guest, err := v.Arrival(bed.Arrival)
	if err != nil || diary.HasArrangedBed(guest, bed.Days.From) { // only its address or last night is being changed
		return nil, err
	}
	return diary.ToBook(guest.ID, bed.Days.From, core.DateOf(v.Now())).Decide(v)
}
