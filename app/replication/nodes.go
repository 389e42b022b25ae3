package replication

import (
	"cmp"
	"context"
	"slices"
	"time"

	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// silentFor is how long a node may be silent before invitations omit it.
const silentFor = 60 * 24 * time.Hour

// NodeAddresses returns the addresses of always-on computers for an invitation: first each one's last working address, then
// their others.
func NodeAddresses(ctx context.Context, store *sqlite.Store, now time.Time) ([]identity.Address, error) {
	known, err := store.Addresses(ctx) // the latest first
	if err != nil {
		return nil, err
	}
	published, err := store.Nodes(ctx)
	if err != nil {
		return nil, err
	}
	standings, err := store.Standings(ctx)
	if err != nil {
		return nil, err
	}
	always, heard, at := map[oplog.DeviceID]bool{}, map[oplog.DeviceID]time.Time{}, map[oplog.DeviceID][]string{}
	for _, a := range slices.Concat(published, known) {
		always[a.Device] = always[a.Device] || a.AlwaysOn && standings[a.Device] == sqlite.AdmissionMember
		if a.At.After(heard[a.Device]) {
			heard[a.Device] = a.At
		}
	}
	var nodes []oplog.DeviceID
	for _, a := range slices.Concat(known, published) {
		if !always[a.Device] || now.Sub(heard[a.Device]) > silentFor || identity.CheckAddress(a.Address) != nil || slices.Contains(at[a.Device], a.Address) {
			continue
		}
		if len(at[a.Device]) == 0 {
			nodes = append(nodes, a.Device)
		}
		at[a.Device] = append(at[a.Device], a.Address)
	}
	slices.SortStableFunc(nodes, func(a, b oplog.DeviceID) int { return cmp.Or(heard[b].Compare(heard[a]), a.Compare(b)) })
	var all []identity.Address
	for n := 0; len(all) < identity.MaxAddresses; n++ {
		before := len(all)
		for _, id := range nodes {
			if n < len(at[id]) && len(all) < identity.MaxAddresses {
				all = append(all, identity.Address{HostPort: at[id][n], Device: id})
			}
		}
		if len(all) == before {
			break
		}
	}
	return all, nil
}

// publishEvery is how often a node checks whether its addresses changed.
const publishEvery = 10 * time.Minute

// publish writes this computer's addresses to the log if it is always on. It passes those of other nodes to the gossip
// node.
func (s *Service) publish(ctx context.Context) {
	if s.alwaysOn {
		_, err := s.store.Do(ctx, members.PlaceNode{Addresses: s.node.Reached()})
		if err != nil && ctx.Err() == nil {
			return // it may not write yet, or the disk is full: the next call tries again
		}
	}
	nodes, err := s.store.Nodes(ctx)
	if err != nil {
		return
	}
	slices.SortStableFunc(nodes, func(a, b sqlite.Address) int { return a.At.Compare(b.At) }) // of two at one address the later wins
	at := make([]gossip.Address, len(nodes))
	for i, n := range nodes {
		at[i] = gossip.Address{Device: n.Device, Address: n.Address, AlwaysOn: true}
	}
	s.node.Know(at...)
}
