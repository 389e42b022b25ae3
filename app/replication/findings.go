package replication

import (
	"context"
	"maps"
	"slices"
	"time"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/oplog"
)

// findings caches what was last saved about clocks, nodes and revoked callers. Service.polling guards it. A failed save
// is retried at the next poll.
type findings struct {
	clock    *computer.ClockOff
	clockAt  time.Time
	silent   []oplog.DeviceID
	silentAt time.Time
	callers  map[oplog.DeviceID]time.Time
	receipts receipts

	polled, shown time.Time // monotonic and wall time of the last poll
}

// reading is how far this computer's clock was ahead of another's.
type reading struct {
	ahead time.Duration
	at    time.Time
}

const (
	findingFor = time.Hour   // how long a finding stays valid
	clockJump  = time.Minute // a larger difference between wall and elapsed time means that the clock was set

	clockNotedFor = 24 * time.Hour // the store needs a recent comparison to trust its date after a long sleep
)

// pollClock compares this computer's clock with those of recent peers. If the clock was set, the service becomes
// outdated, so that both ends of each link compare again.
func (s *Service) pollClock(ctx context.Context, peers []Peer) (computer.ClockOff, error) {
	f := &s.found
	now, shown := time.Now(), s.now().Round(0)
	if !f.polled.IsZero() && (shown.Sub(f.shown)-now.Sub(f.polled)).Abs() > clockJump {
		s.clockSet.Store(true)
	}
	f.polled, f.shown = now, shown
	var ahead []time.Duration
	linked := make(map[oplog.DeviceID]bool, len(peers))
	for _, p := range peers {
		linked[p.Device] = p.Linked
	}
	s.mu.Lock()
	maps.DeleteFunc(s.readings, func(id oplog.DeviceID, r reading) bool {
		return now.Sub(r.at) > findingFor && !linked[id]
	})
	for _, r := range s.readings {
		ahead = append(ahead, r.ahead)
	}
	s.mu.Unlock()
	off := computer.JudgeClock(ahead)
	news := f.clock == nil || *f.clock != off || now.Sub(f.clockAt) > clockNotedFor
	if len(ahead) > 0 && news && !s.clockSet.Load() && s.store.NoteClock(ctx, off) == nil {
		f.clock, f.clockAt = &off, now
	}
	return s.store.ClockOff(ctx)
}

// pollNodes records known nodes that do not answer now.
func (s *Service) pollNodes(ctx context.Context, peers []gossip.Peer) {
	var silent []oplog.DeviceID
	for _, p := range peers {
		if p.AlwaysOn && p.Link == nil && !p.Seen.IsZero() && p.Silent {
			silent = append(silent, p.Device)
		}
	}
	f := &s.found
	if (!slices.Equal(silent, f.silent) || len(silent) > 0 && time.Since(f.silentAt) > findingFor) && s.store.NoteSilent(ctx, silent) == nil {
		f.silent, f.silentAt = silent, time.Now()
	}
}

// greeting is whether a peer refused this computer as removed, or accepted it.
type greeting struct {
	peer    oplog.DeviceID
	refused bool
}

// heard notes a peer's latest greeting. It must not block.
func (s *Service) heard(peer oplog.DeviceID, refused bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.greetings = slices.DeleteFunc(s.greetings, func(g greeting) bool { return g.peer == peer })
	s.greetings = append(s.greetings, greeting{peer, refused})
}

// pollGreetings tells the store whether this computer has been removed. A failed save is retried at the next poll.
func (s *Service) pollGreetings(ctx context.Context) {
	s.mu.Lock()
	greetings := s.greetings
	s.greetings = nil
	s.mu.Unlock()
	for i, g := range greetings {
		if s.store.Device() == s.self && s.store.NoteRemoved(ctx, g.peer, g.refused) != nil {
			s.mu.Lock()
			s.greetings = append(greetings[i:], s.greetings...)
			s.mu.Unlock()
			return
		}
	}
}

// removed notes that a removed computer was refused. It must not block.
func (s *Service) removed(id oplog.DeviceID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.Contains(s.callers, id) {
		s.callers = append(s.callers, id)
	}
}

// pollCallers records revoked computers that connected, for the registrars. Each is handled at most once a minute.
func (s *Service) pollCallers(ctx context.Context) {
	s.mu.Lock()
	callers := s.callers
	s.callers = nil
	s.mu.Unlock()
	for _, id := range callers {
		if time.Since(s.found.callers[id]) > time.Minute && s.store.NoteCall(ctx, core.DeviceID(id)) == nil {
			s.found.callers[id] = time.Now()
		}
	}
}

// pollOutdated records the computers that were refused because of their version. They keep calling, so a failed save is
// tried again.
func (s *Service) pollOutdated(ctx context.Context) {
	s.mu.Lock()
	outdated := s.outdated
	s.outdated = nil
	s.mu.Unlock()
	_ = s.store.NoteVersion(ctx, true, s.now(), outdated...)
}
