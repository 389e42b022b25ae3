package marketplace

import (
	"regexp"
	"slices"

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
	if m, err = a.BriefMatchFacts(open); err == nil {
		m.Answers, err = a.Answers(open)
	}
	return m, err
}

// Answers opens what can be read of their questionnaire here.
func (a *Arrival) Answers(open func(Ref) (map[Field]string, error)) (Answers, error) {
	return a.journey.readAnswers(open)
}

// BriefMatchFacts leaves out the encrypted answers, which are a third of the work.
func (a *Arrival) BriefMatchFacts(open func(Ref) (map[Field]string, error)) (m MatchFacts, err error) {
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
	m.Answers, err = a.journey.readAnswers(openNothing)
	return m, err
}

// Outdates reports whether a pickup was requested for another time or airport than the arrival's landing now.
func (a *Arrival) Outdates(p *Pairing) bool {
	return (&plan{arrival: a}).elsewhere(&PlannedPickup{At: p.Facts.At, Asked: p.AskedAt})
}

// broadTopic is sensitive only as the subject of help. Elsewhere it may be a specialty or a name.
const broadTopic = `((mental |sexual )?health|cancer|disability|pregnancy|alcohol|drugs?|therapy|faith|religion|religious|spiritual|trans)`

var (
	sensitiveTopic = regexp.MustCompile(`well ?being|psychological|counsell?(ing|or)|confidential|` +
		`\b(lgb\w*|gay|lesbian|bisexual|transgender|queer|sexuality|sexual orientation|gender identity|bereave\w+|grief|` +
		`hiv|menopause|depression|abuse|domestic violence|debts?|addictions?|gambling|chaplain\w*|prayer groups?|asylum)\b|` +
		`\b` + broadTopic + ` (support|advice|help|group|problem|issue|condition|first aid)|(^|\b(my|her|his|their|help with) )` + broadTopic + `$`)
	specialistJob = regexp.MustCompile(`\b(health|cancer|disability|therapy|hiv|bereavement|addictions?) (nurs|midwi|support worker)`)
)

// IsConfidentialHelp reports whether an offer's title or a wish describes sensitive help, such as with health, sexuality
// or debt. Every computer can see a pairing, so such help belongs in the directory.
func IsConfidentialHelp(title string) bool {
	return sensitiveTopic.MatchString(specialistJob.ReplaceAllString(written.Fold(title), ""))
}
