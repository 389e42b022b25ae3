package marketplace

import "slices"

// StepPackBounced is the tick that follows a pack's if it did not reach the guest. It is on no list of steps.
const StepPackBounced = "pack_bounced"

const notDelivered = "the last email to them was not delivered"

// markedWithin is how many days after sending a first pack someone may mark it as sent.
const markedWithin = 3

func (l *journeyLog) packBounced() bool { return l.afterPack(StepPackBounced) != nil }

// PackBounce returns the command that records that an email to the guest came back. at is zero if the time is not known.
// The command is nil unless the email could have had the pack that counts as sent.
func (a *Arrival) PackBounce(v View, at Instant) (Command, error) {
	if a.Closed || a.PackSent() == 0 || a.journey.packBounced() {
		return nil, nil
	}
	past, err := pastOf(withPast(v))
	if err != nil {
		return nil, err
	}
	history, err := past.History(a.ID)
	if err != nil {
		return nil, err
	}
	var sent []Date // since a pack was last undone
	for _, e := range history {
		tick, ok := e.Fact.(*StepTicked)
		switch {
		case !ok || tick.Step != StepPack && tick.Step != StepPackBounced:
		case tick.Step == StepPack && tick.State == StepDone:
			sent = append(sent, tick.On)
		case e.Clock.Instant() >= at: // this report has been dealt with
			return nil, nil
		case tick.Step == StepPack:
			sent = nil
		}
	}
	if len(sent) == 0 {
		return nil, nil
	}
	day, isFirst := DateOf(v.Now()), len(sent) == 1
	if !at.IsZero() {
		day = at.Date()
	}
	switch last := slices.Max(sent); {
	case last > day+markedWithin, last > day && !isFirst: // it was an earlier email
		return nil, nil
	case isFirst && day <= a.Facts.At.Date():
		return TickStep{Arrival: a.ID, Step: StepPack, State: StepOpen}, nil
	}
	// Undoing the tick would lose the pack that they do have, and the task for an update.
	return TickStep{Arrival: a.ID, Step: StepPackBounced, State: StepDone, Again: true}, nil
}
