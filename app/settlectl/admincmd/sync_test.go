package admincmd

import (
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
)

func TestARemovedComputerIsToldBeforeItsLinkHasClosed(t *testing.T) {
	s := replication.Status{Trouble: replication.TroubleRevoked, Peers: []replication.Peer{{Linked: true}}}
	expect.Contains(t, notInStep(s), "This computer has been removed")
}
