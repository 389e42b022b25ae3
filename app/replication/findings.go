package replication

import (
	"context"
	"maps"
	"slices"
	"time"

	"settle.example/settle/marketplace"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/oplog"
)

// findings is what the store was last told of clocks, nodes and callers. It is for whoever holds Service.looking. Where the
// disk refuses a note, the next look tries again.
type findings struct {
	clock    *marketplace.ClockOff
	silent   []oplog.DeviceID
	silentAt time.Time
	callers  map[oplog.DeviceID]time.Time

	looked, shown time.Time // when the last look was, and what the clock showed then
}

// reading is how far this computer's clock was ahead of another's.
type reading struct {
	ahead time.Duration
	at    time.Time
}

const (
	findingFor = time.Hour   // how long a finding stands without being made again
	clockJump  = time.Minute // a clock that moves by more than the time that has passed was set
)

// lookAtClock judges this computer's clock by those that were met lately. Where it has been set, the service is out of date:
// both ends of each link have to compare again.
func (s *Service) lookAtClock(ctx context.Context, peers []Peer) (marketplace.ClockOff, error) {
	f := &s.found
	now, shown := time.Now(), s.now().Round(0)
	if !f.looked.IsZero() && (shown.Sub(f.shown)-now.Sub(f.looked)).Abs() > clockJump {
		s.clockSet.Store(true)
	}
	f.looked, f.shown = now, shown
	var ahead []time.Duration
	s.mu.Lock()
	maps.DeleteFunc(s.readings, func(id oplog.DeviceID, r reading) bool {
		return now.Sub(r.at) > findingFor && !slices.ContainsFunc(peers, func(p Peer) bool { return p.Device == id && p.Linked })
	})
	for _, r := range s.readings {
		ahead = append(ahead, r.ahead)
	}
	s.mu.Unlock()
	if off := marketplace.JudgeClock(ahead); len(ahead) > 0 && (f.clock == nil || *f.clock != off) && s.store.NoteClock(ctx, off) == nil {
		f.clock = &off
	}
	return s.store.ClockOff(ctx)
}

// lookAtNodes notes the nodes that have been met and do not answer now.
func (s *Service) lookAtNodes(ctx context.Context, peers []gossip.Peer) {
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

// removed notes that a removed computer was refused. It must not wait.
func (s *Service) removed(id oplog.DeviceID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.Contains(s.callers, id) {
		s.callers = append(s.callers, id)
	}
}

// lookAtCallers lets the registrars know of removed computers that called, looking into each once a minute at most.
func (s *Service) lookAtCallers(ctx context.Context) {
	s.mu.Lock()
	callers := s.callers
	s.callers = nil
	s.mu.Unlock()
	for _, id := range callers {
		if time.Since(s.found.callers[id]) > time.Minute && s.store.NoteCall(ctx, marketplace.DeviceID(id)) == nil {
			s.found.callers[id] = time.Now()
		}
	}
}
