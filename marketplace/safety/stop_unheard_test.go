package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func TestStoppingAGuestsLeadNamesALeadWhoHasNotBeenHeardFrom(t *testing.T) {
	s := newScheme(t)
	stopped, quiet := s.Join("Sid Stopped", "RA2", core.RoleLead), s.Join("Quiet Lead", "RA2", core.RoleLead)
	s.lea.Do(arrivals.NameTeam{Arrival: s.ada, Role: core.TeamLead, Person: stopped.Person})
	s.cora.Do(safety.StopPlacements{Subject: stopped.Person})
	s.keepAway(s.lea, command.Tie{Guest: s.ada, Person: stopped.Person, Open: true})
	warning := s.attention(s.lea).Unheard[s.ada]
	expect.Contains(t, warning, "cannot confirm that the stop has reached Quiet Lead.")
	expect.Equal(t, all(s, s.cora, safety.UnheardWarnings), []string{warning})
	expect.Equal(t, len(s.attention(s.otto).Unheard), 0, "a lead at another trust")
	expect.Equal(t, len(s.attention(stopped).Unheard), 0)

	quiet.DoSafetyDuties()
	expect.Equal(t, len(s.attention(s.lea).Unheard), 0)
	expect.Len(t, all(s, s.cora, safety.UnheardWarnings), 0)
}
