package safety_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

func TestStoppingAGuestsLeadWarnsOfOlderComputersUntilTheyAreUpdated(t *testing.T) {
	s := newScheme(t)
	stopped, other := s.Join("Sid Stopped", "RA2", m.RoleLead), s.Join("Old Lead", "RA2", m.RoleLead)
	stopped.Write(m.Draft{Fact: &m.DeviceUpdated{}})
	other.Write(m.Draft{Fact: &m.DeviceUpdated{}})
	s.lea.Do(m.NameTeam{Arrival: s.ada, Role: m.TeamLead, Person: stopped.Person})
	s.cora.Do(safety.StopPlacements{Subject: stopped.Person})
	s.keepAway(s.lea, m.Tie{Guest: s.ada, Person: stopped.Person, Open: true})
	s.lea.Do(m.NameTeam{Arrival: s.ada, Role: m.TeamLead, Person: s.lea.Person})
	expect.Equal(t, s.attention(s.lea).Leaks[0].Guests, []m.ID{s.ada})
	expect.Len(t, s.attention(s.otto).Leaks, 0) // a lead at another trust
	expect.Len(t, s.attention(stopped).Leaks, 0)
	warning := func() string {
		inTask := s.attention(s.lea).Leaks[0].Warning
		expect.Equal(t, strings.Join(all(s, s.cora, safety.LeakWarnings), " "), inTask)
		return inTask
	}
	expect.Contains(t, warning(), "Sid Stopped may have an older version")
	expect.Contains(t, warning(), "Old Lead last used an older version")

	stopped.DoSafetyDuties()
	expect.Equal(t, strings.Contains(warning(), "Sid"), false)
	other.DoSafetyDuties()
	expect.Len(t, s.attention(s.lea).Leaks, 0)
	expect.Len(t, all(s, s.cora, safety.LeakWarnings), 0)
}

func TestAStoppedHostsOlderComputerMattersIfSheIsALead(t *testing.T) {
	for roles, warned := range map[m.Roles]bool{m.RoleHost: false, m.RoleHost | m.RoleLead: true} {
		s := newScheme(t)
		host := s.Join("Olga Old", "RA2", roles)
		s.lea.Booked(host, host.Room(), s.lea.Arrival(), s.Stay(1, 7))
		s.cora.Do(safety.StopPlacements{Subject: host.Person})
		warning := s.attention(s.lea).Displaced[0].Warning
		expect.Equal(t, strings.Contains(warning, "Olga Old may have an older version"), warned)
	}
}
