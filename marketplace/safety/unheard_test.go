package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

func TestStoppingAGuestsLeadNamesALeadWhoHasNotBeenHeardFrom(t *testing.T) {
	s := newScheme(t)
	stopped, quiet := s.Join("Sid Stopped", "RA2", m.RoleLead), s.Join("Quiet Lead", "RA2", m.RoleLead)
	s.lea.Do(m.NameTeam{Arrival: s.ada, Role: m.TeamLead, Person: stopped.Person})
	s.cora.Do(safety.StopPlacements{Subject: stopped.Person})
	s.keepAway(s.lea, m.Tie{Guest: s.ada, Person: stopped.Person, Open: true})
	warning := s.attention(s.lea).Unheard[s.ada]
	expect.Contains(t, warning, "cannot confirm that the stop has reached Quiet Lead.")
	expect.Equal(t, all(s, s.cora, safety.UnheardWarnings), []string{warning})
	expect.Equal(t, len(s.attention(s.otto).Unheard), 0, "a lead at another trust")
	expect.Equal(t, len(s.attention(stopped).Unheard), 0)

	quiet.DoSafetyDuties()
	expect.Equal(t, len(s.attention(s.lea).Unheard), 0)
	expect.Len(t, all(s, s.cora, safety.UnheardWarnings), 0)
}
