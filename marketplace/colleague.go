package marketplace

import (
	"cmp"
	"strings"
)

// RecordColleague records or corrects somebody who wants a mentor, a coach or other help, and has no flight or stay.
// [CloseArrival] and [EraseSubject] work on the record.
type RecordColleague struct {
	Colleague        ID     // zero for a new record
	Org, Site, Group string // Org empty is the actor's
	Languages        []string
	Personal         Personal
	Manager          string // who is never suggested
	ContactBy        string
	MatchBy          string // see [FieldMatchBy]
}

// Decide implements [Command].
func (c RecordColleague) Decide(v View) ([]Draft, error) {
	if strings.TrimSpace(c.Personal.Given+c.Personal.Family) == "" {
		return nil, Errorf(Invalid, "Enter the colleague’s name.").On("name")
	}
	const alias = "A colleague"
	facts := ArrivalFacts{Org: c.Org, Site: c.Site, Group: cmp.Or(c.Group, groupOther), Languages: c.Languages, At: InstantOf(v.Now())}
	id := SubjectOf(v.Next(0))
	var save Command = RecordArrival{Facts: facts, Alias: alias, Personal: c.Personal}
	if !c.Colleague.IsZero() {
		a, err := v.Arrival(c.Colleague)
		if err != nil || !a.Resident {
			return nil, cmp.Or(err, error(Errorf(Invalid, "This person is an arrival. Change their details on the Arrivals page.")))
		}
		id, facts.At = a.ID, a.Facts.At
		save = ChangeArrival{Arrival: id, Facts: facts, Alias: alias, Personal: &c.Personal}
	}
	drafts, err := Batch{Commands: []Command{
		save,
		NameTeam{Arrival: id, Role: TeamManager, Name: c.Manager},
		RecordAnswers{Arrival: id, Texts: map[Field]string{FieldContactBy: c.ContactBy, FieldMatchBy: c.MatchBy}},
	}}.Decide(v)
	if err != nil {
		return nil, err
	}
	if birth, ok := drafts[0].Fact.(*ArrivalRecorded); ok {
		drafts[0].Fact = (*ColleagueRecorded)(birth)
	}
	return drafts, nil
}
