package volunteers

import (
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// MatchFacts is what matching may use of an arrival.
type MatchFacts struct {
	Facts    core.ArrivalFacts // with their sealed values
	Personal core.Personal
	Readable bool
	Answers  guests.Answers
	Team     [core.TeamRoles]core.TeamMember // only those who were named
	HasBuddy bool                            // outside Settle, or needs none, going by their journey
}

// MatchFactsOf opens what can be read of the arrival here.
func MatchFactsOf(a *core.Arrival, open func(core.Ref) (map[core.Field]string, error)) (m MatchFacts, err error) {
	if m, err = BriefMatchFactsOf(a, open); err == nil {
		m.Answers, err = AnswersOf(a, open)
	}
	return m, err
}

// AnswersOf opens what can be read of their questionnaire here.
func AnswersOf(a *core.Arrival, open func(core.Ref) (map[core.Field]string, error)) (guests.Answers, error) {
	return guests.ReadAnswers(&a.Journey, open)
}

// BriefMatchFactsOf leaves out the encrypted answers, which are a third of the work.
func BriefMatchFactsOf(a *core.Arrival, open func(core.Ref) (map[core.Field]string, error)) (m MatchFacts, err error) {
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
	m.HasBuddy = slices.ContainsFunc(a.Journey.Ticks, func(t core.Authored[core.StepTicked]) bool {
		return t.Fact.Step == "buddy_named" && (t.Fact.State == core.StepDone || t.Fact.State == core.StepNotNeeded)
	})
	m.Answers, err = guests.ReadAnswers(&a.Journey, guests.OpenNothing)
	return m, err
}
