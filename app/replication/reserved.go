package replication

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/oplog"
)

// defaultMaxLinks is how many computers an always-on computer serves at once.
const defaultMaxLinks = 1500

// reservedEach is how many announced nodes of another organisation always have a place. Any member can announce one,
// so there must be a bound.
const reservedEach = 2

// reserved reports whether a device always has a place here.
func (s *Service) reserved(id oplog.DeviceID) bool {
	nodes := s.otherNodes.Load()
	return nodes != nil && (*nodes)[id]
}

// reserve finds the nodes that always have a place: each organisation's named one, and those that other organisations
// announced last. If it cannot read them, the last result stays.
func (s *Service) reserve(ctx context.Context) {
	_ = s.store.WithView(ctx, func(v command.View) error {
		sys, nodes := v.System(), map[oplog.DeviceID]bool{}
		for _, n := range sys.NamedNodes(core.DateOf(v.Now())) {
			nodes[oplog.DeviceID(n.Device)] = true
		}
		announced := sys.Nodes()
		slices.SortStableFunc(announced, func(a, b core.Node) int { return cmp.Compare(b.At, a.At) })
		each := map[string]int{v.Actor().Org: reservedEach}
		for _, n := range announced {
			if owner, _ := sys.ActorOf(n.Device); each[owner.Org] < reservedEach {
				each[owner.Org]++
				nodes[oplog.DeviceID(n.Device)] = true
			}
		}
		s.otherNodes.Store(&nodes)
		return nil
	})
}

// noteBusy reports a computer that has no place for this one, unless another is linked or there is worse to report.
// What a computer of another system or one without the invitation said no longer explains the wait.
func (s *Status) noteBusy(peers []gossip.Peer) {
	at := slices.IndexFunc(peers, func(p gossip.Peer) bool { return p.Busy })
	if at >= 0 && s.Linked() == 0 && (s.Trouble == TroubleNone || s.Trouble == TroubleStranger || s.Trouble == TroubleSystem) {
		s.Trouble, s.TroubleAt = TroubleBusy, peers[at].Address
	}
}
