package marketplace

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/written"
)

// A call for help asks volunteers in turn with the entries of a call for a bed. Its List holds offers, and its With the
// pairing that it replaces, if any. Package match decides who is asked.

// MaxCallList is how many rooms or offers a call can list.
const MaxCallList = maxCallList

// TurnHours returns the working hours that each host or volunteer has to answer.
func TurnHours(needed, today Date) int {
	if needed < today+callSoon {
		return 24
	}
	return 48
}

// EndOfTurn returns when the next host or volunteer is asked. Close to the day it is needed, that is at once.
func EndOfTurn(asked Instant, hours int, needed Date) Instant {
	end := min(afterWorkingHours(asked, hours), startOf(needed-callUrgent))
	if end == startOf(end.Date()) {
		end -= 60 // people read 00:00 as the end of that day
	}
	return max(asked, end)
}

// EndOfStandby returns when other leads' computers stop waiting for the one that began a call. since is when the call
// last had something to do.
func EndOfStandby(v View, began DeviceID, org string, since Instant, needed Date) Instant {
	now := InstantOf(v.Now())
	if actor, ok := v.System().ActorOf(began); !ok || !v.System().actsFor(actor, org, now.Date()) {
		return now
	}
	return min(since+callStandby, max(since+callHour, startOf(needed-callUrgent)))
}

// MatchFacts is what matching may use of an arrival.
type MatchFacts struct {
	Facts    ArrivalFacts // with their sealed values
	Personal Personal
	Readable bool
	Answers  Answers
	Team     [teamRoles]TeamMember // only those who were named
	HasBuddy bool                  // outside Settle, or needs none, going by their journey
}

// MatchFacts opens what can be read of the arrival here.
func (a *Arrival) MatchFacts(open func(Ref) (map[Field]string, error)) (m MatchFacts, err error) {
	opened, err := a.Opened(open)
	if err != nil {
		return m, err
	}
	m.Facts, m.Personal = a.Facts.Unsealed(opened), PersonalOf(opened)
	_, m.Readable = opened[FieldGivenName]
	for role := range teamRoles {
		if m.Team[role], err = a.journey.readMember(open, role); err != nil {
			return m, err
		}
	}
	m.HasBuddy = slices.ContainsFunc(a.journey.ticks, func(t signed[StepTicked]) bool {
		return t.fact.Step == "buddy_named" && (t.fact.State == StepDone || t.fact.State == StepNotNeeded)
	})
	m.Answers, err = a.journey.readAnswers(open)
	return m, err
}

// Outdates reports whether a pickup was requested for another time or airport than the arrival's landing now.
func (a *Arrival) Outdates(p *Pairing) bool {
	return (&plan{arrival: a}).elsewhere(&PlannedPickup{At: p.Facts.At, Asked: p.AskedAt})
}

// IsConfidentialHelp reports whether an offer's title describes psychological support or wellbeing coaching. Those are
// never suggested, because every computer can see a pairing.
func IsConfidentialHelp(title string) bool {
	title = written.Fold(title)
	words := []string{"wellbeing", "well being", "psychological", "counselling", "mental health support", "confidential"}
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(title, word) })
}
