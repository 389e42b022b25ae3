package sqlite

import (
	"context"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/oplog"
)

// Keys of the settings in which this device records observations about itself and its peers.
const (
	settingClock    = "sharing.clock"
	settingSilent   = "sharing.silent"
	settingAgain    = "identity.again"
	settingReturned = "identity.returned"
)

// NoteClock records how far this device's clock differs from its peers'.
func (s *Store) NoteClock(ctx context.Context, off computer.ClockOff) error {
	return s.publishNote(ctx, settingClock, off)
}

// ClockOff returns what NoteClock recorded, unless the clock has been set back since.
func (s *Store) ClockOff(ctx context.Context) (computer.ClockOff, error) {
	return get(ctx, s.askEvenIfRemoved, func(a *asking) (computer.ClockOff, error) {
		return a.clockOff(ctx)
	})
}

func (a *asking) clockOff(ctx context.Context) (computer.ClockOff, error) {
	n, err := readNote[computer.ClockOff](ctx, a, settingClock)
	if a.now < n.at() {
		return computer.ClockOff{}, err
	}
	return n.What, err
}

// NoteSilent records the nodes that were just dialled and did not answer.
func (s *Store) NoteSilent(ctx context.Context, nodes []oplog.DeviceID) error {
	return s.publishNote(ctx, settingSilent, nodes)
}

const (
	// calledAfter is the grace period before a removed device's calls are reported. It may still have been connected.
	calledAfter = 10 * time.Minute
	// calledFor is how long such a report is valid, in seconds. It is not repeated during that time.
	calledFor = 7 * day
)

// NoteCall logs that a removed device tried to connect, unless there is a recent report.
func (s *Store) NoteCall(ctx context.Context, device core.DeviceID) error {
	due := false
	err := s.ask(ctx, func(a *asking) error {
		if admissionOf(a.sys, a.self) == AdmissionPartial {
			return nil
		}
		calls, err := a.callsFromRemoved(ctx)
		for _, r := range a.sys.Removals() {
			due = due || r.Device == device && calls[device] == nil && s.now().Sub(r.At.Time()) > calledAfter
		}
		return err
	})
	if err == nil && due {
		_, err = s.Do(ctx, noteCall{device})
	}
	return err
}

type noteCall core.MemberCalled

func (c noteCall) Decide(command.View) ([]core.Draft, error) {
	return []core.Draft{{Fact: (*core.MemberCalled)(&c)}}, nil
}

// callsFromRemoved returns a recent report for each removed device that tried to connect.
func (a *asking) callsFromRemoved(ctx context.Context) (map[core.DeviceID]*core.Entry, error) {
	all, err := systemFacts(ctx, a.querier, &core.MemberCalled{})
	calls := map[core.DeviceID]*core.Entry{}
	for _, e := range all {
		if c, ok := e.entry.Fact.(*core.MemberCalled); ok && e.entry.Clock.Instant()+calledFor > a.now {
			calls[c.Device] = e.entry
		}
	}
	return calls, err
}

// systemFacts returns the system's applied entries of one kind. The result may include other kinds too.
func systemFacts(ctx context.Context, q querier, of core.Fact) ([]storedEntry, error) {
	return entriesWhere(ctx, q, `aggregate IN (SELECT id FROM aggregate WHERE kind = {aggregate: system}) AND outcome = {outcome: applied} AND instr(body, ?)`, []byte(of.Kind()))
}
