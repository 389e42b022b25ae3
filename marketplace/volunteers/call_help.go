package volunteers

import (
	"regexp"
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// A call for help asks volunteers in turn with the entries of a call for a bed. Its List holds offers, and its With the
// pairing that it replaces, if any.

// MaxCallList is how many rooms or offers a call can list.
const MaxCallList = core.MaxCallList

// TurnHours returns the working hours that each host or volunteer has to answer.
func TurnHours(needed, today core.Date) int {
	if needed < today+command.CallSoon {
		return 24
	}
	return 48
}

// EndOfTurn returns when the next host or volunteer is asked. Close to the day it is needed, that is at once.
func EndOfTurn(asked core.Instant, hours int, needed core.Date) core.Instant {
	end := min(command.AfterWorkingHours(asked, hours), core.StartOf(needed-command.CallUrgent))
	if end == core.StartOf(end.Date()) {
		end -= 60 // people read 00:00 as the end of that day
	}
	return max(asked, end)
}

// EndOfStandby returns when other leads' computers stop waiting for the one that began a call. since is when the call
// last had something to do.
func EndOfStandby(v command.View, began core.DeviceID, org string, since core.Instant, needed core.Date) core.Instant {
	now := core.InstantOf(v.Now())
	if actor, ok := v.System().ActorOf(began); !ok || !v.System().ActsFor(actor, org, now.Date()) {
		return now
	}
	return min(since+command.CallStandby, max(since+command.CallHour, core.StartOf(needed-command.CallUrgent)))
}

// MatchFacts is what matching may use of an arrival.
type MatchFacts struct {
	Facts    core.ArrivalFacts // with their sealed values
	Personal core.Personal
	Readable bool
	Answers  guests.Answers
	Team     [core.TeamRoles]core.TeamMember // only those who were named
	HasBuddy bool                            // outside Settle, or needs none, going by their journey
}

// ArrivalMatchFacts opens what can be read of the arrival here.
func ArrivalMatchFacts(a *core.Arrival, open func(core.Ref) (map[core.Field]string, error)) (m MatchFacts, err error) {
	if m, err = BriefMatchFacts(a, open); err == nil {
		m.Answers, err = Answers(a, open)
	}
	return m, err
}

// Answers opens what can be read of their questionnaire here.
func Answers(a *core.Arrival, open func(core.Ref) (map[core.Field]string, error)) (guests.Answers, error) {
	return guests.ReadAnswers(&a.Journey, open)
}

// BriefMatchFacts leaves out the encrypted answers, which are a third of the work.
func BriefMatchFacts(a *core.Arrival, open func(core.Ref) (map[core.Field]string, error)) (m MatchFacts, err error) {
	opened, err := a.Opened(open)
	if err != nil {
		return m, err
	}
	m.Facts, m.Personal = a.Facts.Unsealed(opened), guests.PersonalOf(opened)
	_, m.Readable = opened[core.FieldGivenName]
	for role := range core.TeamRoles {
		if m.Team[role], err = a.Journey.ReadMember(open, role); err != nil {
			return m, err
		}
	}
	m.HasBuddy = slices.ContainsFunc(a.Journey.Ticks, func(t core.Signed[core.StepTicked]) bool {
		return t.Fact.Step == "buddy_named" && (t.Fact.State == core.StepDone || t.Fact.State == core.StepNotNeeded)
	})
	m.Answers, err = guests.ReadAnswers(&a.Journey, guests.OpenNothing)
	return m, err
}

// Outdates reports whether a pickup was requested for another time or airport than the arrival's landing now.
func Outdates(a *core.Arrival, p *core.Pairing) bool {
	return (&guests.Plan{Arrival: a}).Elsewhere(&core.PlannedPickup{At: p.Facts.At, Asked: p.AskedAt})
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
