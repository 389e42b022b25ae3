package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// nameWithoutRole chooses an always-on computer as 0.12.0 did.
type nameWithoutRole struct{ node core.DeviceID }

func (c nameWithoutRole) Decide(v command.View) ([]core.Draft, error) {
	return []core.Draft{{Fact: &core.NodeNamed{System: v.System().ID, Org: "RA2", Device: c.node}}}, nil
}

func TestAServerThatIsUpgradedBeforeTheRegistrarDropsNothing(t *testing.T) {
	for name, isNamed := range map[string]bool{"a server": true, "a volunteer": false} {
		t.Run(name, func(t *testing.T) {
			registrar, clock := storetest.Found(t)
			lead := storetest.Invite(t, registrar, clock, t.TempDir(), "Bob Lead", "RA2", core.RoleLead|core.RoleHost)
			server := storetest.Invite(t, registrar, clock, t.TempDir(), "Ward 5 PC", "RA2", core.RoleVolunteer)
			if isNamed { // the registrar never sees it join, and so does not give it the role
				storetest.Do(t, registrar, nameWithoutRole{server.Device()})
			}
			storetest.Exchange(t, registrar, lead)
			storetest.Do(t, lead, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane"})
			storetest.Exchange(t, lead, server)

			storetest.Visit(t, server, lead)
			hasWholeLogs := len(storetest.Must(server.Vector(t.Context()))) > 1
			expect.Equal(t, hasWholeLogs, isNamed)
			expect.Equal(t, storetest.Must(server.HasDroppedRecords(t.Context())), !isNamed)
		})
	}
}
