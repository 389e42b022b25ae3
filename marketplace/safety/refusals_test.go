package safety_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

func TestARefusalSaysWhatIsWrong(t *testing.T) {
	s := newScheme(t)
	open, closed := s.report(safety.KindMoney), s.report(safety.KindHome)
	s.do(s.lea, safety.CloseIncident{Incident: closed, Outcome: "Repaired."})
	s.do(s.lea, arrivals.NameTeam{Arrival: s.ada, Role: core.TeamPastoral, Person: s.vic.Person})
	request, unknown := s.lea.Request(s.room, s.lea.Arrival(), s.Stay(40, 14)), core.ID{9}
	answers := func(edit func(*safety.Answers)) safety.Answers {
		a := s.answers(core.SideGuest, core.WishYes)
		edit(&a)
		return a
	}
	hana := []core.ID{s.hana.Person}
	for name, c := range map[string]struct {
		by      *markettest.Device
		command command.Command
		says    string
	}{
		"checks for nobody":   {s.lea, checks(hostChecks), "at least 1 person"},
		"no checks":           {s.lea, checks(0, s.hana), "at least 1 check"},
		"an unknown person":   {s.lea, safety.Approve{People: []core.ID{unknown}, Checks: hostChecks}, "cannot find this person"},
		"someone else's room": {s.lea, safety.Approve{People: hana, Checks: hostChecks, Room: unknown}, "own rooms"},
		"an empty policy":     {s.cora, safety.Policy{}, "at least 1 check each"},
		"visits for drivers":  {s.cora, safety.Policy{Host: hostChecks, Volunteer: hostChecks, Driver: hostChecks}, "only for hosts"},
		"from neither side":   {s.lea, answers(func(a *safety.Answers) { a.From = 9 }), "the guest or the host"},
		"from another guest":  {s.lea, answers(func(a *safety.Answers) { a.Guest = unknown }), "who is in this booking"},
		"an unknown rating":   {s.lea, answers(func(a *safety.Answers) { a.Going = "grand" }), "well, OK or badly"},
		"neither yes nor no":  {s.lea, answers(func(a *safety.Answers) { a.Again = 9 }), "doing it again"},
		"before the stay":     {s.lea, answers(func(a *safety.Answers) { a.Booking = request }), "has not been confirmed"},
		"a pastoral contact":  {s.vic, s.answers(core.SideGuest, core.WishYes), "report a problem instead"},
		"a report on nothing": {s.lea, safety.Report{}, "Choose the one"},
		"a report of no type": {s.lea, safety.Report{Booking: s.booking, Text: "Damp."}, "type of problem"},
		"reporting oneself":   {s.lea, safety.Report{Person: s.lea.Person}, "about yourself"},
		"taking a closed one": {s.lea, safety.TakeIncident{Incident: closed}, "already been closed"},
		"reopening too soon":  {s.lea, safety.ReopenIncident{Incident: open, Text: "Again."}, "still open"},
		"sharing with a host": {s.lea, safety.ShareIncident{Incident: open, With: s.hana.Person}, "cannot share"},
		"stopping oneself":    {s.lea, safety.StopPlacements{Subject: s.lea.Person}, "with yourself"},
		"stopping a stranger": {s.lea, safety.StopPlacements{Subject: unknown}, "cannot find"},
		"resuming no stop":    {s.cora, safety.ResumePlacements{Subject: s.hana.Person, Note: "Fine."}, "have not been stopped"},
		"nothing to confirm":  {s.cora, safety.ConfirmComputers{Person: s.lea.Person}, "no computer for you to confirm"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := c.by.Try(c.command)
			expect.Contains(t, fmt.Sprint(err), c.says)
		})
	}
}

// drafted is a command that has already decided, so that only the guard is tested.
type drafted core.Draft

func (d drafted) Decide(command.View) ([]core.Draft, error) { return []core.Draft{core.Draft(d)}, nil }

func TestAGuestAtRiskIsNotErased(t *testing.T) {
	s := newScheme(t)
	erase := drafted{Fact: &core.ArrivalErased{Arrival: s.ada}}
	id := s.report(safety.KindSafety)
	expect.Contains(t, s.refused(s.lea, erase, core.Refused), "Close the incident first")
	s.do(s.lea, safety.CloseIncident{Incident: id, Outcome: "She has moved."})
	expect.Len(t, all(s, s.lea, safety.Guards{}.Guard(erase).Decide), 1)
}
