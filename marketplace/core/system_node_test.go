package core_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
)

func TestANodeSaysWhereItIs(t *testing.T) {
	w := markettest.NewWorld(t)
	node := w.Join("Trust Node", "RA2", core.RoleVolunteer)
	place := func(at ...string) int { return len(node.Do(members.PlaceNode{Addresses: at}).Refs) }
	if place() != 0 || place("node.example:7946") != 1 || place("node.example:7946") != 0 || place("node.example:7946", "10.0.0.4:7946") != 1 {
		t.Error("it speaks too often, or too seldom")
	}
	w.Advance(31 * 24 * time.Hour)
	if place("node.example:7946", "10.0.0.4:7946") != 1 {
		t.Error("nobody learns that it is still there")
	}
	nodes := w.System().Nodes()
	expect.Len(t, nodes, 1)
	expect.Equal(t, nodes[0].Device, node.ID)
	expect.Equal(t, nodes[0].At, w.Instant())
	w.CheckRefold(1, 5)
	w.Founder.Do(members.RevokeDevice{Device: node.ID})
	expect.Len(t, w.System().Nodes(), 0) // a removed node is not named
}
