package replication

import (
	"context"
	"maps"
	"slices"
	"time"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

const (
	receiptsEvery   = 3 * time.Second       // between saves, at least
	receiptsPerPeer = 30 * time.Millisecond // and longer with each link: a minute for 2,000
	receiptAgain    = 5 * time.Minute       // an unchanged receipt is saved again, to show that there is news
)

// receipts batches the confirmations on links. Service.polling guards it.
type receipts struct {
	saved, waiting map[oplog.DeviceID]uint64
	savedAt, since time.Time
}

// add notes confirmations, and reports whether it is time to save them.
func (r *receipts) add(confirmed []Holder, now time.Time) bool {
	if r.waiting == nil {
		r.waiting = map[oplog.DeviceID]uint64{}
	}
	if now.Sub(r.since).Abs() >= receiptAgain {
		r.saved, r.since = map[oplog.DeviceID]uint64{}, now
	}
	for _, h := range confirmed {
		if h.Seq > r.saved[h.Device] {
			r.waiting[h.Device] = max(r.waiting[h.Device], h.Seq)
		}
	}
	return len(r.waiting) > 0 && now.Sub(r.savedAt).Abs() >= receiptsEvery+time.Duration(len(confirmed))*receiptsPerPeer
}

// saveReceipts gives the waiting confirmations to the store. After a failure they continue to wait.
func (s *Service) saveReceipts(ctx context.Context) {
	r, self := &s.found.receipts, oplog.DeviceID(s.self)
	if len(r.waiting) == 0 || s.store.Device() != s.self {
		return
	}
	r.savedAt = time.Now()
	held, heads := map[oplog.DeviceID][]oplog.Held{}, map[uint64][]oplog.Held{}
	for peer, seq := range r.waiting {
		if heads[seq] == nil {
			hash, err := s.store.HashAt(ctx, oplog.Place{Device: self, Seq: seq})
			if err != nil {
				return
			}
			heads[seq] = []oplog.Held{{Device: self, Seq: seq, Hash: hash}}
		}
		held[peer] = heads[seq]
	}
	if s.store.NoteVersion(ctx, false, s.now(), slices.Collect(maps.Keys(held))...) != nil {
		return
	}
	// The store passes over a computer that it does not know yet, so they also wait until this one has caught up.
	if s.store.NoteReceipts(ctx, computer.ByNetwork, s.now(), held) == nil && s.caughtUp.Load() {
		maps.Copy(r.saved, r.waiting)
		clear(r.waiting)
	}
}

func (s *Service) flushReceipts(ctx context.Context) {
	s.polling.Lock()
	defer s.polling.Unlock()
	s.saveReceipts(ctx)
}

// Unlinked returns the computers to list by what the store knows: those that share through a folder or by hand, and
// those that are cut off.
func (s Status) Unlinked(standing computer.Standing) []computer.Computer {
	return slices.DeleteFunc(slices.Clone(standing.Others), func(c computer.Computer) bool {
		if c.IsCutOff() {
			return false
		}
		byFile := c.Route.UsesFiles() || standing.Route.UsesFiles() && !standing.Networked
		return !byFile || slices.ContainsFunc(s.Peers, func(p Peer) bool { return p.Linked && p.Device == oplog.DeviceID(c.Device) })
	})
}

// AdoptReceipts takes over what an earlier version knew from transfer files, so that a scheme that shares by hand is
// warned from its first day after upgrading. Their dates were not kept.
func AdoptReceipts(ctx context.Context, store *sqlite.Store) error {
	self := oplog.DeviceID(store.Device())
	holders, err := bundleHolders(ctx, store, self)
	if err != nil || len(holders) == 0 || !ReadStatus(store.Dir()).SharedAt.IsZero() { // it has shared over the network
		return err
	}
	if standing, err := store.Delivery(ctx); err != nil || !standing.Since.IsZero() {
		return err
	}
	held := map[oplog.DeviceID][]oplog.Held{}
	for _, h := range holders {
		hash, err := store.HashAt(ctx, oplog.Place{Device: self, Seq: h.Seq})
		if err != nil {
			return err
		}
		held[h.Device] = []oplog.Held{{Device: self, Seq: h.Seq, Hash: hash}}
	}
	return store.NoteReceipts(ctx, computer.ByHand, time.Unix(0, 0), held)
}
