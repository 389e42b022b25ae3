package replication_test

import (
	"testing"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
)

func TestAFullNodeIsBusyExceptForOtherNodes(t *testing.T) {
	founder := found(t)
	computer := func(name, org string) *sqlite.Store {
		s := join(t, invited(t, founder, members.InvitePerson{Name: name, Org: org, Roles: core.RoleLead}))
		hand(t, founder, s)
		hand(t, s, founder)
		return s
	}
	first, desktop, ours := computer("Ann Lee", "RA2"), computer("Tom Price", "RXX"), computer("Ada Price", "RA2")
	named, announced := computer("Bea Moss", "RXX"), computer("Cal Moss", "RTP")
	do(t, founder, members.NameNode{Device: named.Device()})
	for _, s := range []*sqlite.Store{announced, ours} {
		do(t, s, members.PlaceNode{Addresses: []string{"127.0.0.1:1"}})
		hand(t, s, founder)
	}
	run := func(s *sqlite.Store, o replication.Options) *replication.Service {
		o.Tune = func(c *gossip.Config) {
			c.Network, c.Pace.RetryCap = &gossip.TCP{}, time.Hour // no turn ends
		}
		service, err := replication.Start(t.Context(), s, o)
		expect.NoError(t, err)
		t.Cleanup(func() { stop(t, service) })
		return service
	}
	node := run(founder, replication.Options{Listen: "127.0.0.1:0", AlwaysOn: true, MaxLinks: 1})
	dials := replication.Options{Peers: []gossip.Address{at(founder, node)}}
	for _, s := range []*sqlite.Store{first, named, announced} {
		service := run(s, dials)
		eventually(t, "it has a place", func() bool { return service.Look(t.Context()).InStep == 1 })
	}
	for _, s := range []*sqlite.Store{desktop, ours} {
		service := run(s, dials)
		eventually(t, "it is told", func() bool {
			now := service.Look(t.Context())
			return now.Trouble == replication.TroubleBusy && now.TroubleAt == node.Address()
		})
	}
	eventually(t, "both are counted", func() bool { m := node.Metrics(); return m.Waiting == 2 && m.PlacesTaken == 1 })
}
