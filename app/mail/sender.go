package mail

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

// Store is what a Sender reads and writes.
type Store interface {
	Do(context.Context, command.Command) (command.Receipt, error)
	Subscribe(func(core.Change)) (cancel func())
	WithView(context.Context, func(command.View) error) error
	DueEmails(ctx context.Context, began core.Instant) ([]notice.Email, error)
	Setting(ctx context.Context, key string) (string, error)
	SetSetting(ctx context.Context, key, value string) error
}

const (
	checkEvery   = time.Second // also gathers a burst of changes into one email
	recheckEvery = time.Minute
	perMinute    = 20
	firstRetry   = 5 * time.Second
	longestRetry = 15 * time.Minute
	staleAfter   = 3 * time.Second // a slow relay must not be given what has been answered meanwhile
	mostCopies   = 2               // of an email that the relay may have delivered without saying so
	finishWithin = 5 * time.Second // for the email that is being sent when the node stops
)

// Sender sends a node's emails.
type Sender struct {
	Store    Store
	Send     func(context.Context, notice.Email) error // usually [Relay.Send]; nil if there is no relay
	CaughtUp func() bool                               // with another computer, since the node started
	Health   func(context.Context) error               // may be nil; nothing is sent while it fails, as under a wrong date
	Log      *slog.Logger

	Sent, Failures atomic.Uint64

	status      Status
	recent      []time.Time // attempts in the last minute
	relay       backoff
	people      map[core.ID]backoff // whose email a working relay did not take
	unconfirmed map[string]int      // copies that the relay may have delivered, by email ID
	unrecorded  bookings.RecordNotices
}

// backoff doubles the wait after each failure.
type backoff struct {
	wait   time.Duration
	until  time.Time
	reason string
	advice string
}

func (b backoff) after(err error, least time.Duration) backoff {
	wait := min(max(2*b.wait, least), longestRetry)
	return backoff{wait, time.Now().Add(wait), err.Error(), Advice(err)}
}

func (v verdict) leastWait() time.Duration {
	if v == retryAll || v == retryOne {
		return firstRetry
	}
	return longestRetry
}

// Run sends until ctx ends.
func (s *Sender) Run(ctx context.Context) {
	s.status, s.unconfirmed = ReadStatus(ctx, s.Store), map[string]int{}
	defer func() { s.publish(context.WithoutCancel(ctx), s.status.Stopped()) }()
	if s.Send == nil {
		return
	}
	var changed atomic.Bool
	defer s.Store.Subscribe(func(core.Change) { changed.Store(true) })()
	tick := time.NewTicker(checkEvery)
	defer tick.Stop()
	for next := time.Now(); ; {
		if changed.Swap(false) || !time.Now().Before(next) {
			next = s.check(ctx)
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

// check sends what is due and returns when to look again if nothing changes.
func (s *Sender) check(ctx context.Context) time.Time {
	status, next := Status{}, time.Now().Add(recheckEvery)
	var now int64
	err := s.Store.WithView(ctx, func(v command.View) error {
		if status.State, now = s.stateIn(v), v.Now().Unix(); s.status.Began == 0 {
			s.status.Began = now
		}
		return nil
	})
	if status.State == catchingUp {
		next = time.Now()
	}
	if err == nil && status.State == sending && s.Health != nil {
		err = s.Health(ctx)
	}
	if err == nil && status.State == sending {
		s.status.Began = min(s.status.Began, now) // it may have first started in a later year
		status, next, err = s.sendDue(ctx)
	}
	if err != nil && ctx.Err() == nil {
		s.Failures.Add(1)
		s.Log.Error("could not read the emails waiting to be sent, or record which were sent", slog.Any("err", err))
		status, next = Status{State: failing, Problem: core.Sentence(err)}, time.Now().Add(firstRetry)
	}
	s.publish(ctx, status)
	return next
}

func (s *Sender) stateIn(v command.View) string {
	me, sys := v.Actor(), v.System()
	if node := sys.NodeOf(me.Org, core.DateOf(v.Now())); !node.Active || node.Device != me.Device {
		return notNamed
	}
	for id, d := range sys.Devices {
		if id != me.Device && !d.Revoked && !s.CaughtUp() { // it may know of answers, or of a newer node
			return catchingUp
		}
	}
	return sending
}

func (s *Sender) sendDue(ctx context.Context) (status Status, next time.Time, err error) {
	if err := s.record(ctx); err != nil {
		return status, next, err
	}
	due, err := s.Store.DueEmails(ctx, core.Instant(s.status.Began))
	if len(due) > 0 && s.status.State != sending && s.status.State != failing {
		s.publish(ctx, Status{State: sending, Waiting: len(due)}) // the first email may take minutes
	}
	read, before := time.Now(), s.people
	status, next, s.people = Status{State: sending}, read.Add(recheckEvery), map[core.ID]backoff{}
	for _, e := range due {
		s.people[e.Person] = before[e.Person]
		allowed := s.unconfirmed[e.ID] < mostCopies && !time.Now().Before(s.allowedAt(e))
		if ctx.Err() == nil && time.Since(read) < staleAfter && allowed && s.attempt(ctx, e) {
			if err := s.record(ctx); err != nil {
				return status, next, err
			}
			continue
		}
		if s.unconfirmed[e.ID] >= mostCopies { // the notice is still waiting, so a lead is asked to phone
			status.Unconfirmed++
			continue
		}
		if status.Waiting++; s.allowedAt(e).Before(next) {
			next = s.allowedAt(e)
		}
		for _, b := range []backoff{s.people[e.Person], s.relay} {
			if b.reason != "" {
				status.State, status.Problem, status.Advice = failing, b.reason, b.advice
				status.RetryAt = b.until.UTC().Truncate(time.Second)
			}
		}
	}
	return status, next, err
}

// allowedAt returns when the rate limit and earlier failures let an email go.
func (s *Sender) allowedAt(e notice.Email) time.Time {
	limits := []time.Time{s.relay.until, s.people[e.Person].until}
	if len(s.recent) == perMinute {
		limits = append(limits, s.recent[0].Add(time.Minute))
	}
	return slices.MaxFunc(limits, time.Time.Compare)
}

// attempt sends one email and reports whether the outcome is final.
func (s *Sender) attempt(ctx context.Context, e notice.Email) bool {
	sendCtx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(finishWithin, cancel) })()
	err := s.Send(sendCtx, e)
	if err != nil {
		s.Failures.Add(1)
		s.Log.Warn("email not sent", slog.String("email", e.ID), slog.Any("err", err), slog.String("advice", Advice(err)))
	}
	then := retryAll
	if failure, ok := errors.AsType[*sendError](err); ok {
		then = failure.then
	}
	switch {
	case err == nil:
		s.Sent.Add(1)
		s.Log.Info("email sent", slog.String("email", e.ID))
		s.unrecorded, s.people[e.Person] = e.Record(core.NoticeMailed), backoff{}
		delete(s.unconfirmed, e.ID)
	case then == unknownAddress:
		s.unrecorded = e.Record(core.NoticeRefused)
	case then == retryAll, then == restAll:
		s.relay = s.relay.after(err, then.leastWait())
		return false
	default:
		s.people[e.Person] = s.people[e.Person].after(err, then.leastWait())
		if then == maybeDelivered {
			s.unconfirmed[e.ID]++
		}
	}
	s.relay, s.recent = backoff{}, append(s.recent[max(len(s.recent)-perMinute+1, 0):], time.Now())
	return s.unrecorded != nil
}

// record writes the last outcome. Nothing more is sent until it succeeds, or a full disk would repeat emails.
func (s *Sender) record(ctx context.Context) (err error) {
	if s.unrecorded != nil {
		if _, err = s.Store.Do(context.WithoutCancel(ctx), s.unrecorded); err == nil {
			s.unrecorded = nil
		}
	}
	return err
}
