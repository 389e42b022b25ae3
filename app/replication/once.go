package replication

import (
	"context"
	"errors"
	"time"

	"settle.example/settle/marketplace/sqlite"
)

// pollEvery is how often [SyncOnce] checks its progress.
const pollEvery = 100 * time.Millisecond

// SyncOnce connects until all linked peers are in step and all local entries are shared, or until there is no traffic for
// timeout. If another process holds the connection, it gives that process o.Peers and waits on its status.
func SyncOnce(ctx context.Context, store *sqlite.Store, o Options, timeout time.Duration) (status Status, done bool, err error) {
	for {
		service, err := startNetwork(ctx, store, o)
		if errors.Is(err, ErrElsewhere) {
			if err := leaveAddresses(ctx, store, o.Peers); err != nil {
				return status, false, err
			}
			status, done = untilInStep(ctx, func() Status {
				now, err := CurrentStatus(ctx, store)
				if err != nil {
					return Status{}
				}
				return now
			}, func() bool { return false }, timeout)
			return status, done, nil
		}
		if err != nil {
			return status, false, err
		}
		status, done = untilInStep(ctx, func() Status { return service.Look(ctx) }, service.Outdated, timeout)
		if err := service.CloseSoon(); err != nil || !service.Outdated() {
			return status, done, err
		}
	}
}

// othersTime is how long to wait for other peers after a computer of another system or version has answered.
const othersTime = 3 * time.Second

// progressed reports whether there was traffic between two statuses, beyond that of idle links. It distinguishes a slow
// link from a dead one.
func progressed(was, now Status) bool {
	const little = 1 << 10
	passed := func(s Status) (n uint64) {
		for _, p := range s.Peers {
			if !p.Visits { // each sends a list, even if nothing has changed
				n += p.In + p.Out
			}
		}
		return n
	}
	return now.Entries != was.Entries || passed(now) > passed(was)+little || passed(now) < passed(was)
}

// untilInStep waits until all linked peers are in step at two polls in a row, since links open one by one. It gives up
// after timeout without traffic.
func untilInStep(ctx context.Context, look func() Status, outdated func() bool, timeout time.Duration) (Status, bool) {
	deadline := time.NewTimer(timeout)
	defer deadline.Stop()
	was := look()
	tick := time.NewTicker(pollEvery)
	defer tick.Stop()
	var foreign time.Time // when only such a computer had answered
	for well := 0; ; {
		s := look()
		if outdated() {
			return s, false
		}
		if progressed(was, s) {
			was = s
			deadline.Reset(timeout)
		}
		if s.InStep > 0 && s.InStep == s.Linked() && s.Waits() == 0 {
			well++
		} else {
			well = 0
		}
		if well > 1 {
			return s, true
		}
		switch t := s.Trouble; {
		case t == TroubleRevoked, t == TroubleCopied, t == TroubleUsed:
			return s, false // waiting repairs none of these
		case t != TroubleSystem && t != TroubleNewer || s.Linked() > 0:
			foreign = time.Time{}
		case foreign.IsZero():
			foreign = time.Now()
		case time.Since(foreign) > othersTime:
			return s, false
		}
		select {
		case <-tick.C:
		case <-deadline.C:
			return s, false
		case <-ctx.Done():
			return s, false
		}
	}
}
