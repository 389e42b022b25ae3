package mail

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/textproto"
	"testing"
	"testing/synctest"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

// node is a store that has asked some volunteers. It runs on synctest's clock.
type node struct {
	*sqlite.Store
	t        *testing.T
	diskFull bool
	status   Status // at the end of the last run
}

func newNode(t *testing.T, asked int) *node {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	now := time.Date(2027, time.March, 1, 9, 0, 0, 0, time.UTC)
	founding := sqlite.Founding{System: "Practice", Person: "Ann Example", Org: "RA2", Rehearsal: true, Orgs: setup.Organisations(ref)}
	store, err := sqlite.Found(t.Context(), t.TempDir(), founding, sqlite.Options{Now: func() time.Time { return now }})
	expect.NoError(t, err)
	t.Cleanup(func() { expect.NoError(t, store.Close()) })
	n := &node{Store: store, t: t}
	n.do(members.NameNode{Device: store.Device()})
	facts := core.ArrivalFacts{Group: "nurse", At: core.InstantOf(now.AddDate(0, 1, 0))}
	guest := n.do(arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Ada", Family: "Obi"}}).Began[0]
	for i := range asked {
		person := core.PersonOf(n.do(members.InvitePerson{Name: fmt.Sprint("Volunteer ", i), Org: "RA2", Roles: core.RoleVolunteer}).Refs[0])
		n.do(amend.SetContact{Person: person, Email: new(fmt.Sprint(i, "@example.org"))})
		offer := n.do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Volunteer: person, Capacity: 1}}).Began[0]
		n.do(volunteers.AskVolunteer{Offer: offer, Arrival: guest})
	}
	return n
}

func (n *node) do(c command.Command) command.Receipt {
	r, err := n.Store.Do(n.t.Context(), c)
	expect.NoError(n.t, err)
	return r
}

func (n *node) Do(ctx context.Context, c command.Command) (command.Receipt, error) {
	if n.diskFull {
		return command.Receipt{}, errors.New("disk full")
	}
	return n.Store.Do(ctx, c)
}

// Subscribe spares the store its polling during the simulated hours.
func (n *node) Subscribe(func(core.Change)) func() { return func() {} }

// run starts a sender and returns the seconds at which it tried to send.
func (n *node) run(d time.Duration, relay func(to string) error) (attempts []int) {
	ctx, stop := context.WithCancel(n.t.Context())
	start := time.Now()
	time.AfterFunc(d+time.Millisecond, func() {
		n.status = ReadStatus(ctx, n)
		stop()
	})
	s := Sender{Store: n, Log: slog.New(slog.DiscardHandler), Send: func(_ context.Context, e notice.Email) error {
		attempts = append(attempts, int(time.Since(start).Seconds()))
		return relay(e.To)
	}}
	s.Run(ctx)
	return attempts
}

func working(string) error { return nil }

func TestAnOutageLosesAndRepeatsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNode(t, perMinute+1)
		down := n.run(40*time.Minute, func(string) error { return errors.New("connection refused") })
		expect.Equal(t, fmt.Sprint(down), "[0 5 15 35 75 155 315 635 1275 2175]")
		expect.Contains(t, n.status.Sentence(), "21 emails are waiting")
		expect.Contains(t, n.status.Sentence(), "connection refused")
		expect.Equal(t, fmt.Sprint(n.run(5*time.Minute, working)[perMinute-1:]), "[0 60]")
		expect.Len(t, n.run(5*time.Minute, working), 0)
		expect.Equal(t, ReadStatus(t.Context(), n).State, stopped)
	})
}

func TestOneFailureDoesNotSpread(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNode(t, 3)
		n.diskFull = true
		expect.Len(t, n.run(time.Minute, working), 1)
		n.diskFull = false
		failures := map[string]error{
			"0@example.org": &sendError{reason: "full", then: retryOne}, "1@example.org": &sendError{reason: "unknown", then: unknownAddress},
		}
		expect.Equal(t, fmt.Sprint(n.run(20*time.Second, func(to string) error { return failures[to] })), "[0 0 0 5 15]")
		expect.Equal(t, n.status.Waiting, 1)
		n.do(members.NameNode{Device: n.Device(), Stop: true})
		expect.Len(t, n.run(time.Minute, working), 0)
		expect.Equal(t, n.status.State, notNamed)
	})
}

func TestADailyLimitRestsEveryEmailAndLosesNone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNode(t, 3)
		limit := describeFailure(atRecipient, &textproto.Error{Code: 550, Msg: "5.1.90 Daily limit"})
		expect.Equal(t, fmt.Sprint(n.run(40*time.Minute, func(string) error { return limit })), "[0 900 1800]")
		expect.Contains(t, n.status.Sentence(), adviceDailyLimit)
		expect.Len(t, n.run(time.Minute, working), 3)
	})
}

func TestAnUnconfirmedEmailIsSentTwiceAtMost(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNode(t, 2)
		failures := map[string]error{"0@example.org": describeFailure(atEnd, io.EOF)}
		expect.Equal(t, fmt.Sprint(n.run(time.Hour, func(to string) error { return failures[to] })), "[0 0 900]")
		expect.Contains(t, n.status.Sentence(), "stopped resending 1 email")
		due, err := n.DueEmails(t.Context(), core.Instant(n.status.Began))
		expect.NoError(t, err)
		expect.Len(t, due, 1, "it is not recorded as sent, so a lead is asked to phone")
	})
}

func TestAStopChangesNoEmail(t *testing.T) {
	n := newNode(t, 2)
	soon := core.InstantOf(time.Date(2027, time.March, 1, 10, 0, 0, 0, time.UTC))
	due := func() string {
		emails, err := n.DueEmails(t.Context(), soon)
		expect.NoError(t, err)
		expect.Len(t, emails, 2)
		return fmt.Sprint(emails[0].Subject, emails[0].Body, emails[1].Subject, emails[1].Body)
	}
	before := due()
	pairings, err := n.Pairings(t.Context(), volunteers.PairingFilter{})
	expect.NoError(t, err)
	n.do(safety.Report{Pairing: pairings[0].Pairing, Kind: safety.KindSafety, Text: "He followed her home."})
	stops, err := safety.ReadAll(t.Context(), n, safety.Stops)
	expect.NoError(t, err)
	expect.Len(t, stops, 1)
	expect.Equal(t, due(), before)
	notices, err := n.Notices(t.Context(), core.ID{})
	expect.NoError(t, err)
	expect.Len(t, notice.CallSheet(notices), 1, "no lead is asked to chase him")
}
