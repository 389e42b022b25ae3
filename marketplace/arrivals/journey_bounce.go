package arrivals

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// StepPackBounced is the tick that follows a pack's if it did not reach the guest. It is on no list of steps.
const StepPackBounced = "pack_bounced"

const notDelivered = "the last email to them was not delivered"

// markedWithin is how many days after sending a first pack someone may mark it as sent.
const markedWithin = 3

func packBounced(l *core.JourneyLog) bool { return l.AfterPack(StepPackBounced) != nil }

// PackBounce returns the command that records that an email to the guest came back. at is zero if the time is not known.
// The command is nil unless the email could have had the pack that counts as sent.
func PackBounce(v command.View, a *core.Arrival, at core.Instant) (command.Command, error) {
	if a.Closed || a.PackSent() == 0 || packBounced(&a.Journey) {
		return nil, nil
	}
	past, err := command.PastOf(command.WithPast(v))
	if err != nil {
		return nil, err
	}
	history, err := past.History(a.ID)
	if err != nil {
		return nil, err
	}
	var sent []core.Date // since a pack was last undone
	for _, e := range history {
		tick, ok := e.Fact.(*core.StepTicked)
		switch {
		case !ok || tick.Step != core.StepPack && tick.Step != StepPackBounced:
		case tick.Step == core.StepPack && tick.State == core.StepDone:
			sent = append(sent, tick.On)
		case e.Clock.Instant() >= at: // this report has been dealt with
			return nil, nil
		case tick.Step == core.StepPack:
			sent = nil
		}
	}
	if len(sent) == 0 {
		return nil, nil
	}
	day, isFirst := core.DateOf(v.Now()), len(sent) == 1
	if !at.IsZero() {
		day = at.Date()
	}
	switch last := slices.Max(sent); {
	case last > day+markedWithin, last > day && !isFirst: // it was an earlier email
		return nil, nil
	case isFirst && day <= a.Facts.At.Date():
		return TickStep{Arrival: a.ID, Step: core.StepPack, State: core.StepOpen}, nil
	}
	// Undoing the tick would lose the pack that they do have, and the task for an update.
	return TickStep{Arrival: a.ID, Step: StepPackBounced, State: core.StepDone, Again: true}, nil
}
