package rolehelp_test

import (
	"testing"

	"settle.example/settle/app/internal/rolehelp"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestOnlyLeadsAndCoordinatorsGetHelpForLeads(t *testing.T) {
	desk := uitest.New(t)
	for roles, want := range map[m.Roles]int{m.RoleHost: 1, m.RoleVolunteer | m.RoleRegistrar: 1, m.RoleLead: 2, m.RoleCoordinator: 2} {
		desk.Person.Roles = roles
		expect.Len(t, rolehelp.For(desk, []ui.HelpSection{{Heading: "Rent"}}, []ui.HelpSection{{Heading: "Requests"}}), want)
	}
}
