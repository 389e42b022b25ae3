// Package storetest lets a feature's tests use real stores, as separate people who share after every command.
package storetest

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

// World is computers with one clock.
type World struct {
	T      *testing.T
	Now    time.Time
	Tick   time.Duration // passes before each command
	Online []*Computer
}

// Computer is a store and its user.
type Computer struct {
	*sqlite.Store
	core.Actor
}

// Options gives a store the world's clock.
func (w *World) Options() sqlite.Options {
	return sqlite.Options{Now: func() time.Time { return w.Now }}
}

// Add puts a store that has just been opened online, until the test ends.
func (w *World) Add(s *sqlite.Store, err error) *Computer {
	w.T.Helper()
	expect.NoError(w.T, err)
	w.T.Cleanup(func() { expect.NoError(w.T, s.Close()) })
	c := &Computer{Store: s}
	w.Online = append(w.Online, c)
	w.Share()
	me, err := s.Me(w.T.Context())
	expect.NoError(w.T, err)
	c.Actor = me.Actor
	return c
}

// Invite returns the invited person's computer.
func (w *World) Invite(by *Computer, c members.InvitePerson) *Computer {
	w.T.Helper()
	w.Now = w.Now.Add(w.Tick)
	invitation, err := by.Invite(w.T.Context(), c)
	expect.NoError(w.T, err)
	w.Now = w.Now.Add(w.Tick)
	return w.Add(sqlite.Join(w.T.Context(), w.T.TempDir(), invitation, w.Options()))
}

// Do runs a command and shares it.
func (w *World) Do(on *Computer, c command.Command) command.Receipt {
	w.T.Helper()
	w.Now = w.Now.Add(w.Tick)
	receipt, err := on.Do(w.T.Context(), c)
	expect.NoError(w.T, err)
	w.Share()
	return receipt
}

// Share brings the computers that are online up to date, including with what they write in response.
func (w *World) Share() {
	for moved := true; moved; {
		moved = false
		for _, from := range w.Online {
			for _, to := range w.Online {
				moved = w.Send(from, to) || moved
			}
		}
	}
}

// Send reports whether one computer took anything new from another.
func (w *World) Send(from, to *Computer) bool {
	ctx := w.T.Context()
	has, err := from.Vector(ctx)
	expect.NoError(w.T, err)
	knows, err := to.Vector(ctx)
	expect.NoError(w.T, err)
	var runs []*oplog.Run
	for _, missing := range knows.Missing(has) {
		expect.NoError(w.T, from.Runs(ctx, missing, func(r *oplog.Run) error { runs = append(runs, r); return nil }))
	}
	if runs == nil {
		return false
	}
	taken, err := to.Append(ctx, runs...)
	expect.NoError(w.T, err)
	expect.Len(w.T, taken.Faults, 0)
	now, err := to.Vector(ctx)
	expect.NoError(w.T, err)
	return len(knows.Missing(now)) > 0
}
