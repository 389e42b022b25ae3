package core

import (
	"slices"
	"strings"
	"time"
)

// Leaving is stored as ticks, which older versions pass over. The day is plain, so that every computer can count it.
const (
	LeftKey            = "left_the_trust"
	LeftReasonKey      = "left_the_trust_because"
	FieldLeavingReason = Field(222)
)

// LeftOn returns the day on which they left their trust. It is zero if that is not recorded, or they never arrived.
func (a *Arrival) LeftOn() (on Date) {
	if !a.Closed || a.Reason != ReasonLeft {
		return 0
	}
	for _, t := range a.Journey.Ticks {
		if t.Fact.Step == LeftKey && t.Fact.On >= a.Facts.At.Date() {
			on = t.Fact.On
		}
	}
	return on
}

// Days of a journey that are no steps. [arrivals.TickStep] sets them with [StepPlanned].
const (
	DayStart        = "start"        // the first working day
	DayRegistration = "registration" // with the professional regulator
	DayChildren     = "children"     // their arrival
	DayHeard        = "heard"        // lead or pastoral person last heard from the newcomer
	DayAway         = "away"         // no contact is expected until then
)

// PackSent returns when the pack was last marked as sent. It is zero if it has not been, or if that was undone.
func (a *Arrival) PackSent() Clock {
	for _, t := range slices.Backward(a.Journey.Ticks) {
		if t.Fact.Step != StepPack {
			continue
		}
		if t.Fact.State == StepDone {
			return t.Clock
		}
		break
	}
	return 0
}

// PackWarning says that a pack may have gone to the wrong email address, if one is replaced before the stay is over.
// The pack still counts as sent, because a journey cannot tell a corrected address from a first one.
func (a *Arrival) PackWarning(was, is string, today Date) string {
	over := a.Closed || today > a.Facts.At.Date()+Date(a.Facts.Nights)
	if a.PackSent() == 0 || over || was == "" || strings.EqualFold(was, is) {
		return ""
	}
	return "Their arrival pack has already been marked as sent. If it went to " + was + ", they may not have received it. " +
		"Check with them, or send the pack again."
}

// StepInUK is the tick that marks someone as already in the UK. It is plain, so that reports can leave out their pickup
// without reading their route. Older versions pass over it.
const StepInUK = "already_in_uk"

// InUK reports whether this new colleague already lives here, so that [ArrivalFacts.At] is their first working day or first
// night. Recording an airport overrules it.
func (a *Arrival) InUK() bool {
	return a.Facts.Airport == "" && slices.ContainsFunc(a.Journey.Ticks, func(t Authored[StepTicked]) bool {
		return t.Fact.Step == StepInUK && t.Fact.State == StepDone
	})
}

// OnlyStartsWork reports whether [ArrivalFacts.At] is a first working day, which says nothing about when they move in.
func (a *Arrival) OnlyStartsWork() bool {
	return a.InUK() && slices.ContainsFunc(a.Journey.Ticks, func(t Authored[StepTicked]) bool {
		return t.Fact.Step == DayStart && t.Fact.On == a.Facts.At.Date()
	})
}

// BillKey starts the ticks that follow a sent pack's, and have its bills. Older versions pass over them.
const BillKey = "pack_bill_"

// HasSentBill reports whether the last pack recorded what the guest pays. None from before 0.12.0 did.
func (a *Arrival) HasSentBill() bool { return a.Journey.AfterPack(BillKey) != nil }

// StepPack is the step that sending the arrival pack ticks.
const StepPack = "pack_sent"

// AfterPack returns the ticks that follow the last pack's and have a prefix, without it.
func (l *JourneyLog) AfterPack(prefix string) (steps []string) {
	for _, t := range slices.Backward(l.Ticks) {
		if t.Fact.Step == StepPack {
			break
		}
		if rest, ok := strings.CutPrefix(t.Fact.Step, prefix); ok {
			steps = slices.Insert(steps, 0, rest)
		}
	}
	return steps
}

// An arrival's unanswered call is a private tick, so that it is encrypted, passed on and erased like one. A tick has
// only a day, so its key holds the time. No journey has such a step, and older versions pass over it.
const (
	NoAnswerKey   = "no_answer_at_"
	NoAnswerClock = "1504"
)

// UnansweredAt returns the time of the call, if the tick records one.
func (f *StepTicked) UnansweredAt() (Instant, bool) {
	clock, ok := strings.CutPrefix(f.Step, NoAnswerKey)
	if !ok || f.State != StepDone {
		return 0, false
	}
	at, err := time.ParseInLocation(time.DateOnly+NoAnswerClock, f.On.String()+clock, London)
	return InstantOf(at), err == nil
}

// IsCheckIn reports whether a step's key begins with "checkin_".
func IsCheckIn(key string) bool { return strings.HasPrefix(key, "checkin_") }

// Unanswered returns the calls since the last contact, oldest first. ticks is from [JourneyLog.ReadTicks].
func (l *JourneyLog) Unanswered(ticks map[string][]Authored[StepTicked]) (calls []Authored[StepTicked]) {
	var events []Authored[StepTicked]
	for key, some := range ticks {
		if strings.HasPrefix(key, NoAnswerKey) {
			events = append(events, some...)
		}
	}
	if events == nil {
		return nil
	}
	for key, some := range ticks {
		if key == DayHeard || IsCheckIn(key) {
			events = append(events, some...)
		}
	}
	position := func(t Authored[StepTicked]) int {
		return slices.IndexFunc(l.Ticks, func(x Authored[StepTicked]) bool { return x.Ref == t.Ref })
	}
	slices.SortFunc(events, func(x, y Authored[StepTicked]) int { return position(x) - position(y) })
	for _, t := range events {
		if _, missed := t.Fact.UnansweredAt(); missed {
			calls = append(calls, t)
		} else if t.Fact.Step == DayHeard && t.Fact.State == StepPlanned || IsCheckIn(t.Fact.Step) && t.Fact.State == StepDone {
			calls = slices.DeleteFunc(calls, func(call Authored[StepTicked]) bool { return call.Fact.On <= t.Fact.On })
		}
	}
	return calls
}
