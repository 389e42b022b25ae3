package replication

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

// Holder is a peer that has confirmed the local log up to Seq.
type Holder struct {
	Device oplog.DeviceID `json:"device"`
	Seq    uint64         `json:"seq"`
}

// LastShared returns the last local entry that another computer has confirmed. Its Seq is 0 if that cannot be read.
func LastShared(ctx context.Context, store *sqlite.Store) core.Ref {
	last := core.Ref{Device: store.Device()}
	if status, err := CurrentStatus(ctx, store); err == nil {
		last.Seq = status.Shared
	}
	return last
}

// maxHolders bounds the holders remembered. Those with the highest Seq stay.
const maxHolders = 8

// mergeHolders adds confirmations and recomputes Shared. Only active members count: if the sole holder is revoked, the
// entries are unshared again.
func (s *Status) mergeHolders(said []Holder, member func(oplog.DeviceID) bool) {
	if len(s.Holders)+len(said) == 0 {
		return // an older version's status has Shared without holders
	}
	most := make(map[oplog.DeviceID]uint64, len(s.Holders)+len(said))
	for _, h := range append(slices.Clone(s.Holders), said...) {
		if member(h.Device) {
			most[h.Device] = max(most[h.Device], h.Seq)
		}
	}
	all := make([]Holder, 0, len(most))
	for id, seq := range most {
		all = append(all, Holder{id, seq})
	}
	slices.SortFunc(all, func(a, b Holder) int { return cmp.Or(cmp.Compare(b.Seq, a.Seq), a.Device.Compare(b.Device)) })
	s.Holders, s.Shared = all[:min(len(all), maxHolders)], 0
	if len(all) > 0 {
		s.Shared = all[0].Seq
	}
}

// standsForAll reports whether another computer's file can show that this one's work is shared, or that it has caught up.
// See admission.counts.
func standsForAll(ctx context.Context, store *sqlite.Store, other oplog.DeviceID) (bool, error) {
	is, err := store.Admission(ctx, other)
	if err != nil || is != sqlite.AdmissionPartial {
		return other != oplog.DeviceID(store.Device()), err
	}
	return store.IsOnlyFull(ctx)
}

// bundledSetting stores the confirmations that came in bundles.
const bundledSetting = "replication.bundled"

// bundled is the value of bundledSetting.
type bundled struct {
	Log     oplog.DeviceID `json:"log"` // this device's id at that time
	Holders []Holder       `json:"holders"`
}

// bundleHolders returns the peers that confirmed the local log in a bundle.
func bundleHolders(ctx context.Context, store *sqlite.Store, self oplog.DeviceID) ([]Holder, error) {
	text, err := store.Setting(ctx, bundledSetting)
	var b bundled
	if err != nil || text == "" || json.Unmarshal([]byte(text), &b) != nil || b.Log != self {
		return nil, err
	}
	return b.Holders, nil
}

// recordHolder records a bundle's heads as a receipt, and that of the local log as a confirmation, if the hashes match.
// With a list, the receipt is how far its writer has all that is hers.
func recordHolder(ctx context.Context, store *sqlite.Store, c *Contents, hasList bool, route computer.Route) error {
	if len(c.Held) == 0 {
		return nil
	}
	err := store.NoteAhead(ctx, c.From, c.Held)
	if hasList && err == nil {
		c = new(*c)
		c.Held, err = receiptFrom(ctx, store, c.From)
	}
	if err != nil {
		return err
	}
	if err := store.NoteReceipts(ctx, route, c.Made, map[oplog.DeviceID][]oplog.Held{c.From: c.Held}); err != nil {
		return err
	}
	self := oplog.DeviceID(store.Device())
	held := c.head(self)
	if counts, err := standsForAll(ctx, store, c.From); err != nil || !counts || held.Seq == 0 {
		return err
	}
	if err := recordPhotos(ctx, store, c); err != nil {
		return err
	}
	if here, err := store.HashAt(ctx, oplog.Place{Device: self, Seq: held.Seq}); err != nil || here != held.Hash {
		return err
	}
	said, err := bundleHolders(ctx, store, self)
	if err != nil {
		return err
	}
	var s Status
	s.mergeHolders(append(said, Holder{c.From, held.Seq}), func(oplog.DeviceID) bool { return true })
	text, err := json.Marshal(bundled{Log: self, Holders: s.Holders})
	if err != nil {
		return err
	}
	return store.SetSetting(ctx, bundledSetting, string(text))
}

// replaced returns the nodes whose address another node has taken over. Their confirmations no longer count.
func replaced(ctx context.Context, store *sqlite.Store, peers []Peer) (map[oplog.DeviceID]bool, error) {
	published, err := store.Nodes(ctx)
	seen := make(map[oplog.DeviceID]Peer, len(published))
	for _, n := range published {
		seen[n.Device] = Peer{}
	}
	for _, p := range peers {
		if _, node := seen[p.Device]; node {
			seen[p.Device] = p
		}
	}
	gone := map[oplog.DeviceID]bool{}
	for _, old := range published {
		for _, next := range published {
			was, is := seen[old.Device], seen[next.Device]
			if next.Address == old.Address && is.Address == old.Address && next.At.After(old.At) && !was.Linked && !is.Seen.Before(was.Seen) && !is.Seen.IsZero() {
				gone[old.Device] = true
			}
		}
	}
	return gone, err
}

// dropForeign discards confirmations of another history, as after a rollback of the database file alone.
func (s *Status) dropForeign(ctx context.Context, store *sqlite.Store) error {
	if s.Tip == "" {
		return nil
	}
	here, err := store.HashAt(ctx, oplog.Place{Device: s.Device, Seq: s.Own})
	if here.String() != s.Tip {
		s.Shared, s.Holders = 0, nil
	}
	return err
}
