package ui_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestOnlyLeadsAndCoordinatorsGetHelpForLeads(t *testing.T) {
	desk := uitest.New(t)
	for roles, want := range map[core.Roles]int{core.RoleHost: 1, core.RoleVolunteer | core.RoleRegistrar: 1, core.RoleLead: 2, core.RoleCoordinator: 2} {
		desk.Person.Roles = roles
		expect.Len(t, ui.HelpFor(desk, []ui.HelpSection{{Heading: "Rent"}}, []ui.HelpSection{{Heading: "Requests"}}), want)
	}
}
