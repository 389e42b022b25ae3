package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
)

func TestALeadWhoAppointedThemselvesOnlyReadsWhatIsShared(t *testing.T) {
	s := newScheme(t)
	reg := s.Join("Reg Istrar", "RA2", core.RoleRegistrar)
	id := s.report(safety.KindSafety)
	s.do(reg, members.ChangeRoles{Person: reg.Person, Org: "RA2", Roles: core.RoleRegistrar | core.RoleLead})
	s.duties()
	expect.Len(t, all(s, reg, safety.Incidents), 0)
	expect.Len(t, all(s, reg, safety.Stops), 1, "or they might place someone there")
	expect.Len(t, read(s, s.lea, safety.IncidentByID, id).NotShared, 1)
	s.do(s.lea, safety.ShareIncident{Incident: id, With: reg.Person})
	expect.Len(t, all(s, reg, safety.Incidents), 1)
	expect.Len(t, read(s, s.lea, safety.IncidentByID, id).NotShared, 0)
}
