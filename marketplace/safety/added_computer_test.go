package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func TestAComputerAddedBySomeoneReportedWaitsToBeConfirmed(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, safety.StopPlacements{Subject: s.cora.Person, Why: "A guest complained."})
	s.Later()
	added := s.Join("New Lead", "RA2", core.RoleLead) // Cora invites everyone
	successor := added.Second()
	s.duties()
	expect.Equal(t, s.decryptsNotes(added), false)
	expect.Equal(t, all(s, s.lea, safety.Guards{}.UnconfirmedComputers),
		map[core.DeviceID]core.ID{added.ID: s.cora.Person, successor.ID: s.cora.Person})
	s.do(s.lea, safety.ConfirmComputers{Person: added.Person})
	expect.Len(t, all(s, added, safety.Incidents), 1)
	expect.Len(t, s.attention(s.lea).Unconfirmed, 0)
}
