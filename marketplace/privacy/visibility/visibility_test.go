package visibility_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
)

func TestWhoSeesEveryonesRecords(t *testing.T) {
	const leads = core.RoleLead | core.RoleCoordinator
	for topic, want := range map[visibility.Topic]core.Roles{
		visibility.Listings: leads, visibility.Stays: leads, visibility.Arrivals: leads, visibility.Matches: leads,
		visibility.Planning: leads, visibility.Figures: leads, visibility.Access: leads | core.RoleRegistrar, visibility.Drafts: 0,
		visibility.Areas: leads, visibility.LastSeen: leads | core.RoleRegistrar,
		visibility.Published: core.FullRoles, visibility.Totals: core.FullRoles,
	} {
		for _, role := range []core.Roles{
			0, core.RoleHost, core.RoleVolunteer, core.RoleLead, core.RoleCoordinator,
			core.RoleRegistrar, core.RoleGuardian, core.RoleAlwaysOn,
		} {
			expect.Equal(t, topic.OpenTo(role), want&role != 0, topic, role)
			expect.Equal(t, topic.OpenTo(role|core.RoleHost), want&role != 0, topic, role)
		}
		expect.Equal(t, core.CodeOf(topic.Refusal()), core.NotAllowed, topic)
	}
}
