package members_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

func TestAHelpersOwnComputerIsNotGivenEveryRecordByBeingNamed(t *testing.T) {
	for name, helps := range map[string]func(*storetest.KeptAway){
		"a host": func(k *storetest.KeptAway) { k.BookWithHana() },
		"a volunteer": func(k *storetest.KeptAway) {
			k.Do(k.Hana, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
		},
		"a pastoral contact": func(k *storetest.KeptAway) { k.NameHana(core.TeamPastoral) },
	} {
		t.Run(name, func(t *testing.T) {
			const roles = core.RoleHost | core.RoleVolunteer
			k := storetest.NewKeptAway(t, roles)
			helps(k)
			naming := members.NameNode{Device: k.Hana.Device()}
			k.WantRefused(k.Coordinator, naming, "member roles")
			expect.Equal(t, storetest.Must(k.Hana.Me(t.Context())).Roles, roles)

			k.Do(k.Coordinator, members.ChangeRoles{Person: k.Person(k.Hana), Org: "RA2", Roles: roles | core.RoleAlwaysOn})
			k.Do(k.Coordinator, naming)
		})
	}
}
