package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func TestAnOrderHidesOnlyWhatIsNewAndNotTheirOwn(t *testing.T) {
	hana, nora, leads, offline := core.ID{1}, core.ID{2}, core.DeviceID{1}, core.DeviceID{2}
	order := safety.KeptAwayOrder{People: []core.ID{hana}, Seen: safety.Seen{}}
	order.Seen.Add(core.Ref{Device: leads, Seq: 7})
	order.Seen.Add(core.Ref{Device: leads, Seq: 3})
	after := core.Ref{Device: leads, Seq: 8}
	for name, c := range map[string]struct {
		ref    core.Ref
		fact   core.Fact
		with   core.ID
		hidden bool
	}{
		"a change before the stop":      {core.Ref{Device: leads, Seq: 7}, &core.ArrivalChanged{}, core.ID{}, false},
		"a change after it":             {after, &core.ArrivalChanged{}, core.ID{}, true},
		"one by a lead who was offline": {core.Ref{Device: offline, Seq: 1}, &core.ArrivalChanged{}, core.ID{}, true},
		"another booking":               {after, &core.BookingConfirmed{}, nora, true},
		"their own booking":             {after, &core.BookingCancelled{}, hana, false},
		"she is not coming":             {after, &core.ArrivalClosed{}, core.ID{}, false},
		"another pastoral contact":      {after, &core.TeamNamed{Role: core.TeamPastoral}, core.ID{}, false},
		"another manager":               {after, &core.TeamNamed{Role: core.TeamManager}, core.ID{}, true},
	} {
		change := command.GuestChange{Entry: &core.Entry{Ref: c.ref, Fact: c.fact}, Tie: command.Tie{Person: c.with}}
		expect.Equal(t, order.Hides(&core.System{}, change), c.hidden, name)
	}
}

func TestKeysArePassedOnlyByAComputerThatKnowsEachStop(t *testing.T) {
	ended, inForce, unknown := core.ID{1}, core.ID{2}, core.ID{3}
	rule, today := safety.KeptAwayRule{Ended: map[core.ID]bool{ended: true, unknown: false}}, safety.DraftLimit{Stops: []core.ID{inForce}}
	expect.Equal(t, rule.Explains(safety.SealLabel{Stops: []core.ID{ended, inForce}}, today), true)
	expect.Equal(t, rule.Explains(safety.SealLabel{Stops: []core.ID{ended, unknown}}, today), false)
	expect.Len(t, safety.ParseSealLabel("leads:RA2 note:damaged").For, 0)
}

func TestAStoppedKeeperStillRecordsAcceptances(t *testing.T) {
	sealed, limit := core.Private{Seal: []core.Seal{{}}}, safety.DraftLimit{ByThem: true}
	expect.Equal(t, limit.Skips(core.Draft{Fact: &core.KeeperAccepted{}, Private: sealed}), false)
	expect.Equal(t, limit.Skips(core.Draft{Fact: &core.KeeperReleased{}}), false)
	expect.Equal(t, limit.Skips(core.Draft{Fact: &core.BookingWayIn{}, Private: sealed}), true)
}

func FuzzStoredForms(f *testing.F) {
	f.Add("0102030405060708:7 ff:x :1")
	f.Add("leads:RA2 person:" + core.ID{1}.String() + " note:" + core.ID{2}.String())
	f.Fuzz(func(t *testing.T, text string) {
		seen, label := safety.ParseSeen(text).String(), safety.ParseSealLabel(text).String()
		expect.Equal(t, safety.ParseSeen(seen).String(), seen)
		expect.Equal(t, safety.ParseSealLabel(label).String(), label)
	})
}

func TestAPayerFromBeforeAnOlderVersionsStopIsNotNew(t *testing.T) {
	entry := &core.Entry{Ref: core.Ref{Seq: 1}, Clock: 1 << 50}
	isNew := func(fact core.Fact, stoppedAfter core.Instant) bool {
		entry.Fact = fact
		order := safety.KeptAwayOrder{Since: entry.Clock.Instant() + stoppedAfter}
		return order.IsNew(command.GuestChange{Entry: entry})
	}
	expect.Equal(t, isNew(&core.PaymentSet{}, 1), false)
	expect.Equal(t, isNew(&core.GuestPayerSet{}, 1), false)
	expect.Equal(t, isNew(&core.PaymentSet{}, 0), true)
	expect.Equal(t, isNew(&core.ArrivalChanged{}, 1), true, "a slow clock must not reveal her plans")
}
