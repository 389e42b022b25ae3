package replication

import (
	"context"
	"errors"
	"time"

	"settle.example/settle/marketplace/sqlite"
)

// lookEvery is how often Once looks how far things are.
const lookEvery = 100 * time.Millisecond

// Once connects until this computer is in step with all that it reaches and nothing of its own waits, or until nothing has
// come or gone for the time given. Where another process is connected it waits for that one.
func Once(ctx context.Context, store *sqlite.Store, o Options, timeout time.Duration) (status Status, done bool, err error) {
	for {
		service, err := Start(ctx, store, o)
		if errors.Is(err, ErrElsewhere) {
			status, done = untilInStep(ctx, func() Status {
				now, err := Now(ctx, store)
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

// othersTime is how long others have to answer where a computer of another system did.
const othersTime = 3 * time.Second

// moved tells silence from a slow line: more has come or gone since. What two computers in step say to each other is less
// than this.
func moved(was, now Status) bool {
	const little = 1 << 10
	passed := func(s Status) (n uint64) {
		for _, p := range s.Peers {
			n += p.In + p.Out
		}
		return n
	}
	return now.Entries != was.Entries || passed(now) > passed(was)+little || passed(now) < passed(was)
}

// untilInStep waits until everything is shared with all that are linked, twice in a row: links come one after another. It
// gives up once nothing has come or gone for the time given.
func untilInStep(ctx context.Context, look func() Status, outdated func() bool, timeout time.Duration) (Status, bool) {
	deadline := time.NewTimer(timeout)
	defer deadline.Stop()
	was := look()
	tick := time.NewTicker(lookEvery)
	defer tick.Stop()
	var foreign time.Time // when only another system's computer had answered
	for well := 0; ; {
		s := look()
		if outdated() {
			return s, false
		}
		if moved(was, s) {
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
			return s, false // waiting mends none of these
		case t != TroubleSystem || s.Linked() > 0:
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
