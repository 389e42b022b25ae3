package keptaway_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/keptaway"
)

func TestAnOrderHidesOnlyWhatIsNewAndNotTheirOwn(t *testing.T) {
	hana, nora, leads, offline := m.ID{1}, m.ID{2}, m.DeviceID{1}, m.DeviceID{2}
	order := keptaway.Order{People: []m.ID{hana}, Seen: keptaway.Seen{}}
	order.Seen.Add(m.Ref{Device: leads, Seq: 7})
	order.Seen.Add(m.Ref{Device: leads, Seq: 3})
	after := m.Ref{Device: leads, Seq: 8}
	for name, c := range map[string]struct {
		ref    m.Ref
		fact   m.Fact
		with   m.ID
		hidden bool
	}{
		"a change before the stop":      {m.Ref{Device: leads, Seq: 7}, &m.ArrivalChanged{}, m.ID{}, false},
		"a change after it":             {after, &m.ArrivalChanged{}, m.ID{}, true},
		"one by a lead who was offline": {m.Ref{Device: offline, Seq: 1}, &m.ArrivalChanged{}, m.ID{}, true},
		"another booking":               {after, &m.BookingConfirmed{}, nora, true},
		"their own booking":             {after, &m.BookingCancelled{}, hana, false},
		"she is not coming":             {after, &m.ArrivalClosed{}, m.ID{}, false},
		"another pastoral contact":      {after, &m.TeamNamed{Role: m.TeamPastoral}, m.ID{}, false},
		"another manager":               {after, &m.TeamNamed{Role: m.TeamManager}, m.ID{}, true},
	} {
		change := m.GuestChange{Entry: &m.Entry{Ref: c.ref, Fact: c.fact}, Tie: m.Tie{Person: c.with}}
		expect.Equal(t, order.Hides(&m.System{}, change), c.hidden, name)
	}
}

func TestKeysArePassedOnlyByAComputerThatKnowsEachStop(t *testing.T) {
	ended, inForce, unknown := m.ID{1}, m.ID{2}, m.ID{3}
	rule, today := keptaway.Rule{Ended: map[m.ID]bool{ended: true, unknown: false}}, keptaway.Limit{Stops: []m.ID{inForce}}
	expect.Equal(t, rule.Explains(keptaway.Label{Stops: []m.ID{ended, inForce}}, today), true)
	expect.Equal(t, rule.Explains(keptaway.Label{Stops: []m.ID{ended, unknown}}, today), false)
	expect.Len(t, keptaway.ParseLabel("leads:RA2 note:damaged").For, 0)
}

func TestAStoppedKeeperStillRecordsAcceptances(t *testing.T) {
	sealed, limit := m.Private{Seal: []m.Seal{{}}}, keptaway.Limit{ByThem: true}
	expect.Equal(t, limit.Skips(m.Draft{Fact: &m.KeeperAccepted{}, Private: sealed}), false)
	expect.Equal(t, limit.Skips(m.Draft{Fact: &m.KeeperReleased{}}), false)
	expect.Equal(t, limit.Skips(m.Draft{Fact: &m.BookingWayIn{}, Private: sealed}), true)
}

func FuzzStoredForms(f *testing.F) {
	f.Add("0102030405060708:7 ff:x :1")
	f.Add("leads:RA2 person:" + m.ID{1}.String() + " note:" + m.ID{2}.String())
	f.Fuzz(func(t *testing.T, text string) {
		seen, label := keptaway.ParseSeen(text).String(), keptaway.ParseLabel(text).String()
		expect.Equal(t, keptaway.ParseSeen(seen).String(), seen)
		expect.Equal(t, keptaway.ParseLabel(label).String(), label)
	})
}

func TestAPayerFromBeforeAnOlderVersionsStopIsNotNew(t *testing.T) {
	entry := &m.Entry{Ref: m.Ref{Seq: 1}, Clock: 1 << 50}
	isNew := func(fact m.Fact, stoppedAfter m.Instant) bool {
		entry.Fact = fact
		order := keptaway.Order{Since: entry.Clock.Instant() + stoppedAfter}
		return order.IsNew(m.GuestChange{Entry: entry})
	}
	expect.Equal(t, isNew(&m.PaymentSet{}, 1), false)
	expect.Equal(t, isNew(&m.GuestPayerSet{}, 1), false)
	expect.Equal(t, isNew(&m.PaymentSet{}, 0), true)
	expect.Equal(t, isNew(&m.ArrivalChanged{}, 1), true, "a slow clock must not reveal her plans")
}
