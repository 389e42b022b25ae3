package replication

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"

	"settle.example/settle/marketplace/core"
)

// repairs is the state of Service.repair. Service.polling guards it.
type repairs struct {
	tried  time.Time
	failed bool
}

const (
	// repairWithin is how long a repair waits for a catch-up, and how long after a failure it is tried again.
	repairWithin = 30 * time.Second
	// sameDate is the largest difference between two clocks that agree on the date. A wrong time zone is within it.
	sameDate = 15 * time.Hour
)

// repair lets the store take a new key if it needs one, after which the service is outdated. It reports whether the
// repair is still to be tried. It first waits for what peers are sending: a new keeper that knows the host's consent
// accepts again as of the fork, so the lead's confirmation still counts.
func (s *Service) repair(ctx context.Context, now Status) (waiting bool) {
	r := &s.repairs
	catchingUp := slices.ContainsFunc(now.Peers, func(p Peer) bool { return p.Lacks > 0 })
	if s.Outdated() || (catchingUp || r.failed) && time.Since(r.tried) < repairWithin {
		return !r.failed
	}
	s.mu.Lock()
	dateAgreed := len(s.readings) > 0 && now.Clock.Ahead.Abs() < sameDate
	s.mu.Unlock()
	err := s.store.Repair(ctx, dateAgreed)
	if err == nil && s.CaughtUp() && !catchingUp && s.store.Device() == s.self {
		err = s.store.CaughtUp(ctx) // a computer that joined again takes back its calendars
	}
	r.tried, r.failed = time.Now(), err != nil
	s.mu.Lock()
	s.unrepaired = err
	s.mu.Unlock()
	switch {
	case err != nil && ctx.Err() == nil:
		s.log.Error("could not repair this computer", slog.Any("err", err))
	case s.store.Device() != s.self:
		s.log.Warn("this computer has a new key, because it was rolled back, copied or had the wrong date")
	}
	return false
}

// Health returns why other computers cannot rely on this one, or nil if they can.
func (s *Service) Health(ctx context.Context) error {
	s.mu.Lock()
	unrepaired := s.unrepaired
	s.mu.Unlock()
	if err := errors.Join(s.store.Refused(), s.store.Health(ctx), unrepaired); err != nil {
		return err
	}
	if why, ok := unhealthy[s.Status().Trouble]; ok {
		return core.Errorf(core.Unavailable, "%s", why)
	}
	return nil
}

var unhealthy = map[Trouble]string{
	TroubleCopied:  "Another computer has been using a copy of this computer's key. Stop Settle, then run settlectl renew.",
	TroubleDisk:    "Changes from other computers could not be saved. Check the log for details.",
	TroubleRevoked: "This computer has been removed from the system.",
}
