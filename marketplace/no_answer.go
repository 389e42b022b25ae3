package marketplace

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Tries counts the phone calls that nobody answered since someone was last reached.
type Tries struct {
	Count int
	Last  Instant
}

// Words returns "No answer at 14:05." or "No answer 2 times, most recently on 9 March at 14:05." It is empty without tries.
func (t Tries) Words(today Date) string {
	layout := "at 15:04."
	if t.Last.Date() != today {
		layout = "on 2 January at 15:04."
	}
	switch when := t.Last.Time().In(London).Format(layout); t.Count {
	case 0:
		return ""
	case 1:
		return "No answer " + when
	default:
		return fmt.Sprintf("No answer %d times, most recently %s", t.Count, when)
	}
}

// Latest is [Tries.Words] for a list, which only has room for the last call: "No answer at 14:05".
func (t Tries) Latest(today Date) string {
	t.Count = min(t.Count, 1)
	return strings.TrimSuffix(t.Words(today), ".")
}

// RecordUnanswered records that a host or volunteer did not answer the phone, or undoes that. They still need to be told.
type RecordUnanswered NoticeUnanswered

// Decide implements [Command].
func (c RecordUnanswered) Decide(v View) ([]Draft, error) {
	// Whoever can record a call can record an attempt.
	if _, err := (RecordNotices{{Key: c.Key, Outcome: NoticePhoned}}).Decide(v); err != nil {
		return nil, err
	}
	return []Draft{{Fact: (*NoticeUnanswered)(&c)}}, nil
}

// Undo implements [Undoable].
func (c RecordUnanswered) Undo(r Receipt) (Command, bool) {
	return RecordUnanswered{Key: c.Key, Undoes: SubjectOf(r.Refs[0])}, c.Undoes.IsZero()
}

// An arrival's unanswered call is a private tick, so that it is encrypted, passed on and erased like one. A tick has
// only a day, so its key holds the time. No journey has such a step, and older versions pass over it.
const (
	noAnswerKey   = "no_answer_at_"
	noAnswerClock = "1504"
)

// unansweredAt returns the time of the call, if the tick records one.
func (f *StepTicked) unansweredAt() (Instant, bool) {
	clock, ok := strings.CutPrefix(f.Step, noAnswerKey)
	if !ok || f.State != StepDone {
		return 0, false
	}
	at, err := time.ParseInLocation(time.DateOnly+noAnswerClock, f.On.String()+clock, London)
	return InstantOf(at), err == nil
}

// IsCheckIn reports whether the step is a conversation with the newcomer.
func (s *JourneyStep) IsCheckIn() bool { return isCheckIn(s.Key) }

func isCheckIn(key string) bool { return strings.HasPrefix(key, "checkin_") }

// unanswered returns the calls since the last contact, oldest first. ticks is from readTicks.
func (l *journeyLog) unanswered(ticks map[string][]signed[StepTicked]) (calls []signed[StepTicked]) {
	var events []signed[StepTicked]
	for key, some := range ticks {
		if strings.HasPrefix(key, noAnswerKey) {
			events = append(events, some...)
		}
	}
	if events == nil {
		return nil
	}
	for key, some := range ticks {
		if key == DayHeard || isCheckIn(key) {
			events = append(events, some...)
		}
	}
	position := func(t signed[StepTicked]) int {
		return slices.IndexFunc(l.ticks, func(x signed[StepTicked]) bool { return x.ref == t.ref })
	}
	slices.SortFunc(events, func(x, y signed[StepTicked]) int { return position(x) - position(y) })
	for _, t := range events {
		if _, missed := t.fact.unansweredAt(); missed {
			calls = append(calls, t)
		} else if t.fact.Step == DayHeard && t.fact.State == StepPlanned || isCheckIn(t.fact.Step) && t.fact.State == StepDone {
			calls = slices.DeleteFunc(calls, func(call signed[StepTicked]) bool { return call.fact.On <= t.fact.On })
		}
	}
	return calls
}

func (l *journeyLog) tries(ticks map[string][]signed[StepTicked]) (t Tries) {
	for _, call := range l.unanswered(ticks) {
		at, _ := call.fact.unansweredAt()
		t.Count, t.Last = t.Count+1, max(t.Last, at)
	}
	return t
}

// RecordNoAnswer records that an arrival did not answer the phone. It does not count as contact.
type RecordNoAnswer struct {
	Arrival ID
	Remove  bool // undoes the latest such call instead
}

// Decide implements [Command].
func (c RecordNoAnswer) Decide(v View) ([]Draft, error) {
	a, err := lookedAfter(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	if err := a.refuseIfClosed(v, true); err != nil {
		return nil, err
	}
	tick := StepTicked{Step: noAnswerKey + v.Now().In(London).Format(noAnswerClock), State: StepDone, On: DateOf(v.Now())}
	fact := &StepTicked{Arrival: a.ID}
	if c.Remove {
		ticks, err := a.journey.readTicks(v.Opened)
		if err != nil {
			return nil, err
		}
		calls := a.journey.unanswered(ticks)
		if len(calls) == 0 {
			return nil, Errorf(Invalid, "There is no unanswered call to undo.")
		}
		last := calls[len(calls)-1]
		tick, fact.Undoes = last.fact, []Ref{last.ref}
		tick.State = StepOpen
	}
	return a.sealAnew(v, fact, tick.sealed())
}

// Undo implements [Undoable].
func (c RecordNoAnswer) Undo(Receipt) (Command, bool) {
	return RecordNoAnswer{Arrival: c.Arrival, Remove: true}, !c.Remove
}

// NoAnswerWays returns the ways to record an unanswered call, and to undo the latest one.
func (j *Journey) NoAnswerWays() []Way {
	ways := []Way{{Label: "No answer", Do: RecordNoAnswer{Arrival: j.Arrival}}}
	if j.Tries.Count > 0 {
		ways = append(ways, Way{Label: "Undo no answer", Do: RecordNoAnswer{Arrival: j.Arrival, Remove: true}})
	}
	return ways
}
