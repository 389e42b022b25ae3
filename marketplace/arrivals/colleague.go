package arrivals

import (
	"cmp"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// RecordColleague records or corrects somebody who wants a mentor, a coach or other help, and has no flight or stay.
// [CloseArrival] and [amend.EraseSubject] work on the record.
type RecordColleague struct {
	Colleague        core.ID // zero for a new record
	Org, Site, Group string  // Org empty is the actor's
	Languages        []string
	Personal         core.Personal
	Manager          string // who is never suggested
	ContactBy        string
	MatchBy          string // see [core.FieldMatchBy]
}

// Decide implements [command.Command].
func (c RecordColleague) Decide(v command.View) ([]core.Draft, error) {
	if strings.TrimSpace(c.Personal.Given+c.Personal.Family) == "" {
		return nil, core.Errorf(core.Invalid, "Enter the colleague’s name.").On("name")
	}
	const alias = "A colleague"
	facts := core.ArrivalFacts{Org: c.Org, Site: c.Site, Group: cmp.Or(c.Group, core.GroupOther), Languages: c.Languages, At: core.InstantOf(v.Now())}
	id := core.SubjectOf(v.Next(0))
	var save command.Command = RecordArrival{Facts: facts, Alias: alias, Personal: c.Personal}
	if !c.Colleague.IsZero() {
		a, err := v.Arrival(c.Colleague)
		if err != nil || !a.Resident {
			return nil, cmp.Or(err, error(core.Errorf(core.Invalid, "This person is an arrival. Change their details on the Arrivals page.")))
		}
		id, facts.At = a.ID, a.Facts.At
		save = ChangeArrival{Arrival: id, Facts: facts, Alias: alias, Personal: &c.Personal}
	}
	drafts, err := command.Batch{Commands: []command.Command{
		save,
		NameTeam{Arrival: id, Role: core.TeamManager, Name: c.Manager},
		RecordAnswers{Arrival: id, Texts: map[core.Field]string{core.FieldContactBy: c.ContactBy, core.FieldMatchBy: c.MatchBy}},
	}}.Decide(v)
	if err != nil {
		return nil, err
	}
	if birth, ok := drafts[0].Fact.(*core.ArrivalRecorded); ok {
		drafts[0].Fact = (*core.ColleagueRecorded)(birth)
	}
	return drafts, nil
}
