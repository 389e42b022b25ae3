package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/leaver"
)

func TestOtherLeadsHearOfAHostInTheGuestsTeam(t *testing.T) {
	const kind = "host_in_team"
	k := newKeeping(t, m.RoleHost|m.RoleLead)
	k.hosts()
	for _, role := range []m.TeamRole{m.TeamLead, m.TeamPastoral, m.TeamManager, m.TeamSupervisor} {
		k.isNamed(role)
		expect.Equal(t, k.hasTask(k.lead, kind), true, role)
		expect.Equal(t, k.hasTask(k.hana, kind) || k.hasTask(k.newHost, kind) || k.hasTask(k.coordinator, kind), false, role)
		k.do(k.lead, m.NameTeam{Arrival: k.guest, Role: role, Person: k.person(k.lead)})
		expect.Equal(t, k.hasTask(k.lead, kind), false, role)
	}
	k.isNamed(m.TeamLead)
	k.do(k.coordinator, leaver.Leave{Person: k.person(k.lead), Successor: k.person(k.hana)})
	expect.Equal(t, k.hasTask(k.coordinator, kind), true, "the host is the only lead")
}
