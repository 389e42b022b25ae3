//go:build trials

package simulation_test

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/duty"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
	"settle.example/settle/sync/replica/replicatest"
	"settle.example/settle/sync/simnet"
)

var background = context.Background()

// machine is a computer with a person at it: a log in memory, its folds and an
// engine. It implements simnet.Host and, as the log of its engine, replica.Log.
type machine struct {
	*simnet.Computer
	name  string
	world *world
	node  *simnet.Node // nil during the shared setup
	clock time.Time    // while there is no node
	state *state

	life     int                       // number of key changes
	tail     []torn                    // local entries that may end up past a cut
	former   []former                  // the logs that it wrote under the keys before
	wrote    []*entry                  // what was acknowledged here
	reissued map[oplog.Hash]bool       // those that were reissued, or could not be
	revoked  bool                      // revoked
	stale    oplog.DeviceID            // its key that another machine also writes with
	copied   bool                      // it began from a copy of a disk
	came     map[oplog.DeviceID][]came // when it got how much of each log
}

func newMachine(w *world, name string, disk *replicatest.Log, m *memo) *machine {
	c := &machine{Computer: simnet.NewComputer(name, disk), name: name, world: w, reissued: map[oplog.Hash]bool{}}
	c.Key = key(name)
	c.state = newState(m)
	c.reload()
	return c
}

func (m *machine) id() core.DeviceID { return core.DeviceID(m.Config.Self) }

// now is what the machine's clock says to a person: days pass between the storms.
func (m *machine) now() time.Time {
	if m.node == nil {
		return m.clock
	}
	return m.node.Now().Add(m.world.leap)
}

// Start implements simnet.Host: the disk is read again from its beginning.
func (m *machine) Start(now time.Time) simnet.Machine {
	if m.node == nil {
		m.clock = now.Add(m.world.leap)
	}
	m.reload()
	m.runDuties()
	if m.Forked() {
		m.renewAfter(time.Second)
	}
	return m.Computer.Start(now)
}

// Log implements simnet.Host.
func (m *machine) Log() replica.Log { return log{m.Disk, m} }

// Crash implements simnet.Host.
func (m *machine) Crash(rnd *rand.Rand, during replica.Task) {
	m.remember()
	m.Computer.Crash(rnd, during)
}

// Notice implements simnet.Watcher. A machine takes a new key once its fork is proven. If its log is only longer
// elsewhere, half of the machines do so at once; the others prove the fork with their next entry.
func (m *machine) Notice(n replica.Notice) {
	switch {
	case n.Kind == replica.LogForked && n.Device == m.Config.Self:
		m.renewAfter(0)
	case n.Kind == replica.OwnLogAhead && m.world.Rand().IntN(2) == 0:
		m.renewAfter(0)
	case n.Kind == replica.OwnLogAhead:
		m.stale = m.Config.Self
	}
}

// renewAfter gives the machine a new key after d, unless it has one by then.
func (m *machine) renewAfter(d time.Duration) {
	life := m.life
	m.world.After(d, func() {
		if m.life == life {
			m.world.renew(m)
		}
	})
}

// Standing implements simnet.Host. A machine that was invited trusts those whom its
// invitation names until it has the members' entries.
func (m *machine) Standing(d oplog.DeviceID) replica.Standing {
	if m.state.standing(m.Config.Self) == replica.Unknown {
		return replica.Member
	}
	return m.state.standing(d)
}

// Admit implements simnet.Host. A proof that admits nobody is not stored.
func (m *machine) Admit(proof []*oplog.Run) replica.Standing {
	run := proof[len(proof)-1]
	if run.First != 1 || len(run.Records) != 1 || m.state.standing(run.Device) == replica.Revoked {
		return m.state.standing(run.Device)
	}
	if v, err := oplog.VerifyRun(replicatest.System, oplog.Tip{}, run); err == nil {
		e := read(v.Links[0].Entry)
		sys := foldSystem(append(slices.Clone(m.state.system.entries), e), m.state.memo)
		if _, member := sys.ActorOf(e.Ref.Device); member {
			done, err := m.Log().Store(background, []*oplog.Run{run})
			if err != nil {
				return replica.Unknown
			}
			m.notify(done.Held...)
		}
	}
	return m.state.standing(run.Device)
}

// log is a machine's disk that folds what it stores, in one transaction as it were.
type log struct {
	*replicatest.Log
	machine *machine
}

// Store implements replica.Log.
func (l log) Store(ctx context.Context, runs []*oplog.Run) (replica.Stored, error) {
	m := l.machine
	self := m.held(m.Config.Self)
	var faults []error
	others := slices.DeleteFunc(slices.Clone(runs), func(run *oplog.Run) bool {
		if run.Device != m.Config.Self || m.Forked() {
			return false
		}
		// Only this machine writes the local log. Other entries under its key come from a copied disk.
		_, err := oplog.VerifyRun(replicatest.System, self, run)
		if err == nil {
			err = &oplog.ChainError{Device: run.Device, Seq: self.Seq + 1, Err: oplog.ErrFork}
		}
		if !errors.Is(err, oplog.ErrDuplicate) {
			faults = append(faults, err)
		}
		return true
	})
	done, err := l.Log.Store(ctx, others)
	if err != nil {
		return done, err
	}
	done.Faults = append(done.Faults, faults...)
	m.read(done.Held)
	m.runDuties()
	if local := m.held(m.Config.Self); local.Seq > self.Seq {
		done.Held = append(done.Held, oplog.Held{Device: m.Config.Self, Seq: local.Seq, Hash: local.Hash})
	}
	return done, nil
}

// Fork implements replica.Log.
func (l log) Fork(ctx context.Context, a, b *oplog.Run) (oplog.Cut, oplog.Held, error) {
	l.machine.remember()
	cut, held, err := l.Log.Fork(ctx, a, b)
	if err == nil {
		l.machine.lose(cut.Device)
		l.machine.reload()
		l.machine.runDuties()
		if local := l.machine.held(l.machine.Config.Self); local.Seq > 0 && !l.machine.Forked() {
			l.machine.notify(oplog.Held{Device: l.machine.Config.Self, Seq: local.Seq, Hash: local.Hash})
		}
	}
	return cut, held, err
}

// notify reports logs that grew outside the engine's tasks, as the replication service does.
func (m *machine) notify(held ...oplog.Held) {
	life := m.Engine
	m.world.After(0, func() {
		if m.Engine == life && len(held) > 0 {
			m.node.Step(replica.Grown{Held: held})
		}
	})
}

// held returns the head of a log.
func (m *machine) held(d oplog.DeviceID) oplog.Tip {
	for seq := m.state.seqs[d]; seq > 0; seq-- {
		if body, hash, _, ok := m.Disk.Link(oplog.Place{Device: d, Seq: seq}); ok {
			raw, err := oplog.DecodeBody(oplog.Position{Device: d, Seq: seq}, body)
			if err != nil {
				break
			}
			return oplog.Tip{Seq: seq, Hash: hash, Clock: raw.Clock}
		}
	}
	return oplog.Tip{}
}

// reload folds all that the disk holds, as after a start.
func (m *machine) reload() {
	m.state = newState(m.state.memo)
	held, err := m.Disk.Held(background)
	if err != nil {
		return // never: it is memory
	}
	m.read(held)
}

// read adds the stored entries that the state lacks.
func (m *machine) read(held []oplog.Held) {
	for _, h := range held {
		for seq := m.state.seqs[h.Device] + 1; seq <= h.Seq; seq++ {
			at := oplog.Place{Device: h.Device, Seq: seq}
			body, hash, _, _ := m.Disk.Link(at)
			if e := m.state.memo.decode(at, hash, body); e != nil {
				m.state.future = append(m.state.future, e)
			}
		}
		m.state.seqs[h.Device] = h.Seq
		m.note(h.Device, h.Seq)
	}
	m.foldDue()
}

// foldDue folds the entries that are no longer future-dated, and applies erasures.
func (m *machine) foldDue() {
	limit := m.now()
	m.state.future = slices.DeleteFunc(m.state.future, func(e *entry) bool {
		if !m.world.rehearsal && oplog.Ahead(oplog.Clock(e.Clock), limit) {
			return false
		}
		m.state.take(e)
		return true
	})
	before := m.state.sys
	m.state.refold()
	for _, h := range m.state.order {
		if h.kind == core.AggregateErasure && h.folded.erasure != nil {
			for _, ref := range h.folded.erasure.Refs {
				m.Disk.Erase(oplog.Place{Device: oplog.DeviceID(ref.Device), Seq: ref.Seq})
			}
		}
	}
	if m.state.sys != before && m.node != nil {
		m.world.After(0, m.node.Judge)
	}
}

// mayWrite is what the store asks before each transaction.
func (m *machine) mayWrite() bool {
	behind := m.state.clock.Time().Sub(m.now())
	// The store's clock also covers its own entries that are still ahead, as on a disk copied from a faster machine.
	ownAhead := slices.ContainsFunc(m.state.future, func(e *entry) bool { return e.Ref.Device == m.id() })
	return !m.Forked() && (m.world.rehearsal || behind <= oplog.FutureLimit && !ownAhead)
}

// runDuties writes duties until none is due.
func (m *machine) runDuties() {
	if !m.mayWrite() {
		return
	}
	m.reissueAll()
	for range 8 {
		var due []core.Draft
		for _, h := range m.state.order {
			if h.folded == nil || h.folded.room == nil || !m.concerned(h.folded.room) {
				continue
			}
			drafts, err := duty.OfRoom(m.view(), h.folded.room)
			if err == nil {
				due = append(due, drafts...)
			}
		}
		due = append(due, m.answers()...)
		if len(due) == 0 || m.refused(due) != "" {
			return
		}
		m.write(due...)
	}
}

// concerned reports whether the machine may have duties for a room. Checking every room would dominate the run time.
func (m *machine) concerned(r *core.Room) bool {
	if !m.state.sys.Replacement(r.Facts.Host).IsZero() || m.state.sys.Devices[r.Keeper] != nil && m.state.sys.Devices[r.Keeper].Revoked {
		return true
	}
	a, _ := m.state.sys.ActorOf(m.id())
	return r.Keeper == m.id() || r.Facts.Host == a.Person || slices.ContainsFunc(r.Bookings, func(b *core.Booking) bool { return b.AcceptedBy == a.Person })
}

// do decides a command and writes its drafts, or returns the refusal.
func (m *machine) do(c command.Command) ([]core.Ref, error) {
	m.foldDue()
	if !m.mayWrite() {
		return nil, errMayNotWrite
	}
	drafts, err := c.Decide(m.view())
	if err != nil {
		return nil, err
	}
	if why := m.refused(drafts); why != "" {
		return nil, errors.New(why)
	}
	refs := m.write(drafts...)
	m.runDuties()
	return refs, nil
}

var errMayNotWrite = errors.New("this machine may not write now")

// refused folds drafts on trial, and returns why one would not be in effect.
func (m *machine) refused(drafts []core.Draft) (why string) {
	trial := map[core.ID]*history{}
	view := m.view()
	for i, d := range drafts {
		e := &entry{Entry: &core.Entry{
			Ref: view.Next(i), Clock: core.Clock(oplog.Next(m.state.clock, m.now())) + core.Clock(i),
			Subject: core.RecordOf(d.Subject, d.Fact), Kind: d.Fact.Kind(), Version: d.Fact.Version(), Fact: d.Fact,
		}}
		if e.Subject.IsZero() {
			e.Subject = core.SubjectOf(e.Ref)
		}
		_, kind, begins, _ := core.NewFact(e.Kind, e.Version)
		e.kind, e.birth = kind, begins && e.Subject == core.SubjectOf(e.Ref)
		h := trial[e.Subject]
		if h == nil {
			h = &history{subject: e.Subject}
			if old := m.state.subjects[e.Subject]; old != nil {
				*h = *old
				h.entries = slices.Clone(old.entries)
			}
			trial[e.Subject] = h
		}
		h.add(e)
	}
	for _, h := range trial {
		var verdicts []core.Verdict
		if h.kind == core.AggregateSystem {
			verdicts = foldSystem(h.entries, m.state.memo).verdicts
		} else {
			verdicts = fold(m.state.sys, h.kind, h.entries).verdicts
		}
		for _, v := range verdicts {
			if v.Ref.Device == m.id() && v.Ref.Seq >= view.Next(0).Seq {
				return v.Why
			}
		}
	}
	return ""
}

// write commits drafts, whatever they say, and folds them: acknowledged.
func (m *machine) write(drafts ...core.Draft) []core.Ref {
	first := m.view().Next(0)
	var raw []oplog.Draft
	for i, d := range drafts {
		facts, err := oplog.Marshal(d.Fact)
		if err != nil {
			return nil
		}
		raw = append(raw, oplog.Draft{
			Kind: d.Fact.Kind(), Version: uint32(d.Fact.Version()), Subject: oplog.ID(d.Subject), Facts: facts,
			Private: part(d.Private, core.Ref{Device: first.Device, Seq: first.Seq + uint64(i)}, m.name),
		})
	}
	held, err := m.Disk.WriteAfter(m.Key, m.state.clock, m.now(), raw...)
	if err != nil {
		return nil
	}
	var refs []core.Ref
	for i := range drafts {
		ref := core.Ref{Device: first.Device, Seq: first.Seq + uint64(i)}
		refs = append(refs, ref)
		at := oplog.Place{Device: m.Config.Self, Seq: ref.Seq}
		body, hash, _, ok := m.Disk.Link(at)
		if e := m.state.memo.decode(at, hash, body); ok && e != nil {
			m.wrote = append(m.wrote, e)
		}
	}
	m.read([]oplog.Held{held})
	return refs
}

// part encodes a private part. Fields that the store would seal stay unencrypted, under separate keys.
func part(p core.Private, at core.Ref, by string) []byte {
	if p.Empty() {
		return nil
	}
	text := map[uint]string{}
	for f, s := range p.Text {
		text[uint(f)] = s
	}
	for _, s := range p.Seal {
		for f, v := range s.Fields {
			text[sealed+uint(f)] = v
		}
	}
	salt := sha256.Sum256(binary.BigEndian.AppendUint64(append(at.Device[:], by...), at.Seq))
	b, err := oplog.Private{Salt: [16]byte(salt[:16]), Text: text}.MarshalBinary()
	if err != nil {
		return nil
	}
	return b
}

const sealed = 1000

// key is the key of that name; making one costs as much as checking a signature.
func key(name string) ed25519.PrivateKey { return replicatest.Key(name) }
