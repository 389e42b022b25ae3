package replication

import (
	"context"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// cursor is the state of the store that the node was last notified of.
type cursor struct {
	revision int64 // of the store
	seqs     map[oplog.DeviceID]uint64
	cuts     map[oplog.DeviceID]uint64
}

// newCursor returns the state that the node reads at its start.
func (s *Service) newCursor(ctx context.Context) (*cursor, error) {
	k := &cursor{-1, map[oplog.DeviceID]uint64{}, map[oplog.DeviceID]uint64{}}
	_, _, err := s.moved(ctx, k)
	return k, err
}

// moved advances the cursor and returns the logs that grew or forked.
func (s *Service) moved(ctx context.Context, known *cursor) (grown []oplog.Held, forked []replica.Forked, err error) {
	logs, revision, err := s.store.MovedSince(ctx, known.revision)
	if err != nil {
		return nil, nil, err
	}
	known.revision = revision
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, log := range logs {
		held := log.Held
		before := known.seqs[log.Device]
		known.seqs[log.Device] = log.Seq
		s.entries += log.Seq - before // modulo 2^64, since a forked log shrinks
		if log.Seq > before {
			grown = append(grown, held)
		}
		if at, ok := known.cuts[log.Device]; log.Forked && (!ok || at != log.Cut.At) {
			known.cuts[log.Device] = log.Cut.At
			forked = append(forked, replica.Forked{Cut: log.Cut, Held: held})
		}
	}
	return grown, forked, nil
}

// onChange is the store's callback. It only signals follow.
func (s *Service) onChange(c core.Change) {
	s.mu.Lock()
	s.members = s.members || c.Members()
	s.mu.Unlock()
	select {
	case s.changed <- struct{}{}:
	default: // a signal is already pending
	}
}

// follow notifies the node of new entries, forks and membership changes from any process.
func (s *Service) follow(ctx context.Context, known *cursor, self oplog.DeviceID) {
	joined := s.admission.Standing(self) != replica.Unknown
	moved := time.NewTicker(publishEvery)
	defer moved.Stop()
	s.publish(ctx)
	for {
		select {
		case <-ctx.Done():
			return
		case <-moved.C:
			s.publish(ctx)
			continue
		case <-s.changed:
		}
		s.mu.Lock()
		members := s.members
		s.members = false
		s.mu.Unlock()
		if members {
			if changed, err := s.admission.refresh(ctx); err == nil && changed {
				s.node.MembersChanged()
			}
			if now := s.admission.Standing(self); !joined && (now == replica.Member || now == replica.Partial) {
				joined = FinishJoining(ctx, s.store) == nil
			}
			s.reserve(ctx)
			s.publish(ctx)
		}
		s.notify(ctx, known)
	}
}

// notify passes changed logs to the node. After a read error the next change retries, and the next command reports the
// error.
func (s *Service) notify(ctx context.Context, known *cursor) {
	grown, forked, err := s.moved(ctx, known)
	if err != nil {
		return
	}
	for _, f := range forked {
		s.node.Forked(f)
	}
	if len(grown) > 0 {
		s.node.Grown(grown...)
	}
}
