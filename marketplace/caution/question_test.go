package caution_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

func questionBefore(t *testing.T, user *markettest.Device, c command.Command) caution.Question {
	question, _, _ := caution.Load(t.Context(), user, c).FirstQuestion()
	return question
}

func TestAStoppedHostsNumberIsAQuestionForThoseWhoKnowOfTheStop(t *testing.T) {
	s := newScene(t, core.RoleHost)
	stopped := s.Join("Nora Field", "RA2", core.RoleHost|core.RoleLead)
	for _, host := range []*markettest.Device{s.host, stopped} {
		host.Do(amend.SetContact{Phone: new("07700 900101")})
	}
	approve := safety.Approve{People: []core.ID{s.host.Person}, Checks: safety.CheckIdentity}
	expect.Equal(t, questionBefore(t, s.lead, approve), 0)

	s.lead.Do(safety.StopPlacements{Subject: stopped.Person})
	shown := caution.Shown(s.confirm, caution.Load(t.Context(), s.lead, s.confirm).Sentences(caution.Read)...)
	for _, c := range []command.Command{approve, s.confirm, shown, command.Batch{Commands: []command.Command{approve}}} {
		expect.Equal(t, questionBefore(t, s.lead, c), caution.DifferentPerson, c)
		expect.Equal(t, questionBefore(t, stopped, c), 0, c)
	}

	s.lead.Do(safety.Approve{People: approve.People, Checks: safety.AllChecks, AllHomes: true})
	expect.Equal(t, questionBefore(t, s.lead, s.confirm), 0, "an approval records the answer")
}
