package arrivals

import (
	"fmt"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Tries counts the phone calls that nobody answered since someone was last reached.
type Tries struct {
	Count int
	Last  core.Instant
}

// Words returns "No answer at 14:05." or "No answer 2 times, most recently on 9 March at 14:05." It is empty without tries.
func (t Tries) Words(today core.Date) string {
	layout := "at 15:04."
	if t.Last.Date() != today {
		layout = "on 2 January at 15:04."
	}
	switch when := t.Last.Time().In(core.London).Format(layout); t.Count {
	case 0:
		return ""
	case 1:
		return "No answer " + when
	default:
		return fmt.Sprintf("No answer %d times, most recently %s", t.Count, when)
	}
}

// Latest is [Tries.Words] for a list, which only has room for the last call: "No answer at 14:05".
func (t Tries) Latest(today core.Date) string {
	t.Count = min(t.Count, 1)
	return strings.TrimSuffix(t.Words(today), ".")
}

// IsCheckIn reports whether the step is a conversation with the newcomer.
func (s *JourneyStep) IsCheckIn() bool { return core.IsCheckIn(s.Key) }

func triesIn(l *core.JourneyLog, ticks map[string][]core.Authored[core.StepTicked]) (t Tries) {
	for _, call := range l.Unanswered(ticks) {
		at, _ := call.Fact.UnansweredAt()
		t.Count, t.Last = t.Count+1, max(t.Last, at)
	}
	return t
}

// RecordNoAnswer records that an arrival did not answer the phone. It does not count as contact.
type RecordNoAnswer struct {
	Arrival core.ID
	Remove  bool // undoes the latest such call instead
}

// Decide implements [command.Command].
func (c RecordNoAnswer) Decide(v command.View) ([]core.Draft, error) {
	a, err := lookedAfter(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	if err := refuseIfClosed(v, a, true); err != nil {
		return nil, err
	}
	tick := core.StepTicked{Step: core.NoAnswerKey + v.Now().In(core.London).Format(core.NoAnswerClock), State: core.StepDone, On: core.DateOf(v.Now())}
	fact := &core.StepTicked{Arrival: a.ID}
	if c.Remove {
		ticks, err := a.Journey.ReadTicks(v.Opened)
		if err != nil {
			return nil, err
		}
		calls := a.Journey.Unanswered(ticks)
		if len(calls) == 0 {
			return nil, core.Errorf(core.Invalid, "There is no unanswered call to undo.")
		}
		last := calls[len(calls)-1]
		tick, fact.Undoes = last.Fact, []core.Ref{last.Ref}
		tick.State = core.StepOpen
	}
	return SealAnew(v, a, fact, tickFields(&tick))
}

// Undo implements [command.Undoable].
func (c RecordNoAnswer) Undo(command.Receipt) (command.Command, bool) {
	return RecordNoAnswer{Arrival: c.Arrival, Remove: true}, !c.Remove
}

// NoAnswerWays returns the ways to record an unanswered call, and to undo the latest one.
func (j *Journey) NoAnswerWays() []command.Way {
	ways := []command.Way{{Label: "No answer", Do: RecordNoAnswer{Arrival: j.Arrival}}}
	if j.Tries.Count > 0 {
		ways = append(ways, command.Way{Label: "Undo no answer", Do: RecordNoAnswer{Arrival: j.Arrival, Remove: true}})
	}
	return ways
}
