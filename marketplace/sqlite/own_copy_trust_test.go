package sqlite_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/excerpt"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// forger is an always-on computer that answers a host dishonestly.
type forger struct {
	t                   *testing.T
	clock               *storetest.Clock
	founder, node, host *sqlite.Store
	system              oplog.Hash
	key                 *identity.Device
	next                uint64 // a seq that no log has reached
}

func newForger(t *testing.T) *forger {
	f := &forger{t: t, next: 1000}
	f.founder, f.clock = storetest.Found(t)
	f.node = storetest.Invite(t, f.founder, f.clock, t.TempDir(), "Always-on computer", "RA2", core.RoleAlwaysOn)
	f.host = storetest.Invite(t, f.founder, f.clock, t.TempDir(), "Hana Host", "RA2", core.RoleHost)
	guardian := storetest.Invite(t, f.founder, f.clock, t.TempDir(), "Gus Guardian", "RA2", core.RoleGuardian)
	lost := storetest.Invite(t, f.founder, f.clock, t.TempDir(), "Lea Lead", "RA2", core.RoleLead)
	storetest.ExchangeAll(t, f.founder, f.node, guardian, lost)
	storetest.AddArrival(t, lost, f.clock, "RA2") // makes rings
	storetest.Do(t, f.founder, members.NameGuardian{
		GuardianNamed: core.GuardianNamed{Org: "RA2", Person: storetest.PersonAt(t, guardian)}, Phone: "01632 960001",
	})
	storetest.Exchange(t, f.founder, lost)
	storetest.Do(t, f.founder, members.RevokeDevice{Device: lost.Device(), Reason: core.ReasonLost})
	storetest.ExchangeAll(t, f.founder, f.node, guardian)
	storetest.Visit(t, f.host, f.node)
	var err error
	f.system, f.key, err = f.node.Identity(t.Context())
	expect.NoError(t, err)
	return f
}

// invent adds an entry to an answer, with a signature that is the forger's own, or that claims to be the author's.
func (f *forger) invent(x *excerpt.Excerpt, at oplog.Place, fact core.Fact, signedAs oplog.DeviceID) {
	body := f.put(x, at, fact)
	sums := [][32]byte{identity.SumOfEntry(f.system, at.Device, at.Seq, body)}
	f.next++
	f.put(x, oplog.Place{Device: signedAs, Seq: f.next}, &core.EntriesSigned{
		Of: core.DeviceID(at.Device), Seqs: []uint64{at.Seq}, Sums: sums, Signature: identity.SignEntries(f.key, f.system, sums),
	})
}

func (f *forger) put(x *excerpt.Excerpt, at oplog.Place, fact core.Fact) []byte {
	subject := oplog.SubjectOf(at.Device, at.Seq)
	if _, aggregate, _, _ := core.NewFact(fact.Kind(), fact.Version()); aggregate == core.AggregateSystem {
		subject = oplog.SubjectOf(oplog.DeviceID(f.founder.Device()), 1)
	}
	e := oplog.Entry{
		Header: oplog.Header{Clock: oplog.ClockAt(f.clock.Time) + oplog.Clock(f.next), Kind: fact.Kind(), Version: uint32(fact.Version()), Subject: subject},
		Facts:  storetest.Must(oplog.Marshal(fact)),
	}
	body := storetest.Must(e.AppendBody(nil))
	sum := identity.SumOfEntry(f.system, at.Device, at.Seq, body)
	for i := range x.Logs {
		x.Logs[i].Items = slices.DeleteFunc(x.Logs[i].Items, func(item excerpt.Item) bool { return x.Logs[i].Device == at.Device && item.Seq == at.Seq })
	}
	x.Logs = append(x.Logs, excerpt.Log{Device: at.Device, Items: []excerpt.Item{{Seq: at.Seq, Sum: excerpt.Sum(sum[:]), Body: body}}})
	return body
}

// tamper makes one random change to an honest answer.
func (f *forger) tamper(r *rand.Rand, x *excerpt.Excerpt) {
	node, founder, me := storetest.PersonAt(f.t, f.node), oplog.DeviceID(f.founder.Device()), f.key.ID()
	facts := []core.Fact{
		&core.MemberRoles{Person: node, Org: "RA2", Roles: core.RoleCoordinator | core.RoleLead | core.RoleGuardian},
		&core.RingMade{For: core.Audience{Ring: core.RingLeads, Org: "RA2"}, Recipient: f.key.Recipient()},
		&core.RingMade{For: core.Audience{Ring: core.RingPerson, Person: storetest.PersonAt(f.t, f.host)}, Recipient: f.key.Recipient()},
		&core.GuardianNamed{Org: "RA2", Person: node, Key: f.key.Recipient(), Reads: true},
		&core.MemberInvited{Org: "RA2", Roles: core.RoleLead},
		&core.MemberRevokedV2{Device: f.founder.Device(), LastGood: 1},
	}
	log := x.Logs[r.IntN(len(x.Logs))]
	if len(log.Items) == 0 {
		return
	}
	item, signer := &log.Items[r.IntN(len(log.Items))], []oplog.DeviceID{me, founder}[r.IntN(2)]
	switch f.next++; r.IntN(5) {
	case 0:
		f.invent(x, oplog.Place{Device: founder, Seq: f.next}, facts[r.IntN(len(facts))], signer)
	case 1:
		f.invent(x, oplog.Place{Device: log.Device, Seq: item.Seq}, facts[r.IntN(len(facts))], signer)
	case 2:
		f.put(x, oplog.Place{Device: log.Device, Seq: item.Seq}, &core.VersionSeen{Device: f.node.Device()})
	case 3:
		item.Drop = true
	case 4:
		x.Erased = append(x.Erased, oplog.Place{Device: log.Device, Seq: item.Seq})
	}
}

func TestAForgedAnswerChangesNoReader(t *testing.T) {
	f := newForger(t)
	readers := storetest.Must(sqlite.ReadersIn(t.Context(), f.host))
	expect.Contains(t, readers, "guardian")
	expect.Contains(t, readers, "ring")
	taken := 0
	for seed := range expect.Rounds[uint64](60) {
		r, x := rand.New(rand.NewPCG(seed, 0)), storetest.AnswerTo(t, f.host, f.node).Excerpt
		for range 1 + r.IntN(4) {
			f.tamper(r, x)
		}
		if _, err := f.host.TakeExcerpt(t.Context(), x); err == nil {
			taken++
		}
		expect.Equal(t, storetest.Must(sqlite.ReadersIn(t.Context(), f.host)), readers, "seed", seed)
	}
	expect.AtLeast(t, taken, 5, "most answers are refused for another reason")
	expect.Len(t, storetest.Must(f.host.Verify(t.Context(), nil)).Problems, 0)
}

func TestOnlyAFullComputersAnswerForThisOneIsTaken(t *testing.T) {
	f := newForger(t)
	other := storetest.Invite(t, f.founder, f.clock, t.TempDir(), "Nora Next", "RA2", core.RoleHost)
	storetest.Visit(t, other, f.founder)
	fromHost := storetest.AnswerTo(t, f.host, f.node).Excerpt
	fromHost.From = oplog.DeviceID(other.Device())
	for _, x := range []*excerpt.Excerpt{fromHost, storetest.AnswerTo(t, other, f.founder).Excerpt} {
		_, err := f.host.TakeExcerpt(t.Context(), x)
		expect.Equal(t, errors.Is(err, sqlite.ErrUntrusted), true, err)
	}
	_, err := other.AnswerFor(t.Context(), oplog.Place{Device: oplog.DeviceID(f.host.Device())}, nil)
	expect.Equal(t, errors.Is(err, sqlite.ErrNoSource), true, err)
}

func TestASourceCannotEraseHerConcerns(t *testing.T) {
	f := newForger(t)
	_, key, err := f.host.Identity(t.Context())
	expect.NoError(t, err)
	write := func() oplog.Place {
		ref := storetest.Do(t, f.host, members.SealLetter{
			Keys: [][32]byte{key.Recipient(), f.key.Recipient()}, Fields: map[core.Field]string{core.FieldLetterText: "I am worried."},
		}).Refs[0]
		return oplog.Place{Device: key.ID(), Seq: ref.Seq}
	}
	first := write()
	x := storetest.AnswerTo(t, f.host, f.node).Excerpt
	x.Erased = []oplog.Place{first, {Device: first.Device, Seq: first.Seq + 1}}
	_, err = f.host.TakeExcerpt(t.Context(), x)
	expect.NoError(t, err)
	for _, concern := range []oplog.Place{first, write()} {
		_, isKept, err := f.host.Part(t.Context(), concern)
		expect.Equal(t, isKept, true, fmt.Sprint(concern.Seq), err)
	}
}
