package visibility_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/visibility"
)

func TestWhoSeesEveryonesRecords(t *testing.T) {
	const leads = marketplace.RoleLead | marketplace.RoleCoordinator
	for topic, want := range map[visibility.Topic]marketplace.Roles{
		visibility.Listings: leads, visibility.Stays: leads, visibility.Arrivals: leads, visibility.Matches: leads,
		visibility.Planning: leads, visibility.Figures: leads, visibility.Access: leads | marketplace.RoleRegistrar, visibility.Drafts: 0,
		visibility.Areas: leads, visibility.LastSeen: leads | marketplace.RoleRegistrar,
	} {
		for _, role := range []marketplace.Roles{
			0, marketplace.RoleHost, marketplace.RoleVolunteer, marketplace.RoleLead, marketplace.RoleCoordinator,
			marketplace.RoleRegistrar, marketplace.RoleGuardian,
		} {
			expect.Equal(t, topic.OpenTo(role), want&role != 0, topic, role)
			expect.Equal(t, topic.OpenTo(role|marketplace.RoleHost), want&role != 0, topic, role)
		}
		expect.Equal(t, marketplace.CodeOf(topic.Refusal()), marketplace.NotAllowed, topic)
	}
}
