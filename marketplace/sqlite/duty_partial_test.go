package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/oplog"
)

// Someone who has just been given a full role still has a partial copy.
func TestAPartialComputerDoesNoLeadsDuties(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	own := partialOf(t, k.Hana)
	storetest.Do(t, k.Coordinator, members.ChangeRoles{Person: k.Person(k.Hana), Org: "RXX", Roles: core.RoleHost | core.RoleCoordinator})
	storetest.Visit(t, own, k.Coordinator)
	expect.NoError(t, own.WithView(t.Context(), func(v command.View) error {
		expect.Equal(t, v.System().Persons[k.Person(k.Hana)].Roles.Has(core.RoleCoordinator), true)
		return nil
	}))
	expect.NoError(t, sqlite.DoAllMemberDuties(t.Context(), own))
	before := ownLogLength(t, own)
	expect.NoError(t, sqlite.AsDuty(t.Context(), own, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Group: "nurse", At: core.InstantOf(k.Clock.Time), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Bea", Family: "Guest"},
	}))
	expect.Equal(t, ownLogLength(t, own), before)
}

func ownLogLength(t *testing.T, s *sqlite.Store) uint64 {
	return storetest.Must(s.Vector(t.Context()))[oplog.DeviceID(s.Device())]
}
